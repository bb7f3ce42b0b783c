package io.aplomb.cluster.controller;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Handles loss of quorum on this node: selects the policy for its resources, and decides whether
 * the survivor of a two-node cluster may continue alone. Not thread-safe.
 *
 * <p>With two voters, neither has a majority alone, and neither can distinguish a dead peer from a
 * network partition. The survivor continues alone if the peer's machine reports that the process
 * died, if the peer shut down cleanly or was fenced, or if {@code no-quorum-policy=ignore} accepts
 * the risk of running resources twice. Otherwise local resources keep running and nothing is taken
 * over.
 */
final class QuorumLossHandler {

    /** Upper bound on the duration of an election that can succeed. */
    private static final long LEADERLESS_NS = 700 * NS_PER_MS;

    private final String self;
    private long leaderlessNs;
    private boolean fencingRequested;
    private boolean warned;
    private boolean continuedAlone;
    private boolean fenced;
    private @Nullable String confirmed;

    /** Whether the two nodes have formed a cluster since this process started. */
    private boolean clusterFormed;

    QuorumLossHandler(String self, long startNs) {
        this.self = self;
        this.leaderlessNs = startNs;
    }

    void leaderChanged(@Nullable String leader, Now now) {
        if (leader != null) {
            clusterFormed = true;
            leaderlessNs = Long.MIN_VALUE;
            fencingRequested = false;
            warned = false;
            continuedAlone = false;
            fenced = false;
            confirmed = null;
        } else if (leaderlessNs == Long.MIN_VALUE) {
            leaderlessNs = now.monotonicNs();
        }
    }

    /** Records that this node is or has been the leader. */
    void markClusterFormed() {
        clusterFormed = true;
    }

    /** Records an operator's confirmation that a node is down. */
    void confirmed(String node) {
        confirmed = node;
    }

    /** Returns what the lease watchdog does with local resources when the lease expires. */
    LeaseExpiryPolicy lapsePolicy(ClusterState state) {
        String policy = policy(state);
        boolean devices = canFence(state);
        if (policy.isEmpty() || policy.equals("ignore")) {
            // In a two-node cluster, neither node takes over without proof that the other is down.
            return isTwoNodeVoter(state) ? LeaseExpiryPolicy.FREEZE : LeaseExpiryPolicy.STOP;
        }
        return switch (policy) {
            case "freeze" ->
                    devices || isTwoNodeVoter(state)
                            ? LeaseExpiryPolicy.FREEZE
                            : LeaseExpiryPolicy.STOP;
            case "suicide" ->
                    fencingEnabled(state) ? LeaseExpiryPolicy.SUICIDE : LeaseExpiryPolicy.STOP;
            case "demote" -> LeaseExpiryPolicy.DEMOTE;
            default -> LeaseExpiryPolicy.STOP;
        };
    }

    private static String policy(ClusterState state) {
        String policy = state.property("no-quorum-policy");
        return policy == null ? "" : policy.toLowerCase(Locale.ROOT);
    }

    /** Returns whether fencing is enabled and a device is configured. */
    static boolean canFence(ClusterState state) {
        return FencingCoordinator.hasDevices(state) && fencingEnabled(state);
    }

    private static boolean fencingEnabled(ClusterState state) {
        String enabled = state.property("stonith-enabled");
        return enabled == null || !List.of("false", "no", "off", "0").contains(enabled);
    }

    /** Returns whether this node is one of exactly two voters. */
    private boolean isTwoNodeVoter(ClusterState state) {
        return state.membership().voters() == 2
                && state.membership().find(self).filter(Member::votes).isPresent();
    }

    private Optional<Member> other(ClusterState state) {
        return state.membership().members().stream()
                .filter(member -> member.votes() && !member.name().equals(self))
                .findFirst();
    }

    /** Handles the end of a fencing attempt. Returns false if this handler did not request it. */
    boolean fencingFinished(FencingRecord record, Now now) {
        if (!fencingRequested || leaderlessNs == Long.MIN_VALUE) {
            return false;
        }
        fenced = record.succeeded();
        if (!fenced) {
            // Retry after the leaderless timeout has elapsed again.
            fencingRequested = false;
            leaderlessNs = now.monotonicNs();
        }
        return true;
    }

    /** Runs one duty cycle. Returns true when this node decides to continue alone. */
    boolean work(
            ClusterState state,
            @Nullable String leader,
            Map<String, Controller.Peer> peers,
            Now now,
            List<Effect> effects) {
        Optional<Member> other = other(state);
        if (leader != null
                || !isTwoNodeVoter(state)
                || other.isEmpty()
                || leaderlessNs == Long.MIN_VALUE
                || now.monotonicNs() - leaderlessNs < LEADERLESS_NS) {
            return false;
        }
        String name = other.get().name();
        Controller.Peer peer = peers.get(name);
        if (peer == null && name.equals(confirmed)) {
            // The peer has not been seen since startup, so only an operator can know its state.
            peer = new Controller.Peer(false, Input.Loss.SILENCE, leaderlessNs);
        }
        if (peer == null || peer.up() || now.monotonicNs() - peer.sinceNs() < waitNs(state)) {
            return false;
        }
        // A node that has just started may hold stale state, so it ignores the reported cause.
        boolean lossReported = clusterFormed && peer.cause() != Input.Loss.SILENCE;
        boolean certain = lossReported || fenced || name.equals(confirmed);
        if (certain || policy(state).equals("ignore")) {
            return continueAlone(name, peer, certain, now, effects);
        } else if (canFence(state)) {
            if (!fencingRequested) {
                fencingRequested = true;
                effects.add(new Effect.Fence(name, "off", 60_000, 0));
            }
        } else if (!warned) {
            warned = true;
            report(
                    ("%s is not responding, and a two-node cluster cannot determine"
                                    + " whether the peer is down: local resources keep running, nothing is"
                                    + " taken over. To avoid this, add a third small machine: aplomb quorum"
                                    + " witness add HOST; or a fence device: aplomb stonith create ...; if"
                                    + " you know that %s is down: aplomb stonith confirm %s")
                            .formatted(name, name, name),
                    now,
                    effects);
        }
        return false;
    }

    private static long waitNs(ClusterState state) {
        LeaseSettings leases = LeaseSettings.of(state);
        return leases.leaseNs() + leases.marginNs();
    }

    private boolean continueAlone(
            String other, Controller.Peer peer, boolean certain, Now now, List<Effect> effects) {
        if (continuedAlone) {
            return false;
        }
        continuedAlone = true;
        String reason =
                other.equals(confirmed)
                        ? "an operator confirmed that " + other + " is down"
                        : fenced
                                ? other + " was fenced"
                                : peer.cause() == Input.Loss.PROCESS_DEATH
                                        ? "the machine of "
                                                + other
                                                + " reports that its process is dead"
                                        : certain
                                                ? other + " has left"
                                                : other
                                                        + " is not responding and no-quorum-policy=ignore is set: if it is"
                                                        + " still alive, resources run twice";
        report("continuing alone: " + reason, now, effects);
        effects.add(new Effect.ContinueAlone(reason));
        return true;
    }

    private void report(String text, Now now, List<Effect> effects) {
        effects.add(
                new Effect.Report(
                        new ClusterEvent(
                                ClusterEvent.Kind.DEGRADED,
                                now.wallMs(),
                                now.monotonicNs(),
                                self,
                                "",
                                text)));
    }
}
