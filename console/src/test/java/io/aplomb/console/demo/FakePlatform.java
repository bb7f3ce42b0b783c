package io.aplomb.console.demo;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Action.MonitorVerb;
import io.aplomb.api.platform.MachinePart;
import io.aplomb.api.platform.MachinePart.MonitorPart;
import io.aplomb.api.platform.MachinePart.VirtualIpPart;
import io.aplomb.api.platform.Outcome;
import io.aplomb.api.platform.Picture;
import io.aplomb.console.backend.Platform;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** A fake platform of two load balancers with 100 servers each and a witness. It has changing metrics, a server that fails every minute, a cluster and documents. Actions take effect at once. Thread-safe. */
public final class FakePlatform implements Platform {

    /** The machine names. */
    public static final List<String> MACHINES = List.of("balancer-1", "balancer-2", "witness");

    private static final List<String> BALANCERS = MACHINES.subList(0, 2);
    private static final double MS = 1_000;
    private static final int LOG_LINES = 1_000;

    private final LongSupplier wallMs;
    private final long beginMs;
    private final FakeProxies proxies = new FakeProxies();
    private final FakeCluster cluster = new FakeCluster(MACHINES);
    private final FakeDocuments documents;
    private final FakeHistory history;
    private final Map<String, String> monitors = new LinkedHashMap<>();
    private String master = BALANCERS.getFirst();
    private long masterSinceMs;
    private final List<Action> acts = new ArrayList<>();
    private int pictures;

    /** @param wallMs the clock, in epoch milliseconds */
    public FakePlatform(LongSupplier wallMs) {
        this.wallMs = wallMs;
        this.beginMs = wallMs.getAsLong();
        this.masterSinceMs = beginMs;
        this.documents = new FakeDocuments(BALANCERS, beginMs);
        this.history = new FakeHistory(beginMs);
    }

    /** Returns the number of snapshots requested. */
    public synchronized int pictures() {
        return pictures;
    }

    /** Returns the executed actions, in order. */
    public synchronized List<Action> acts() {
        return List.copyOf(acts);
    }

    @Override
    public synchronized Picture picture() {
        pictures++;
        double atS = (wallMs.getAsLong() - beginMs) / MS;
        List<MachinePart> machines = new ArrayList<>();
        for (String name : MACHINES) {
            boolean balancer = BALANCERS.contains(name);
            machines.add(
                    new MachinePart(
                            name,
                            true,
                            "0.1.0",
                            balancer ? 8 : 1,
                            Math.round(100 * (1.2 + Math.sin(atS / 20))) / 100.0,
                            16L << 30,
                            (9L << 30) + Math.round(1e8 * Math.sin(atS / 50)),
                            balancer ? List.of(proxies.on(name, atS)) : List.of(),
                            balancer ? List.of(address(name)) : List.of(),
                            balancer ? List.of() : monitored(atS),
                            List.of()));
        }
        return new Picture(
                wallMs.getAsLong(), "example", MACHINES.getFirst(), cluster.part(atS), machines);
    }

    private VirtualIpPart address(String machine) {
        boolean holds = machine.equals(master);
        return new VirtualIpPart(
                "VI_1",
                holds ? "MASTER" : "BACKUP",
                holds ? 110 : 100,
                "eth0",
                List.of("192.0.2.10/24", "2001:db8::10/64"),
                masterSinceMs);
    }

    private List<MonitorPart> monitored(double atS) {
        List<MonitorPart> parts = new ArrayList<>();
        boolean down = FakeProxies.frailIsDown(atS);
        for (String name : List.of("shop/http", "mail/smtp", "databases/sql", "balancers/ping")) {
            String order = monitors.getOrDefault(name, "");
            boolean frail = name.startsWith("shop") && down;
            parts.add(
                    new MonitorPart(
                            name.substring(0, name.indexOf('/')),
                            name.substring(name.indexOf('/') + 1),
                            order.equals("DISABLE") ? "disabled" : frail ? "down" : "up",
                            frail ? "shop-07: Connection refused" : "",
                            beginMs,
                            order.startsWith("by ") ? order.substring(3) : ""));
        }
        return parts;
    }

    @Override
    public synchronized Outcome act(Action action, String author) {
        acts.add(action);
        return switch (action) {
            case Action.OfNode(String node, Action.NodeVerb verb) -> cluster.order(node, verb);
            case Action.OfResource(String id, Action.ResourceVerb verb, Optional<String> toNode) ->
                    cluster.order(id, verb, toNode);
            case Action.OfServer(
                            Optional<String> machine,
                            String backend,
                            String server,
                            Action.ServerVerb verb) -> {
                proxies.order(machine.map(List::of).orElse(BALANCERS), backend, server, verb);
                yield new Outcome(true, backend + "/" + server + ": " + verb);
            }
            case Action.Weight(
                            Optional<String> machine,
                            String backend,
                            String server,
                            int weight) -> {
                proxies.weigh(machine.map(List::of).orElse(BALANCERS), backend, server, weight);
                yield new Outcome(true, backend + "/" + server + ": weight " + weight);
            }
            case Action.Membership change ->
                    new Outcome(true, change.backend() + ": " + change.verb() + change.arguments());
            case Action.HandOver(String name) -> {
                master = BALANCERS.get(1 - BALANCERS.indexOf(master));
                masterSinceMs = wallMs.getAsLong();
                yield new Outcome(true, master + " has " + name + " now.");
            }
            case Action.OfMonitor(String group, String service, MonitorVerb verb) -> {
                monitors.put(
                        group + "/" + service,
                        verb == MonitorVerb.ACKNOWLEDGE ? "by " + author : verb.name());
                yield new Outcome(true, group + "/" + service + ": " + verb);
            }
        };
    }

    @Override
    public synchronized String incidents(Duration since) {
        return history.incidents(since, wallMs.getAsLong());
    }

    @Override
    public synchronized String availability(Duration since) {
        return history.availability(since, wallMs.getAsLong());
    }

    @Override
    public synchronized String findings() {
        return history.findings();
    }

    @Override
    public synchronized List<Document> documents() {
        return documents.all();
    }

    @Override
    public synchronized String text(DocumentName document, Optional<Integer> version) {
        return documents.text(document, version.orElse(0));
    }

    @Override
    public synchronized List<Version> versions(DocumentName document) {
        return documents.versions(document);
    }

    @Override
    public Outcome check(DocumentName document, String text) {
        return FakeDocuments.check(text);
    }

    @Override
    public synchronized Outcome apply(
            List<DocumentName> names, int seen, String text, String author, String why) {
        return documents.apply(names, seen, text, author, why, wallMs.getAsLong());
    }

    @Override
    public List<String> log(String machine, int lines) {
        List<String> log = new ArrayList<>();
        for (int i = Math.max(0, LOG_LINES - lines); i < LOG_LINES; i++) {
            log.add(machine + " haproxy[1210]: 10.9.0." + i % 250 + " www shop/shop-01 200 " + i);
        }
        return log;
    }
}
