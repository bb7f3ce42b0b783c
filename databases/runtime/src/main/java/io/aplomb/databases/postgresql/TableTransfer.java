package io.aplomb.databases.postgresql;

import io.aplomb.databases.server.Environment;
import io.aplomb.databases.server.OwnedTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The restore of one table of PostgreSQL, in one transaction of its owner. Immutable. */
record TableTransfer(Environment environment, Installation installation, OwnedTable table) {
    /**
     * Empties the table. Its triggers and the foreign keys that refer to it are suspended, so that
     * no other table changes. A setting keeps the statements that bring them back.
     */
    private static final String BEFORE_ROWS =
            """
            LOCK TABLE {table};
            DO $$ DECLARE step record; later text := ''; BEGIN
              FOR step IN
                SELECT format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname) AS suspend,
                  format('ALTER TABLE %s ADD CONSTRAINT %I %s; COMMENT ON CONSTRAINT %2$I ON %1$s IS %4$L;',
                    conrelid::regclass, conname, pg_get_constraintdef(oid), obj_description(oid, 'pg_constraint')) AS resume
                FROM pg_constraint WHERE confrelid = '{table}'::regclass AND conparentid = 0
                UNION ALL
                SELECT format('ALTER TABLE {table} DISABLE TRIGGER %I', tgname),
                  format('ALTER TABLE {table} ENABLE %s TRIGGER %I;', CASE tgenabled WHEN 'A' THEN 'ALWAYS' END, tgname)
                FROM pg_trigger WHERE tgrelid = '{table}'::regclass AND NOT tgisinternal AND tgenabled IN ('O', 'A')
              LOOP
                EXECUTE step.suspend;
                later := later || step.resume;
              END LOOP;
              PERFORM set_config('aplomb.after_rows', later, true);
            END $$;
            TRUNCATE ONLY {table};
            """;

    /**
     * Adding the foreign keys checks them. No rollback undoes setval, so a sequence only advances.
     */
    private static final String AFTER_ROWS =
            """
            SET CONSTRAINTS ALL IMMEDIATE;
            DO $$ DECLARE owned record; BEGIN
              EXECUTE current_setting('aplomb.after_rows');
              FOR owned IN
                SELECT attname, seqrelid::regclass FROM pg_sequence
                  JOIN pg_depend ON classid = 'pg_class'::regclass AND objid = seqrelid
                  JOIN pg_attribute ON attrelid = refobjid AND attnum = refobjsubid
                WHERE attrelid = '{table}'::regclass AND seqincrement > 0
                  AND atttypid IN ('int2'::regtype, 'int4'::regtype, 'int8'::regtype)
              LOOP
                EXECUTE format('SELECT setval(%L, max(%I)) FROM {table} HAVING max(%2$I) >= (SELECT last_value FROM %1$s)',
                  owned.seqrelid, owned.attname);
              END LOOP;
            END $$;
            """;

    /** Other sessions queue behind a lock that is being awaited, so that wait is short. */
    private static final String BEGIN =
            "BEGIN READ WRITE; SET search_path = ''; SET statement_timeout = 0; SET lock_timeout = '10s'";

    private static final String IS_ORDINARY =
            "SELECT relkind = 'r' AND relpersistence = 'p' AND NOT EXISTS (SELECT FROM pg_inherits WHERE oid IN (inhrelid, inhparent)) FROM pg_class WHERE oid = to_regclass('{table}')";

    /** Returns whether the live server has the table, and fails if its rows cannot be replaced. */
    boolean existsLive() throws IOException {
        try (Instance live = new Instance(environment, installation);
                Session session =
                        live.connect(
                                Session.MONITOR, table.database().name(), Duration.ofMinutes(1))) {
            return exists(session);
        }
    }

    private boolean exists(Session session) throws IOException {
        String ordinary = session.text(named(IS_ORDINARY));
        if (ordinary.equals("f")) {
            throw table.unsupported(
                    "is not an ordinary, logged table without partitions or inheritance");
        }
        return !ordinary.isEmpty();
    }

    /** Dumps the table from the temporary server whose socket is in the work directory. */
    void dump(Path work) throws IOException, InterruptedException {
        try (Session session =
                Session.local(
                        work.resolve(".s.PGSQL.5432"),
                        Session.MONITOR,
                        table.database().name(),
                        Duration.ofMinutes(1))) {
            if (!exists(session)) {
                throw table.missing();
            }
        }
        // The owner of the database can set these parameters for all its sessions.
        run(
                "pg_dump",
                Map.of("PGOPTIONS", "-c role=none -c client_min_messages=error"),
                List.of(
                        "--host=" + work,
                        "--port=5432",
                        "--username=" + Session.MONITOR,
                        "--dbname=" + table.database().name(),
                        named("--table={table}"),
                        "--format=custom",
                        "--compress=1",
                        "--no-sync",
                        "--no-publications",
                        "--file=" + work.resolve("table.dump")));
    }

    /** Loads the result of {@link #dump} into the live server. */
    void load(Path work) throws IOException, InterruptedException {
        boolean exists = existsLive();
        String script = "--file=" + work.resolve("table.sql");
        List<String> selection =
                new ArrayList<>(
                        exists
                                ? List.of(
                                        "--data-only", "--strict-names", "--table=" + table.name())
                                : List.of());
        selection.addAll(List.of(script, work.resolve("table.dump").toString()));
        run("pg_restore", Map.of(), selection);

        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "--no-psqlrc",
                                "--no-password",
                                "--quiet",
                                "--set=ON_ERROR_STOP=1",
                                "--host=" + environment.address(environment.node()),
                                "--port=" + environment.settings().port(),
                                "--username=" + table.database().user(),
                                "--dbname=" + table.database().name(),
                                "--command=" + BEGIN));
        arguments.addAll(
                exists
                        ? List.of(
                                "--command=" + named(BEFORE_ROWS),
                                script,
                                "--command=" + named(AFTER_ROWS))
                        : List.of(script));
        arguments.addAll(List.of(named("--command=ANALYZE {table}"), "--command=COMMIT"));
        arguments.add("--set=VERBOSITY=terse"); // the details would put rows into the daemon's log
        run("psql", Map.of("PGPASSWORD", environment.secret(table.database().secret())), arguments);
    }

    private String named(String text) {
        String schema = table.schema().isEmpty() ? "public" : table.schema();
        return text.replace("{table}", "\"%s\".\"%s\"".formatted(schema, table.name()));
    }

    private void run(String program, Map<String, String> variables, List<String> arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(arguments);
        command.addFirst(installation.program(program));
        String _ = installation.account().run(command, variables, "", Instance.LONG_LIMIT);
    }
}
