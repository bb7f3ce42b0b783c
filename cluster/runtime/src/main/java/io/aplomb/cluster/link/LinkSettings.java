package io.aplomb.cluster.link;

import io.aplomb.base.Check;
import java.time.Duration;

/**
 * Immutable settings for the links of a node. The nodes of a cluster should use the same values,
 * but need not.
 *
 * @param heartbeatInterval the interval between heartbeats on a link
 * @param silenceTimeout the time without input after which a link is lost, and with its last link
 *     the node
 * @param connect the timeout of one connection attempt
 * @param handshake the time allowed from the start of a connection to its first heartbeat
 * @param damping how long a node that was lost twice within {@link #DAMPING_WINDOW} must be
 *     responsive before it counts as up again; doubles with each further loss, up to {@link
 *     #MAX_DAMPING}; zero disables damping
 * @param messageBytes the maximum message size
 * @param queueBytes the maximum size of unacknowledged messages per node
 * @param realTimePriority the thread's real-time priority from 1 to 99, applied where permitted, or
 *     0 for none
 * @param trafficClass the traffic class byte of the IP header, for switches that prioritize traffic
 *     (RFC 2474)
 */
public record LinkSettings(
        Duration heartbeatInterval,
        Duration silenceTimeout,
        Duration connect,
        Duration handshake,
        Duration damping,
        int messageBytes,
        int queueBytes,
        int realTimePriority,
        int trafficClass) {

    /** Losses older than this do not count towards damping. */
    static final Duration DAMPING_WINDOW = Duration.ofMinutes(1);

    /** Upper limit on the damping delay. */
    static final Duration MAX_DAMPING = Duration.ofSeconds(10);

    private static final int MAX_MESSAGE_BYTES = 1 << 20;
    private static final int MAX_QUEUE_BYTES = 64 << 20;
    // class selector 6, as used by routing protocols
    private static final int NETWORK_CONTROL = 0xc0;
    private static final int MAX_PRIORITY = 99;
    private static final int MAX_TRAFFIC_CLASS = 0xff;

    /** Validates the values and their consistency. */
    public LinkSettings {
        Check.argument(
                heartbeatInterval.compareTo(Duration.ofMillis(5)) >= 0
                        && heartbeatInterval.compareTo(Duration.ofSeconds(10)) <= 0,
                "the heartbeat interval must be 5 ms to 10 s");
        Check.argument(
                silenceTimeout.compareTo(heartbeatInterval.multipliedBy(3)) >= 0
                        && silenceTimeout.compareTo(Duration.ofMinutes(1)) <= 0,
                "the silence timeout must be at least three heartbeats and at most 1 min");
        Check.argument(connect.isPositive() && handshake.isPositive(), "timeouts must be positive");
        Check.argument(
                !damping.isNegative() && damping.compareTo(MAX_DAMPING) <= 0,
                "damping must be 0 to 10 s");
        Check.argument(
                messageBytes > 0 && messageBytes <= MAX_MESSAGE_BYTES,
                "the message size must be at most 1 MB");
        Check.argument(
                queueBytes >= 2 * messageBytes && queueBytes <= MAX_QUEUE_BYTES,
                "the queue must hold at least two messages and at most 64 MB");
        Check.argument(
                realTimePriority >= 0 && realTimePriority <= MAX_PRIORITY,
                "the priority must be 0 to 99");
        Check.argument(
                trafficClass >= 0 && trafficClass <= MAX_TRAFFIC_CLASS,
                "the traffic class must be 0 to 255");
    }

    /** Returns the defaults: a heartbeat every 50 ms and a silence timeout of 200 ms. */
    public static LinkSettings defaults() {
        return new LinkSettings(
                Duration.ofMillis(50),
                Duration.ofMillis(200),
                Duration.ofMillis(300),
                Duration.ofSeconds(2),
                Duration.ofMillis(200),
                MAX_MESSAGE_BYTES,
                8 << 20,
                50,
                NETWORK_CONTROL);
    }

    /** Returns a copy with a different heartbeat interval and silence timeout. */
    public LinkSettings withHeartbeat(Duration interval, Duration timeout) {
        return new LinkSettings(
                interval,
                timeout,
                connect,
                handshake,
                damping,
                messageBytes,
                queueBytes,
                realTimePriority,
                trafficClass);
    }

    long heartbeatNs() {
        return heartbeatInterval.toNanos();
    }

    long silenceNs() {
        return silenceTimeout.toNanos();
    }
}
