package io.aplomb.balancer.admin;

import static io.aplomb.balancer.admin.CommandSyntax.token;

import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.RefusedChangeException;
import io.aplomb.balancer.observability.stats.ServerAction;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.health.HealthEffect;
import io.aplomb.balancer.upstream.health.ParsedSetting;
import io.aplomb.base.net.IpAddress;
import java.util.List;
import java.util.function.Function;

/** Runtime API commands for a single server, identified as {@code backend/server}. */
final class ServerCommands {

    private static final int MAX_PORT = 65_535;
    private static final String ORIGIN_SUFFIX = " by 'stats socket command'\n";
    private static final String WEIGHT_EXPECTED = "Require <weight> or <weight%>.\n";

    private final RuntimeCommands.Context context;
    private final CheckCommands checks;

    ServerCommands(RuntimeCommands.Context context, CheckCommands checks) {
        this.context = context;
        this.checks = checks;
    }

    String enable(List<String> arguments) {
        return withServer(arguments, server -> apply(ServerAction.READY, server));
    }

    String disable(List<String> arguments) {
        return withServer(arguments, server -> apply(ServerAction.MAINT, server));
    }

    String getWeight(List<String> arguments) {
        return withServer(
                arguments,
                server ->
                        "%d (initial %d)\n".formatted(server.userWeight(), server.initialWeight()));
    }

    String setWeight(List<String> arguments) {
        return withServer(
                arguments, server -> changeWeight(server, arguments.subList(1, arguments.size())));
    }

    String setMaxConn(List<String> arguments) {
        return withServer(
                arguments,
                server -> {
                    if (arguments.size() < 2) {
                        return "Require <maxconn>.\n";
                    }
                    ParsedSetting wanted = ParsedSetting.maxConn(arguments.get(1));
                    String error = wanted.error();
                    if (error != null) {
                        return error;
                    }
                    HealthEffect limit = new HealthEffect.LimitConnections(wanted.value());
                    context.control().change(server, _ -> List.of(limit));
                    return "";
                });
    }

    String shutdownSessions(List<String> arguments) {
        return withServer(arguments, server -> apply(ServerAction.KILL_SESSIONS, server));
    }

    String set(List<String> arguments) {
        return withServer(
                arguments,
                server -> {
                    String setting = arguments.size() > 1 ? arguments.get(1) : "";
                    List<String> values =
                            arguments.subList(Math.min(2, arguments.size()), arguments.size());
                    return switch (setting) {
                        case "state" -> state(server, values);
                        case "health" -> health(server, values);
                        case "weight" -> changeWeight(server, values);
                        case "addr" -> address(server, values);
                        case "agent",
                                "agent-addr",
                                "agent-port",
                                "agent-send",
                                "check-addr",
                                "check-port" ->
                                checks.set(setting, server, values);
                        case "fqdn" -> rename(server, values);
                        case "ssl" -> tls(server, values);
                        default ->
                                "usage: set server <backend>/<server> addr | agent | agent-addr |"
                                        + " agent-port | agent-send | check-addr | check-port |"
                                        + " fqdn | health | ssl | state | weight\n";
                    };
                });
    }

    private String rename(ServerRuntime server, List<String> values) {
        if (values.isEmpty()) {
            return "set server <b>/<s> fqdn requires a FQDN.\n";
        }
        String before = server.hostName();
        String wanted = values.getFirst();
        if (wanted.equals(before)) {
            return "no need to change the FDQN" + ORIGIN_SUFFIX; // HAProxy's spelling
        }
        try {
            context.changes().get().rename(server, wanted);
            return "%s/%s changed its FQDN from %s to %s%s"
                    .formatted(
                            server.backendRuntime().name(),
                            server.name(),
                            before == null ? "(null)" : before,
                            wanted,
                            ORIGIN_SUFFIX);
        } catch (RefusedChangeException refused) {
            return refused.reason();
        }
    }

    private String tls(ServerRuntime server, List<String> values) {
        if (values.isEmpty() || !values.getFirst().matches("on|off")) {
            return "'set server <srv> ssl' expects 'on' or 'off'.\n";
        }
        try {
            context.changes().get().useTls(server, values.getFirst().equals("on"));
            return "server ssl setting updated.\n";
        } catch (RefusedChangeException refused) {
            return refused.reason();
        }
    }

    private String state(ServerRuntime server, List<String> values) {
        return switch (values.isEmpty() ? "" : values.getFirst()) {
            case "ready" -> apply(ServerAction.READY, server);
            case "drain" -> apply(ServerAction.DRAIN, server);
            case "maint" -> apply(ServerAction.MAINT, server);
            default -> "'set server <srv> state' expects 'ready', 'drain' and 'maint'.\n";
        };
    }

    private String health(ServerRuntime server, List<String> values) {
        if (server.config().track() != null) {
            return "cannot change health on a tracking server.\n";
        }
        return switch (values.isEmpty() ? "" : values.getFirst()) {
            case "up" -> apply(ServerAction.HEALTH_UP, server);
            case "stopping" -> apply(ServerAction.HEALTH_STOPPING, server);
            case "down" -> apply(ServerAction.HEALTH_DOWN, server);
            default -> "'set server <srv> health' expects 'up', 'stopping', or 'down'.\n";
        };
    }

    private String apply(ServerAction action, ServerRuntime server) {
        action.apply(server, context.control());
        return "";
    }

    private String changeWeight(ServerRuntime server, List<String> values) {
        if (values.isEmpty()) {
            return WEIGHT_EXPECTED;
        }
        ParsedSetting wanted =
                ParsedSetting.weight(
                        values.getFirst(),
                        server.initialWeight(),
                        server.backendRuntime().part().hasFixedWeights());
        String error = wanted.error();
        if (error != null) {
            return error;
        }
        context.control().change(server, health -> health.changeWeight(wanted.value()));
        return "";
    }

    /** Handles {@code addr ADDRESS [port PORT]}. */
    private String address(ServerRuntime server, List<String> values) {
        if (values.isEmpty()) {
            return "set server <b>/<s> addr requires an address and optionally a port.\n";
        }
        IpAddress wanted = IpAddress.parse(values.getFirst());
        if (wanted == null) {
            return "Invalid addr '" + values.getFirst() + "'" + ORIGIN_SUFFIX;
        }
        if (!(server.endpoint() instanceof EndpointSpec.Inet
                || server.endpoint() instanceof EndpointSpec.Host)) {
            return "Update for the current server address family is only supported through configuration file"
                    + ORIGIN_SUFFIX;
        }
        IpAddress before = server.address();
        String message =
                wanted.equals(before)
                        ? "no need to change the addr"
                        : "IP changed from '%s' to '%s'"
                                .formatted(before == null ? "(none)" : before, wanted);
        if (token(values, 1).equals("port")) {
            message += ", " + moveToPort(server, wanted, token(values, 2));
        }
        server.moveTo(new EndpointSpec.Inet(wanted, server.port()));
        context.control()
                .change(
                        server,
                        health ->
                                health.nameFound(
                                        String.valueOf(server.hostName()),
                                        context.control().nowMs()));
        return message + ORIGIN_SUFFIX;
    }

    /**
     * Changes the port. A signed value is an offset from the port to which the client connected.
     */
    private static String moveToPort(ServerRuntime server, IpAddress address, String text) {
        if (!text.matches("[-+]?[0-9]{1,5}") || Math.abs(Integer.parseInt(text)) > MAX_PORT) {
            return "problem converting port '%s' to an int".formatted(text);
        }
        int number = Integer.parseInt(text);
        boolean relative = !Character.isDigit(text.charAt(0));
        if (relative && server.checkTarget().port() == 0) {
            return "can't change <port> to port map because it is incompatible with current health check port configuration (use 'port' statement from the 'server' directive.";
        }
        String before = portText(server);
        server.portOffset(relative ? number : 0);
        server.moveTo(new EndpointSpec.Inet(address, relative ? 0 : number));
        return before.equals(portText(server))
                ? "no need to change the port"
                : "port changed from '%s' to '%s'".formatted(before, portText(server));
    }

    private static String portText(ServerRuntime server) {
        return server.portOffset() == 0
                ? Integer.toString(server.port())
                : "%+d".formatted(server.portOffset());
    }

    private String withServer(List<String> arguments, Function<ServerRuntime, String> command) {
        return ServerLookup.with(context, arguments, command);
    }
}
