package io.aplomb.platform.apply;

import io.aplomb.api.platform.ClusterOverview.NodeState;
import io.aplomb.api.platform.ClusterOverview.NodeStatus;
import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.verdict.PlatformProblem;
import io.aplomb.cluster.model.Element;
import io.aplomb.databases.admin.DatabaseAdmin;
import io.aplomb.databases.failover.Change;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.platform.compile.BalancerFile;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.maintenance.Maintenance;
import io.aplomb.platform.maintenance.Maintenance.Stage;
import io.aplomb.platform.model.SharedFiles;
import io.aplomb.platform.plan.Backlog;
import io.aplomb.platform.plan.ClusterChange;
import io.aplomb.platform.plan.Health;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A machine's own part of a {@link Maintenance}. Each stage can be repeated, so the next daemon
 * continues after a restart or a reboot. A machine whose turn fails stays out of service. Not
 * thread-safe.
 *
 * @param cluster the cluster as the machine sees it
 */
public record MachineTurn(Cluster cluster, Host host, Consumer<String> progress) {
    /** The time for another machine to do its part, and for a short disturbance to end. */
    private static final Duration OTHERS_LIMIT = Duration.ofMinutes(2);

    /** Longer than the limit that the host enforces. */
    private static final Duration COMMAND_LIMIT = Duration.ofHours(3);

    private static final Duration SHUTDOWN_LIMIT = Duration.ofMinutes(10);

    /** The time for which the database and the files may make no progress in catching up. */
    private static final Duration RETURN_LIMIT = Duration.ofHours(1);

    /** A report from before a reboot counts until the machine has replaced it. */
    private static final long STABLE_MS = 5_000;

    /** The operating system of the machine. */
    public interface Host {
        /** Starts the command, unless this maintenance has ever started it here. */
        void start(Maintenance maintenance) throws IOException, InterruptedException;

        /** Returns whether the command is running. */
        boolean isRunning(Maintenance maintenance);

        /** Returns how the command has failed, if it has. */
        Optional<String> failure(Maintenance maintenance) throws IOException;

        /** Returns whether the machine has booted since the start of the command. */
        boolean hasRebooted(Maintenance maintenance);

        /** Begins a reboot. */
        void reboot() throws IOException, InterruptedException;
    }

    /**
     * Performs the current stage, and commits its outcome unless the state has changed meanwhile.
     *
     * @throws IOException if the outcome could not be committed; the stage is then to be repeated
     */
    public void advance(Maintenance state) throws IOException, InterruptedException {
        Maintenance next;
        try {
            next = perform(state);
        } catch (IOException failed) {
            next = state.failed(String.valueOf(failed.getMessage()), Stage.REPORTING);
        } catch (CommandFailure failed) {
            next = state.failed(failed.reason(), Stage.REPORTING);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException(); // the end of the daemon is no failure of the turn
        }
        cluster.local().maintenance().replace(Optional.of(state), next);
    }

    private Maintenance perform(Maintenance state)
            throws CommandFailure, IOException, InterruptedException {
        switch (state.stage()) {
            case WAITING, REPORTING -> {
                Optional<String> silence =
                        poll(
                                OTHERS_LIMIT,
                                state,
                                () -> Optional.of(state.observer() + " does not send requests"));
                return silence.map(text -> state.failed(text, Stage.ENDED)).orElse(state);
            }
            case DRAINING -> drain(state);
            case RUNNING -> run(state);
            case REBOOTING -> reboot(state);
            case RETURNING -> restore(state);
            case ENDED -> {}
        }
        return state.afterStage();
    }

    private void drain(Maintenance state) throws CommandFailure, IOException, InterruptedException {
        String machine = state.machine();
        await(
                OTHERS_LIMIT,
                state,
                () ->
                        shortfall(other -> !other.equals(machine))
                                .map(text -> "the others could not do without it: " + text));
        PlatformSnapshot snapshot = cluster.snapshot();
        if (Health.volume(snapshot).isPresent()) {
            cluster.volumes().requireCompleteWithout(SharedFiles.VOLUME, machine);
        }
        for (DatabaseStatus set : Health.sets(snapshot)) {
            Optional<String> successor = successor(set, state);
            if (successor.isPresent()) {
                cluster.databases()
                        .switchOver(
                                set.name(),
                                new Change.Switchover(
                                        successor.get(), DatabaseAdmin.DRAIN.toMillis(), false));
            }
        }
        for (Instance each : instances(machine)) {
            new Instances(cluster, progress).drain(each);
        }
        if (!isWitness(machine)) {
            cluster.change(new ClusterChange.Standby(machine, true));
        }
        awaitProvider(state, cluster.nowMs());
    }

    /** Waits until another balancer or the DNS has followed a change of the health page. */
    private void awaitProvider(Maintenance state, long changedMs)
            throws IOException, InterruptedException {
        String text =
                cluster.files()
                        .getOrDefault(state.machine(), Map.of())
                        .getOrDefault(Desired.HAPROXY, "");
        Duration delay = new BalancerFile(text).checkDelay().orElse(Duration.ZERO);
        if (delay.isPositive() && Health.isActive(cluster.snapshot())) {
            long endMs = changedMs + delay.toMillis();
            await(
                    delay.plus(OTHERS_LIMIT),
                    state,
                    () ->
                            Optional.of("the time of check-delay has not passed")
                                    .filter(_ -> cluster.nowMs() < endMs));
        }
    }

    /**
     * Returns the replica that takes over from the machine: if possible, one whose turn is over.
     */
    private static Optional<String> successor(DatabaseStatus set, Maintenance state) {
        return set.members().stream()
                .filter(each -> set.primary().equals(state.machine()) && !set.isPassive())
                .filter(each -> each.voter() && !each.node().equals(set.primary()))
                .map(DatabaseStatus.DatabaseMember::node)
                .min(Comparator.comparingInt(state.order().machines()::indexOf));
    }

    private void run(Maintenance state) throws IOException, InterruptedException {
        host.start(state);
        await(
                COMMAND_LIMIT,
                state,
                () ->
                        host.isRunning(state)
                                ? Optional.of("the command is still running")
                                : Optional.empty());
        Optional<String> failure = host.failure(state);
        if (failure.isPresent()) {
            throw new IOException("the command " + failure.get());
        }
    }

    private void reboot(Maintenance state) throws IOException, InterruptedException {
        if (!host.hasRebooted(state)) {
            host.reboot();
            await(SHUTDOWN_LIMIT, state, () -> Optional.of("the machine has not rebooted"));
        }
    }

    private void restore(Maintenance state) throws IOException, InterruptedException {
        String machine = state.machine();
        await(
                OTHERS_LIMIT,
                state,
                () ->
                        node(machine)
                                        .filter(each ->
                                                each.state() == NodeState.ONLINE
                                                        || each.state() == NodeState.STANDBY)
                                        .isPresent()
                                ? Optional.empty()
                                : Optional.of("its node has not joined the cluster"));
        if (!isWitness(machine)) {
            cluster.change(new ClusterChange.Standby(machine, false));
        }
        await(
                RETURN_LIMIT,
                state,
                () ->
                        Backlog.isAway(cluster.snapshot(), new Observer(cluster).cib(), machine)
                                ? Optional.of("it lacks releases that it has missed")
                                : Optional.empty());
        for (Instance each : instances(machine)) {
            new Instances(cluster, progress).resume(each);
        }
        long returnedMs = cluster.nowMs();
        AtomicLong completeSinceMs = new AtomicLong(cluster.nowMs());
        await(
                RETURN_LIMIT,
                state,
                () -> {
                    // No machine follows a manual turn, so another's problem need not hold it up.
                    Optional<String> problem =
                            shortfall(each ->
                                    !state.isManual() || each.isEmpty() || each.equals(machine));
                    if (problem.isPresent()) {
                        completeSinceMs.set(cluster.nowMs());
                        return problem;
                    }
                    boolean stable = cluster.nowMs() - completeSinceMs.get() >= STABLE_MS;
                    return stable ? Optional.empty() : Optional.of("the platform is not stable");
                });
        awaitProvider(state, returnedMs);
    }

    private List<Instance> instances(String machine) throws IOException {
        Element cib = new Observer(cluster).cib();
        boolean active = Health.isActive(cluster.snapshot());
        return Instance.all(cib).stream()
                .filter(each ->
                        active
                                && each.machine().equals(machine)
                                && !Definition.isHeld(cib, each.id()))
                .toList();
    }

    private Optional<NodeStatus> node(String machine) throws IOException {
        return Optional.ofNullable(cluster.snapshot().cluster()).stream()
                .flatMap(each -> each.nodes().stream())
                .filter(each -> each.name().equals(machine))
                .findFirst();
    }

    private boolean isWitness(String machine) throws IOException {
        return node(machine).filter(NodeStatus::witness).isPresent();
    }

    /** Returns the first part that is out of service, among those whose machine passes a test. */
    private Optional<String> shortfall(Predicate<String> counts) throws IOException {
        return Health.unplannedShortfalls(cluster.snapshot(), new Observer(cluster).cib()).stream()
                .filter(problem -> counts.test(problem.machine()))
                .map(PlatformProblem::text)
                .findFirst();
    }

    private void await(Duration limit, Maintenance state, CommandSession.Condition condition)
            throws IOException, InterruptedException {
        Optional<String> problem = poll(limit, state, condition);
        if (problem.isPresent() || !isCurrent(state)) {
            throw new IOException(
                    "after %d s, %s"
                            .formatted(limit.toSeconds(), problem.orElse("it was cancelled")));
        }
    }

    /** Waits for a condition or for another state. The cluster may fail to answer meanwhile. */
    private Optional<String> poll(
            Duration limit, Maintenance state, CommandSession.Condition condition)
            throws IOException, InterruptedException {
        CatchUpProgress catchUp = new CatchUpProgress();
        return cluster.poll(
                limit,
                catchUp::position,
                () -> {
                    try {
                        if (state.stage() == Stage.RETURNING) {
                            catchUp.observe(cluster.snapshot());
                        }
                        return isCurrent(state) ? condition.problem() : Optional.empty();
                    } catch (IOException silent) {
                        return Optional.of(String.valueOf(silent.getMessage()));
                    }
                });
    }

    private boolean isCurrent(Maintenance state) throws IOException {
        return cluster.local().maintenance().state().equals(Optional.of(state));
    }
}
