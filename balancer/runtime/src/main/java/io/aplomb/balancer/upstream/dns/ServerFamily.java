package io.aplomb.balancer.upstream.dns;

import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.ServerName;
import io.aplomb.balancer.observability.stats.ServerControl;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.upstream.dns.Answer.Problem;
import io.aplomb.balancer.upstream.health.AdminMode;
import io.aplomb.balancer.upstream.health.HealthEffect;
import io.aplomb.balancer.upstream.health.HealthEffect.Ending;
import io.aplomb.balancer.upstream.health.HealthEffect.Severity;
import io.aplomb.balancer.upstream.health.ServerHealth;
import io.aplomb.base.Check;
import io.aplomb.base.net.IpAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The servers of a backend that share a host name and divide its addresses among themselves. */
final class ServerFamily {

    private static final int WEIGHT_STEP = 256;

    private final String name;
    private final List<ServerRuntime> servers;
    private final ServerControl control;

    ServerFamily(String name, List<ServerRuntime> servers, ServerControl control) {
        this.name = name;
        this.servers = List.copyOf(servers);
        this.control = control;
    }

    String name() {
        return name;
    }

    /** Returns the first server's preference, which selects the address family to query and the address of an SRV target. */
    Liking liking() {
        return Liking.of(naming(servers.getFirst()));
    }

    /** Moves the servers to the name's current addresses. Servers left without an address enter maintenance. @param from the name server that just responded */
    void follow(KnownNames names, NameServerFigures from, long nowMs) {
        String missing =
                ServerName.isService(name) ? "entry removed from SRV record" : "No IP for server ";
        String why = names.problem(name, liking(), nowMs).map(ServerFamily::text).orElse(missing);
        names.places(name, liking(), nowMs).ifPresent(places -> seat(places, why, from));
    }

    private void seat(Map<Spot, Found> places, String why, NameServerFigures from) {
        List<Seating.Guest> guests = new ArrayList<>();
        for (ServerRuntime server : servers) {
            ServerName naming = naming(server);
            guests.add(
                    new Seating.Guest(
                            present(server), Liking.of(naming), naming.sharesAddresses()));
        }
        List<@Nullable Spot> seats = Seating.seat(guests, places.keySet());
        for (int i = 0; i < seats.size(); i++) {
            ServerRuntime server = servers.get(i);
            Spot seat = seats.get(i);
            if (seat == null) {
                server.serviceHost(null);
                control.change(server, health -> health.nameLost(why, control.nowMs()));
            } else {
                place(
                        server,
                        seat,
                        places.get(seat) instanceof Found.Service service ? service : null,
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

    private static @Nullable Spot present(ServerRuntime server) {
        IpAddress address = server.address();
        return address == null
                ? null
                : new Spot(address, naming(server).isService() ? server.port() : 0);
    }

    private void place(
            ServerRuntime server,
            Spot seat,
            Found.@Nullable Service service,
            NameServerFigures from) {
        boolean waited =
                server.backendRuntime()
                        .read(server, ServerHealth::admin)
                        .contains(AdminMode.RESOLUTION_MAINT);
        boolean cameAlong = service != null && !service.additional().isEmpty();
        if (waited || !seat.address().equals(server.address())) {
            String by =
                    server == servers.getFirst() || service != null
                            ? Check.present(naming(server).resolvers(), "resolvers").name()
                                    + "/"
                                    + from.server().name()
                            : "DNS cache";
            from.count(Tally.UPDATE);
            log(
                    server,
                    "%s changed its IP from %s to %s by %s."
                            .formatted(
                                    label(server),
                                    waited ? "(none)" : server.address(),
                                    seat.address(),
                                    cameAlong ? "DNS additional record" : by));
        }
        if (!seat.equals(present(server))) {
            server.moveTo(
                    new EndpointSpec.Inet(
                            seat.address(), service == null ? server.port() : seat.port()));
        }
        if (service != null) {
            standFor(server, service);
        }
        if (waited) {
            control.change(
                    server,
                    health ->
                            health.nameFound(
                                    service == null ? name : service.target(), control.nowMs()));
            if (!cameAlong) {
                log(
                        server,
                        "Server %s administratively READY thanks to valid DNS answer."
                                .formatted(label(server)));
            }
        }
    }

    private void standFor(ServerRuntime server, Found.Service service) {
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
                    server, health -> health.weigh(Math.ceilDiv(service.weight(), WEIGHT_STEP)));
        }
    }

    private static String label(ServerRuntime server) {
        return server.backendRuntime().name() + "/" + server.name();
    }

    private void log(ServerRuntime server, String text) {
        control.change(
                server, _ -> List.of(new HealthEffect.Log(Severity.NOTICE, text, Ending.PLAIN)));
    }
}
