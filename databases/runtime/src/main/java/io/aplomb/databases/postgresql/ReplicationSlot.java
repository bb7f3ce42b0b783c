package io.aplomb.databases.postgresql;

import java.io.IOException;
import java.util.Set;

/**
 * A physical replication slot that several sessions may reserve at the same time. Thread-safe.
 *
 * <p>Slots are not transactional, so another session can create or drop one between a statement's
 * condition and its action. Source: PostgreSQL manual, "Replication Management Functions".
 */
record ReplicationSlot(String name) {
    /** The SQLSTATEs duplicate_object and undefined_object. */
    private static final Set<String> CHANGED_BY_ANOTHER = Set.of("42710", "42704");

    /** Creates the slot if it is missing, and replaces it if the server has invalidated it. */
    void reserve(Session session) throws IOException {
        change(
                session,
                "SELECT pg_drop_replication_slot(slot_name) %s AND wal_status = 'lost'"
                        .formatted(fromOwnRow()));
        create(session);
    }

    /** Creates the slot if it is missing. It retains the log from then on. */
    void create(Session session) throws IOException {
        change(
                session,
                "SELECT pg_create_physical_replication_slot('%s', true) WHERE NOT EXISTS (SELECT %s)"
                        .formatted(name, fromOwnRow()));
    }

    private String fromOwnRow() {
        return "FROM pg_replication_slots WHERE slot_name = '%s'".formatted(name);
    }

    private static void change(Session session, String sql) throws IOException {
        try {
            session.execute(sql);
        } catch (IOException failed) {
            if (!CHANGED_BY_ANOTHER.contains(Session.sqlState(failed))) {
                throw failed;
            }
        }
    }
}
