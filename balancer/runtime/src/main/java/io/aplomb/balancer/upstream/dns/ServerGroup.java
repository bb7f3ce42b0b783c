package io.aplomb.balancer.upstream.dns;

import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.ServerName;
import io.aplomb.balancer.observability.stats.ServerControl;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.dns.DnsResult.Problem;
import io.aplomb.balancer.upstream.health.AdminMode;
import io.aplomb.balancer.upstream.health.HealthEffect;
import io.aplomb.balancer.upstream.health.HealthEffect.Severity;
import io.aplomb.balancer.upstream.health.HealthEffect.Suffix;
import io.aplomb.balancer.upstream.health.ServerHealth;
import io.aplomb.base.Check;
import io.aplomb.base.net.IpAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The servers of a backend that share a host name and divide its addresses among themselves. */
final class ServerGroup {

    private static final int WEIGHT_STEP = 256;

    private final String name;
    private final List<ServerRuntime> servers;
    private final ServerControl control;

    ServerGroup(String name, List<ServerRuntime> servers, ServerControl control) {
        this.name = name;
        this.servers = List.copyOf(servers);
        this.control = control;
    }

    String name() {
        return name;
    }

    /**
     * Returns the first server's preference, which selects the address family to query and the
     * address of an SRV target.
     */
    AddressPreference preference() {
        return AddressPreference.of(naming(servers.getFirst()));
    }

    /**
     * Moves the servers to the name's current addresses. Servers left without an address enter
     * maintenance.
     *
     * @param from the name server that just responded
     */
    void update(ResolutionState names, NameServerMetrics from, long nowMs) {
        String missing =
                ServerName.isService(name) ? "entry removed from SRV record" : "No IP for server ";
        String reason =
                names.problem(name, preference(), nowMs).map(ServerGroup::text).orElse(missing);
        names.endpoints(name, preference(), nowMs)
                .ifPresent(endpoints -> assign(endpoints, reason, from));
    }

    private void assign(
            Map<ResolvedEndpoint, RecordData> endpoints, String reason, NameServerMetrics from) {
        List<AddressAssignment.Request> requests = new ArrayList<>();
        for (ServerRuntime server : servers) {
            ServerName naming = naming(server);
            requests.add(
                    new AddressAssignment.Request(
                            currentEndpoint(server),
                            AddressPreference.of(naming),
                            naming.sharesAddresses()));
        }
        List<@Nullable ResolvedEndpoint> assigned =
                AddressAssignment.assign(requests, endpoints.keySet());
        for (int i = 0; i < assigned.size(); i++) {
            ServerRuntime server = servers.get(i);
            ResolvedEndpoint endpoint = assigned.get(i);
            if (endpoint == null) {
                server.serviceHost(null);
                control.change(server, health -> health.nameLost(reason, control.nowMs()));
            } else {
                applyEndpoint(
                        server,
                        endpoint,
                        endpoints.get(endpoint) instanceof RecordData.Service service
                                ? service
                                : null,
                        from);
            }
        }
    }

    /** Returns HAProxy's message for the error. */
    private static String text(Problem problem) {
        return switch (problem) {
            case ABSENT -> "DNS NX status";
            case REFUSED -> "DNS refused status";
            case TIMEOUT -> "DNS timeout status";
            case EMPTY, OTHER -> "unspecified DNS error";
        };
    }

    private static ServerName naming(ServerRuntime server) {
        return Check.present(server.config().naming(), "name of server " + server.name());
    }

    private static @Nullable ResolvedEndpoint currentEndpoint(ServerRuntime server) {
        IpAddress address = server.address();
        return address == null
                ? null
                : new ResolvedEndpoint(address, naming(server).isService() ? server.port() : 0);
    }

    private void applyEndpoint(
            ServerRuntime server,
            ResolvedEndpoint endpoint,
            RecordData.@Nullable Service service,
            NameServerMetrics from) {
        boolean wasUnresolved =
                server.backendRuntime()
                        .read(server, ServerHealth::admin)
                        .contains(AdminMode.RESOLUTION_MAINT);
        boolean fromAdditionalSection = service != null && !service.additional().isEmpty();
        if (wasUnresolved || !endpoint.address().equals(server.address())) {
            String by =
                    server == servers.getFirst() || service != null
                            ? Check.present(naming(server).resolvers(), "resolvers").name()
                                    + "/"
                                    + from.server().name()
                            : "DNS cache";
            from.count(NameServerCounter.UPDATE);
            log(
                    server,
                    "%s changed its IP from %s to %s by %s."
                            .formatted(
                                    label(server),
                                    wasUnresolved ? "(none)" : server.address(),
                                    endpoint.address(),
                                    fromAdditionalSection ? "DNS additional record" : by));
        }
        if (!endpoint.equals(currentEndpoint(server))) {
            server.moveTo(
                    new EndpointSpec.Inet(
                            endpoint.address(), service == null ? server.port() : endpoint.port()));
        }
        if (service != null) {
            applyService(server, service);
        }
        if (wasUnresolved) {
            control.change(
                    server,
                    health ->
                            health.nameFound(
                                    service == null ? name : service.target(), control.nowMs()));
            if (!fromAdditionalSection) {
                log(
                        server,
                        "Server %s administratively READY thanks to valid DNS answer."
                                .formatted(label(server)));
            }
        }
    }

    private void applyService(ServerRuntime server, RecordData.Service service) {
        if (!service.target().equals(server.serviceHost())) {
            log(
                    server,
                    "%s changed its FQDN from %s to %s by 'SRV record'"
                            .formatted(
                                    label(server),
                                    Objects.toString(server.serviceHost(), "(null)"),
                                    service.target()));
            server.serviceHost(service.target());
        }
        if (!naming(server).keepsWeight() && !server.backendRuntime().part().hasFixedWeights()) {
            // Scale 0..65535 to 0..256 as HAProxy does, so that only 0 maps to 0.
            control.change(
                    server,
                    health -> health.changeWeight(Math.ceilDiv(service.weight(), WEIGHT_STEP)));
        }
    }

    private static String label(ServerRuntime server) {
        return server.backendRuntime().name() + "/" + server.name();
    }

    private void log(ServerRuntime server, String text) {
        control.change(
                server, _ -> List.of(new HealthEffect.Log(Severity.NOTICE, text, Suffix.PLAIN)));
    }
}
