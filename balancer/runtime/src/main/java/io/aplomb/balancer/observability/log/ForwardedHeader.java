package io.aplomb.balancer.observability.log;

import io.aplomb.balancer.model.LogTarget;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * Formats the header of a forwarded message for a target, using the fields of the original header.
 * Matches output recorded from HAProxy 2.6. Not thread-safe.
 */
final class ForwardedHeader {

    private static final int FACILITY_SHIFT = 3;

    private final LogTimes times;

    ForwardedHeader(LogTimes times) {
        this.times = times;
    }

    void append(StringBuilder out, LogTarget target, ForwardedLine line, ZoneId zone) {
        ReceivedLine received = line.received();
        switch (target.format()) {
            case RFC3164 -> {
                appendPriority(out, target, line);
                appendBsd(out, line, zone);
                out.append(' ').append(received.host() == null ? "localhost" : received.host());
                out.append(' ');
                appendTag(out, received);
            }
            case LOCAL -> {
                appendPriority(out, target, line);
                appendBsd(out, line, zone);
                out.append(' ');
                appendTag(out, received);
            }
            case RFC5424 -> {
                appendPriority(out, target, line);
                out.append("1 ");
                if (received.hasNilTime()) {
                    out.append('-');
                } else {
                    appendIso(out, line, zone);
                }
                appendField(out, received.host());
                appendField(out, received.tag());
                appendField(out, received.processId());
                appendField(out, received.messageId());
                appendField(out, received.structuredData());
                out.append(' ');
            }
            case PRIORITY -> appendPriority(out, target, line);
            case SHORT -> out.append('<').append(line.level()).append('>');
            case TIMED -> {
                out.append('<').append(line.level()).append('>');
                appendIso(out, line, zone);
                out.append(' ');
            }
            case ISO -> {
                appendIso(out, line, zone);
                out.append(' ');
            }
            case RAW -> {}
            case AS_RECEIVED -> {
                String whole = received.whole();
                out.append(whole, 0, whole.length() - received.message().length());
            }
        }
    }

    private static void appendPriority(StringBuilder out, LogTarget target, ForwardedLine line) {
        int own = line.received().priority();
        int facility = own >= 0 ? own >> FACILITY_SHIFT : target.facility();
        out.append('<').append(facility << FACILITY_SHIFT | line.level()).append('>');
    }

    private void appendBsd(StringBuilder out, ForwardedLine line, ZoneId zone) {
        ReceivedLine.Time sent = line.received().time();
        out.append(sent == null ? times.bsd(line.arrivedUs(), zone) : sent.bsd());
    }

    private void appendIso(StringBuilder out, ForwardedLine line, ZoneId zone) {
        ReceivedLine.Time sent = line.received().time();
        if (sent == null) {
            times.appendIso(out, line.arrivedUs(), zone);
        } else {
            out.append(sent.iso(times.year(line.arrivedUs(), zone)));
        }
    }

    private static void appendTag(StringBuilder out, ReceivedLine received) {
        if (received.tag() == null) {
            return;
        }
        out.append(received.tag());
        if (received.processId() != null) {
            out.append('[').append(received.processId()).append(']');
        }
        out.append(": ");
    }

    private static void appendField(StringBuilder out, @Nullable String field) {
        out.append(' ').append(field == null ? "-" : field);
    }
}
