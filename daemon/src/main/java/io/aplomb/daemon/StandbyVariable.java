package io.aplomb.daemon;

import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.balancer.service.DataPlane;
import io.aplomb.cluster.node.ClusterNode;
import io.aplomb.host.time.Loop;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * The setter of {@link ProxyStatus#STANDBY_VARIABLE} in each process of the balancer. Thread-safe.
 */
final class StandbyVariable implements AutoCloseable {
    private static final long INTERVAL_MS = 500;

    private final Supplier<Optional<ClusterNode>> nodes;
    private final Supplier<Optional<DataPlane>> balancers;
    private final Loop loop =
            new Loop("standby-variable", this::round, () -> INTERVAL_MS).expectingOutages();

    // The following fields belong to the loop.
    private OptionalLong informed = OptionalLong.empty();
    private boolean sent;

    StandbyVariable(
            Supplier<Optional<ClusterNode>> nodes, Supplier<Optional<DataPlane>> balancers) {
        this.nodes = nodes;
        this.balancers = balancers;
    }

    void start() {
        loop.start();
    }

    private void round() throws IOException {
        ClusterNode node = nodes.get().orElse(null);
        DataPlane balancer = balancers.get().orElse(null);
        if (node == null || balancer == null) {
            return;
        }
        boolean standby = node.state().isStandby(node.self());
        OptionalLong process = balancer.processId();
        if (process.isPresent() && (standby != sent || !process.equals(informed))) {
            balancer.setStandby(standby);
            informed = process;
            sent = standby;
        }
    }

    @Override
    public void close() {
        loop.stop();
    }
}
