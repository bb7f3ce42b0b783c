package io.aplomb.platform.network;

import io.aplomb.host.rpc.Operations;
import io.aplomb.platform.compile.NetworkPolicy;
import io.aplomb.platform.node.FakeMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The policy of a cluster in memory, behind a real {@link NetworkClient}. */
public final class FakeNetwork {
    /** The policies that have been committed, in order. */
    public final List<NetworkPolicy> history = new ArrayList<>();

    /** The problems that each machine reports about its tunnel. */
    public final List<String> problems = new ArrayList<>();

    /** Returns the current policy. */
    public Optional<NetworkPolicy> policy() {
        return history.reversed().stream().findFirst();
    }

    /** Adds the handlers of a machine. */
    public Operations addHandlers(Operations operations, FakeMachine machine) {
        return operations
                .on(NetworkClient.POLICY, _ -> new NetworkClient.Known(policy()))
                .onVoid(NetworkClient.CHECK, _ -> {})
                .onVoid(NetworkClient.ENFORCE, _ -> {})
                .on(NetworkClient.TUNNEL_PROBLEMS, _ -> problems.toArray(String[]::new))
                .onVoid(
                        NetworkClient.COMMIT,
                        next -> {
                            history.add(next);
                            machine.change("network");
                        });
    }
}
