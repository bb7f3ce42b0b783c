package io.aplomb.platform.operations;

import io.aplomb.cluster.agent.Mounts;
import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.model.Element;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.cluster.node.ReplicatedValue;
import io.aplomb.cluster.node.ValueEvents;
import io.aplomb.cluster.node.ValueType;
import io.aplomb.daemon.capability.DaemonContext;
import io.aplomb.daemon.capability.DaemonService;
import io.aplomb.host.probe.Endpoint;
import io.aplomb.host.time.Loop;
import io.aplomb.host.time.SystemClock;
import io.aplomb.platform.apply.Cluster;
import io.aplomb.platform.apply.DaemonCluster;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.drill.run.RequestLoad;
import io.aplomb.platform.model.Entry;
import io.aplomb.platform.node.PlatformService;
import io.aplomb.platform.plan.Redundancy;
import io.aplomb.platform.warning.DiskForecast;
import io.aplomb.platform.warning.Warnings;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The service that raises a platform's {@link Warnings}. Each machine watches its own disks, and
 * the leader the redundancy and the certificate. Thread-safe.
 */
public final class WarningService implements DaemonService {
    private static final Logger LOG = LoggerFactory.getLogger(WarningService.class);
    private static final ValueType<Warnings> TYPE =
            ValueType.of("warnings", Warnings::encode, Warnings::decode)
                    .withEvents(WarningService::events);

    /** A name that no machine can have. */
    private static final String PLATFORM = "(platform)";

    private static final Duration INTERVAL = Duration.ofMinutes(2);
    private static final int TIMEOUT_MS = 5_000;
    private static final Set<String> DISK_TYPES =
            Set.of("ext2", "ext3", "ext4", "xfs", "btrfs", "zfs", "f2fs");

    private final Loop loop =
            new Loop("warnings", this::round, INTERVAL::toMillis)
                    .onPlatformThread()
                    .startingAfter(INTERVAL)
                    .retryingAfter(INTERVAL)
                    .expectingOutages();
    private volatile Supplier<Optional<ClusterNode>> nodes = Optional::empty;

    // The following fields belong to the loop.
    private final Map<String, DiskForecast> forecasts = new HashMap<>();
    private @Nullable Cluster cluster;

    private static void events(Warnings before, Warnings after, ValueEvents events) {
        after.raised().stream()
                .filter(each -> !before.raised().contains(each))
                .forEach(each -> events.alert("platform", each.kind(), each.text()));
    }

    @Override
    public void nodeStarted(ClusterNode node, DaemonContext daemon) {
        nodes = daemon.node();
        loop.start();
    }

    private void round() throws IOException, InterruptedException {
        ClusterNode node = nodes.get().orElse(null);
        if (node == null) {
            return;
        }
        Element cib = node.state().cib();
        if (!PlatformService.isApplied(node.state())) {
            return;
        }
        for (String each : measureDisks()) {
            update(
                    node,
                    node.self(),
                    known -> known.withDisk(each, Objects.requireNonNull(forecasts.get(each))));
        }
        if (node.self().equals(node.state().leader())
                && !MaintenanceService.isActive(node.state())) {
            if (cluster == null) {
                cluster = new DaemonCluster(System.getenv(), LOG::info);
            }
            long nowMs = System.currentTimeMillis();
            Optional<Redundancy.Shortfall> shortfall =
                    new Redundancy(cluster.snapshot(), cib).shortfalls().stream().findFirst();
            update(node, PLATFORM, known -> known.withRedundancy(shortfall, nowMs));
            Optional<X509Certificate> served =
                    entryAddresses(node.state()).stream()
                            .flatMap(each -> certificate(each, Entry.HTTPS_PORT).stream())
                            .findFirst();
            update(
                    node,
                    PLATFORM,
                    known ->
                            served.map(
                                            each ->
                                                    known.withCertificate(
                                                            each.getNotBefore()
                                                                    .toInstant()
                                                                    .toEpochMilli(),
                                                            each.getNotAfter()
                                                                    .toInstant()
                                                                    .toEpochMilli(),
                                                            nowMs))
                                    .orElse(known));
        }
    }

    /** Returns the entry address or, if the entry is external, the addresses of the members. */
    private static List<String> entryAddresses(ClusterState state) {
        return Definition.find(state.cib(), Desired.ADDRESS)
                .map(address -> List.of(address.parameters().getOrDefault("ip", "")))
                .orElseGet(
                        () ->
                                state.membership().members().stream()
                                        .map(each -> each.addresses().getFirst())
                                        .toList());
    }

    /** Measures each writable local file system, and returns their mount points. */
    private Set<String> measureDisks() throws IOException {
        Map<String, String> points = new HashMap<>();
        for (Mounts.Mount each : Mounts.read().all()) {
            String point = each.directory().toString();
            if (DISK_TYPES.contains(each.type())
                    && !each.readOnly()
                    && points.putIfAbsent(each.device(), point) == null) {
                forecasts
                        .computeIfAbsent(point, _ -> new DiskForecast())
                        .add(
                                SystemClock.nowMs(),
                                Files.getFileStore(each.directory()).getUsableSpace());
            }
        }
        forecasts.keySet().retainAll(points.values());
        return forecasts.keySet();
    }

    /**
     * Returns the certificate that clients get, which a file may have replaced without a reload.
     */
    static Optional<X509Certificate> certificate(String address, int port) {
        try (Socket plain = Endpoint.of(address, port, TIMEOUT_MS).connect();
                SSLSocket socket = RequestLoad.encrypted(plain, address)) {
            return Optional.of((X509Certificate) socket.getSession().getPeerCertificates()[0]);
        } catch (IOException | GeneralSecurityException withoutTls) {
            return Optional.empty();
        }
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
        loop.stop();
    }
}
