package io.aplomb.databases.postgresql;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The timelines through which a server's log runs. Immutable.
 *
 * <p>Two standbys that are promoted without knowing of each other choose the same timeline number,
 * and may even leave their parent at the same position. Each promotion therefore appends its epoch
 * and node to the history file as a comment, and a timeline is identified by the whole text of that
 * file.
 *
 * <p>Source: PostgreSQL manual, "Continuous Archiving", section "Timelines".
 *
 * @param text the content of the history file of {@code timeline}
 */
record TimelineHistory(int timeline, String text) {
    private static final Pattern ENTRY =
            Pattern.compile("^(\\d+)\\s+([0-9A-F]+/[0-9A-F]+)", Pattern.MULTILINE);

    /** The relation of a standby's log to the primary's. */
    sealed interface Relation {}

    /** The standby's log is a prefix of the primary's. */
    record Prefix() implements Relation {}

    /** The standby's log continues beyond the position at which the primary's has left it. */
    record Forked(Lsn at) implements Relation {}

    /** The standby is on a timeline that the primary has never had, or is ahead of it. */
    record Unrelated() implements Relation {}

    /** Returns the path of a timeline's history file, relative to the data directory. */
    static String file(int timeline) {
        return "pg_wal/%08X.history".formatted(timeline);
    }

    /**
     * Compares a standby's log with this one, which is the primary's.
     *
     * @param end the end of this log
     * @param standbyEnd the end of the standby's log
     */
    Relation relationOf(TimelineHistory standby, Lsn standbyEnd, Lsn end) {
        // A history file begins with the whole text of its parent's, including the label.
        if (!text.startsWith(standby.text) || text.startsWith("#", standby.text.length())) {
            return new Unrelated();
        }
        if (standby.timeline == timeline) {
            return text.equals(standby.text) && !standbyEnd.isAfter(end)
                    ? new Prefix()
                    : new Unrelated();
        }
        Matcher next = ENTRY.matcher(text.substring(standby.text.length()));
        if (!next.find() || Integer.parseInt(next.group(1)) != standby.timeline) {
            return new Unrelated();
        }
        Lsn fork = Lsn.parse(next.group(2));
        return standbyEnd.isAfter(fork) ? new Forked(fork) : new Prefix();
    }
}
