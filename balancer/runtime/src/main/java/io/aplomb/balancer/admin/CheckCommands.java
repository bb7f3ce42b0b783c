package io.aplomb.balancer.admin;

import static io.aplomb.balancer.admin.CommandSyntax.token;

import io.aplomb.balancer.model.RefusedChangeException;
import io.aplomb.balancer.observability.stats.ServerAction;
import io.aplomb.balancer.state.CheckTarget;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.health.ServerHealth;
import io.aplomb.base.net.IpAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runtime API commands for the health check and the agent check of a server. */
final class CheckCommands {

    private static final int MAX_PORT = 65_535;
    private static final String NO_AGENT = "agent checks are not enabled on this server";
    private static final String NO_CHECK = "health checks are not enabled on this server";

    private final RuntimeCommands.Context context;

    CheckCommands(RuntimeCommands.Context context) {
        this.context = context;
    }

    String enableAgent(List<String> arguments) {
        return ServerLookup.with(
                context,
                arguments,
                server ->
                        server.config().check().agent() == null
                                ? "Agent was not configured on this server, cannot enable.\n"
                                : apply(ServerAction.AGENT_ENABLE, server));
    }

    String disableAgent(List<String> arguments) {
        return ServerLookup.with(
                context, arguments, server -> apply(ServerAction.AGENT_DISABLE, server));
    }

    String enableHealth(List<String> arguments) {
        return ServerLookup.with(
                context,
                arguments,
                server ->
                        server.config().check().enabled()
                                ? apply(ServerAction.CHECK_ENABLE, server)
                                : "Health check was not configured on this server, cannot"
                                        + " enable.\n");
    }

    String disableHealth(List<String> arguments) {
        return ServerLookup.with(
                context, arguments, server -> apply(ServerAction.CHECK_DISABLE, server));
    }

    private String apply(ServerAction action, ServerRuntime server) {
        action.apply(server, context.control());
        return "";
    }

    /** Runs {@code set server BACKEND/SERVER SETTING VALUES}. */
    String set(String setting, ServerRuntime server, List<String> values) {
        try {
            return switch (setting) {
                case "agent" -> agent(server, values);
                case "agent-send" -> agentSend(server, values);
                default -> changeTarget(setting, server, values);
            };
        } catch (RefusedChangeException refused) {
            return refused.reason();
        }
    }

    private static boolean isAgentOn(ServerRuntime server) {
        return server.backendRuntime().read(server, ServerHealth::agent).enabled();
    }

    private static boolean isCheckOn(ServerRuntime server) {
        return server.backendRuntime().read(server, ServerHealth::check).enabled();
    }

    private String agent(ServerRuntime server, List<String> values) {
        if (!isAgentOn(server)) {
            return NO_AGENT + ".\n";
        }
        return switch (values.isEmpty() ? "" : values.getFirst()) {
            case "up" -> apply(ServerAction.AGENT_UP, server);
            case "down" -> apply(ServerAction.AGENT_DOWN, server);
            default -> "'set server <srv> agent' expects 'up' or 'down'.\n";
        };
    }

    private static String agentSend(ServerRuntime server, List<String> values) {
        if (!isAgentOn(server)) {
            return NO_AGENT + ".\n";
        }
        String text = values.isEmpty() ? "" : values.getFirst();
        server.changeAgentTarget(server.agentTarget().withSend(text));
        return "";
    }

    /**
     * Handles {@code agent-addr}, {@code agent-port}, {@code check-addr} and {@code check-port}.
     */
    private static String changeTarget(String setting, ServerRuntime server, List<String> values)
            throws RefusedChangeException {
        boolean agent = setting.startsWith("agent");
        boolean portOnly = setting.endsWith("port");
        if (values.isEmpty()) {
            return "set server <b>/<s> %s requires %s.\n"
                    .formatted(setting, portOnly ? "a port" : "an address and optionally a port");
        }
        if (agent ? !isAgentOn(server) : !isCheckOn(server)) {
            return agent ? NO_AGENT : NO_CHECK;
        }
        CheckTarget previous = agent ? server.agentTarget().location() : server.checkTarget();
        CheckTarget next =
                portOnly
                        ? previous.withPort(port(values.getFirst()))
                        : parseTarget(previous, values);
        if (agent) {
            server.changeAgentTarget(server.agentTarget().at(next));
        } else if (next.port() == 0 && previous.port() != 0 && server.usesClientPort()) {
            return "can't unset 'port' since MAPPORTS is in use";
        } else {
            server.changeCheckTarget(next);
        }
        return "";
    }

    /** Returns the target changed by the arguments {@code ADDRESS [port PORT]}. */
    private static CheckTarget parseTarget(CheckTarget previous, List<String> values)
            throws RefusedChangeException {
        IpAddress ip = resolved(values.getFirst());
        if (ip == null) {
            throw new RefusedChangeException("invalid addr '" + values.getFirst() + "'");
        }
        CheckTarget moved = previous.withAddress(ip);
        return token(values, 1).equals("port") ? moved.withPort(port(token(values, 2))) : moved;
    }

    /**
     * Parses an address or resolves a host name, blocking during the lookup. Returns null if the
     * name is unknown.
     */
    private static @Nullable IpAddress resolved(String text) {
        IpAddress ip = IpAddress.parse(text);
        if (ip != null) {
            return ip;
        }
        try {
            return IpAddress.ofBytes(InetAddress.getByName(text).getAddress());
        } catch (UnknownHostException unknown) {
            return null;
        }
    }

    private static int port(String text) throws RefusedChangeException {
        if (!text.matches("-?[0-9]{1,9}")) {
            throw new RefusedChangeException("provided port is not an integer");
        }
        int port = Integer.parseInt(text);
        if (port < 0 || port > MAX_PORT) {
            throw new RefusedChangeException("provided port is invalid");
        }
        return port;
    }
}
