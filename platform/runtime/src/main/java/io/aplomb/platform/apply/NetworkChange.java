package io.aplomb.platform.apply;

import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.platform.compile.NetworkPolicy;
import io.aplomb.platform.network.NetworkClient;
import io.aplomb.platform.plan.Health;
import io.aplomb.platform.plan.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * The changes of the firewall and the tunnel. It commits no policy that would separate the
 * machines.
 */
record NetworkChange(Cluster cluster) {
    /** WireGuard repeats a handshake every 5 s. */
    private static final Duration HANDSHAKE_LIMIT = Duration.ofSeconds(30);

    /** The service may be interrupted until the rollback, so this is short. */
    private static final Duration ROUTE_LIMIT = Duration.ofSeconds(5);

    void run(Step.ConfigureNetwork step) throws IOException, InterruptedException {
        for (NetworkClient machine : machines()) {
            machine.check(step.policy());
        }
        if (step.startsEncryption()) {
            awaitTunnel(HANDSHAKE_LIMIT);
        }
        cluster.local().network().commit(step.policy());
        enforce();
        if (step.startsEncryption()) {
            awaitTunnel(ROUTE_LIMIT);
        }
    }

    /**
     * Requires that the machines have the committed policy, which an earlier run may have failed to
     * enforce.
     *
     * @param joined whether machines have just joined, whose tunnel has never been checked
     */
    void verify(NetworkPolicy policy, boolean joined) throws IOException, InterruptedException {
        enforce();
        if (joined && policy.encryption() == NetworkPolicy.Encryption.ON) {
            awaitTunnel(HANDSHAKE_LIMIT);
        }
    }

    private void enforce() throws IOException {
        for (NetworkClient machine : machines()) {
            machine.enforce();
        }
    }

    private void awaitTunnel(Duration limit) throws IOException, InterruptedException {
        for (NetworkClient machine : machines()) {
            cluster.await(limit, machine::tunnelProblem);
        }
    }

    /** Returns the members that are online. A snapshot can still have one that has just left. */
    private List<NetworkClient> machines() throws IOException {
        PlatformSnapshot snapshot = cluster.snapshot();
        return cluster.local().state().addresses().keySet().stream()
                .sorted()
                .filter(name -> Health.isOnline(snapshot, name))
                .map(name -> cluster.machine(name).network())
                .toList();
    }
}
