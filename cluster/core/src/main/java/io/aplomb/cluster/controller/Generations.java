package io.aplomb.cluster.controller;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that has lost its majority can go on with one node alone ({@link Alone}, or a person
 * decides it): that is a new generation, in which the others have no voice until they are back. Two
 * may do so one after the other, each while the other one is off. So
 *
 * <ul>
 *   <li>nodes that meet tell each other their generation, and who is of an older one begins anew;
 *   <li>a node that has gone on alone, and starts again, runs nothing before it has met the others,
 *       or knows that they are off: they may have gone on since.
 * </ul>
 *
 * <p>Not for several threads at once.
 */
final class Generations {
    private static final long MILLISECOND_NS = 1_000_000;

    /** Machines that were switched on together are there by then (Pacemaker's dc-deadtime). */
    private static final long PATIENCE_NS = 20_000 * MILLISECOND_NS;

    private final String self;
    private final Set<String> off = new HashSet<>();

    /** What each node that is there has told last. */
    private final Map<String, Message.Generation> told = new HashMap<>();

    private long youngest;

    /** When the last step to end the waiting was taken; before, when this process started. */
    private long sinceNs;

    private boolean wentOn;
    private boolean superseded;
    private boolean explained;

    Generations(String self, long startNs) {
        this.self = self;
        this.sinceNs = startNs;
    }

    /** The log is gone through from its begin: what it says of older generations is no news. */
    void seen(ClusterState state) {
        youngest = Math.max(youngest, state.membership().generation());
    }

    /** This very process goes on alone: it knows why. */
    void goesOn() {
        wentOn = true;
    }

    /** A person, or a fence device, says that a node is off. */
    void isOff(String node) {
        off.add(node);
    }

    /** Whether this node must not run anything yet. */
    boolean waits(ClusterState state) {
        return !wentOn && isAlone(state) && !awaited(state).isEmpty();
    }

    private boolean isAlone(ClusterState state) {
        Membership members = state.membership();
        return members.generation() > 1
                && members.voters() == 1
                && members.find(self).filter(Member::votes).isPresent();
    }

    /** Who was left behind and may have gone on since. */
    private List<String> awaited(ClusterState state) {
        long generation = state.membership().generation();
        return state.membership().members().stream()
                .filter(member -> !member.name().equals(self) && member.runsResources())
                .filter(member -> !member.equals(member.begunWith(generation)))
                .map(Member::name)
                .filter(name -> !off.contains(name))
                .toList();
    }

    /** Whether a node that is there is of the same generation, and not alone in it. */
    boolean hasMet(String node) {
        Message.Generation theirs = told.get(node);
        return theirs != null && theirs.number() == youngest && !theirs.alone();
    }

    /** A node comes, or is gone: what it told and heard before counts no more. */
    void forget(String node) {
        told.remove(node);
    }

    /** Whether a node has said that it heard how this one stands now. */
    boolean isKnownTo(String node, ClusterState state) {
        Message.Generation theirs = told.get(node);
        return theirs != null
                && theirs.heard() == Message.Generation.standing(youngest, isAlone(state));
    }

    /** What a node is to be told. */
    Message.Generation message(String to, ClusterState state) {
        Message.Generation theirs = told.get(to);
        long heard = theirs == null ? 0 : theirs.standing();
        return new Message.Generation(youngest, isAlone(state), heard, !isKnownTo(to, state));
    }

    void received(
            String from, Message.Generation theirs, ClusterState state, List<Effect> effects) {
        told.put(from, theirs);
        // Of two that began at the same moment one has to give way, whichever it is.
        boolean twins = theirs.number() == youngest && theirs.alone() && isAlone(state);
        boolean older = theirs.number() > youngest || (twins && from.compareTo(self) < 0);
        if (older && !superseded) {
            superseded = true;
            effects.add(new Effect.BeginAnew(theirs.number()));
        }
        if (theirs.asks()) {
            effects.add(new Effect.Send(from, message(from, state)));
        }
    }

    /**
     * While this node {@link #waits}: says why nothing runs here, and has the others switched off
     * where a device can do that.
     */
    void work(
            ClusterState state, Map<String, Controller.Peer> peers, Now now, List<Effect> effects) {
        if (!explained) {
            explained = true;
            effects.add(
                    new Effect.Report(
                            new ClusterEvent(
                                    ClusterEvent.Kind.DEGRADED,
                                    now.wallMs(),
                                    now.monotonicNs(),
                                    self,
                                    "",
                                    reason(state))));
        }
        if (Alone.canFence(state) && now.monotonicNs() - sinceNs > PATIENCE_NS) {
            sinceNs = now.monotonicNs();
            awaited(state).stream()
                    .filter(name -> !isThere(peers.get(name)))
                    .forEach(name -> effects.add(new Effect.Fence(name, "off", 60_000, 0)));
        }
    }

    private static boolean isThere(Controller.@Nullable Peer peer) {
        return peer != null && peer.up();
    }

    /** Why it waits, and what a person can do. */
    String reason(ClusterState state) {
        List<String> awaited = awaited(state);
        return "the cluster once went on with this node alone, and %s may have gone on since: nothing is started here before it is there; if you know that it is off: %s"
                .formatted(
                        String.join(", ", awaited),
                        awaited.stream()
                                .map(name -> "aplomb stonith confirm " + name)
                                .collect(Collectors.joining("; ")));
    }
}
