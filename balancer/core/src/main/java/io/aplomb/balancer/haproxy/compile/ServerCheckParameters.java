package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.haproxy.value.TimeValue;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.ServerCheck;
import io.aplomb.base.Check;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import io.aplomb.base.net.IpAddress;
import java.util.List;
import java.util.Map;

/** Handlers for the check parameters of a {@code server} line (manual 5.2). */
final class ServerCheckParameters {

    private static final int MAX_PORT = 65_535;

    /**
     * Limit for rise and fall, whose sum must not overflow. Operators use {@code rise 99999999} to
     * keep a server from coming back.
     */
    private static final int MAX_COUNT = Integer.MAX_VALUE / 2;

    private static final Map<String, ServerCheck.Observe> OBSERVE =
            Map.of(
                    "none",
                    ServerCheck.Observe.NONE,
                    "layer4",
                    ServerCheck.Observe.LAYER4,
                    "layer7",
                    ServerCheck.Observe.LAYER7);

    private static final Map<String, ServerCheck.OnError> ON_ERROR =
            Map.of(
                    "fastinter", ServerCheck.OnError.FASTINTER,
                    "fail-check", ServerCheck.OnError.FAIL_CHECK,
                    "sudden-death", ServerCheck.OnError.SUDDEN_DEATH,
                    "mark-down", ServerCheck.OnError.MARK_DOWN);

    private static final Map<String, ServerCheck.Start> STARTS =
            Map.of(
                    "fully-up", ServerCheck.Start.FULLY_UP,
                    "up", ServerCheck.Start.UP,
                    "down", ServerCheck.Start.DOWN,
                    "fully-down", ServerCheck.Start.FULLY_DOWN);

    private final LoadContext load;

    ServerCheckParameters(LoadContext load) {
        this.load = load;
    }

    void register(Registry<ServerDraft> registry) {
        registry.on("check", (line, server) -> server.check.enabled = true);
        registry.on("no-check", (line, server) -> server.check.enabled = false);
        times(registry);
        registry.on("addr", (line, server) -> server.check.address = address(line, server));
        registry.on(
                "port",
                (line, server) -> {
                    server.check.port = line.integer("a port", 0, MAX_PORT);
                    server.check.portAt = line.last();
                });
        registry.on("check-ssl", (line, server) -> server.check.overTls = true);
        registry.on("no-check-ssl", (line, server) -> server.check.overTls = false);
        registry.on("check-send-proxy", (line, server) -> server.check.sendProxy = true);
        registry.on("no-check-send-proxy", (line, server) -> server.check.sendProxy = false);
        registry.on("check-proto", ServerCheckParameters::protocol);
        registry.on(
                "check-alpn", (line, server) -> server.check.alpn = TlsVersions.protocols(line));
        registry.on("check-sni", (line, server) -> server.check.sni = line.text("a host name"));
        registry.on(
                "init-state", (line, server) -> server.check.start = chosen(line, "state", STARTS));
        registry.on(
                "check-window",
                (line, server) ->
                        server.check.window =
                                new ServerCheck.Window(
                                        line.integer("a number of checks", 1, Long.SIZE),
                                        line.integer(
                                                "a number of initial successes", 0, Long.SIZE)));
        reactions(registry);
        agent(registry);
    }

    private static void protocol(Line line, ServerDraft server) throws InvalidLineException {
        server.check.protocol = CheckRules.protocol(line);
        server.check.protocolAt = line.last();
    }

    private static void times(Registry<ServerDraft> registry) {
        registry.on("inter", (line, server) -> server.check.interMs = interval(line));
        registry.on("fastinter", (line, server) -> server.check.fastInterMs = interval(line));
        registry.on("downinter", (line, server) -> server.check.downInterMs = interval(line));
        registry.on("max-inter", (line, server) -> server.check.maxInterMs = interval(line));
        registry.on(
                "rise",
                (line, server) -> server.check.rise = line.integer("a count", 1, MAX_COUNT));
        registry.on(
                "fall",
                (line, server) -> server.check.fall = line.integer("a count", 1, MAX_COUNT));
    }

    private static void reactions(Registry<ServerDraft> registry) {
        registry.on(
                "observe",
                (line, server) -> server.check.observe = chosen(line, "observe mode", OBSERVE));
        registry.on(
                "on-error",
                (line, server) -> server.check.onError = chosen(line, "reaction", ON_ERROR));
        registry.on(
                "error-limit",
                (line, server) -> server.check.errorLimit = line.integer("a count", 1, MAX_COUNT));
        registry.on(
                "max-fails",
                (line, server) -> server.check.maxFails = line.integer("a count", 0, MAX_COUNT));
        registry.on("fail-timeout", (line, server) -> server.check.failTimeoutMs = interval(line));
        registry.on(
                "on-marked-down",
                (line, server) -> {
                    line.oneOf("action", List.of("shutdown-sessions"));
                    server.check.shutdownSessionsOnDown = true;
                });
        registry.on(
                "on-marked-up",
                (line, server) -> {
                    line.oneOf("action", List.of("shutdown-backup-sessions"));
                    server.check.shutdownBackupSessionsOnUp = true;
                });
    }

    private void agent(Registry<ServerDraft> registry) {
        registry.on("agent-check", (line, server) -> server.check.agentEnabled = true);
        registry.on("no-agent-check", (line, server) -> server.check.agentEnabled = false);
        registry.on("agent-inter", (line, server) -> server.check.agentInterMs = interval(line));
        registry.on(
                "agent-port",
                (line, server) -> server.check.agentPort = line.integer("a port", 0, MAX_PORT));
        registry.on(
                "agent-addr",
                (line, server) -> {
                    ConfigToken token = line.take("an address");
                    // The value has no port, so the last colon of an IPv6 address belongs to the
                    // address.
                    IpAddress ip = IpAddress.parse(token.text());
                    server.check.agentAddress =
                            ip == null
                                    ? Addresses.resolved(load, Addresses.plain(line, token))
                                    : new EndpointSpec.Inet(ip, 0);
                });
        registry.on("agent-send", (line, server) -> server.check.agentSend = line.text("a text"));
    }

    private EndpointSpec address(Line line, ServerDraft server) throws InvalidLineException {
        ConfigToken token = line.take("an address");
        server.check.addressAt = token;
        return Addresses.resolved(load, Addresses.plain(line, token));
    }

    private static long interval(Line line) throws InvalidLineException {
        ConfigToken token = line.take("a time such as 2s");
        long ms = line.value(token, TimeValue::parseMs);
        if (ms == 0) {
            throw line.error(token, "an interval cannot be 0");
        }
        return ms;
    }

    private static <T> T chosen(Line line, String what, Map<String, T> choices)
            throws InvalidLineException {
        String token = line.oneOf(what, choices.keySet());
        return Check.present(choices.get(token), what);
    }
}
