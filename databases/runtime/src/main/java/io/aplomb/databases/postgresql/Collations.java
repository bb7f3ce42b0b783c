package io.aplomb.databases.postgresql;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The search for collations that an upgrade of the C library or of ICU may have changed. An index
 * that was built with the former order can miss rows.
 *
 * <p>Source: PostgreSQL manual, "ALTER COLLATION", notes.
 */
final class Collations {
    /** The first version that records the version of a database's default collation. */
    static final int FIRST_VERSION = 15;

    private static final String REFRESHES =
            """
            SELECT format('ALTER DATABASE %I REFRESH COLLATION VERSION', datname) FROM pg_database
            WHERE datname = current_database() AND datcollversion <> pg_database_collation_actual_version(oid)
            UNION ALL
            SELECT format('ALTER COLLATION %s REFRESH VERSION', oid::regcollation) FROM pg_collation
            WHERE CASE WHEN oid IN (SELECT unnest(indcollation::oid[]) FROM pg_index)
              THEN collversion <> pg_collation_actual_version(oid) END
            """;

    private Collations() {}

    /** Returns the warning for the database of a session, with the statements that correct it. */
    static Optional<String> warning(Session session) throws IOException {
        List<List<String>> rows = session.rows(REFRESHES);
        if (rows.isEmpty()) {
            return Optional.empty();
        }
        String name = session.text("SELECT quote_ident(current_database())");
        String refreshes = rows.stream().map(List::getFirst).collect(Collectors.joining("; "));
        String text =
                ("The database %1$s was indexed with another version of its collation, so queries can miss rows."
                                + " When all servers have the same system, run in it: REINDEX DATABASE CONCURRENTLY %1$s; %2$s")
                        .formatted(name, refreshes);
        return Optional.of(text.replaceAll("\\p{Cc}", "?"));
    }
}
