package io.aplomb.daemon.config;

import io.aplomb.console.backend.Platform.Version;
import java.util.List;

/**
 * The metadata of a version in the history.
 *
 * @param number the version number, from 1
 * @param atMs the time of the change, in epoch milliseconds
 * @param author empty if the file was changed outside Aplomb
 * @param why the author's reason; may be empty
 * @param change the change's ID, which is the same on all machines; empty for changes outside
 *     Aplomb
 * @param untilMs the deadline for confirmation, after which the change is rolled back
 * @param machines all machines that the change targets
 */
record HistoryEntry(
        int number,
        long atMs,
        String author,
        String why,
        String change,
        long untilMs,
        List<String> machines) {

    HistoryEntry {
        machines = List.copyOf(machines);
    }

    /** Returns the entry for a change made outside Aplomb. */
    static HistoryEntry external(int number, long atMs) {
        return new HistoryEntry(number, atMs, "", "", "", 0, List.of());
    }

    Version version() {
        return new Version(number, atMs, author, why);
    }
}
