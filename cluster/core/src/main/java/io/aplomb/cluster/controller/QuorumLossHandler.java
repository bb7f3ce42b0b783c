package io.aplomb.cluster.controller;

import io.aplomb.cluster.lease.LeasePhase;
import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.lease.Suspicion;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the survivor of a two-node cluster may continue alone. Not thread-safe.
 *
 * <p>With two voters, neither has a majority alone, and neither can distinguish a dead peer from a
 * network partition. The survivor continues alone if the peer has confirmed that its resources are
 * stopped, if it was fenced, if an operator confirms that it is off, or if {@code
 * no-quorum-policy=ignore} accepts the risk of running resources twice. Otherwise local resources
 * keep running and nothing is taken over. The death of the peer's daemon proves nothing, because
 * its resources outlive it.
 */
final class QuorumLossHandler {
    /** Delay before fencing is tried again. */
    private static final long FENCING_RETRY_NS = 1_000_000_000;

    private final String self;

    /** Whether this process has been in a cluster with a leader, so that its state is current. */
    private boolean clusterFormed;

    private boolean fencing;
    private long fencingRetryNs = Long.MIN_VALUE;
    private boolean warned;
    private boolean continuedAlone;

    /** The fencing or confirmation that shows that the peer is off. */
    private @Nullable FencingRecord off;

    /** The proof to commit once this node leads alone, so that the peer is not fenced again. */
    private @Nullable Command proof;

    /**
     * What this node knows about the other voter.
     *
     * @param leader the leader known to this node; null if there is none
     * @param link the link to the other daemon; null if it has never been up
     */
    record View(@Nullable String leader, Controller.@Nullable Peer link, LeaseStatus lease) {}

    QuorumLossHandler(String self) {
        this.self = self;
    }

    /** Returns the other of exactly two voters, or null if this node is not one of them. */
    @Nullable String other(ClusterState state) {
        if (!QuorumPolicy.isOneOfTwoVoters(state, self)) {
            return null;
        }
        return state.membership().members().stream()
                .filter(member -> member.votes() && !member.name().equals(self))
                .map(Member::name)
                .findFirst()
                .orElse(null);
    }

    void leaderKnown() {
        clusterFormed = true;
    }

    /** Discards what was known about a node that has connected again. */
    void connected(String node) {
        if (off != null && off.target().equals(node)) {
            off = null;
        }
        warned = false;
    }

    /** Records an operator's confirmation that a node is down. */
    void confirmed(String node, Now now) {
        off = new FencingRecord(node, "off", FencingRecord.HUMAN, self, true, now.wallMs(), "");
    }

    /** Handles the end of a fencing attempt. Returns false if this handler did not request it. */
    boolean fencingFinished(FencingRecord record, Now now) {
        if (!fencing) {
            return false;
        }
        fencing = false;
        fencingRetryNs = now.monotonicNs() + FENCING_RETRY_NS;
        if (record.succeeded()) {
            off = record;
        }
        return true;
    }

    /** Returns the command that records why this node continued alone, until it is applied. */
    @Nullable Command proof(ClusterState state) {
        return other(state) == null ? proof : null;
    }

    void applied(Command command) {
        if (command.equals(proof)) {
            proof = null;
        } else if (command instanceof Command.NodeUp up) {
            // A confirmation may have arrived when the link was already up again.
            connected(up.node());
        }
    }

    /** Runs one duty cycle. Returns true when this node decides to continue alone. */
    boolean work(ClusterState state, View view, Now now, List<Effect> effects) {
        String other = other(state);
        if (other == null) {
            continuedAlone = false;
            off = null;
            return false;
        }
        String reason = continuedAlone ? null : reasonToContinue(state, other, view, now);
        if (reason != null) {
            continuedAlone = true;
            report("continuing alone: " + reason, now, effects);
            effects.add(new Effect.ContinueAlone(reason));
            return true;
        }
        if (!continuedAlone && isSilent(other, view)) {
            fenceOrWarn(state, other, now, effects);
        }
        return false;
    }

    /** Returns why this node may continue alone and notes the proof, or returns null. */
    private @Nullable String reasonToContinue(
            ClusterState state, String other, View view, Now now) {
        FencingRecord record = off;
        if (record != null && record.target().equals(other) && view.leader() == null) {
            proof = new Command.RecordFencing(record, state.sessionNumber(other));
            return record.device().equals(FencingRecord.HUMAN)
                    ? "an operator confirmed that " + other + " is down"
                    : other + " was fenced";
        }
        if (hasStopped(state, other, view)) {
            String cause = "it stopped its resources";
            proof =
                    new Command.NodeDown(
                            other, state.sessionNumber(other), true, cause, now.wallMs());
            return other + " has stopped its resources";
        }
        if (isSilent(other, view) && QuorumPolicy.ignoresQuorum(state)) {
            proof = null;
            return other
                    + " is not responding and no-quorum-policy=ignore is set: if it is still"
                    + " alive, resources run twice";
        }
        return null;
    }

    /**
     * Returns whether the peer's daemon is gone and its resources are stopped. Only a node that is
     * itself in service relies on this, so the two nodes cannot both do so.
     */
    private boolean hasStopped(ClusterState state, String other, View view) {
        Controller.Peer link = view.link();
        if (!clusterFormed
                || view.lease().own().phase() != LeasePhase.ACTIVE
                || link == null
                || link.up()) {
            return false;
        }
        Suspicion stopped = new Suspicion(state.sessionId(other), Suspicion.Level.STOPPED);
        return link.cause() == Input.Loss.GOODBYE
                || (view.leader() == null && stopped.equals(view.lease().verdicts().get(other)));
    }

    /**
     * Returns whether the peer was heard and no longer is. One never heard may still be booting.
     */
    private static boolean isSilent(String other, View view) {
        LeaseStatus.Peer peer = view.lease().peers().get(other);
        return view.leader() == null && peer != null && !peer.heard() && peer.silentMs() >= 0;
    }

    private void fenceOrWarn(ClusterState state, String other, Now now, List<Effect> effects) {
        if (QuorumPolicy.canFence(state) && QuorumPolicy.inMaintenanceMode(state)) {
            warnOnce(
                    ("%1$s is not responding, and is not fenced in maintenance mode; if you know"
                                    + " that it is down: aplomb stonith confirm %1$s --force")
                            .formatted(other),
                    now,
                    effects);
        } else if (QuorumPolicy.canFence(state)) {
            if (!fencing && now.monotonicNs() >= fencingRetryNs) {
                fencing = true;
                effects.add(
                        new Effect.Fence(
                                other,
                                FencingCoordinator.action(state),
                                FencingCoordinator.timeoutMs(state),
                                0));
            }
        } else {
            warnOnce(
                    ("%s is not responding, and a two-node cluster cannot determine"
                                    + " whether the peer is down: local resources keep running, nothing is"
                                    + " taken over. To avoid this, add a third small machine: aplomb quorum"
                                    + " witness add HOST; or a fence device: aplomb stonith create ...; if"
                                    + " you know that %s is down: aplomb stonith confirm %s --force")
                            .formatted(other, other, other),
                    now,
                    effects);
        }
    }

    private void warnOnce(String text, Now now, List<Effect> effects) {
        if (!warned) {
            warned = true;
            report(text, now, effects);
        }
    }

    private void report(String text, Now now, List<Effect> effects) {
        effects.add(Effect.Report.of(ClusterEvent.Kind.DEGRADED, self, text, now));
    }
}
