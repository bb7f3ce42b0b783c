package io.aplomb.databases.dump;

import java.io.IOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The parts of a {@link DumpSummary}, while a dump is being read. Not thread-safe. */
final class Findings {
    final Map<String, String> extensions = new LinkedHashMap<>();
    final Set<String> notes = new LinkedHashSet<>();
    Optional<ServerVersion> version = Optional.empty();
    final Set<String> tables = new LinkedHashSet<>();

    /** The tables of MariaDB that have a history. */
    final Set<String> versioned = new HashSet<>();

    /** Whether the dump begins like that of a program which also marks the end. */
    boolean hasHeader;

    /** Whether the mark of the end follows the last header. */
    boolean hasTrailer;

    private final Map<String, Long> rows = new LinkedHashMap<>();
    private String database = "";

    void addRows(String table, long count) {
        rows.merge(
                versioned.contains(table) ? table + " FOR SYSTEM_TIME ALL" : table,
                count,
                Long::sum);
    }

    /** Notes that the dump switches to a database, and fails if that is its second. */
    void use(String name) throws IOException {
        if (!database.isEmpty() && !database.equals(name)) {
            throw new IOException("the dump has several databases; make a dump of one");
        }
        database = name;
    }

    /** Returns the summary, or fails if the dump is incomplete. A database may have no tables. */
    DumpSummary summary(long sizeBytes) throws IOException {
        if (hasHeader && !hasTrailer) {
            throw new IOException(
                    "the dump is incomplete, because its last comment is missing; make or copy it again");
        } else if (tables.isEmpty() && !(hasHeader && rows.isEmpty())) {
            throw new IOException(
                    "the dump creates no table; it must have the schema and the data");
        }
        return new DumpSummary(
                version,
                Collections.unmodifiableMap(extensions),
                Collections.unmodifiableSet(tables),
                hasHeader,
                Collections.unmodifiableMap(rows),
                sizeBytes,
                List.copyOf(notes));
    }
}
