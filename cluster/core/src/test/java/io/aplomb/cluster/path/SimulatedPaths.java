package io.aplomb.cluster.path;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * A cluster on a virtual clock, with the real probers, port checks and planners. Raft, the sessions
 * and a database on the nodes "a" and "b" are modelled. The node "w" is a witness.
 */
final class SimulatedPaths {
    private static final int STEP_MS = 25;
    private static final int PLANNING_MS = 100;
    private static final int TIMEOUT_MS = 2_400;
    private static final int ELECTION_MS = 400;
    private static final int REPLICA_TIMEOUT_MS = 5_000;

    final List<String> names;
    final Map<Link, Fault> faults = new HashMap<>();
    final Set<String> paused = new HashSet<>();
    final Set<String> withoutDaemon = new HashSet<>();
    final Set<String> withoutStore = new HashSet<>();
    final Set<String> impaired = new HashSet<>();
    final Set<String> exempt = new HashSet<>();
    final Set<String> online = new TreeSet<>();
    Exclusions committed = Exclusions.NONE;
    String leader;
    String primary = "a";
    boolean synchronous = true;
    boolean replicates = true;

    /** Whether a replica replaces a lost primary. False prolongs the election. */
    boolean promotes = true;

    /** The share of all connections to the database that its listen queue drops. */
    double overflow;

    /** The number of commits and resignations. */
    int changes;

    private final Random random;
    private final Map<String, Node> nodes = new TreeMap<>();
    private long nowMs = 1_000_000;
    private long ledMs = nowMs;
    private long replicatedMs = nowMs;

    record Link(String from, String to) {}

    record Fault(double loss, boolean dropsLarge, boolean blocksPort) {
        static final Fault NONE = new Fault(0, false, false);
        static final Fault CUT = new Fault(1, false, false);
        static final Fault LOSS = new Fault(0.3, false, false);
        static final Fault LARGE = new Fault(0, true, false);
        static final Fault PORT = new Fault(0, false, true);
    }

    private final class Node {
        final PathProber prober;
        final ExclusionPlanner planner;
        PortChecks port = new PortChecks(primary, nowMs);
        Exclusions applied = Exclusions.NONE;
        Map<String, PathReport> reports = Map.of();
        boolean excluded;
        boolean resigned;
        long plannedMs;
        long leasedMs = nowMs;

        Node(String name) {
            prober = new PathProber(name, random.nextLong());
            prober.setPeers(ServingSet.without(Set.copyOf(names), List.of(name)));
            prober.align(random.nextInt(8) * STEP_MS);
            planner = new ExclusionPlanner(name);
        }
    }

    SimulatedPaths(Random random, String leader, List<String> names) {
        this.random = random;
        this.leader = leader;
        this.names = names;
        names.forEach(name -> nodes.put(name, new Node(name)));
        online.addAll(names);
    }

    void between(String one, String other, Fault fault) {
        faults.put(new Link(one, other), fault);
        faults.put(new Link(other, one), fault);
    }

    void around(String node, Fault fault) {
        names.stream()
                .filter(peer -> !peer.equals(node))
                .forEach(peer -> between(node, peer, fault));
    }

    Set<String> excluded() {
        return committed.nodes().keySet();
    }

    void run(long durationMs) {
        for (long endMs = nowMs + durationMs; nowMs < endMs; nowMs += STEP_MS) {
            nodes.forEach((name, node) -> {
                if (!paused.contains(name)) {
                    probe(name, node);
                    if (nowMs % PLANNING_MS == 0 && !withoutDaemon.contains(name)) {
                        plan(name, node);
                    }
                }
            });
            elect();
            if (nowMs % PLANNING_MS == 0 && canLead(leader)) {
                nodes.forEach(this::updateSession);
                updateDatabase();
            }
        }
    }

    /**
     * Returns whether the primary runs, and every server that runs has good paths to all others.
     */
    boolean serves() {
        Set<String> servers = ServingSet.without(online, List.of("w"));
        return online.contains(primary)
                && isFlawless(servers, primary)
                && canLead(leader)
                && servers.stream().allMatch(node -> hasTcp(leader, node));
    }

    /** Tries every subset for a majority with good paths and a complete copy of the data. */
    boolean couldServe() {
        for (int bits = 1; bits < 1 << names.size(); bits++) {
            int selected = bits;
            List<String> set =
                    names.stream()
                            .filter(name -> (selected >> names.indexOf(name) & 1) == 1)
                            .toList();
            String source = set.contains(primary) || !synchronous ? primary : replica();
            if (set.size() > names.size() / 2 && set.contains(source) && isFlawless(set, source)) {
                return true;
            }
        }
        return false;
    }

    private boolean isFlawless(Collection<String> set, String server) {
        return set.stream()
                .allMatch(one ->
                        (one.equals("w") || !fault(one, server).blocksPort())
                                && set.stream()
                                        .allMatch(other ->
                                                hasTcp(one, other)
                                                        && fault(one, other).loss() < 0.1));
    }

    private Fault fault(String from, String to) {
        return paused.contains(from) || paused.contains(to)
                ? Fault.CUT
                : faults.getOrDefault(new Link(from, to), Fault.NONE);
    }

    private boolean hears(String one, String other) {
        return fault(one, other).loss() < 1 && fault(other, one).loss() < 1;
    }

    private boolean hasTcp(String one, String other) {
        return hears(one, other)
                && !fault(one, other).dropsLarge()
                && !fault(other, one).dropsLarge();
    }

    private boolean isDelivered(String from, String to) {
        return random.nextDouble() >= fault(from, to).loss();
    }

    private void probe(String name, Node node) {
        for (PathProber.Outgoing out : node.prober.poll(nowMs)) {
            if (isDelivered(name, out.peer())
                    && !(out.probe().paddedBytes() > 0 && fault(name, out.peer()).dropsLarge())) {
                node(out.peer()).prober.receive(name, out.probe(), nowMs);
            }
        }
        if (!name.equals("w") && node.port.start(nowMs)) {
            boolean answered =
                    isDelivered(name, primary)
                            && isDelivered(primary, name)
                            && !fault(name, primary).blocksPort()
                            && random.nextDouble() >= overflow;
            PortChecks.Outcome answer =
                    online.contains(primary)
                            ? PortChecks.Outcome.CONNECTED
                            : PortChecks.Outcome.REFUSED;
            node.port.ended(nowMs, answered ? answer : PortChecks.Outcome.TIMED_OUT);
        }
    }

    private void plan(String name, Node node) {
        Map<String, PathReport> reports = node.prober.reports(nowMs);
        Exclusions applied = hasTcp(leader, name) && !node.resigned ? committed : node.applied;
        if (reports.equals(node.reports)
                && applied.equals(node.applied)
                && nowMs - node.plannedMs < 500) {
            return;
        }
        node.reports = reports;
        node.applied = applied;
        node.plannedMs = nowMs;
        Set<String> all = Set.copyOf(names);
        ExclusionPlanner.Plan plan =
                node.planner.plan(
                        new ExclusionPlanner.Facts(
                                new Nodes(all, all, Set.of("w"), online),
                                this::requirements,
                                reports,
                                node.port.result(TIMEOUT_MS, nowMs),
                                withoutStore.contains(name),
                                applied,
                                name.equals(leader) && isMajority(peer -> hears(name, peer)),
                                nowMs,
                                nowMs));
        node.prober.configure(
                new PathProber.Settings(TIMEOUT_MS, 1472, PathCodec.encode(plan.report())), nowMs);
        node.excluded = plan.excluded().containsKey(name) && !name.equals("w");
        changes += !node.resigned && plan.resigned().contains(name) ? 1 : 0;
        node.resigned = plan.resigned().contains(name);
        if (plan.commit().isPresent() && canLead(name)) {
            committed = plan.commit().get();
            changes++;
        }
    }

    /** As in a platform, a replica without its primary counts only if that primary is excluded. */
    private Requirements requirements(Set<String> excluded) {
        boolean twoCopies = synchronous && (online.contains(primary) || excluded.contains(primary));
        return new Requirements(
                List.of(Requirements.Part.anyOf(twoCopies ? List.of("a", "b") : List.of(primary))),
                impaired,
                Set.of(primary),
                exempt,
                Optional.empty());
    }

    private boolean isMajority(Predicate<String> condition) {
        return names.stream().filter(condition).count() > names.size() / 2;
    }

    private boolean canLead(String name) {
        return votes(name) && isMajority(peer -> hasTcp(name, peer) && votes(peer));
    }

    private boolean votes(String name) {
        return !node(name).resigned && !withoutStore.contains(name);
    }

    /** Small packets are enough to win an election and to stay the leader, but not to commit. */
    private void elect() {
        Predicate<String> eligible =
                name ->
                        !name.equals("w")
                                && votes(name)
                                && isMajority(peer -> hears(name, peer) && votes(peer));
        if (eligible.test(leader)) {
            ledMs = nowMs;
        } else if (nowMs - ledMs >= ELECTION_MS) {
            List<String> candidates = names.stream().filter(eligible).toList();
            if (!candidates.isEmpty()) {
                leader = candidates.get(random.nextInt(candidates.size()));
                node(leader).plannedMs = 0;
            }
        }
    }

    private void updateSession(String name, Node node) {
        if (isMajority(peer -> hears(name, peer)) && !withoutStore.contains(name)) {
            node.leasedMs = nowMs;
        }
        if (node.excluded || nowMs - node.leasedMs > TIMEOUT_MS) {
            online.remove(name);
        } else if (hasTcp(leader, name) && !withoutDaemon.contains(name)) {
            online.add(name);
        }
    }

    private void updateDatabase() {
        if (online.contains(primary)) {
            if (replicates
                    && online.contains(replica())
                    && isFlawless(List.of("a", "b"), primary)) {
                replicatedMs = nowMs;
                synchronous = true;
            } else if (hasTcp(leader, primary)
                    && (!online.contains(replica()) || nowMs - replicatedMs > REPLICA_TIMEOUT_MS)) {
                synchronous = false;
            }
        } else if (promotes
                && synchronous
                && online.contains(replica())
                && hasTcp(leader, replica())) {
            primary = replica();
            synchronous = false;
            nodes.values().forEach(node -> node.port = new PortChecks(primary, nowMs));
        }
    }

    private String replica() {
        return primary.equals("a") ? "b" : "a";
    }

    private Node node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    @Override
    public String toString() {
        return "leader %s, primary %s (synchronous: %s), online %s, paused %s, excluded %s, faults %s"
                .formatted(leader, primary, synchronous, online, paused, committed.nodes(), faults);
    }
}
