package io.aplomb.platform.operations;

import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.verdict.PlatformProblem;
import io.aplomb.api.verdict.PlatformVerdict;
import io.aplomb.cluster.agent.Mounts;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ReplicatedValue;
import io.aplomb.cluster.node.ValueEvents;
import io.aplomb.cluster.node.ValueType;
import io.aplomb.daemon.capability.DaemonContext;
import io.aplomb.daemon.capability.DaemonService;
import io.aplomb.doctor.LocalDiagnostics;
import io.aplomb.host.process.ProgramVersion;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.SystemClock;
import io.aplomb.platform.node.PlatformService;
import io.aplomb.platform.plan.Health;
import io.aplomb.platform.warning.Warnings;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The service that raises a platform's {@link Warnings}. Each machine watches its own disks, and
 * the leader the redundancy and the certificates. Each machine also adds the errors that the doctor
 * finds on it to its status. Each of these checks has its own loop, so that it fails or hangs
 * alone. Thread-safe.
 */
public final class WarningService implements DaemonService {
    private static final ValueType<Warnings> TYPE =
            ValueType.of("warnings", Warnings::encode, Warnings::decode)
                    .withEvents(WarningService::events);

    /** A name that no machine can have. */
    private static final String PLATFORM = "(platform)";

    private static final Duration INTERVAL = Duration.ofMinutes(2);

    /** The doctor takes some seconds. While it finds errors, it runs at the shorter interval. */
    private static final Duration DOCTOR_INTERVAL = Duration.ofMinutes(10);

    private volatile @Nullable DaemonContext context;
    private volatile List<String> errors = List.of();
    private final DiskMeasurements disks = new DiskMeasurements();
    private final List<Loop> loops =
            List.of(
                    loop("disks", this::checkDisks, () -> INTERVAL).onPlatformThread(),
                    loop("warnings", this::checkPlatform, () -> INTERVAL),
                    loop(
                            "doctor",
                            this::checkMachine,
                            () -> errors.isEmpty() ? DOCTOR_INTERVAL : INTERVAL));

    private interface Check {
        void run(ClusterNode node) throws IOException, InterruptedException;
    }

    private Loop loop(String name, Check check, Supplier<Duration> interval) {
        return new Loop(name, () -> round(check), () -> interval.get().toMillis())
                .startingAfter(interval.get())
                .retryingAfter(INTERVAL)
                .expectingOutages();
    }

    private static void events(Warnings before, Warnings after, ValueEvents events) {
        after.raised().stream()
                .filter(each -> !before.raised().contains(each))
                .forEach(each -> events.alert("platform", each.kind(), each.text()));
        before.diskAlarms().stream()
                .filter(each -> !after.raised().contains(each))
                .forEach(each -> events.alert("platform", "disk-has-space", each.subject()));
    }

    @Override
    public void nodeStarted(ClusterNode node, DaemonContext daemon) {
        context = daemon;
        loops.forEach(Loop::start);
    }

    @Override
    public List<String> problems() {
        Stream<String> disks =
                Optional.ofNullable(context)
                        .flatMap(daemon -> daemon.node().get())
                        .flatMap(node -> TYPE.read(node.state(), node.self()))
                        .stream()
                        .flatMap(known -> known.problems().stream());
        return Stream.concat(errors.stream(), disks).toList();
    }

    private void round(Check check) throws IOException, InterruptedException {
        ClusterNode node = Objects.requireNonNull(context).node().get().orElse(null);
        if (node != null && PlatformService.isApplied(node.state())) {
            check.run(node);
        }
    }

    private void checkDisks(ClusterNode node) throws IOException, InterruptedException {
        for (UnaryOperator<Warnings> change :
                disks.measure(Mounts.read().all(), SystemClock.nowMs())) {
            update(node, node.self(), change);
        }
    }

    private void checkPlatform(ClusterNode node) throws IOException, InterruptedException {
        ClusterState state = node.state();
        if (!node.self().equals(state.leader()) || MaintenanceService.isAdvancing(state)) {
            return;
        }
        PlatformSnapshot snapshot = Objects.requireNonNull(context).snapshots().takeConfirmed();
        PlatformVerdict verdict = PlatformVerdict.of(snapshot);
        Optional<PlatformProblem> shortfall =
                Health.unplannedShortfalls(snapshot, state.cib()).stream().findFirst();
        update(
                node,
                PLATFORM,
                known ->
                        known.withRedundancy(shortfall, snapshot.atMs()).withCertificates(verdict));
    }

    private void checkMachine(ClusterNode node) {
        errors =
                new LocalDiagnostics(System.getenv(), node.self(), ProgramVersion.number())
                        .errors();
    }

    /** The creation of a value has no events, so an empty one comes first. */
    private static void update(ClusterNode node, String name, UnaryOperator<Warnings> change)
            throws IOException, InterruptedException {
        ReplicatedValue<Warnings> value = new ReplicatedValue<>(node, TYPE, name);
        if (value.read().isEmpty() && !change.apply(Warnings.NONE).equals(Warnings.NONE)) {
            value.update(known -> known.or(() -> Optional.of(Warnings.NONE)));
        }
        value.update(known -> known.map(change));
    }

    @Override
    public void close() {
        loops.forEach(Loop::stop);
    }
}
