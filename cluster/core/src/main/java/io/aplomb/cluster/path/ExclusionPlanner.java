package io.aplomb.cluster.path;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One daemon's part in the exclusion of nodes. Every node follows the reports, so that a new leader
 * can decide at once, but only the leader changes the {@link Exclusions}. A leader that must
 * exclude itself resigns instead, because it may be unable to commit, and the nodes that serve may
 * not reach it.
 *
 * <p>Times are positive milliseconds. Not thread-safe.
 */
public final class ExclusionPlanner {
    /** The time for which a leader that has resigned stays out of the elections. */
    public static final long RESIGNATION_MS = 4_000;

    /** The longest wait for the verdicts on the other paths, once one path has a fault. */
    private static final long SETTLING_MS = 1_500;

    /** After a longer time between two rounds, a node may have left and returned unnoticed. */
    private static final long MAX_GAP_MS = 2_400;

    /** With two voters, the end of a session would start a new generation. */
    private static final int MIN_VOTERS = 3;

    private final String self;
    private final Map<String, NodeHistory> histories = new HashMap<>();
    private Exclusions known = Exclusions.NONE;
    private @Nullable PathFault resignation;
    private long resignedMs;
    private long settledMs;
    private long lastMs;

    /**
     * The input of a round.
     *
     * @param requirements the requirements while the given nodes are excluded. It is called in the
     *     round that learns of an exclusion, because a replica that has lost its primary counts as
     *     a complete copy only if that primary is excluded.
     * @param reports see {@link PathProber#reports}
     * @param storeFailed whether this node cannot keep the log, as on a read-only disk
     * @param committed the list in this node's state, or {@link Exclusions#NONE} while that may be
     *     old
     * @param leads whether this node is the established leader
     * @param nowMs the time of a monotonic clock
     * @param wallMs the time since the epoch
     */
    public record Facts(
            Nodes nodes,
            Function<Set<String>, Requirements> requirements,
            Map<String, PathReport> reports,
            PortChecks.Result ports,
            boolean storeFailed,
            Exclusions committed,
            boolean leads,
            long nowMs,
            long wallMs) {}

    /**
     * The result of a round.
     *
     * @param excluded the nodes that must stop their resources and may not join
     * @param resigned the nodes that must be replaced if they lead
     * @param commit the list that this node must commit
     * @param report the report to send from now on
     */
    public record Plan(
            Map<String, PathFault> excluded,
            Set<String> resigned,
            Optional<Exclusions> commit,
            DaemonReport report) {}

    /** Creates the planner of a node. */
    public ExclusionPlanner(String self) {
        this.self = self;
    }

    /** Runs one round. Call it twice a second, and whenever the reports change. */
    public Plan plan(Facts facts) {
        PathGraph graph = new PathGraph(facts.reports());
        known = known.newer(facts.committed());
        Map<String, PathFault> heard = new HashMap<>();
        Map<String, PathFault> resigned = new HashMap<>();
        graph.daemons()
                .forEach((node, report) -> {
                    known = known.newer(report.exclusions());
                    resigned.putAll(report.resigned());
                    // Only a first-hand report is passed on, or it would circulate for
                    // ever.
                    Optional.ofNullable(report.resigned().get(node))
                            .ifPresent(fault -> heard.put(node, fault));
                });
        heard.remove(self);
        resigned.remove(self);
        Map<String, PathFault> excluded = new HashMap<>(resigned);
        excluded.putAll(known.nodes());
        Requirements needs = facts.requirements().apply(Set.copyOf(excluded.keySet()));
        observe(facts, needs, graph, excluded.keySet());
        if (facts.nowMs() - resignedMs >= RESIGNATION_MS) {
            resignation = null;
        }
        Optional<Exclusions> commit = Optional.empty();
        if (facts.leads() && resignation == null) {
            commit = lead(facts, needs, graph, excluded);
        } else {
            settledMs = facts.nowMs();
        }
        if (resignation != null) {
            heard.put(self, resignation);
            resigned.put(self, resignation);
            excluded.put(self, resignation);
        }
        return new Plan(
                Map.copyOf(excluded),
                Set.copyOf(resigned.keySet()),
                commit,
                new DaemonReport(known, heard, facts.ports(), unusable(facts, graph)));
    }

    /**
     * Returns the nodes that lack a store, or both a daemon and a session. The leader may not hear
     * them, so each node passes on what it knows at first hand.
     */
    private Set<String> unusable(Facts facts, PathGraph graph) {
        return select(
                facts.nodes().all(),
                node ->
                        node.equals(self)
                                ? facts.storeFailed()
                                : graph.lacksStore(node)
                                        || (graph.lacksDaemon(node)
                                                && !facts.nodes().online().contains(node)));
    }

    private void observe(Facts facts, Requirements needs, PathGraph graph, Set<String> excluded) {
        long nowMs = facts.nowMs();
        boolean continuous = nowMs - lastMs < MAX_GAP_MS;
        lastMs = nowMs;
        histories.keySet().retainAll(facts.nodes().all());
        for (String node : facts.nodes().all()) {
            boolean good =
                    excluded.contains(node)
                            && ServingSet.without(facts.nodes().online(), facts.nodes().witnesses())
                                    .stream()
                                    .filter(peer ->
                                            !excluded.contains(peer)
                                                    && !isExempt(facts, needs, peer))
                                    .allMatch(peer -> graph.isGood(node, peer));
            histories
                    .computeIfAbsent(node, _ -> new NodeHistory(nowMs))
                    .observe(
                            continuous && graph.isPresent(node),
                            good,
                            excluded.contains(node),
                            nowMs);
        }
    }

    private Optional<Exclusions> lead(
            Facts facts, Requirements needs, PathGraph graph, Map<String, PathFault> excluded) {
        Map<String, PathFault> next = new HashMap<>(decide(facts, needs, graph, excluded));
        next.keySet()
                .removeIf(node ->
                        !facts.nodes().all().contains(node) || isExempt(facts, needs, node));
        if (next.containsKey(self)
                && facts.nodes().canLead(self)
                && facts.nodes()
                        .isMajority(node ->
                                !next.containsKey(node)
                                        && graph.isPresent(node)
                                        && facts.nodes().online().contains(node))) {
            resignation = next.get(self);
            resignedMs = facts.nowMs();
            return Optional.empty();
        }
        if (known.equals(facts.committed()) && next.equals(known.nodes())) {
            return Optional.empty();
        }
        return Optional.of(new Exclusions(Math.max(known.version() + 1, facts.wallMs()), next));
    }

    private Map<String, PathFault> decide(
            Facts facts, Requirements needs, PathGraph graph, Map<String, PathFault> excluded) {
        long nowMs = facts.nowMs();
        Nodes nodes = facts.nodes();
        Set<String> present = select(nodes.all(), graph::isPresent);
        // A node that nobody hears is about to return or to lose its session.
        if (!present.containsAll(nodes.online()) || (excluded.isEmpty() && graph.isFlawless())) {
            settledMs = nowMs;
            return excluded;
        }
        ServingSet choice =
                new ServingSet(
                        nodes,
                        needs,
                        graph,
                        present,
                        select(
                                present,
                                node ->
                                        history(node).hasArrived(nowMs)
                                                && !isExempt(facts, needs, node)),
                        select(present, node -> isUsable(facts, graph, node)),
                        excluded.keySet(),
                        select(present, node -> history(node).mayReturn(nowMs)));
        Optional<Set<String>> best = choice.choose(self);
        // If no set can serve, an exclusion cannot help.
        Map<String, PathFault> next =
                best.map(set -> exclusions(choice, set, excluded, nowMs)).orElse(Map.of());
        // A node whose daemon is restarting can neither vote nor take over.
        if (!excluded.keySet().containsAll(next.keySet())
                && ServingSet.without(nodes.online(), next.keySet()).stream()
                        .anyMatch(graph::lacksDaemon)) {
            return excluded;
        }
        if (next.equals(excluded)) {
            settledMs = nowMs;
        }
        boolean clear = best.isPresent() && choice.isBeyondDoubt(best.get());
        return clear || nowMs - settledMs >= SETTLING_MS ? next : excluded;
    }

    /**
     * Returns whether a node can keep its session, or would get one. An exclusion is not the only
     * reason to have none: a node with a read-only disk must not return in place of one that works.
     */
    private boolean isUsable(Facts facts, PathGraph graph, String node) {
        return !graph.isUnusable(node)
                && (facts.nodes().online().contains(node)
                        || history(node).wouldJoin(facts.nowMs()));
    }

    /**
     * Returns the nodes outside a set, and those inside it that are neither due to return nor
     * needed.
     */
    private Map<String, PathFault> exclusions(
            ServingSet choice, Set<String> best, Map<String, PathFault> excluded, long nowMs) {
        Set<String> serving = best;
        for (String node : best) {
            Set<String> rest = ServingSet.without(serving, List.of(node));
            boolean neededForMajority =
                    choice.isBeyondDoubt(serving)
                            && choice.nodes().isMajority(serving::contains)
                            && !choice.nodes().isMajority(rest::contains);
            if (excluded.containsKey(node)
                    && !history(node).mayReturn(nowMs)
                    && choice.canServe(rest)
                    && !neededForMajority) {
                serving = rest;
            }
        }
        Map<String, PathFault> next = new HashMap<>(excluded);
        next.keySet().removeAll(serving);
        for (String node : ServingSet.without(choice.present(), best)) {
            choice.worstFault(node, serving).ifPresent(fault -> next.putIfAbsent(node, fault));
        }
        return next;
    }

    private static boolean isExempt(Facts facts, Requirements needs, String node) {
        return facts.nodes().voters().size() < MIN_VOTERS || needs.exempt().contains(node);
    }

    private NodeHistory history(String node) {
        return Objects.requireNonNull(histories.get(node));
    }

    private static Set<String> select(Set<String> nodes, Predicate<String> condition) {
        return nodes.stream().filter(condition).collect(Collectors.toSet());
    }
}
