package io.aplomb.balancer.model;

import org.jspecify.annotations.Nullable;

/**
 * Destination of one {@code log} line (manual 3.1 and 4.2 "log").
 *
 * @param maxLength the length in bytes at which lines are truncated
 * @param facility the syslog facility, 0..23
 * @param maxLevel the least severe level that is sent, 0 (emerg) to 7 (debug)
 * @param minLevel the most severe level used; more severe messages are sent with this level
 */
public record LogTarget(
        Destination destination,
        Format format,
        int maxLength,
        int facility,
        int maxLevel,
        int minLevel,
        @Nullable Sampling sampling) {

    /** Destination of log lines. */
    public sealed interface Destination {
        /** A network or unix socket, which uses datagrams unless {@code stream} is set. */
        record Socket(EndpointSpec endpoint, boolean stream) implements Destination {}

        /** {@code stdout}, {@code stderr} or {@code fd@N}. */
        record Descriptor(int number) implements Destination {}

        /** {@code ring@NAME}: an in-memory buffer, which may forward the lines. */
        record Ring(String name) implements Destination {}
    }

    /** Format of the header that precedes a line. */
    public enum Format {
        RFC3164,
        RFC5424,
        LOCAL,
        PRIORITY,
        SHORT,
        TIMED,
        ISO,
        RAW,
        /** Keeps the original header. Only for forwarded lines. */
        AS_RECEIVED
    }

    /** Returns a copy with a different header format. */
    public LogTarget as(Format other) {
        return new LogTarget(destination, other, maxLength, facility, maxLevel, minLevel, sampling);
    }

    /**
     * {@code sample RANGES:SIZE}: the one-based positions that are sent out of every {@code size}
     * lines.
     */
    public record Sampling(java.util.List<Range> ranges, int size) {
        public Sampling {
            ranges = java.util.List.copyOf(ranges);
        }

        /** An inclusive range. */
        public record Range(int first, int last) {}
    }
}
