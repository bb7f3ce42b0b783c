package io.aplomb.cluster.pcs;

/**
 * The pcs commands for features that Aplomb provides differently. Each is rejected with a hint at
 * the alternative.
 */
final class UnsupportedCommands {

    static final String ADVICE =
            "tickets are part of the cluster's own state: use 'aplomb constraint ticket add' to make a"
                    + " resource depend on one, and 'aplomb ticket' to grant or revoke it";

    private static final String ACL =
            "any user with access to the node's admin socket has full control:"
                    + " restrict access with the permissions of that socket and with sudo";
    private static final String CLIENT =
            "there is no second daemon with its own users: commands reach the"
                    + " node over its admin socket";
    private static final String PCSD =
            "there is no second daemon: certificates come from the cluster's own"
                    + " certificate authority";
    private static final String RECOVERY = "the recovery site is not set up with this command";

    private UnsupportedCommands() {}

    /** Answers the {@code ticket} commands that the runtime does not implement with the usage. */
    static PcsResult ticket(Invocation call) {
        return new PcsResult.Refused(Usage.of("ticket"));
    }

    static PcsResult booth(Invocation call) {
        return ClusterCommands.refused(call, ADVICE);
    }

    static PcsResult acl(Invocation call) {
        return ClusterCommands.refused(call, ACL);
    }

    static PcsResult client(Invocation call) {
        return ClusterCommands.refused(call, CLIENT);
    }

    static PcsResult recovery(Invocation call) {
        return ClusterCommands.refused(call, RECOVERY);
    }

    static PcsResult quorumDevice(Invocation call) {
        return ClusterCommands.refused(call, QuorumCommands.WITNESS);
    }

    /** Implements {@code pcsd status} and rejects the other {@code pcsd} commands. */
    static PcsResult daemon(Invocation call) {
        if (!call.args().isEmpty() && call.arg(0).equals("status")) {
            return StatusCommands.daemons(call.from(1));
        }
        return ClusterCommands.refused(call, PCSD);
    }
}
