package io.aplomb.databases.dump;

import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The parts of a {@link DumpSummary}, while a dump is being read. Not thread-safe. */
final class Findings {
    final Map<String, String> extensions = new LinkedHashMap<>();
    final Map<String, Long> rows = new LinkedHashMap<>();
    final Set<String> notes = new LinkedHashSet<>();
    Optional<ServerVersion> version = Optional.empty();
    int tables;

    /** Whether the dump begins like that of a program which also marks the end. */
    boolean hasHeader;

    /** Whether the mark of the end follows the last header. */
    boolean hasTrailer;

    private String database = "";

    /** Notes that the dump switches to a database, and fails if that is its second. */
    void use(String name) throws IOException {
        if (!database.isEmpty() && !database.equals(name)) {
            throw new IOException("the dump has several databases; make a dump of one");
        }
        database = name;
    }

    /** Returns the summary, or fails if the dump is incomplete. */
    DumpSummary summary(long sizeBytes) throws IOException {
        if (hasHeader && !hasTrailer) {
            throw new IOException(
                    "the dump is incomplete, because its last comment is missing; make or copy it again");
        } else if (tables == 0) {
            throw new IOException(
                    "the dump creates no table; it must have the schema and the data");
        } else if (!hasHeader) {
            notes.add(
                    "The dump lacks the comments of its program, so nothing shows whether it is complete.");
        }
        return new DumpSummary(
                version,
                Collections.unmodifiableMap(extensions),
                tables,
                Collections.unmodifiableMap(rows),
                sizeBytes,
                List.copyOf(notes));
    }
}
