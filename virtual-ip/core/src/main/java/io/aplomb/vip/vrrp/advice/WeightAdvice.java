package io.aplomb.vip.vrrp.advice;

import io.aplomb.base.Severity;
import io.aplomb.base.text.Messages;
import io.aplomb.vip.vrrp.advice.Advice.Topic;
import io.aplomb.vip.vrrp.router.ElectionOptions;
import io.aplomb.vip.vrrp.router.RouterConfig;
import io.aplomb.vip.vrrp.track.TrackStatus;
import io.aplomb.vip.vrrp.track.TrackedItem;
import io.aplomb.vip.vrrp.track.Tracking;
import io.aplomb.vip.vrrp.track.TrackingResult;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Analysis that finds tracking weights which probably do not have the intended effect. Has no side
 * effects.
 *
 * <p>It fails one item at a time, with all others up, and compares the resulting priority with the
 * peers' priorities.
 */
public final class WeightAdvice {

    private final RouterConfig config;
    private final ElectionOptions election;
    private final boolean groupIgnoresWeights;
    private final @Nullable PeerPriorities peers;
    private final List<Advice> found = new ArrayList<>();

    private WeightAdvice(
            RouterConfig config, boolean groupIgnoresWeights, @Nullable PeerPriorities peers) {
        this.config = config;
        election = config.election();
        this.groupIgnoresWeights = groupIgnoresWeights;
        this.peers = peers;
    }

    /**
     * Returns the advice for a virtual router.
     *
     * @param groupIgnoresWeights whether it is a member of a sync group that has neither {@code
     *     sync_group_tracking_weight} nor {@code global_tracking}
     * @param peers the peers' priorities, or null if unknown
     */
    public static List<Advice> analyze(
            RouterConfig config, boolean groupIgnoresWeights, @Nullable PeerPriorities peers) {
        return new WeightAdvice(config, groupIgnoresWeights, peers).all();
    }

    /**
     * Returns the priority that a router advertises while all items are up. Ignores files, whose
     * values are unknown.
     */
    public static int healthyPriority(RouterConfig config) {
        return new WeightAdvice(config, false, null).priorityWithout(null);
    }

    /** Returns the advice for a configuration that sets {@code max_auto_priority}. */
    public static Advice forAutoPriority(int maxAutoPriority) {
        Topic topic = Topic.AUTO_PRIORITY;
        return new Advice(
                topic,
                Severity.NOTICE,
                "",
                "",
                text(false, topic.name(), maxAutoPriority),
                text(true, topic.name(), maxAutoPriority));
    }

    private List<Advice> all() {
        preemption();
        List<TrackedItem> weighted =
                config.tracked().stream().filter(item -> !item.causesFault()).toList();
        config.tracked().stream().filter(TrackedItem::causesFault).forEach(this::weightZero);
        if (election.isOwner()) {
            weighted.forEach(this::ownerIgnores);
        } else if (groupIgnoresWeights) {
            weighted.forEach(this::groupIgnores);
        } else if (!weighted.isEmpty()) {
            weights(weighted);
        }
        return List.copyOf(found);
    }

    private void weights(List<TrackedItem> weighted) {
        clamped(weighted);
        if (!election.effective().preempt()) {
            nopreempt(weighted.getFirst());
        }
        if (peers == null) {
            return;
        }
        int healthy = priorityWithout(null);
        if (healthy < peers.highest()) {
            neverPreferred(healthy, peers.highest());
            return;
        }
        // A file's value is unbounded, so the effect of its failure cannot be predicted.
        for (TrackedItem item : weighted) {
            if (item.kind() != TrackedItem.Kind.FILE) {
                failure(item, healthy, priorityWithout(item), peers.highest());
            }
        }
    }

    private void failure(TrackedItem item, int healthy, int failed, int peer) {
        if (failed > healthy) {
            return; // The item is reversed, so its failure raises the priority.
        }
        if (failed > peer) {
            int enough = peer - 1 - (item.weight() > 0 ? failed : healthy);
            add(
                    Topic.FAILURE_KEEPS_MASTER,
                    Severity.WARNING,
                    item.name(),
                    item.name(),
                    healthy,
                    failed,
                    peer,
                    enough);
        } else if (failed == peer) {
            add(Topic.FAILURE_TIES, Severity.WARNING, item.name(), item.name(), failed);
        }
    }

    private void neverPreferred(int healthy, int peer) {
        add(Topic.NEVER_PREFERRED, Severity.NOTICE, "", healthy, peer);
    }

    private void clamped(List<TrackedItem> weighted) {
        long highest = election.priority();
        long lowest = election.priority();
        for (TrackedItem item : weighted) {
            if (item.kind() == TrackedItem.Kind.FILE) {
                return;
            }
            int gain = item.weight() * (item.reverse() ? -1 : 1);
            highest += Math.max(gain, 0);
            lowest += Math.min(gain, 0);
        }
        if (highest > Tracking.MAX_PRIORITY || lowest < Tracking.MIN_PRIORITY) {
            add(Topic.CLAMPED, Severity.WARNING, "", lowest, highest);
        }
    }

    private void nopreempt(TrackedItem item) {
        add(Topic.NOPREEMPT_FIGHTS_WEIGHTS, Severity.WARNING, item.name(), item.name());
    }

    private void weightZero(TrackedItem item) {
        String key = Topic.WEIGHT_ZERO + (item.reverse() ? ".reverse" : "");
        addWithKey(Topic.WEIGHT_ZERO, Severity.NOTICE, item.name(), key, item.name());
    }

    private void ownerIgnores(TrackedItem item) {
        add(Topic.OWNER_IGNORES_WEIGHTS, Severity.WARNING, item.name(), item.name());
    }

    private void groupIgnores(TrackedItem item) {
        add(Topic.GROUP_IGNORES_WEIGHTS, Severity.WARNING, item.name(), item.name());
    }

    private void preemption() {
        ElectionOptions honoured = election.effective();
        if (!election.preempt() && honoured.preempt()) {
            String why = election.startAsMaster() ? "state MASTER" : "priority 255";
            add(Topic.NOPREEMPT_WITHOUT_EFFECT, Severity.WARNING, "", why);
        }
        if (election.preemptDelayNs() > 0 && honoured.preemptDelayNs() == 0) {
            String why = election.startAsMaster() ? "state MASTER" : "nopreempt";
            add(Topic.DELAY_WITHOUT_EFFECT, Severity.WARNING, "", why);
        }
    }

    /** Returns the effective priority when all items except the given one are up. */
    private int priorityWithout(@Nullable TrackedItem failed) {
        List<TrackedItem> items =
                config.tracked().stream()
                        .filter(item -> item.kind() != TrackedItem.Kind.FILE)
                        .toList();
        TrackingResult verdict =
                Tracking.evaluate(
                        election.priority(),
                        items,
                        name -> TrackStatus.of(failed == null || !name.equals(failed.name())));
        return verdict.priority();
    }

    /** Adds the advice whose message key is the name of the topic. */
    private void add(Topic topic, Severity severity, String item, Object... arguments) {
        addWithKey(topic, severity, item, topic.name(), arguments);
    }

    private void addWithKey(
            Topic topic, Severity severity, String item, String key, Object... arguments) {
        found.add(
                new Advice(
                        topic,
                        severity,
                        config.name(),
                        item,
                        text(false, key, arguments),
                        text(true, key, arguments)));
    }

    private static String text(boolean french, String key, Object... arguments) {
        return Messages.of(WeightAdvice.class, french).format(key, arguments);
    }
}
