package io.aplomb.platform.drill;

import io.aplomb.databases.model.Engine;
import io.aplomb.platform.drill.Workload.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The clients that create each {@link Condition}. Rows that only fill a table have negative
 * numbers.
 *
 * <p>Sources: "Replication Features and Issues" in MySQL's manual, "Galera Cluster: Known
 * Limitations" in MariaDB's, sections 13.3 and 26.4 of PostgreSQL's, and "Replication" in Valkey's.
 */
public final class Workloads {
    private static final String TABLE = "aplomb_drill_load";
    private static final String KEYED = "(id integer PRIMARY KEY, note text)";
    private static final String UNKEYED = "(id integer NOT NULL, note text)";
    private static final String INSERT = "INSERT INTO " + TABLE + " VALUES (#, 'written')";
    private static final String CHANGE_ALL =
            "UPDATE " + TABLE + " SET note = repeat(md5('#'), 32) WHERE id < 0";

    /** With 1 kB in each, a change of all rows writes 20 MB. */
    private static final int FILLING_ROWS = 20_000;

    private static final long OFTEN_MS = 200;
    private static final long SELDOM_MS = 2_000;

    private Workloads() {}

    /** Returns the clients of a condition; none if the engine has no such condition. */
    public static List<Workload> of(Condition condition, Engine engine) {
        return switch (engine) {
            case POSTGRESQL -> postgresql(condition);
            case MARIADB, GALERA -> mysql(condition, List.of("MyISAM", "Aria", "MEMORY", "CSV"));
            case MYSQL -> mysql(condition, List.of("MyISAM", "ARCHIVE", "MEMORY", "CSV"));
            case VALKEY -> valkey(condition);
        };
    }

    private static List<Workload> postgresql(Condition condition) {
        return switch (condition) {
            case TABLE_LOCK ->
                    List.of(table(Kind.UNCHECKED).holding("BEGIN", "LOCK " + TABLE), waiter());
            case GLOBAL_LOCK -> List.of();
            case STORAGE_ENGINES -> throughUnloggedTable();
            case DDL ->
                    List.of(
                            filled(KEYED)
                                    .writing(
                                            OFTEN_MS,
                                            "DROP INDEX IF EXISTS aplomb_drill_note",
                                            "CREATE INDEX CONCURRENTLY aplomb_drill_note ON %s (md5(note))"
                                                    .formatted(TABLE),
                                            "VACUUM FULL " + TABLE,
                                            INSERT));
            case PREPARED_TRANSACTION ->
                    List.of(
                            table(Kind.OPTIONAL_ROWS)
                                    .writing(
                                            SELDOM_MS,
                                            "BEGIN",
                                            INSERT,
                                            "PREPARE TRANSACTION 'aplomb_drill_#'")
                                    .committing("COMMIT PREPARED 'aplomb_drill_#'"));
            case CONNECTIONS,
                    NO_KEY,
                    LONG_TRANSACTION,
                    HUGE_TRANSACTION,
                    TEMPORARY_DATA,
                    LOW_DISK,
                    CLOCK_SKEW ->
                    standardSql(condition);
        };
    }

    private static List<Workload> mysql(Condition condition, List<String> storageEngines) {
        return switch (condition) {
            case TABLE_LOCK ->
                    List.of(
                            table(Kind.UNCHECKED).holding("LOCK TABLES " + TABLE + " WRITE"),
                            waiter());
            case GLOBAL_LOCK ->
                    List.of(
                            client(Kind.EVERY_SERVER)
                                    .writing(
                                            SELDOM_MS,
                                            "FLUSH TABLES WITH READ LOCK",
                                            "DO SLEEP(1)",
                                            "UNLOCK TABLES"));
            case STORAGE_ENGINES -> storageEngines.stream().map(Workloads::withEngine).toList();
            case DDL ->
                    List.of(
                            filled(KEYED)
                                    .writing(
                                            SELDOM_MS,
                                            "ALTER TABLE " + TABLE + " FORCE, ALGORITHM=COPY",
                                            INSERT));
            case PREPARED_TRANSACTION ->
                    List.of(
                            table(Kind.OPTIONAL_ROWS)
                                    .writing(
                                            SELDOM_MS,
                                            "XA START 'aplomb_drill_#'",
                                            INSERT,
                                            "XA END 'aplomb_drill_#'",
                                            "XA PREPARE 'aplomb_drill_#'")
                                    .committing("XA COMMIT 'aplomb_drill_#'"));
            case CONNECTIONS,
                    NO_KEY,
                    LONG_TRANSACTION,
                    HUGE_TRANSACTION,
                    TEMPORARY_DATA,
                    LOW_DISK,
                    CLOCK_SKEW ->
                    standardSql(condition);
        };
    }

    private static List<Workload> standardSql(Condition condition) {
        return switch (condition) {
            case CONNECTIONS -> List.of(client(Kind.LEAK));
            case NO_KEY ->
                    List.of(
                            filled(UNKEYED)
                                    .writing(SELDOM_MS, CHANGE_ALL + " AND id % 200 = 0", INSERT));
            case LONG_TRANSACTION ->
                    List.of(
                            table(Kind.UNCHECKED)
                                    .holding("START TRANSACTION")
                                    .writing(OFTEN_MS, INSERT));
            case HUGE_TRANSACTION, LOW_DISK ->
                    List.of(filled(KEYED).writing(SELDOM_MS, CHANGE_ALL, INSERT));
            case TEMPORARY_DATA ->
                    List.of(
                            table(Kind.ROWS)
                                    .holding("CREATE TEMPORARY TABLE aplomb_drill_own " + KEYED)
                                    .writing(
                                            OFTEN_MS,
                                            "INSERT INTO aplomb_drill_own VALUES (#, now())",
                                            "INSERT INTO %s SELECT * FROM aplomb_drill_own WHERE id = #"
                                                    .formatted(TABLE)));
            case TABLE_LOCK, GLOBAL_LOCK, STORAGE_ENGINES, DDL, PREPARED_TRANSACTION, CLOCK_SKEW ->
                    List.of();
        };
    }

    private static List<Workload> valkey(Condition condition) {
        Workload client = client(Kind.UNCHECKED);
        return switch (condition) {
            case TABLE_LOCK ->
                    List.of(
                            client.writing(
                                    SELDOM_MS,
                                    """
                                    EVAL|local function now() local t = redis.call('TIME') return t[1] + t[2] / 1e6 end
                                    local stop = now() + 1 while now() < stop do end
                                    return redis.call('SET', KEYS[1], #, 'EX', 60)|1|aplomb:drill:load\
                                    """));
            case CONNECTIONS -> List.of(client(Kind.LEAK));
            case LONG_TRANSACTION -> List.of(client.writing(1, "BLPOP|aplomb:drill:queue|5"));
            case HUGE_TRANSACTION, LOW_DISK ->
                    List.of(
                            client.writing(
                                    SELDOM_MS,
                                    "EVAL|return redis.call('SET', KEYS[1], string.rep('x', 2e7), 'EX', 10)|1|aplomb:drill:load"));
            case TEMPORARY_DATA -> List.of(client.writing(10, "SET|aplomb:drill:#|x|PX|2000"));
            case GLOBAL_LOCK, STORAGE_ENGINES, NO_KEY, DDL, PREPARED_TRANSACTION, CLOCK_SKEW ->
                    List.of();
        };
    }

    private static Workload client(Kind kind) {
        return creating(kind, "");
    }

    private static Workload waiter() {
        return client(Kind.UNCHECKED).writing(OFTEN_MS, INSERT);
    }

    private static Workload table(Kind kind) {
        return creating(kind, TABLE, "CREATE TABLE %s %s".formatted(TABLE, KEYED));
    }

    private static Workload filled(String columns) {
        List<String> setUp = new ArrayList<>();
        setUp.add("CREATE TABLE %s %s".formatted(TABLE, columns));
        setUp.add("INSERT INTO %s VALUES (-1, repeat(md5('0'), 32))".formatted(TABLE));
        for (int rows = 1; rows < FILLING_ROWS; rows *= 2) {
            setUp.add(
                    "INSERT INTO %1$s SELECT id - %2$d, note FROM %1$s WHERE id >= %3$d"
                            .formatted(TABLE, rows, rows - FILLING_ROWS));
        }
        return creating(Kind.ROWS, TABLE, setUp.toArray(String[]::new));
    }

    /** The server may refuse the table or substitute its engine, but must keep what it accepts. */
    private static Workload withEngine(String engine) {
        String table = "aplomb_drill_" + engine.toLowerCase(Locale.ROOT);
        return creating(
                        Kind.OPTIONAL_ROWS,
                        table,
                        "CREATE TABLE %s (id integer NOT NULL) ENGINE=%s".formatted(table, engine))
                .writing(OFTEN_MS, "INSERT INTO " + table + " VALUES (#)");
    }

    /** By its definition, a crash empties an unlogged table, so the rows only pass through it. */
    private static List<Workload> throughUnloggedTable() {
        String unlogged = "aplomb_drill_unlogged";
        return List.of(
                creating(
                        Kind.UNCHECKED,
                        unlogged,
                        "CREATE UNLOGGED TABLE %s %s".formatted(unlogged, KEYED)),
                table(Kind.ROWS)
                        .writing(
                                OFTEN_MS,
                                """
                                WITH staged AS (INSERT INTO %s VALUES (#, 'written') RETURNING *)
                                INSERT INTO %s SELECT * FROM staged\
                                """
                                        .formatted(unlogged, TABLE)));
    }

    private static Workload creating(Kind kind, String table, String... setUp) {
        return new Workload(kind, table, List.of(setUp), List.of(), List.of(), "", OFTEN_MS);
    }
}
