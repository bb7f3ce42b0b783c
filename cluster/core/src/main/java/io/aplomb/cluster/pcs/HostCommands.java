package io.aplomb.cluster.pcs;

import java.util.List;
import java.util.Map;

/** Implements {@code pcs host}, which authenticates machines to each other. */
final class HostCommands implements CommandSet {

    private static final Router ROUTER =
            new Router(
                    "host",
                    Map.of(
                            "auth", HostCommands::auth,
                            "deauth", HostCommands::deauth));

    @Override
    public PcsResult run(Invocation call) {
        return ROUTER.run(call);
    }

    /** {@code auth (HOST [addr=ADDRESS])... [-u USER] [-p PASSWORD] [--token FILE]}. */
    private static PcsResult auth(Invocation call) {
        call.options().only("-u", "-p", "--request-timeout", "--token");
        if (call.args().isEmpty()) {
            throw InvalidCommand.because("No host specified");
        }
        return authenticate(call);
    }

    /** Builds the authentication request from the hosts and options. */
    static PcsResult authenticate(Invocation call) {
        List<ClusterRequest.Host> hosts = HostArguments.parse(call.args(), "host name");
        return ClusterCommands.delegate(
                new ClusterRequest.Authenticate(
                        hosts,
                        call.options().value("-u").orElse(""),
                        call.options().value("-p").orElse(""),
                        call.options().value("--token").orElse("")),
                call);
    }

    private static PcsResult deauth(Invocation call) {
        call.options().only("--request-timeout");
        return ClusterCommands.delegate(new ClusterRequest.Deauthenticate(call.args()), call);
    }
}
