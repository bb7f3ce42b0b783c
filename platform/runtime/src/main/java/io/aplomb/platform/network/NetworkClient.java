package io.aplomb.platform.network;

import io.aplomb.base.net.InternalPort;
import io.aplomb.base.net.IpAddress;
import io.aplomb.host.rpc.Operation;
import io.aplomb.host.rpc.Operation.Empty;
import io.aplomb.host.rpc.Transport;
import io.aplomb.platform.compile.NetworkPolicy;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The client of one machine's {@link NetworkService}. Each method blocks, and throws an {@link
 * IOException} with a message for the administrator.
 */
public record NetworkClient(Transport transport, String machine) {
    static final Operation<Empty, Known> POLICY =
            new Operation<>("network.policy", Empty.class, Known.class);
    static final Operation<NetworkPolicy, Empty> CHECK =
            Operation.of("network.check", NetworkPolicy.class);
    static final Operation<NetworkPolicy, Empty> COMMIT =
            Operation.of("network.commit", NetworkPolicy.class);
    static final Operation<Empty, Empty> ENFORCE = Operation.of("network.enforce", Empty.class);
    static final Operation<Empty, String[]> TUNNEL_PROBLEMS =
            new Operation<>("network.tunnel-problems", Empty.class, String[].class);
    static final Operation<DrillAccess, Empty> ADMIT_DRILL =
            Operation.of("network.admit-drill", DrillAccess.class);

    record Known(Optional<NetworkPolicy> policy) {}

    /** The ports of one machine that a lab's client may reach during a drill. */
    record DrillAccess(List<InternalPort> ports) {}

    /** Returns the cluster's policy, with every change that was accepted before the call. */
    public Optional<NetworkPolicy> policy() throws IOException {
        return transport.call(machine, POLICY, Operation.EMPTY).policy();
    }

    /** Fails if the other machines would refuse this one's packets under a policy. */
    public void check(NetworkPolicy policy) throws IOException {
        transport.run(machine, CHECK, policy);
    }

    /** Commits the cluster's policy. */
    public void commit(NetworkPolicy policy) throws IOException {
        transport.run(machine, COMMIT, policy);
    }

    /** Returns once the machine's kernel has the latest policy. */
    public void enforce() throws IOException {
        transport.run(machine, ENFORCE, Operation.EMPTY);
    }

    /** Returns why the machine cannot use its tunnel, if there is a reason. */
    public Optional<String> tunnelProblem() throws IOException {
        return Stream.of(transport.call(machine, TUNNEL_PROBLEMS, Operation.EMPTY))
                .findFirst()
                .map(problem -> machine + ": " + problem);
    }

    /**
     * Admits this computer to some TCP ports of the machine, in place of those of an earlier call.
     * The setting outlasts a boot.
     */
    public void admitDrill(IpAddress address, List<Integer> ports) throws IOException {
        List<String> source = List.of(NetworkService.sourceTowards(address.toString()).toString());
        transport.run(
                machine,
                ADMIT_DRILL,
                new DrillAccess(
                        ports.stream()
                                .map(port -> InternalPort.tcp(port).admitting(source))
                                .toList()));
    }
}
