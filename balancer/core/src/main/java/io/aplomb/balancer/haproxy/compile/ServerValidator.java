package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.HealthCheck;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.model.Server;
import io.aplomb.base.Check;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.net.IpAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Check of one backend's servers: names, IDs, tracking, TLS and inconsistent health checks. */
final class ServerValidator {

    private final LoadContext load;
    private final List<ProxyDraft> proxies;
    private final ProxyDraft proxy;
    private final Findings findings;

    ServerValidator(
            LoadContext load, List<ProxyDraft> proxies, ProxyDraft proxy, Findings findings) {
        this.load = load;
        this.proxies = proxies;
        this.proxy = proxy;
        this.findings = findings;
    }

    void check() {
        Map<String, ServerDraft> names = new HashMap<>();
        Map<Integer, ServerDraft> ids = new HashMap<>();
        for (ServerDraft server : proxy.backend.servers) {
            ConfigToken at = server.nameAt;
            if (at == null) {
                continue;
            }
            if (names.putIfAbsent(server.name, server) != null) {
                findings.error(
                        at,
                        "duplicate server '%s' in '%s'"
                                .formatted(server.name, proxy.section.label()),
                        "give it another name");
            }
            ServerDraft same = server.id == 0 ? null : ids.putIfAbsent(server.id, server);
            if (same != null) {
                findings.error(
                        at,
                        "server '%s' has the id %d of '%s'"
                                .formatted(server.name, server.id, same.name),
                        "give it another id");
            }
            tracking(server, at);
            tls(server, at);
            checks(server, at);
            if (server.isService() && server.naming.resolvers == null) {
                findings.error(
                        at,
                        "server '%s' is named by SRV records, but has no resolvers"
                                .formatted(server.name),
                        "add: resolvers NAME");
            }
        }
        for (ConfigToken name : proxy.backend.namedServers) {
            if (!names.containsKey(name.text())) {
                findings.missing(name, "server", name.text(), names.keySet());
            }
        }
        unusedCheckType();
    }

    /** Runs the checks that do not depend on other servers. */
    void checkAlone(ServerDraft server) {
        ConfigToken at = Check.present(server.nameAt, "name of a server");
        tls(server, at);
        checks(server, at);
        if (server.track != null && server.check.enabled) {
            findings.error(at, "'check' and 'track' exclude each other", "remove one of the two");
        }
        if (proxy.mode == Proxy.Mode.TCP && server.protocol != Server.Protocol.HTTP_1) {
            findings.error(
                    at,
                    "MUX protocol is not usable for server",
                    "'proto' needs a backend in 'mode http'");
        }
        if (server.fastCgiAt != null && proxy.backend.fastCgiApp == null) {
            findings.error(
                    server.fastCgiAt,
                    "'proto fcgi' needs an application",
                    "add to the backend: use-fcgi-app NAME");
        }
    }

    private void tls(ServerDraft server, ConfigToken at) {
        boolean checkTls = Boolean.TRUE.equals(server.check.overTls);
        if ((server.tls.enabled || checkTls)
                && server.tls.verifies(load.global().tls())
                && server.tls.caFile == null) {
            findings.error(
                    at,
                    "the certificate of server '%s' is to be verified, but no 'ca-file' is given"
                            .formatted(server.name),
                    "add 'ca-file FILE', or 'verify none' where the network is trusted");
        }
    }

    private void checks(ServerDraft server, ConfigToken at) {
        if (server.check.agentEnabled && server.check.agent().port() == 0) {
            findings.error(at, "'agent-check' needs a port", "add: agent-port N");
        }
        if (!server.check.enabled) {
            return;
        }
        ConfigToken elsewhere =
                server.check.portAt == null ? server.check.addressAt : server.check.portAt;
        if (server.tls.enabled && server.check.overTls == null && elsewhere != null) {
            findings.notice(
                    elsewhere,
                    "server '%s' is checked in clear while its traffic is TLS: the check says"
                                    .formatted(server.name)
                            + " nothing about TLS; 'check-ssl' makes it TLS");
        }
        boolean hasPort =
                server.check.port != 0
                        || server.isService()
                        || hasFixedPort(server.endpoint)
                        || (server.check.address != null && hasFixedPort(server.check.address));
        boolean connects = proxy.backend.check.hasConnectStep();
        boolean runsProgram = proxy.backend.check.kind == HealthCheck.Kind.PROGRAM;
        if (!hasPort && !connects && !runsProgram && !awaitsAddress(server)) {
            findings.error(
                    at,
                    "server '%s' cannot be checked without a port".formatted(server.name),
                    "add a port to its address, or: port N");
        }
    }

    /**
     * Returns whether the server is at 0.0.0.0, where it fails its checks until a command sets its
     * address.
     */
    private static boolean awaitsAddress(ServerDraft server) {
        return server.check.address == null
                && server.endpoint instanceof EndpointSpec.Inet(IpAddress address, int _)
                && (address == null || (address.high() == 0 && address.low() == 0));
    }

    static boolean hasFixedPort(EndpointSpec endpoint) {
        return switch (endpoint) {
            case EndpointSpec.Inet inet -> inet.port() != 0;
            case EndpointSpec.Host host -> host.port() != 0;
            case EndpointSpec.Unix _, EndpointSpec.AbstractUnix _, EndpointSpec.Descriptor _ ->
                    true;
        };
    }

    private void unusedCheckType() {
        boolean anyChecked =
                proxy.backend.servers.stream()
                        .anyMatch(server -> server.check.enabled || server.track != null);
        if (proxy.backend.check.kind != HealthCheck.Kind.CONNECT
                && !anyChecked
                && !proxy.backend.servers.isEmpty()) {
            findings.notice(
                    Findings.nameOf(proxy.section),
                    "a check type is set, but no server of '%s' has 'check'"
                            .formatted(proxy.section.label()));
        }
    }

    private void tracking(ServerDraft server, ConfigToken at) {
        String track = server.track;
        ConfigToken where = server.trackAt;
        if (track == null || where == null) {
            return;
        }
        Set<ServerDraft> seen = new HashSet<>();
        seen.add(server);
        ProxyDraft backend = proxy;
        while (track != null) {
            int slash = track.indexOf('/');
            backend = slash < 0 ? backend : backend(track.substring(0, slash));
            ServerDraft target =
                    backend == null ? null : server(backend, track.substring(slash + 1));
            if (backend == null || target == null) {
                findings.error(
                        where, "no server '%s' to track".formatted(track), "write: BACKEND/SERVER");
                return;
            }
            if (!seen.add(target)) {
                findings.error(
                        where,
                        "server '%s' is in a tracking loop".formatted(server.name),
                        "one server in the loop must have 'check'");
                return;
            }
            if (target.track == null && !target.check.enabled && !target.check.agentEnabled) {
                findings.error(
                        where,
                        "'%s' is tracked but not checked".formatted(track),
                        "add 'check' to server '%s'".formatted(target.name));
            }
            track = target.track;
        }
        if (server.check.enabled) {
            findings.error(at, "'check' and 'track' exclude each other", "remove one of the two");
        }
    }

    private @Nullable ProxyDraft backend(String name) {
        return proxies.stream()
                .filter(candidate -> candidate.hasBackend() && candidate.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    private static @Nullable ServerDraft server(ProxyDraft backend, String name) {
        return backend.backend.servers.stream()
                .filter(candidate -> candidate.name.equals(name))
                .findFirst()
                .orElse(null);
    }
}
