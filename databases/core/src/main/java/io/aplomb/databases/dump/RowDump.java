package io.aplomb.databases.dump;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rows of one snapshot of MariaDB or MySQL, as SQL that restores them exactly. It reads them
 * through a running client that has the {@link #CLIENT_OPTIONS}. Not thread-safe.
 *
 * <p>mariadb-dump and mysqldump serve only for the definitions. They write six digits of a FLOAT,
 * replace characters that Unicode lacks, and leave out histories.
 */
public final class RowDump {
    /** The options of the client, besides those of its connection. */
    public static final List<String> CLIENT_OPTIONS =
            List.of(
                    "--batch",
                    "--quick",
                    "--unbuffered",
                    "--binary-mode",
                    "--local-infile=0",
                    "--skip-reconnect",
                    "--skip-column-names",
                    "--default-character-set=utf8mb4",
                    "--max-allowed-packet=1G");

    /** The SQL mode in which a server stores every value as it is written. */
    static final String LOAD_MODE = "NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES";

    private static final String BEFORE_ROWS =
            """
            SET NAMES utf8mb4;
            SET @old_sql_mode = @@sql_mode, @old_time_zone = @@time_zone, @old_foreign_key_checks = @@foreign_key_checks;
            SET sql_mode = '%s', time_zone = '+00:00', foreign_key_checks = 0;
            """
                    .formatted(LOAD_MODE);

    private static final String AFTER_ROWS =
            "SET sql_mode = @old_sql_mode, time_zone = @old_time_zone, foreign_key_checks = @old_foreign_key_checks;\n";

    /** The session may wait for a slow load. MariaDB skips the second comment, MySQL the first. */
    private static final String BEGIN =
            """
            SET sql_mode = '', time_zone = '+00:00', character_set_results = NULL, sql_big_selects = 1,
              sql_select_limit = 18446744073709551615, net_write_timeout = 86400, wait_timeout = 86400,
              group_concat_max_len = 1073741824
              /*M!100101 , max_statement_time = 0 */ /*!50708 , max_execution_time = 0 */;
            SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ;
            START TRANSACTION WITH CONSISTENT SNAPSHOT;
            SAVEPOINT unlocked\
            """;

    /** The storage engines whose rows belong to other tables or servers. */
    private static final Set<String> INDIRECT_ENGINES =
            Set.of("mrg_myisam", "connect", "oqgraph", "spider", "vp", "federated");

    /** The line that follows each result. No row begins with it. */
    private static final String END_OF_RESULT = ".";

    private static final int BUFFER_BYTES = 1 << 16;

    private final ClientOutput results;
    private final OutputStream statements;

    /** The kinds of MariaDB's system versioning. */
    public enum History {
        NONE,
        BY_TIME,
        /** It refers to the server's own transactions, so no dump can restore it. */
        BY_TRANSACTION
    }

    /** A table that has rows of its own. Immutable. */
    public static final class Table {
        private final String database;
        private final String name;
        private final List<DumpedColumn> columns;
        private final Period period;

        private Table(String database, String name, List<DumpedColumn> columns, Period period) {
            this.database = database;
            this.name = name;
            this.columns = List.copyOf(columns);
            this.period = period;
        }

        public String database() {
            return database;
        }

        public String name() {
            return name;
        }

        public History history() {
            return period.history();
        }

        private String qualified() {
            return quoted(database) + "." + quoted(name);
        }

        /** Returns the condition for the rows that have been changed or deleted. */
        private String formerRows() {
            return "%1$s FOR SYSTEM_TIME ALL WHERE NOT (%2$s <=> (SELECT MAX(%2$s) FROM %1$s))"
                    .formatted(qualified(), period.end());
        }
    }

    /** The quoted names of the columns with the lifetime of a row. */
    private record Period(History history, String start, String end) {
        static final Period NONE = new Period(History.NONE, "", "");
    }

    private RowDump(InputStream results, OutputStream statements) {
        this.results = new ClientOutput(results);
        this.statements = statements;
    }

    /** Takes the snapshot, through the output and the input of a client. */
    public static RowDump begin(InputStream results, OutputStream statements) throws IOException {
        RowDump dump = new RowDump(results, statements);
        var _ = dump.query(BEGIN);
        return dump;
    }

    /** Returns an identifier in SQL. */
    public static String quoted(String name) {
        return "`" + name.replace("`", "``") + "`";
    }

    private static String literal(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "''") + "'";
    }

    /** Returns MariaDB's GTID position at the snapshot. */
    public String position() throws IOException {
        Map<String, String> status = new HashMap<>();
        query("SHOW STATUS LIKE 'binlog_snapshot_%'")
                .forEach(row -> status.put(row.get(0).toLowerCase(Locale.ROOT), row.get(1)));
        String position =
                query(
                                "SELECT BINLOG_GTID_POS(%s, %d)"
                                        .formatted(
                                                literal(
                                                        status.getOrDefault(
                                                                "binlog_snapshot_file", "")),
                                                Long.parseLong(
                                                        status.getOrDefault(
                                                                "binlog_snapshot_position", "0"))))
                        .getFirst()
                        .getFirst();
        if (!position.matches("[\\d,-]*")) {
            throw new IOException("the snapshot has no position in the binary log");
        }
        return position;
    }

    /**
     * Returns the tables of a database. Call it before the definitions are dumped: a column that is
     * added in between then gets its default, and one that is dropped makes {@link #write} fail.
     */
    public List<Table> tables(String database) throws IOException {
        String where = " WHERE table_schema = " + literal(database);
        Map<String, List<DumpedColumn>> columns = new HashMap<>();
        for (List<String> row :
                query(
                        "SELECT 0, table_name, column_name, data_type, IFNULL(character_set_name, '') FROM information_schema.columns%s AND extra NOT REGEXP 'VIRTUAL|STORED|PERSISTENT|ROW (START|END)' ORDER BY ordinal_position"
                                .formatted(where))) {
            columns.computeIfAbsent(row.get(1), _ -> new ArrayList<>())
                    .add(DumpedColumn.of(quoted(row.get(2)), row.get(3), row.get(4)));
        }
        List<Table> tables = new ArrayList<>();
        for (List<String> row :
                query(
                        "SELECT table_type, table_name, LOWER(engine) FROM information_schema.tables%s AND table_type IN ('BASE TABLE', 'SYSTEM VERSIONED') ORDER BY table_name"
                                .formatted(where))) {
            String name = row.get(1);
            if (!INDIRECT_ENGINES.contains(row.get(2))) {
                Period period =
                        row.get(0).equals("BASE TABLE")
                                ? Period.NONE
                                : period(where + " AND table_name = " + literal(name));
                tables.add(
                        new Table(database, name, columns.getOrDefault(name, List.of()), period));
            }
        }
        return tables;
    }

    private Period period(String where) throws IOException {
        List<List<String>> declared =
                query(
                        "SELECT data_type, column_name FROM information_schema.columns%s AND generation_expression IN ('ROW START', 'ROW END') ORDER BY generation_expression DESC"
                                .formatted(where));
        return declared.isEmpty()
                ? new Period(History.BY_TIME, "row_start", "row_end")
                : new Period(
                        declared.getFirst().get(0).equals("bigint")
                                ? History.BY_TRANSACTION
                                : History.BY_TIME,
                        quoted(declared.getFirst().get(1)),
                        quoted(declared.getLast().get(1)));
    }

    /** Returns whether the history of a table has rows. */
    public boolean hasFormerRows(Table table) throws IOException {
        return table.history() != History.NONE
                && !query("SELECT 1 FROM %s LIMIT 1".formatted(table.formerRows())).isEmpty();
    }

    /**
     * Writes the statements that fill some tables of the current database, which must have no
     * triggers yet.
     *
     * @param withHistory whether to include histories by time, which need MariaDB 10.11 to load
     */
    public void write(List<Table> tables, boolean withHistory, OutputStream destination)
            throws IOException {
        OutputStream out = new BufferedOutputStream(destination, BUFFER_BYTES);
        print(BEFORE_ROWS, out);
        for (Table table : tables) {
            if (withHistory && table.history() == History.BY_TIME) {
                writeWithHistory(table, out);
            } else {
                writeRows(table, table.columns, table.qualified(), out);
            }
            // Changes of this table's definition need not wait for the other tables.
            var _ = query("ROLLBACK TO SAVEPOINT unlocked");
        }
        print(AFTER_ROWS, out);
        out.flush();
    }

    /** The end of a current row is the greatest time, which depends on the server's version. */
    private void writeWithHistory(Table table, OutputStream out) throws IOException {
        List<DumpedColumn> columns = new ArrayList<>(table.columns);
        print("SET system_versioning_insert_history = 1;\n", out);
        columns.add(DumpedColumn.of(table.period.start(), "timestamp", ""));
        writeRows(table, columns, table.qualified(), out);
        columns.add(DumpedColumn.of(table.period.end(), "timestamp", ""));
        writeRows(table, columns, table.formerRows(), out);
        print("SET system_versioning_insert_history = 0;\n", out);
    }

    private void writeRows(Table table, List<DumpedColumn> columns, String from, OutputStream out)
            throws IOException {
        send(
                "SELECT CONCAT(''%s)%s FROM %s"
                        .formatted(
                                columns.stream()
                                        .map(each -> ", " + each.formOrNull())
                                        .collect(Collectors.joining()),
                                columns.stream()
                                        .map(each -> ", " + each.value())
                                        .collect(Collectors.joining()),
                                from));
        String names = columns.stream().map(DumpedColumn::name).collect(Collectors.joining(", "));
        Inserts inserts = new Inserts(quoted(table.name), names, out);
        for (String forms = results.text(); !forms.equals(END_OF_RESULT); forms = results.text()) {
            inserts.add(forms, results);
            if (forms.length() != columns.size() || results.hasField()) {
                throw new IOException("the client has printed an unexpected row of " + table.name);
            }
        }
        inserts.finish();
    }

    private List<List<String>> query(String sql) throws IOException {
        send(sql);
        List<List<String>> rows = new ArrayList<>();
        for (String first = results.text(); !first.equals(END_OF_RESULT); first = results.text()) {
            List<String> row = new ArrayList<>(List.of(first));
            while (results.hasField()) {
                row.add(results.text());
            }
            rows.add(row);
        }
        return rows;
    }

    /** The client exits at an error, also in the middle of a result, and then prints no end. */
    private void send(String sql) throws IOException {
        print("%s;\nSELECT '%s';\n".formatted(sql, END_OF_RESULT), statements);
        statements.flush();
    }

    private static void print(String text, OutputStream out) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }
}
