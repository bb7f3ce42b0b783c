package io.aplomb.cluster.lease;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import org.jspecify.annotations.Nullable;

/**
 * The exchange of heartbeats with one peer. A peer counts as heard at the time at which this node
 * sent the latest heartbeat that the peer has echoed. A link that works in one direction only, and
 * a delayed or replayed datagram, therefore do not keep a peer alive. Not thread-safe.
 */
final class PeerContact {
    /**
     * An answer is overdue after this fraction of the silence timeout. Heartbeats are then sent
     * this many times as often, so that the end of a blackout is noticed early.
     */
    private static final int URGENCY = 4;

    private @Nullable Heartbeat latest;
    private long arrivedNs;

    /** The latest echo; 0 for none. */
    private long answeredNs;

    /** The latest echo in a heartbeat of the session that {@link #latest} names. */
    private long sessionAnsweredNs;

    private long longestGapNs;
    private long sentNs;
    private boolean replyDue;

    /**
     * Records a heartbeat, unless it is a duplicate or a newer one has arrived.
     *
     * @param echoNs its echo, or 0 if that does not come from this process
     * @return whether it was recorded
     */
    boolean receive(Heartbeat heartbeat, long echoNs, long nowNs) {
        Heartbeat before = latest;
        boolean sameProcess = before != null && before.incarnation() == heartbeat.incarnation();
        if (before != null && sameProcess && heartbeat.sentNs() <= before.sentNs()) {
            return false;
        }
        if (sameProcess && sessionAnsweredNs > 0 && echoNs > answeredNs) {
            longestGapNs = Math.max(longestGapNs, nowNs - answeredNs);
        }
        boolean sameSession =
                before != null && before.sender().session() == heartbeat.sender().session();
        sessionAnsweredNs = sameSession ? Math.max(sessionAnsweredNs, echoNs) : echoNs;
        answeredNs = Math.max(answeredNs, echoNs);
        latest = heartbeat;
        arrivedNs = nowNs;
        replyDue |= heartbeat.urgent();
        return true;
    }

    @Nullable Heartbeat latest() {
        return latest;
    }

    long arrivedNs() {
        return arrivedNs;
    }

    /** Returns whether the peer has answered a heartbeat that is at most {@code ageNs} old. */
    boolean answeredWithin(long ageNs, long nowNs) {
        return answeredNs > 0 && nowNs - answeredNs <= ageNs;
    }

    /** Returns when the peer was last heard in any session, or 0 for never. */
    long answeredNs() {
        return answeredNs;
    }

    /** Returns when the peer was last heard in a session, or 0 if it is not in that session. */
    long answeredNs(long session) {
        return latest != null && latest.sender().session() == session ? sessionAnsweredNs : 0;
    }

    /** Makes the next heartbeat due immediately. */
    void sendNow() {
        replyDue = true;
    }

    /**
     * Returns when the next heartbeat is due. Both nodes use the shorter of their intervals, so a
     * node that has not learned of new settings yet still satisfies the other's timeout.
     *
     * @param phaseNs see {@link LeaseKeeper#align}
     */
    long dueNs(LeaseTiming timing, long phaseNs, long nowNs) {
        if (replyDue) {
            return nowNs;
        }
        int intervalMs = timing.heartbeatMs();
        if (latest != null && latest.intervalMs() > 0 && answeredWithin(timing.leaseNs(), nowNs)) {
            intervalMs = Math.min(intervalMs, latest.intervalMs());
        }
        boolean mayRecover = isOverdue(timing, nowNs) && answeredWithin(timing.leaseNs(), nowNs);
        long intervalNs = intervalMs * NS_PER_MS / (mayRecover ? URGENCY : 1);
        return sentNs + intervalNs - Math.floorMod(sentNs + phaseNs, intervalNs);
    }

    private boolean isOverdue(LeaseTiming timing, long nowNs) {
        return !answeredWithin(timing.silenceNs() / URGENCY, nowNs);
    }

    /**
     * Records that a heartbeat is sent, and returns whether it should be urgent. A reply never is,
     * or two nodes could answer each other endlessly.
     */
    boolean send(LeaseTiming timing, long nowNs) {
        boolean urgent = !replyDue && isOverdue(timing, nowNs);
        replyDue = false;
        sentNs = nowNs;
        return urgent;
    }

    LeaseStatus.Peer status(LeaseTiming timing, long nowNs) {
        return new LeaseStatus.Peer(
                answeredWithin(timing.silenceNs(), nowNs),
                answeredNs == 0 ? -1 : (nowNs - answeredNs) / NS_PER_MS,
                longestGapNs / NS_PER_MS);
    }
}
