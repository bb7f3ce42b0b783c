package io.aplomb.cluster.controller;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks cluster generations. A cluster that has lost its majority can continue with a single node
 * ({@link QuorumLossHandler}, or by an operator's decision). This starts a new generation, in which
 * the other nodes have no vote until they rejoin. Two nodes can each do so while the other is off,
 * so:
 *
 * <ul>
 *   <li>nodes exchange their generation when they connect, and the one with the older generation
 *       wipes its data and rejoins;
 *   <li>a node that continued alone and then restarts runs nothing until it has contacted the
 *       others or knows that they are off, because they may have continued since.
 * </ul>
 *
 * <p>Not thread-safe.
 */
final class Generations {

    /**
     * Time allowed for machines that were powered on together to appear (Pacemaker's dc-deadtime).
     */
    private static final long STARTUP_TIMEOUT_NS = 20_000 * NS_PER_MS;

    private final String self;
    private final Set<String> off = new HashSet<>();

    /** The last generation message from each connected node. */
    private final Map<String, NodeMessage.Generation> lastMessages = new HashMap<>();

    private long latest;

    /** When fencing was last requested to end the wait; initially, when this process started. */
    private long sinceNs;

    private boolean continuedAlone;
    private boolean superseded;
    private boolean explained;

    Generations(String self, long startNs) {
        this.self = self;
        this.sinceNs = startNs;
    }

    /** Notes the generation of a state. Older generations, seen during log replay, are ignored. */
    void seen(ClusterState state) {
        latest = Math.max(latest, state.membership().generation());
    }

    /** Records that this process itself decided to continue alone, so it need not wait. */
    void markContinuedAlone() {
        continuedAlone = true;
    }

    /** Records that an operator or a fence device confirmed that a node is off. */
    void markOff(String node) {
        off.add(node);
    }

    /** Returns whether this node must not run resources yet. */
    boolean mustWait(ClusterState state) {
        return !continuedAlone && isAlone(state) && !awaited(state).isEmpty();
    }

    private boolean isAlone(ClusterState state) {
        Membership members = state.membership();
        return members.generation() > 1
                && members.voters() == 1
                && members.find(self).filter(Member::votes).isPresent();
    }

    /** Returns the members that have not joined this generation and may have started their own. */
    private List<String> awaited(ClusterState state) {
        long generation = state.membership().generation();
        return state.membership().members().stream()
                .filter(member -> !member.name().equals(self) && member.runsResources())
                .filter(member -> !member.equals(member.withDataGeneration(generation)))
                .map(Member::name)
                .filter(name -> !off.contains(name))
                .toList();
    }

    /** Returns whether a connected node is in the same generation and is not its only voter. */
    boolean isInSameGeneration(String node) {
        NodeMessage.Generation theirs = lastMessages.get(node);
        return theirs != null && theirs.number() == latest && !theirs.alone();
    }

    /** Discards the last message of a node that connected or disconnected. */
    void forget(String node) {
        lastMessages.remove(node);
    }

    /** Returns whether a node has acknowledged this node's current generation state. */
    boolean isAcknowledgedBy(String node, ClusterState state) {
        NodeMessage.Generation theirs = lastMessages.get(node);
        return theirs != null
                && theirs.acknowledged()
                        == NodeMessage.Generation.packedState(latest, isAlone(state));
    }

    /** Returns the generation message to send to a node. */
    NodeMessage.Generation message(String to, ClusterState state) {
        NodeMessage.Generation theirs = lastMessages.get(to);
        long acknowledged = theirs == null ? 0 : theirs.packedState();
        return new NodeMessage.Generation(
                latest, isAlone(state), acknowledged, !isAcknowledgedBy(to, state));
    }

    void received(
            String from, NodeMessage.Generation theirs, ClusterState state, List<Effect> effects) {
        lastMessages.put(from, theirs);
        // If both nodes started the same generation alone, the names decide which one yields.
        boolean tie = theirs.number() == latest && theirs.alone() && isAlone(state);
        boolean older = theirs.number() > latest || (tie && from.compareTo(self) < 0);
        if (older && !superseded) {
            superseded = true;
            effects.add(new Effect.RejoinGeneration(theirs.number()));
        }
        if (theirs.needsAck()) {
            effects.add(new Effect.Send(from, message(from, state)));
        }
    }

    /**
     * While this node {@link #mustWait}, reports the reason and, if a device is available, fences
     * the missing nodes.
     */
    void work(ClusterState state, Set<String> heard, Now now, List<Effect> effects) {
        if (!explained) {
            explained = true;
            effects.add(Effect.Report.of(ClusterEvent.Kind.DEGRADED, self, reason(state), now));
        }
        if (QuorumPolicy.canFence(state)
                && !QuorumPolicy.inMaintenanceMode(state)
                && now.monotonicNs() - sinceNs > STARTUP_TIMEOUT_NS) {
            sinceNs = now.monotonicNs();
            awaited(state).stream()
                    .filter(name -> !heard.contains(name))
                    .forEach(name -> effects.add(new Effect.Fence(name, "off", 60_000, 0)));
        }
    }

    /** Returns why this node waits, and what an operator can do. */
    String reason(ClusterState state) {
        List<String> awaited = awaited(state);
        return ("the cluster previously continued with this node alone, and %s may"
                        + " have continued on its own since: nothing is started here until it"
                        + " is online; if you know that it is off: %s")
                .formatted(
                        String.join(", ", awaited),
                        awaited.stream()
                                .map(name -> "aplomb stonith confirm " + name + " --force")
                                .collect(Collectors.joining("; ")));
    }
}
