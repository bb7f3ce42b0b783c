package io.aplomb.platform.apply;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.platform.network.NetworkClient;
import io.aplomb.platform.plan.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * The execution of a {@link Step.ConfigureNetwork}. It commits no policy that would separate the
 * machines.
 */
record NetworkChange(Cluster cluster, Step.ConfigureNetwork step) {
    /** WireGuard repeats a handshake every 5 s. */
    private static final Duration HANDSHAKE_LIMIT = Duration.ofSeconds(30);

    void run() throws IOException, InterruptedException {
        List<NetworkClient> machines =
                Objects.requireNonNull(cluster.snapshot().cluster()).nodes().stream()
                        .filter(node -> node.state() == ClusterOverview.NodeState.ONLINE)
                        .map(ClusterOverview.NodeStatus::name)
                        .filter(cluster.local().state().addresses()::containsKey)
                        .map(name -> cluster.machine(name).network())
                        .toList();
        for (NetworkClient machine : machines) {
            machine.check(step.policy());
            if (step.startsEncryption()) {
                cluster.await(HANDSHAKE_LIMIT, machine::tunnelProblem);
            }
        }
        cluster.local().network().commit(step.policy());
        for (NetworkClient machine : machines) {
            machine.enforce();
        }
    }
}
