package io.aplomb.databases.mysql;

import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.ReadOnlyVariable;
import io.aplomb.databases.server.Contents;
import io.aplomb.databases.server.TableNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Contents} of MariaDB, MySQL and Galera.
 *
 * <p>A chunk is a range of a unique key. A table without one is a single chunk, whose rows are
 * grouped by the first digits of their hashes. A row is held by a shared lock, and a group or a row
 * of another engine than InnoDB by a read lock on its table.
 */
final class MysqlContents implements Contents {
    private static final String OF_APPLICATIONS =
            "table_schema NOT IN ('aplomb', 'mysql', 'sys', 'information_schema', 'performance_schema')";
    private static final String TABLES =
            "SELECT table_schema AS s, table_name AS t, engine AS e, data_length AS b FROM"
                    + " information_schema.tables WHERE table_type IN ('BASE TABLE', 'SYSTEM VERSIONED') AND ";

    /** The engines whose tables have no rows of their own. */
    private static final Set<String> INDIRECT_ENGINES =
            Set.of("blackhole", "connect", "federated", "mrg_myisam", "sphinx", "spider");

    private static final Set<Integer> NO_SUCH_TABLE = Set.of(1049, 1146);

    /** The number of rows at which a range has grown too much since it was chosen. */
    private static final int MAX_ROWS = 50_000;

    private static final int GROUP_DIGITS = 4;
    private static final String SUM =
            "CONCAT(COUNT(*), ':', IFNULL(SUM(CAST(CONV(%s, 16, 10) AS UNSIGNED)), 0))";

    /** Separates the definition of the key and two of its values, in a cursor or a range. */
    private static final String SEPARATOR = "/";

    private final Engine engine;
    private final YieldingSession reader;
    private final YieldingSession holder;

    /** The number of schema changes when a table that does not exist was held; else empty. */
    private String schemaChanges = "";

    private String heldTable = "";

    /** The result of the last {@link #chunk}; null once a {@link #summary} has followed it. */
    private @Nullable Chosen latest;

    /** A chunk with its layout, which takes longer to read than a small table does. */
    private record Chosen(String table, String range, TableLayout layout) {
        boolean is(Chunk chunk) {
            return table.equals(chunk.table()) && range.equals(chunk.range());
        }
    }

    MysqlContents(Instance instance) {
        this.engine = instance.environment().settings().engine();
        this.reader = new YieldingSession(instance);
        this.holder = new YieldingSession(instance);
    }

    @Override
    public List<Table> tables() throws IOException {
        Map<String, List<Session.Row>> columns =
                reader.rows(TableLayout.COLUMNS + OF_APPLICATIONS).stream()
                        .collect(Collectors.groupingBy(MysqlContents::name));
        List<Table> tables = new ArrayList<>();
        for (Session.Row row : reader.rows(TABLES + OF_APPLICATIONS)) {
            boolean indirect = INDIRECT_ENGINES.contains(row.get("e").toLowerCase(Locale.ROOT));
            tables.add(
                    new Table(
                            name(row),
                            TableLayout.definition(
                                    TableLayout.columns(
                                            columns.getOrDefault(name(row), List.of()))),
                            row.number("b"),
                            indirect ? "a %s table stores no rows".formatted(row.get("e")) : "",
                            weakness(row.get("e"))));
        }
        return tables;
    }

    /**
     * A restart empties a MEMORY table. Galera replicates only InnoDB, and MySQL clones only that.
     */
    private String weakness(String storageEngine) {
        boolean cloned = Tables.clones(engine) && !storageEngine.equals("MEMORY");
        return cloned || storageEngine.equals("InnoDB")
                ? ""
                : "a clone does not keep a %s table equal, so convert it to InnoDB"
                        .formatted(storageEngine);
    }

    private static String name(Session.Row row) {
        return TableNames.join(List.of(row.get("s"), row.get("t")));
    }

    /** Returns the layout of a table whose key is as a cursor or a range expects it. */
    private TableLayout layout(String table, String key) throws IOException {
        TableLayout layout = reader.run(session -> layout(session, table));
        if (!layout.keyDefinition().equals(key)) {
            throw new IOException("its key has changed, or differs between the servers");
        }
        return layout;
    }

    private static TableLayout layout(Session session, String table) throws IOException {
        Optional<TableLayout> layout = TableLayout.read(session, table);
        if (layout.isEmpty()) {
            throw new IOException("the table does not exist, or cannot be opened");
        }
        return layout.get();
    }

    private static List<String> parts(String text) throws IOException {
        List<String> parts = List.of(text.split(SEPARATOR, -1));
        if (parts.size() != 3) {
            throw new IOException("invalid range");
        }
        return parts;
    }

    /**
     * Returns the next chunk. The cursor has the table's last key at the start, so that the
     * comparison does not follow a table that grows faster than it is read.
     */
    @Override
    public Chunk chunk(String table, String cursor, int rows) throws IOException {
        TableLayout layout = reader.run(session -> layout(session, table));
        Chunk chunk = chunk(table, layout, cursor, rows);
        latest = new Chosen(table, chunk.range(), layout);
        return chunk;
    }

    private Chunk chunk(String table, TableLayout layout, String cursor, int rows)
            throws IOException {
        String key = layout.keyDefinition();
        if (key.isEmpty()) {
            return new Chunk(table, SEPARATOR + SEPARATOR, "", false);
        }
        boolean continues = cursor.startsWith(key + SEPARATOR);
        String after = continues ? parts(cursor).get(1) : "";
        String last = keyAt(layout, layout.between(after, ""), "ASC", rows - 1);
        if (last.isEmpty()) {
            return new Chunk(table, String.join(SEPARATOR, key, after, ""), "", false);
        }
        String end = continues ? parts(cursor).get(2) : keyAt(layout, "TRUE", "DESC", 0);
        boolean more =
                !end.isEmpty() && !keyAt(layout, layout.between(last, end), "ASC", 0).isEmpty();
        if (!more && keyAt(layout, layout.between(last, ""), "ASC", 0).isEmpty()) {
            last = ""; // includes the rows that only a replica has
        }
        return new Chunk(
                table,
                String.join(SEPARATOR, key, after, last),
                more ? String.join(SEPARATOR, key, last, end) : "",
                false);
    }

    /** Returns the key of the row at an offset, or an empty text if there is none. */
    private String keyAt(TableLayout layout, String condition, String direction, int offset)
            throws IOException {
        return reader.run(session ->
                session.row(
                                "SELECT %s AS k FROM %s WHERE %s ORDER BY %s LIMIT 1 OFFSET %d"
                                        .formatted(
                                                layout.keyValue(),
                                                layout.source(),
                                                condition,
                                                layout.order(direction),
                                                offset))
                        .get("k"));
    }

    @Override
    public Rows summary(Chunk chunk) throws IOException {
        List<String> range = parts(chunk.range());
        Chosen chosen = latest;
        latest = null;
        TableLayout layout =
                chosen != null && chosen.is(chunk)
                        ? chosen.layout()
                        : layout(chunk.table(), range.getFirst());
        return read(
                "SELECT '' AS k, %s AS d, SUM(%s) AS b FROM %s WHERE %s"
                        .formatted(
                                SUM.formatted(layout.digest()),
                                layout.size(),
                                layout.source(),
                                layout.between(range.get(1), range.get(2))),
                layout);
    }

    @Override
    public Rows rows(Chunk chunk) throws IOException {
        List<String> range = parts(chunk.range());
        TableLayout layout = layout(chunk.table(), range.getFirst());
        if (layout.key().isEmpty()) {
            return read(
                    "SELECT LEFT(%s, %d) AS k, %s AS d, SUM(%s) AS b FROM %s GROUP BY 1"
                            .formatted(
                                    layout.digest(),
                                    GROUP_DIGITS,
                                    SUM.formatted(layout.digest()),
                                    layout.size(),
                                    layout.source()),
                    layout);
        }
        Rows rows =
                read(
                        "SELECT %s AS k, %s AS d, %s AS b FROM %s WHERE %s ORDER BY %s LIMIT %d"
                                .formatted(
                                        layout.keyValue(),
                                        layout.digest(),
                                        layout.size(),
                                        layout.source(),
                                        layout.between(range.get(1), range.get(2)),
                                        layout.order("ASC"),
                                        MAX_ROWS),
                        layout);
        if (rows.digests().size() == MAX_ROWS && reader.run(Primary::isWritable)) {
            throw new IOException("it grows too fast");
        }
        return rows;
    }

    private Rows read(String query, TableLayout layout) throws IOException {
        Map<String, String> digests = new HashMap<>();
        long sizeBytes = 0;
        for (Session.Row row : reader.rows(query)) {
            digests.put(row.get("k"), row.get("d"));
            sizeBytes += row.number("b");
        }
        return new Rows(digests, sizeBytes, layout.key().isEmpty());
    }

    @Override
    public String row(String table, String row) throws IOException {
        return reader.run(session -> digest(session, table, row, ""));
    }

    private static String digest(Session session, String table, String row, String lock)
            throws IOException {
        if (row.equals(DEFINITION)) {
            return open(session, table)
                    ? TableLayout.definition(layout(session, table).columns())
                    : ABSENT;
        }
        TableLayout layout = layout(session, table);
        if (layout.key().isEmpty() != isGroup(row)) {
            throw new IOException("its key has changed");
        }
        String query =
                isGroup(row)
                        ? "SELECT %s AS d FROM %s WHERE %s LIKE '%s%%'"
                                .formatted(
                                        SUM.formatted(layout.digest()),
                                        layout.source(),
                                        layout.digest(),
                                        row)
                        : "SELECT %s AS d FROM %s WHERE %s %s"
                                .formatted(layout.digest(), layout.source(), layout.at(row), lock);
        return session.row(query).get("d");
    }

    private static boolean isGroup(String row) {
        return row.matches("\\p{XDigit}+");
    }

    /**
     * Returns whether a table exists. It waits until a schema change has been logged, and in a
     * transaction it prevents the next one.
     */
    private static boolean open(Session session, String table) throws IOException {
        try {
            session.execute("SELECT 1 FROM %s LIMIT 0".formatted(TableLayout.sqlName(table)));
            return true;
        } catch (IOException failed) {
            if (NO_SUCH_TABLE.contains(Session.errorNumber(failed))) {
                return false;
            }
            throw failed;
        }
    }

    /** Commits a write, which every replica applies after all earlier ones. */
    @Override
    public String mark() throws IOException {
        return reader.run(session -> {
            session.execute(
                    "UPDATE aplomb.heartbeat SET beats = beats + 1 WHERE id = %d AND %s"
                            .formatted(Heartbeat.BARRIER_ROW, ReadOnlyVariable.IS_OFF));
            if (!session.holds("ROW_COUNT() = 1")) {
                throw new IOException("the server is read-only");
            }
            return Long.toString(beats(session));
        });
    }

    private static long beats(Session session) throws IOException {
        return session.row("SELECT beats FROM aplomb.heartbeat WHERE id = " + Heartbeat.BARRIER_ROW)
                .number("beats");
    }

    @Override
    public boolean hasReached(String mark) throws IOException {
        return reader.run(MysqlContents::beats) >= Long.parseLong(mark);
    }

    @Override
    public String hold(String table, String row, long replicaClockMs) throws IOException {
        heldTable = table;
        holder.beginLocking();
        return holder.run(session -> {
            String changes = schemaChanges(session);
            session.execute("START TRANSACTION");
            schemaChanges = open(session, table) ? "" : changes;
            if (!row.equals(DEFINITION) && (isGroup(row) || !isInnodb(session, table))) {
                session.execute("LOCK TABLES %s READ".formatted(TableLayout.sqlName(table)));
            }
            return digest(session, table, row, "LOCK IN SHARE MODE");
        });
    }

    private static boolean isInnodb(Session session, String table) throws IOException {
        List<String> parts = TableNames.split(table, 2);
        return session.row(
                        TABLES
                                + "table_schema = %s AND table_name = %s"
                                        .formatted(
                                                Session.literal(parts.getFirst()),
                                                Session.literal(parts.getLast())))
                .get("e")
                .equals("InnoDB");
    }

    /** Returns the counters of the statements that can remove a table. */
    private static String schemaChanges(Session session) throws IOException {
        return session.rows(
                        "SHOW GLOBAL STATUS WHERE Variable_name IN"
                                + " ('Com_drop_table', 'Com_drop_db', 'Com_rename_table', 'Com_alter_table')")
                .toString();
    }

    /** Releases the locks. A name cannot be locked, so it must not have been used meanwhile. */
    @Override
    public boolean release() throws IOException {
        if (!holder.isLocking()) {
            throw new IOException("the lock was lost");
        }
        try {
            return holder.run(session ->
                    session.holds("1")
                            && (schemaChanges.isEmpty()
                                    || (!open(session, heldTable)
                                            && schemaChanges(session).equals(schemaChanges))));
        } finally {
            holder.disconnect();
        }
    }

    @Override
    public void supervise() throws IOException {
        holder.supervise();
        reader.supervise();
    }

    @Override
    public void close() {
        holder.close();
        reader.close();
    }
}
