package io.aplomb.balancer.observability.log;

import io.aplomb.balancer.model.LogTarget;
import java.util.function.Supplier;

/**
 * Formats the message header for a target (manual 4.2, "log", option format), matching output
 * recorded from HAProxy 2.6. Caches the timestamp text of the current second. Not thread-safe.
 */
final class LogHeader {

    private static final int FACILITY_SHIFT = 3;
    private final Supplier<LogIdentity> sender;
    private final LogTimes times = new LogTimes();
    private final ForwardedHeader forwarded = new ForwardedHeader(times);

    /**
     * Creates the formatter.
     *
     * @param sender evaluated for each line, because a reload may change it
     */
    LogHeader(Supplier<LogIdentity> sender) {
        this.sender = sender;
    }

    /** Appends the header to the builder. */
    void append(StringBuilder out, LogTarget target, LogLine line) {
        LogIdentity identity = sender.get();
        switch (line) {
            case LogEntry entry -> append(out, target, entry, identity);
            case ForwardedLine other -> forwarded.append(out, target, other, identity.zone());
        }
    }

    private void append(StringBuilder out, LogTarget target, LogEntry entry, LogIdentity identity) {
        int priority = (target.facility() << FACILITY_SHIFT) | entry.level();
        switch (target.format()) {
            case RFC3164 -> {
                out.append('<')
                        .append(priority)
                        .append('>')
                        .append(times.bsd(entry.wallUs(), identity.zone()))
                        .append(' ');
                out.append(named(identity, "localhost")).append(' ');
                appendTagAndPid(out, entry, identity);
            }
            case LOCAL -> {
                out.append('<')
                        .append(priority)
                        .append('>')
                        .append(times.bsd(entry.wallUs(), identity.zone()))
                        .append(' ');
                appendTagAndPid(out, entry, identity);
            }
            case RFC5424 -> {
                out.append('<').append(priority).append(">1 ");
                times.appendIso(out, entry.wallUs(), identity.zone());
                out.append(' ').append(named(identity, "-")).append(' ').append(entry.tag());
                out.append(' ').append(identity.pid()).append(" - ");
                out.append(entry.structuredData()).append(' ');
            }
            case PRIORITY -> out.append('<').append(priority).append('>');
            case SHORT -> out.append('<').append(entry.level()).append('>');
            case TIMED -> {
                out.append('<').append(entry.level()).append('>');
                times.appendIso(out, entry.wallUs(), identity.zone());
                out.append(' ');
            }
            case ISO -> {
                times.appendIso(out, entry.wallUs(), identity.zone());
                out.append(' ');
            }
            // A locally generated line has no original header to preserve.
            case RAW, AS_RECEIVED -> {}
        }
    }

    private static String named(LogIdentity identity, String otherwise) {
        String name = identity.hostName();
        return name == null ? otherwise : name;
    }

    private static void appendTagAndPid(StringBuilder out, LogEntry entry, LogIdentity identity) {
        out.append(entry.tag()).append('[').append(identity.pid()).append("]: ");
    }
}
