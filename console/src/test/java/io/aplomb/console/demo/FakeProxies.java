package io.aplomb.console.demo;

import io.aplomb.api.platform.Action.ServerVerb;
import io.aplomb.api.platform.ProxyPart;
import io.aplomb.api.platform.ProxyPart.BackendPart;
import io.aplomb.api.platform.ProxyPart.FrontendPart;
import io.aplomb.api.platform.ProxyPart.ServerPart;
import io.aplomb.api.platform.ProxyPart.Traffic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Two fake load balancers with the same 100 servers, one of which fails for 15 seconds every minute. */
final class FakeProxies {

    /** Identifies the server that fails. */
    static final String FRAIL_BACKEND = "shop";

    /** Identifies the server that fails. */
    static final String FRAIL_SERVER = "shop-07";

    private static final List<String> BACKENDS =
            List.of(
                    "shop",
                    "api",
                    "images",
                    "search",
                    "mail",
                    "login",
                    "basket",
                    "archive",
                    "reports",
                    "intranet");
    private static final int SERVERS = 10;
    private static final int MINUTE_S = 60;
    private static final int DIES_S = 30;
    private static final int BACK_S = 45;
    private static final Traffic NOTHING = new Traffic(0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    /** Keyed by machine, backend and server. */
    private final Map<List<String>, ServerVerb> orders = new HashMap<>();

    private final Map<List<String>, Integer> weights = new HashMap<>();

    static boolean frailIsDown(double atS) {
        double second = atS % MINUTE_S;
        return second >= DIES_S && second < BACK_S;
    }

    void order(List<String> machines, String backend, String server, ServerVerb verb) {
        machines.forEach(machine -> orders.put(List.of(machine, backend, server), verb));
    }

    void weigh(List<String> machines, String backend, String server, int weight) {
        machines.forEach(machine -> weights.put(List.of(machine, backend, server), weight));
    }

    ProxyPart on(String machine, double atS) {
        List<BackendPart> backends = new ArrayList<>();
        for (String name : BACKENDS) {
            backends.add(backend(machine, name, atS));
        }
        return new ProxyPart(
                1_200 + machine.length(),
                List.of("/etc/haproxy/haproxy.cfg"),
                (long) atS,
                Math.round(180 + 60 * Math.sin(atS / 30)),
                20_000,
                List.of(
                        frontend(machine, "www", "http", 900, atS),
                        frontend(machine, "smtp", "tcp", 12, atS)),
                backends);
    }

    private static FrontendPart frontend(
            String machine, String name, String mode, double rate, double atS) {
        return new FrontendPart(name, mode, "OPEN", Wave.of(machine + name, rate).traffic(atS));
    }

    private BackendPart backend(String machine, String name, double atS) {
        List<ServerPart> servers = new ArrayList<>();
        for (int i = 1; i <= SERVERS; i++) {
            servers.add(server(machine, name, name + (i < 10 ? "-0" : "-") + i, i, atS));
        }
        boolean up = servers.stream().anyMatch(server -> server.status().startsWith("UP"));
        return new BackendPart(
                name,
                name.equals("mail") ? "tcp" : "http",
                up ? "UP" : "DOWN",
                0,
                0,
                Wave.of(machine + name, 90).traffic(atS),
                servers);
    }

    private ServerPart server(String machine, String backend, String name, int number, double atS) {
        List<String> key = List.of(machine, backend, name);
        boolean dead = name.equals(FRAIL_SERVER) && frailIsDown(atS);
        String status =
                Optional.ofNullable(orders.get(key))
                        .map(
                                verb ->
                                        switch (verb) {
                                            case READY -> "UP";
                                            case DRAIN -> "DRAIN";
                                            case MAINTENANCE -> "MAINT";
                                        })
                        .orElse("UP");
        boolean up = status.equals("UP") && !dead;
        return new ServerPart(
                name,
                "10.1." + BACKENDS.indexOf(backend) + "." + (10 + number) + ":8080",
                dead ? "DOWN" : status,
                dead ? "L4CON in 0ms: Connection refused" : "L7OK/200 in " + number % 4 + "ms",
                weights.getOrDefault(key, 100),
                number == SERVERS,
                0,
                dead ? (long) (atS % MINUTE_S) - DIES_S : (long) atS,
                (long) (atS / MINUTE_S) * (name.equals(FRAIL_SERVER) ? BACK_S - DIES_S : 0),
                5 + number,
                up && number < SERVERS ? Wave.of(machine + name, 10).traffic(atS) : NOTHING);
    }
}
