package io.aplomb.monitoring.incident;

import io.aplomb.api.event.Event;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Recognizes the reports of a starting machine that are not new failures. A load balancer assumes
 * at first that all servers are up, and a node examines its bricks before it starts them. Not
 * thread-safe.
 */
final class StartupReports {

    /** Time within which a load balancer has checked its servers, and a node its bricks. */
    private static final long STARTUP_NS = 60_000_000_000L;

    /** The load balancer that last started on each machine. */
    private final Map<String, Balancer> balancers = new HashMap<>();

    /** The nodes that have come up, or have gone. */
    private final Map<String, Node> nodes = new HashMap<>();

    /** For each server that is down or out of rotation, the time of each machine's first report. */
    private final Map<String, Map<String, Long>> reportedNs = new HashMap<>();

    /**
     * A load balancer process.
     *
     * @param expected for each backend with a server down, whether all such reports were expected
     */
    private record Balancer(long startedNs, Map<String, Boolean> expected) {}

    /**
     * A node's state.
     *
     * @param started the resources and volumes that have started on it in this state
     */
    private record Node(boolean up, long sinceNs, Set<String> started) {}

    /** Records the next event of a history, and returns whether a startup explains it. */
    boolean explains(AlignedEvent next) {
        track(next);
        Event event = next.event();
        return switch (event.kind()) {
            case SERVER_FAILING, SERVER_DOWN, NO_SERVER -> explainsCheck(next);
            case BRICK_DOWN -> {
                Node node = nodes.get(event.node());
                yield node != null
                        && node.up()
                        && next.ns() - node.sinceNs() < STARTUP_NS
                        && !node.started().contains(event.subject());
            }
            default -> false;
        };
    }

    private void track(AlignedEvent next) {
        Event event = next.event();
        switch (event.kind()) {
            case PROCESS_STARTED -> {
                if (event.component().equals("proxy")) {
                    balancers.put(event.node(), new Balancer(next.ns(), new HashMap<>()));
                    // The new process reports no recovery of a server that it finds up.
                    reportedNs.values().forEach(reports -> reports.remove(event.node()));
                }
            }
            case SERVER_UP -> reportedNs.remove(event.subject());
            case SERVER_DOWN, SERVER_SET_ASIDE ->
                    reportedNs
                            .computeIfAbsent(event.subject(), _ -> new HashMap<>())
                            .putIfAbsent(event.node(), next.ns());
            case NODE_UP -> nodes.put(event.subject(), new Node(true, next.ns(), new HashSet<>()));
            case NODE_LOST, NODE_LEFT ->
                    nodes.put(event.subject(), new Node(false, next.ns(), new HashSet<>()));
            case OPERATION_DONE, BRICK_UP -> {
                Node node = nodes.get(event.node());
                if (node != null) {
                    node.started().add(event.subject());
                }
            }
            default -> {
                // Unrelated to startups.
            }
        }
    }

    private boolean explainsCheck(AlignedEvent next) {
        Balancer balancer = balancers.get(next.event().node());
        if (balancer == null || next.ns() - balancer.startedNs() >= STARTUP_NS) {
            return false;
        }
        String subject = next.event().subject();
        int slash = subject.indexOf('/');
        if (slash < 0) {
            return balancer.expected().getOrDefault(subject, false);
        }
        boolean expected =
                isNotStarted(subject, balancer)
                        || reportedNs.getOrDefault(subject, Map.of()).values().stream()
                                .anyMatch(ns -> ns < balancer.startedNs());
        balancer.expected().merge(subject.substring(0, slash), expected, Boolean::logicalAnd);
        return expected;
    }

    /** Returns whether the cluster has yet to start the instance behind a server. */
    private boolean isNotStarted(String server, Balancer balancer) {
        return InstanceNames.machine(server)
                .map(nodes::get)
                .filter(node -> node.up() || node.sinceNs() < balancer.startedNs())
                .filter(node -> !node.started().contains(InstanceNames.resource(server)))
                .isPresent();
    }
}
