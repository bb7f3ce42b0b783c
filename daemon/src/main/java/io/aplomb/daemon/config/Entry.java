package io.aplomb.daemon.config;

import io.aplomb.console.backend.Platform.Version;
import java.util.List;

/**
 * What the history knows of a version beside its octets.
 *
 * @param number from 1
 * @param atMs in milliseconds since 1970
 * @param author empty where the file was changed by other means
 * @param why in the person's words; may be empty
 * @param change the name that this change has on all machines; empty for other means
 * @param untilMs by when it has to be confirmed, or it is taken back
 * @param machines all that the change is for
 */
record Entry(
        int number,
        long atMs,
        String author,
        String why,
        String change,
        long untilMs,
        List<String> machines) {

    Entry {
        machines = List.copyOf(machines);
    }

    /** One that other means than this program made. */
    static Entry byOthers(int number, long atMs) {
        return new Entry(number, atMs, "", "", "", 0, List.of());
    }

    Version version() {
        return new Version(number, atMs, author, why);
    }
}
