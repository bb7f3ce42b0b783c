package io.aplomb.databases.postgresql;

import io.aplomb.databases.model.Verification.Finding;
import io.aplomb.databases.model.Verification.Kind;
import io.aplomb.databases.server.Contents;
import io.aplomb.databases.server.Environment;
import io.aplomb.databases.server.TableNames;
import io.aplomb.host.time.Poll;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@link Contents} of PostgreSQL.
 *
 * <p>A standby is a physical copy, so a chunk is a range of pages, and a row is a row version,
 * which its {@code ctid} and {@code xmin} identify. A version never changes, and never becomes
 * visible again. A hold therefore takes no lock: it reads the row a second time.
 */
final class PostgresqlContents implements Contents {
    /** The first version with scans of a range of pages, and with pg_read_all_data. */
    private static final int FIRST_VERSION = 14;

    private static final int ROWS_PER_PAGE = 100;
    private static final Pattern RANGE = Pattern.compile("(\\d{1,10})-(\\d{1,10})");
    private static final Pattern ROW = Pattern.compile("(\\(\\d+,\\d+\\))(\\d+)");
    private static final String TEXT = "format('%s', ROW(t.ctid, t.xmin, t.*)) COLLATE \"C\"";

    /** Most changes of a table's definition write its row in pg_class, or else in pg_attribute. */
    private static final String DEFINITION_OF_C =
            "c.oid || ' ' || c.xmin || ' ' || (SELECT sum(a.xmin::text::bigint)"
                    + " FROM pg_attribute a WHERE a.attrelid = c.oid)";

    private static final String RELATIONS =
            " FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE ";
    private static final String TABLES =
            "SELECT n.nspname, c.relname, "
                    + DEFINITION_OF_C
                    + " AS definition, c.relpages::bigint * current_setting('block_size')::int AS bytes, c.relpersistence"
                    + RELATIONS
                    + """
                    c.relpersistence <> 't' AND (c.relkind = 'r' OR c.relkind = 'm' AND c.relispopulated)
                    AND (n.nspname NOT IN ('pg_catalog', 'information_schema', 'aplomb')
                         OR c.oid = 'pg_largeobject'::regclass AND EXISTS (SELECT FROM pg_largeobject_metadata))
                    """;

    /**
     * The function {@code bt_index_check} of amcheck. An extension would appear in the dumps of the
     * application's database, which its owner could then not restore. This schema is never dumped.
     */
    private static final String CHECK_INDEX = "information_schema.aplomb_check_index";

    static final String CREATE_CHECK =
            "CREATE FUNCTION %s(regclass, boolean) RETURNS void AS '$libdir/amcheck', 'bt_index_check' LANGUAGE C STRICT"
                    .formatted(CHECK_INDEX);

    private static final String HAS_CHECK =
            "to_regprocedure('%s(regclass, boolean)') IS NOT NULL".formatted(CHECK_INDEX);

    /** The size of an index and its table up to which their check takes a few milliseconds. */
    private static final int SMALL_BYTES = 256 << 10;

    private static final String CHECK_IF_SMALL =
            "CASE WHEN pg_relation_size(t.oid) + pg_relation_size(c.oid) <= %d THEN %s(c.oid, true) IS NOT NULL END"
                    .formatted(SMALL_BYTES, CHECK_INDEX);

    /** The parameters are the expressions for two columns, and for the OID of the table. */
    private static final String INDEXES =
            """
            SELECT i.indexrelid, c.relname, %s AS checked, %s AS checkable,
                   (c.relpages + t.relpages)::bigint * current_setting('block_size')::int AS bytes
            FROM pg_index i JOIN pg_class c ON c.oid = i.indexrelid JOIN pg_class t ON t.oid = i.indrelid
            WHERE (t.oid = %3$s OR t.oid = (SELECT reltoastrelid FROM pg_class WHERE oid = %3$s))
              AND i.indisvalid AND i.indisready AND c.relam = (SELECT oid FROM pg_am WHERE amname = 'btree')
            """;

    private final Environment environment;
    private final Instance instance;
    private final VerifyingSession session;

    /** The last database in which the function {@link #CHECK_INDEX} was found. */
    private String checkableDatabase = "";

    private String heldTable = "";
    private String heldRow = "";
    private String heldState = "";

    PostgresqlContents(Environment environment, Instance instance) {
        this.environment = environment;
        this.instance = instance;
        this.session = new VerifyingSession(environment.node(), instance);
    }

    /** Creates the role and the function, unless they exist. */
    @Override
    public void prepare() throws IOException {
        if (instance.installation().version() < FIRST_VERSION) {
            throw new IOException("a comparison needs PostgreSQL %d".formatted(FIRST_VERSION));
        }
        String role = VerifyingSession.ROLE;
        try (Session monitor = instance.connect(Session.MONITOR, Session.TIMEOUT)) {
            if (!new Roles(monitor).exists(role)) {
                new Roles(monitor).define(role, "LOGIN BYPASSRLS IN ROLE pg_read_all_data");
            }
        }
        for (String database : instance.databases()) {
            try (Session monitor = instance.connect(Session.MONITOR, database, Session.TIMEOUT)) {
                if (!monitor.holds(
                        "has_database_privilege('%s', current_database(), 'CONNECT')"
                                .formatted(role))) {
                    monitor.execute(
                            "GRANT CONNECT ON DATABASE %s TO %s"
                                    .formatted(TableNames.quoted(database), role));
                }
                if (!monitor.holds(HAS_CHECK)
                        && monitor.holds("'amcheck' IN (SELECT name FROM pg_available_extensions)")
                        && !database.equals("template1")) {
                    monitor.execute(
                            """
                            %3$s;
                            REVOKE ALL ON FUNCTION %1$s FROM PUBLIC;
                            GRANT EXECUTE ON FUNCTION %1$s TO %2$s
                            """
                                    .formatted(CHECK_INDEX, role, CREATE_CHECK));
                }
            }
        }
    }

    @Override
    public List<Table> tables() throws IOException {
        List<Table> tables = new ArrayList<>();
        for (String database : instance.databases()) {
            for (Session.Row row : session.rows(database, TABLES)) {
                tables.add(
                        new Table(
                                TableNames.join(
                                        List.of(database, row.get("nspname"), row.get("relname"))),
                                row.get("definition"),
                                row.number("bytes"),
                                row.get("relpersistence").equals("u")
                                        ? "an unlogged table is not replicated"
                                        : ""));
            }
        }
        session.disconnect();
        return tables;
    }

    /** The place of a table. */
    private record Name(String database, String sqlName) {
        static Name of(String table) throws IOException {
            List<String> parts = TableNames.split(table, 3);
            return new Name(
                    parts.getFirst(),
                    TableNames.quoted(parts.get(1)) + "." + TableNames.quoted(parts.get(2)));
        }

        /** Returns the expression for its OID, which is null if it does not exist. */
        String oid() {
            return "to_regclass(%s)".formatted(Session.literal(sqlName));
        }
    }

    private static Matcher match(Pattern pattern, String text) throws IOException {
        Matcher matcher = pattern.matcher(text);
        if (!matcher.matches()) {
            throw new IOException("invalid range or row");
        }
        return matcher;
    }

    /** Returns the next chunk. The cursor has the number of pages at the start. */
    @Override
    public Chunk chunk(String table, String cursor, int rows) throws IOException {
        Name name = Name.of(table);
        String pages =
                "SELECT '0-' || coalesce(pg_relation_size(%s), 0) / current_setting('block_size')::int"
                        .formatted(name.oid());
        Matcher left =
                match(RANGE, cursor.isEmpty() ? session.text(name.database(), pages) : cursor);
        long end = Long.parseLong(left.group(2));
        long next = Long.parseLong(left.group(1)) + Math.max(1, rows / ROWS_PER_PAGE);
        // The page after the end, which only a replica could have, needs no chunk of its own.
        next += next == end ? 1 : 0;
        return new Chunk(
                table, left.group(1) + "-" + next, next < end ? next + "-" + end : "", false);
    }

    @Override
    public Rows summary(Chunk chunk) throws IOException {
        return read(
                chunk, "'', count(*) || ':' || sum(hashtextextended(r, 0)), sum(octet_length(r))");
    }

    @Override
    public Rows rows(Chunk chunk) throws IOException {
        return read(chunk, "id, hashtextextended(r, 0), octet_length(r)");
    }

    private Rows read(Chunk chunk, String columns) throws IOException {
        Name name = Name.of(chunk.table());
        Matcher range = match(RANGE, chunk.range());
        String query =
                """
                SELECT %s FROM (SELECT t.ctid::text || t.xmin::text AS id, %s AS r FROM ONLY %s t
                                WHERE t.ctid >= '(%s,0)' AND t.ctid < '(%s,0)' OFFSET 0) versions
                """
                        .formatted(columns, TEXT, name.sqlName(), range.group(1), range.group(2));
        Map<String, String> digests = new HashMap<>();
        long sizeBytes = 0;
        for (Session.Row each : session.rows(name.database(), query)) {
            List<String> row = each.values();
            digests.put(row.get(0), row.get(1));
            sizeBytes += row.get(2).isEmpty() ? 0 : Long.parseLong(row.get(2));
        }
        return new Rows(digests, sizeBytes, false);
    }

    @Override
    public String row(String table, String row) throws IOException {
        Name name = Name.of(table);
        if (row.equals(DEFINITION)) {
            return session.exists(name.database())
                    ? session.text(
                            name.database(),
                            "SELECT " + DEFINITION_OF_C + RELATIONS + "c.oid = " + name.oid())
                    : ABSENT;
        }
        Matcher id = match(ROW, row);
        return session.text(
                name.database(),
                "SELECT hashtextextended(%s, 0) FROM ONLY %s t WHERE t.ctid = '%s' AND t.xmin = '%s'"
                        .formatted(TEXT, name.sqlName(), id.group(1), id.group(2)));
    }

    /** Returns the end of the log, after a commit that also flushes the asynchronous ones. */
    @Override
    public String mark() throws IOException {
        session.monitor().execute("SELECT FROM aplomb.heartbeat FOR KEY SHARE");
        return session.monitor().text("SELECT pg_current_wal_flush_lsn()");
    }

    @Override
    public boolean hasReached(String mark) throws IOException {
        return session.monitor()
                .holds("pg_last_wal_replay_lsn() >= %s::pg_lsn".formatted(Session.literal(mark)));
    }

    @Override
    public String hold(String table, String row, long replicaClockMs)
            throws IOException, InterruptedException {
        heldTable = table;
        heldRow = row;
        heldState = settledState();
        return heldState.substring(heldState.indexOf('/') + 1);
    }

    /**
     * Returns whether the row is as it was. A table that did not exist may have been created and
     * dropped meanwhile, so it never counts as unchanged.
     */
    @Override
    public boolean release() throws IOException, InterruptedException {
        return settledState().equals(heldState) && !heldState.startsWith(ABSENT + "/");
    }

    /**
     * Returns the definition of the held table and the digest of the held row. A standby shows a
     * commit before the primary does, so it first waits for the commits that are under way.
     */
    private String settledState() throws IOException, InterruptedException {
        Name name = Name.of(heldTable);
        if (session.exists(name.database())) {
            try (Session monitor =
                    instance.connect(Session.MONITOR, name.database(), Session.TIMEOUT)) {
                // The transactions that may be committing a write to the table.
                String query =
                        """
                        SELECT l.virtualtransaction FROM pg_locks l LEFT JOIN pg_stat_activity a USING (pid)
                        WHERE l.locktype = 'relation' AND l.relation = %s AND l.granted
                          AND l.mode NOT IN ('AccessShareLock', 'ShareUpdateExclusiveLock')
                          AND (a.state = 'active' OR l.pid IS NULL AND EXISTS
                               (SELECT FROM pg_stat_activity WHERE state = 'active' AND query ~* '^\\s*commit\\s+prepared'))
                        """
                                .formatted(name.oid());
                Set<List<String>> writers = new HashSet<>(monitor.rows(query));
                Poll poll = new Poll(Session.TIMEOUT);
                while (!writers.isEmpty()) {
                    poll.pauseOrFail("a long statement is writing to it");
                    writers.retainAll(monitor.rows(query));
                }
            }
        }
        return row(heldTable, DEFINITION) + "/" + row(heldTable, heldRow);
    }

    /** See the manual, "Hot Standby", "Handling Query Conflicts". */
    @Override
    public void keepVersions(String table) throws IOException {
        if (table.isEmpty()) {
            session.disconnect();
        } else {
            session.keepSnapshot(Name.of(table).database());
        }
    }

    /** Checks that each B-tree index is ordered, and has every row of the table. */
    @Override
    public Checked checkTable(String table) throws IOException {
        Name name = Name.of(table);
        if (!session.exists(name.database())) {
            return Checked.NOTHING;
        }
        List<Session.Row> indexes = indexes(name);
        List<Finding> findings = new ArrayList<>();
        long sizeBytes = 0;
        for (Session.Row index : indexes) {
            if (!index.is("checkable")) {
                String reason =
                        "the indexes of %s, because it lacks amcheck".formatted(name.database());
                findings.add(new Finding(Kind.EXCLUDED, "", reason));
                break;
            }
            checkableDatabase = name.database();
            try {
                if (!index.is("checked")) {
                    session.rows(
                            name.database(),
                            "SELECT %s(%s::oid::regclass, true)"
                                    .formatted(CHECK_INDEX, index.get("indexrelid")));
                }
            } catch (DamagedException damage) {
                findings.add(new Finding(Kind.DAMAGED, table, String.valueOf(damage.getMessage())));
            } catch (IOException failed) {
                throw new IOException(
                        "its index %s: %s".formatted(index.get("relname"), failed.getMessage()),
                        failed);
            }
            sizeBytes += index.number("bytes");
        }
        return new Checked(findings, sizeBytes);
    }

    /**
     * Lists the B-tree indexes of a table. The same statement checks the small ones, for which
     * another statement would take longer than the check.
     */
    private List<Session.Row> indexes(Name name) throws IOException {
        if (name.database().equals(checkableDatabase)) {
            try {
                return session.rows(
                        name.database(), INDEXES.formatted(CHECK_IF_SMALL, HAS_CHECK, name.oid()));
            } catch (IOException _) {
                // The checks of the single indexes report which of them fail.
                checkableDatabase = "";
            }
        }
        return session.rows(name.database(), INDEXES.formatted("false", HAS_CHECK, name.oid()));
    }

    @Override
    public Checked checkFiles(long bytesPerSecond) throws IOException, InterruptedException {
        session.disconnect();
        return new Checked(new PageChecksums(environment, instance).check(bytesPerSecond), 0);
    }

    @Override
    public void supervise() throws IOException {
        session.supervise();
    }

    @Override
    public void close() {
        session.close();
    }
}
