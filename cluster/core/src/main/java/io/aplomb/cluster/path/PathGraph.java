package io.aplomb.cluster.path;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The paths between the nodes, as the reports that one node has received describe them. Immutable.
 */
final class PathGraph {
    private final Map<String, PathReport> reports;
    private final Map<String, DaemonReport> daemons = new TreeMap<>();

    PathGraph(Map<String, PathReport> reports) {
        this.reports = Map.copyOf(reports);
        reports.forEach(
                (node, report) -> daemons.put(node, PathCodec.daemonReport(report.daemon())));
    }

    Map<String, DaemonReport> daemons() {
        return Collections.unmodifiableMap(daemons);
    }

    /** Returns whether a node's watchdog process reports that its daemon is absent. */
    boolean lacksDaemon(String node) {
        PathReport report = reports.get(node);
        return report != null && report.daemon().isEmpty();
    }

    /** Returns whether any report lists a node among the {@link DaemonReport#unusable}. */
    boolean isUnusable(String node) {
        return daemons.values().stream().anyMatch(report -> report.unusable().contains(node));
    }

    /** Returns whether a node's own report lists it as unusable. */
    boolean lacksStore(String node) {
        return daemons.getOrDefault(node, DaemonReport.ABSENT).unusable().contains(node);
    }

    /** Returns whether a node exchanges packets with any other. */
    boolean isPresent(String node) {
        for (String other : reports.keySet()) {
            if (!other.equals(node) && exchangePackets(node, other)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether no node reports any sign of a fault. */
    boolean isFlawless() {
        return reports.values().stream().allMatch(report -> report.paths().isEmpty())
                && daemons.values().stream().noneMatch(report -> report.ports().blocked());
    }

    private boolean exchangePackets(String one, String other) {
        return state(one, other).isHeard() && state(other, one).isHeard();
    }

    boolean isGood(String one, String other) {
        return state(one, other) == PathState.GOOD
                && state(other, one) == PathState.GOOD
                && !port(one, other).failing()
                && !port(other, one).failing();
    }

    /** Returns the fault between two nodes, in either direction. */
    Optional<PathFault.Kind> fault(String one, String other) {
        List<PathState> states = List.of(state(one, other), state(other, one));
        if (states.contains(PathState.SILENT)) {
            return Optional.of(PathFault.Kind.NO_PACKETS);
        }
        if (states.contains(PathState.NO_LARGE_PACKETS)) {
            return Optional.of(PathFault.Kind.NO_LARGE_PACKETS);
        }
        if (states.contains(PathState.LOSSY)) {
            return Optional.of(PathFault.Kind.PACKET_LOSS);
        }
        return port(one, other).blocked() || port(other, one).blocked()
                ? Optional.of(PathFault.Kind.PORT)
                : Optional.empty();
    }

    /** Returns a client's result for a server, provided that the server reaches its own port. */
    private PortChecks.Result port(String client, String server) {
        PortChecks.Result remote = daemons.getOrDefault(client, DaemonReport.ABSENT).ports();
        PortChecks.Result local = daemons.getOrDefault(server, DaemonReport.ABSENT).ports();
        return remote.server().equals(server) && local.reliable() && local.server().equals(server)
                ? remote
                : PortChecks.Result.NONE;
    }

    /** A path whose receiver has not reported is assumed to be good. */
    private PathState state(String from, String to) {
        return reports.getOrDefault(to, PathReport.EMPTY).from(from);
    }
}
