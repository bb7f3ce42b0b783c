package io.aplomb.cluster.controller;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * A replicated log with the same contract as the real one, over the links of a {@link
 * SimulatedCluster}. Committed entries are durable and totally ordered; a minority commits nothing;
 * a deposed leader may briefly believe that it still leads; and the outcome of a submission may
 * remain unknown.
 */
final class SimulatedStore {
    private final SimulatedCluster cluster;
    private final EventQueue events;
    private final Random random;
    private final List<Command> log = new ArrayList<>();
    private final List<StateMachine.Applied> applied = new ArrayList<>();
    private ClusterState state;
    private @Nullable String leader;
    private int leaderIncarnation;
    private long term;
    private boolean electing;

    SimulatedStore(
            SimulatedCluster cluster, EventQueue events, Random random, ClusterState initial) {
        this.cluster = cluster;
        this.events = events;
        this.random = random;
        this.state = initial;
    }

    int length() {
        return log.size();
    }

    Command command(int index) {
        return log.get(index);
    }

    StateMachine.Applied applied(int index) {
        return applied.get(index);
    }

    ClusterState state() {
        return state;
    }

    @Nullable String leader() {
        return leader;
    }

    long term() {
        return term;
    }

    /**
     * Returns whether the elected process is still running. After a restart, it needs a new term.
     */
    boolean isLed() {
        return leader != null && cluster.node(leader).incarnation() == leaderIncarnation;
    }

    /** Checks whether an election is needed. Called every few milliseconds. */
    void tick() {
        if (leader != null
                && (!hasMajority(leader)
                        || cluster.node(leader).incarnation() != leaderIncarnation)) {
            leader = null;
            // The leader does not know yet; notify the nodes that can be reached.
            cluster.nodes().forEach(node -> notifyLater(node, null, term));
        }
        if (leader == null && !electing) {
            electing = true;
            events.after((80 + random.nextInt(150)) * EventQueue.MS, this::elect);
        }
    }

    private void elect() {
        electing = false;
        List<String> candidates =
                state.membership().members().stream()
                        .filter(Member::votes)
                        .map(Member::name)
                        .filter(this::hasMajority)
                        .sorted(
                                Comparator.comparing(
                                        (String name) ->
                                                state.membership()
                                                                .find(name)
                                                                .filter(Member::runsResources)
                                                                .isPresent()
                                                        ? 0
                                                        : 1))
                        .toList();
        if (leader != null || candidates.isEmpty()) {
            return;
        }
        String elected = candidates.get(random.nextInt(Math.max(1, candidates.size() - 1)));
        leader = elected;
        leaderIncarnation = cluster.node(elected).incarnation();
        term++;
        long now = term;
        SimulatedNode node = cluster.node(elected);
        events.after(
                (2 + random.nextInt(10)) * EventQueue.MS,
                () -> {
                    if (elected.equals(leader) && term == now) {
                        node.catchUp();
                        node.on(new Input.Leads(now));
                    }
                });
        for (SimulatedNode other : cluster.nodes()) {
            if (other != node) {
                notifyLater(other, elected, now);
            }
        }
    }

    private void notifyLater(SimulatedNode node, @Nullable String newLeader, long since) {
        events.after(
                (1 + random.nextInt(150)) * EventQueue.MS,
                () -> {
                    boolean reachable =
                            newLeader == null || cluster.areConnected(node.name(), newLeader);
                    if (term == since && reachable && !node.name().equals(leader)) {
                        node.on(new Input.Follows(newLeader, since));
                    }
                });
    }

    boolean hasMajority(String of) {
        Membership members = state.membership();
        long reached =
                members.members().stream()
                        .filter(Member::votes)
                        .filter(
                                member ->
                                        cluster.node(member.name()).isRunning()
                                                && (member.name().equals(of)
                                                        || cluster.areConnected(member.name(), of)))
                        .count();
        return cluster.node(of).isRunning() && reached >= members.quorum();
    }

    /** Forwards a node's command to the leader, which commits it. */
    void submit(SimulatedNode from, Command command) {
        events.after(
                (1 + random.nextInt(4)) * EventQueue.MS,
                () -> {
                    String to = leader;
                    boolean reaches =
                            to != null
                                    && from.isRunning()
                                    && hasMajority(to)
                                    && (to.equals(from.name())
                                            || cluster.areConnected(from.name(), to));
                    if (!reaches) {
                        from.later(300, new Input.NotCommitted(command, "no leader"));
                        return;
                    }
                    commit(command);
                    if (random.nextInt(50) == 0) {
                        // The reply is lost.
                        from.later(100, new Input.NotCommitted(command, "not known"));
                    }
                });
    }

    private void commit(Command command) {
        // Log entries go through the codec.
        Command read = CommandCodec.decode(CommandCodec.encode(command));
        StateMachine.Applied result = StateMachine.apply(state, read);
        state = result.state();
        log.add(read);
        applied.add(result);
        cluster.nodes().forEach(SimulatedNode::catchUpSoon);
    }

    /** Returns whether the leader can reach a node. */
    boolean reaches(SimulatedNode node) {
        String from = leader;
        return from != null
                && (from.equals(node.name()) || cluster.areConnected(node.name(), from));
    }
}
