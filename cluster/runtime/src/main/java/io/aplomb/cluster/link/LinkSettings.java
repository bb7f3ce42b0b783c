package io.aplomb.cluster.link;

import io.aplomb.base.Check;
import java.time.Duration;

/**
 * Immutable settings for the links of a node. The nodes of a cluster should use the same values,
 * but need not.
 *
 * @param keepaliveInterval the interval between keepalives on a link
 * @param silenceTimeout the time without input after which a link is lost, and with its last link
 *     the node
 * @param connect the timeout of one connection attempt
 * @param handshake the time allowed from the start of a connection to its first keepalive
 * @param messageBytes the maximum message size
 * @param queueBytes the maximum size of unacknowledged messages per node
 * @param trafficClass the traffic class byte of the IP header, for switches that prioritize traffic
 *     (RFC 2474)
 */
public record LinkSettings(
        Duration keepaliveInterval,
        Duration silenceTimeout,
        Duration connect,
        Duration handshake,
        int messageBytes,
        int queueBytes,
        int trafficClass) {

    private static final int MAX_MESSAGE_BYTES = 1 << 20;
    private static final int MAX_QUEUE_BYTES = 64 << 20;
    // class selector 6, as used by routing protocols
    private static final int NETWORK_CONTROL = 0xc0;
    private static final int MAX_TRAFFIC_CLASS = 0xff;

    /** Validates the values and their consistency. */
    public LinkSettings {
        Check.argument(
                keepaliveInterval.compareTo(Duration.ofMillis(5)) >= 0
                        && keepaliveInterval.compareTo(Duration.ofSeconds(10)) <= 0,
                "the keepalive interval must be 5 ms to 10 s");
        Check.argument(
                silenceTimeout.compareTo(keepaliveInterval.multipliedBy(3)) >= 0
                        && silenceTimeout.compareTo(Duration.ofMinutes(1)) <= 0,
                "the silence timeout must be at least three keepalives and at most 1 min");
        Check.argument(connect.isPositive() && handshake.isPositive(), "timeouts must be positive");
        Check.argument(
                messageBytes > 0 && messageBytes <= MAX_MESSAGE_BYTES,
                "the message size must be at most 1 MB");
        Check.argument(
                queueBytes >= 2 * messageBytes && queueBytes <= MAX_QUEUE_BYTES,
                "the queue must hold at least two messages and at most 64 MB");
        Check.argument(
                trafficClass >= 0 && trafficClass <= MAX_TRAFFIC_CLASS,
                "the traffic class must be 0 to 255");
    }

    /** Returns the defaults. They allow for a round trip of 200 ms with several retransmissions. */
    public static LinkSettings defaults() {
        return new LinkSettings(
                Duration.ofSeconds(1),
                Duration.ofSeconds(5),
                Duration.ofSeconds(4),
                Duration.ofSeconds(10),
                MAX_MESSAGE_BYTES,
                8 << 20,
                NETWORK_CONTROL);
    }

    /** Returns a copy with a different keepalive interval and silence timeout. */
    LinkSettings withKeepalive(Duration interval, Duration timeout) {
        return new LinkSettings(
                interval, timeout, connect, handshake, messageBytes, queueBytes, trafficClass);
    }

    long keepaliveNs() {
        return keepaliveInterval.toNanos();
    }

    long silenceNs() {
        return silenceTimeout.toNanos();
    }
}
