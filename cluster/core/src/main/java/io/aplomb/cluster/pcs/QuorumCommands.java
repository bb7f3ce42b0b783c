package io.aplomb.cluster.pcs;

import io.aplomb.cluster.pcs.ClusterRequest.Subject;
import java.util.Map;

/** Implements {@code pcs quorum}. A witness replaces Corosync's quorum device. */
final class QuorumCommands implements CommandSet {

    static final String WITNESS =
            "use a witness instead, on any third machine: 'aplomb quorum witness"
                    + " add NAME [addr=ADDRESS]', shown by 'aplomb quorum status'";
    private static final String OPTIONS =
            "a two-node cluster survives the loss of a node with a witness"
                    + " ('aplomb quorum witness add NAME') or with fencing ('aplomb stonith"
                    + " create'); 'aplomb property set no-quorum-policy=...' sets what"
                    + " nodes without a majority do";

    private static final Router WITNESSES =
            new Router(
                    "quorum witness",
                    Map.of(
                            "add", QuorumCommands::addWitness,
                            "remove", QuorumCommands::removeWitness,
                            "delete", QuorumCommands::removeWitness,
                            "status", call -> StatusCommands.plain(Subject.QUORUM, call)),
                    "status");

    private static final Router ROUTER =
            new Router(
                    "quorum",
                    Map.of(
                            "config", call -> StatusCommands.plain(Subject.QUORUM, call),
                            "status", call -> StatusCommands.plain(Subject.QUORUM, call),
                            "expected-votes", QuorumCommands::expectVotes,
                            "unblock", QuorumCommands::unblock,
                            "update", call -> ClusterCommands.refused(call, OPTIONS),
                            "device", call -> ClusterCommands.refused(call, WITNESS),
                            "witness", WITNESSES),
                    "config");

    @Override
    public PcsResult run(Invocation call) {
        return ROUTER.run(call);
    }

    private static PcsResult expectVotes(Invocation call) {
        call.options().only();
        call.expectArgs(1, 1);
        String votes = call.arg(0);
        if (!votes.matches("0*[1-9]\\d{0,2}")) {
            throw InvalidCommand.because(
                    OptionChecks.invalidValue(votes, "expected votes", "a positive integer"));
        }
        return ClusterCommands.delegate(
                new ClusterRequest.ExpectVotes(Integer.parseInt(votes)), call);
    }

    private static PcsResult unblock(Invocation call) {
        call.options().only("--force");
        call.expectArgs(0, 0);
        return ClusterCommands.delegate(new ClusterRequest.Unblock(call.options().force()), call);
    }

    private static PcsResult addWitness(Invocation call) {
        call.options().only("--wait", "--force", "--enable");
        ClusterRequest.Host host = HostArguments.host(call.arg(0), call.from(1).args());
        return ClusterCommands.delegate(
                new ClusterRequest.AddWitness(host, call.options().has("--enable")), call);
    }

    private static PcsResult removeWitness(Invocation call) {
        call.options().only("--force");
        call.expectArgs(0, 1);
        return ClusterCommands.delegate(
                new ClusterRequest.RemoveWitness(call.args().isEmpty() ? "" : call.arg(0)), call);
    }
}
