package io.aplomb.host.control;

import io.aplomb.api.platform.Action;
import io.aplomb.api.platform.Outcome;
import io.aplomb.host.logging.LogLine;
import io.aplomb.host.logging.RecentLines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What a process does at its desk. Every method may be called from any thread, and may block. */
public interface Attendant {

    /** How it stands now. */
    ProcessPart part() throws IOException;

    /**
     * Does what a person wants.
     *
     * @param author who it is
     * @return empty where the action is about nothing that this process has
     */
    Optional<Outcome> act(Action action, String author) throws IOException;

    /**
     * Takes its configuration files up again, or leaves all as it is; the outcome says what is
     * wrong with them.
     */
    Outcome reload() throws IOException;

    /**
     * Whether it would take its configuration up with other octets in one of its files, by the same
     * reader; nothing changes.
     *
     * @param file one of {@link ProcessPart#configuration}
     */
    Outcome check(Path file, byte[] octets) throws IOException;

    /** What it has logged last, oldest first. */
    default List<LogLine> log() {
        return RecentLines.all();
    }
}
