package io.aplomb.cluster.controller;

import io.aplomb.cluster.model.Element;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Deterministic simulation of machines, network links and a replicated log, driven by one seed.
 * Checks continuously that no resource runs twice.
 */
final class SimulatedCluster {
    /** A cloned resource, which may run on all nodes at once. */
    static final String CLONED = "everywhere";

    /** A fence device. */
    static final String DEVICE = "fence";

    private final EventQueue events = new EventQueue();
    private final Map<String, SimulatedNode> nodes = new LinkedHashMap<>();
    private final Set<String> cuts = new HashSet<>();
    private final Set<String> failedStarts = new HashSet<>();
    private final List<Supplier<String>> trace = new ArrayList<>();
    private final SimulatedStore store;
    private final ClusterState initial;
    private final Random random;
    private final long seed;
    private boolean losesMessages;

    SimulatedCluster(long seed, Membership membership) {
        this.seed = seed;
        this.random = new Random(seed);
        this.initial = ClusterState.initial(membership);
        this.store = new SimulatedStore(this, events, random, initial);
        for (Member member : membership.members()) {
            nodes.put(member.name(), new SimulatedNode(member.name(), this, events, random));
        }
        electNow();
    }

    private void electNow() {
        store.tick();
        events.after(20 * EventQueue.MS, this::electNow);
        // A node catches up on the entries it missed while partitioned.
        nodes.values().forEach(SimulatedNode::catchUpSoon);
    }

    Random random() {
        return random;
    }

    ClusterState initial() {
        return initial;
    }

    SimulatedStore store() {
        return store;
    }

    SimulatedNode node(String name) {
        SimulatedNode node = nodes.get(name);
        if (node == null) {
            throw new IllegalArgumentException(name);
        }
        return node;
    }

    List<SimulatedNode> nodes() {
        return List.copyOf(nodes.values());
    }

    void run(long ms) {
        events.runUntil(events.nowNs() + ms * EventQueue.MS);
    }

    void log(String message) {
        long nowNs = events.nowNs();
        trace.add(() -> "%8d ms  %s".formatted(nowNs / EventQueue.MS, message));
    }

    void report(String node, ClusterEvent event) {
        long nowNs = events.nowNs();
        trace.add(
                () ->
                        "%8d ms  %s: %s %s %s %s"
                                .formatted(
                                        nowNs / EventQueue.MS,
                                        node,
                                        event.kind(),
                                        event.node(),
                                        event.resource(),
                                        event.text()));
    }

    boolean areConnected(String one, String other) {
        return node(one).isPowered()
                && node(other).isPowered()
                && !cuts.contains(one + '/' + other)
                && !cuts.contains(other + '/' + one);
    }

    void cut(String one, String other) {
        cuts.add(one + '/' + other);
    }

    void isolate(String node) {
        nodes.keySet().stream()
                .filter(other -> !other.equals(node))
                .forEach(other -> cut(node, other));
    }

    /** Returns whether messages are randomly lost, as on flapping links. */
    boolean losesMessages() {
        return losesMessages;
    }

    void loseMessages(boolean some) {
        losesMessages = some;
    }

    /** Returns whether the clone runs on every node that can host resources. */
    boolean runsEverywhere() {
        return store.state().membership().members().stream()
                .filter(Member::runsResources)
                .allMatch(member -> node(member.name()).active().contains(CLONED));
    }

    /**
     * Randomly fails a start, at most once per resource so that it can still run elsewhere. The
     * clone never fails, because it must run on every node.
     */
    boolean startFails(String resource) {
        return random.nextInt(200) == 0 && !resource.equals(CLONED) && failedStarts.add(resource);
    }

    /** Returns whether fence devices fail randomly. */
    boolean devicesFail() {
        return losesMessages;
    }

    void heal() {
        cuts.clear();
    }

    /** Submits a configuration change that sets a property. */
    void changeSomething() {
        Element configuration =
                withProperty(
                        store.state().configuration(), "changed", Long.toString(events.nowNs()));
        nodes.values().stream()
                .filter(SimulatedNode::isRunning)
                .findFirst()
                .ifPresent(
                        node ->
                                store.submit(
                                        node,
                                        new Command.ReplaceConfiguration(
                                                configuration, null, "test", "a change", 0)));
    }

    /** Asserts that no resource runs on two nodes. */
    void check() {
        Map<String, List<String>> locations = locations();
        locations.forEach(
                (resource, where) -> {
                    if (where.size() > 1) {
                        throw new AssertionError(
                                "seed "
                                        + seed
                                        + ": "
                                        + resource
                                        + " runs on "
                                        + where
                                        + '\n'
                                        + tail());
                    }
                });
    }

    /** Returns the nodes of each resource that may run only once. */
    Map<String, List<String>> locations() {
        Map<String, List<String>> locations = new TreeMap<>();
        for (SimulatedNode node : nodes.values()) {
            for (String resource : node.active()) {
                if (resource.equals(CLONED) || resource.equals(DEVICE)) {
                    continue;
                }
                locations.computeIfAbsent(resource, _ -> new ArrayList<>()).add(node.name());
            }
        }
        return locations;
    }

    String tail() {
        for (SimulatedNode node : nodes.values()) {
            log(node.describe());
        }
        log(store.state().pending().toString());
        log(store.state().sessions().toString());
        int from = Math.max(0, trace.size() - 150);
        return trace.subList(from, trace.size()).stream()
                .map(Supplier::get)
                .collect(Collectors.joining("\n"));
    }

    /**
     * Builds a configuration with the given number of monitored addresses, plus a clone.
     *
     * @param device whether to add a fence device; a node without a lease then keeps its resources
     *     running until it is fenced
     */
    static Element configuration(ClusterState state, int resources, boolean device) {
        List<Element> all = new ArrayList<>();
        for (int i = 1; i <= resources; i++) {
            all.add(primitive("vip" + i, "ocf", "IPaddr2"));
        }
        all.add(
                Cibs.element("clone", "id", CLONED + "-clone")
                        .withChild(primitive(CLONED, "ocf", "Dummy")));
        if (device) {
            all.add(primitive(DEVICE, "stonith", "fence_simulated"));
        }
        Element configuration =
                state.configuration()
                        .withChanged(
                                child -> child.is("resources"),
                                Cibs.element("resources"),
                                section -> section.withChildren(all));
        return device ? withProperty(configuration, "no-quorum-policy", "freeze") : configuration;
    }

    private static Element withProperty(Element configuration, String name, String value) {
        Element property = Cibs.element("nvpair", "id", name, "name", name, "value", value);
        return configuration.withChanged(
                child -> child.is("crm_config"),
                Cibs.element("crm_config"),
                section ->
                        section.withChanged(
                                child -> child.id().equals("some"),
                                Cibs.element("cluster_property_set", "id", "some"),
                                set ->
                                        set.withChanged(
                                                child -> child.id().equals(name),
                                                property,
                                                _ -> property)));
    }

    private static Element primitive(String id, String standard, String type) {
        Element monitor =
                Cibs.element("op", "id", id + "-monitor", "name", "monitor", "interval", "1s");
        Element primitive =
                Cibs.element("primitive", "id", id, "class", standard, "type", type)
                        .withChild(Cibs.element("operations").withChild(monitor));
        return standard.equals("ocf") ? primitive.with("provider", "heartbeat") : primitive;
    }
}
