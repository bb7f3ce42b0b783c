package io.aplomb.databases.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.databases.model.Verification;
import io.aplomb.databases.server.AwkwardValues;
import io.aplomb.databases.server.Checked;
import io.aplomb.databases.server.DatabaseServer;
import io.aplomb.databases.server.LoopbackSet;
import io.aplomb.databases.server.ServerCheck;
import io.aplomb.databases.verify.Comparisons;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.time.Loop;
import io.aplomb.testkit.Polling;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.zip.GZIPOutputStream;

/**
 * Imports into a real primary that has a replica. The database {@code source} stands for another
 * server.
 */
final class ImportScenario {
    private static final String POSTGRESQL_SCHEMA =
            """
            CREATE EXTENSION citext;
            CREATE TABLE posts (id serial PRIMARY KEY, title citext, image bytea);
            CREATE TABLE "Notes é" (post int REFERENCES posts);
            CREATE TABLE events (day int) PARTITION BY RANGE (day);
            CREATE TABLE events_1 PARTITION OF events DEFAULT;
            CREATE TABLE drafts () INHERITS (posts);
            INSERT INTO posts (title, image) VALUES ('été', '\\x00ff'), (E'a;\\n\\\\.\\nb', NULL);
            INSERT INTO drafts (title) VALUES ('draft');
            INSERT INTO "Notes é" VALUES (1);
            INSERT INTO events VALUES (1);
            CREATE FUNCTION shout() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN NEW.title = NEW.title || '!'; RETURN NEW; END $$;
            CREATE TRIGGER shout BEFORE INSERT ON posts FOR EACH ROW EXECUTE FUNCTION shout();
            CREATE VIEW titles AS SELECT id, title FROM ONLY posts;
            """;

    private static final String MYSQL_SCHEMA =
            """
            CREATE TABLE posts (id INT AUTO_INCREMENT PRIMARY KEY, title TEXT, image BLOB);
            CREATE TABLE `Notes é` (post INT PRIMARY KEY, FOREIGN KEY (post) REFERENCES posts (id));
            CREATE TABLE search (word CHAR(9) PRIMARY KEY) ENGINE = MyISAM ROW_FORMAT = FIXED;
            INSERT INTO posts VALUES (1, 'été', 0x00ff), (2, 'a;\\n),(\\'', NULL);
            INSERT INTO `Notes é` VALUES (1);
            CREATE FUNCTION mark() RETURNS CHAR(1) RETURN '!';
            CREATE TRIGGER shout BEFORE INSERT ON posts FOR EACH ROW SET NEW.title = CONCAT(NEW.title, mark());
            CREATE VIEW whole AS SELECT id, title, mark() AS m FROM posts WHERE title <> 'it\\'s';
            CREATE VIEW titles AS SELECT id, title FROM whole;
            CREATE EVENT nightly ON SCHEDULE EVERY 1 DAY STARTS '2037-01-01' DO DELETE FROM search;
            """;

    private static final String HISTORY =
            """
            CREATE TABLE prices (id INT PRIMARY KEY, p FLOAT) WITH SYSTEM VERSIONING;
            INSERT INTO prices VALUES (1, 1.2345678), (2, 2); UPDATE prices SET p = 3 WHERE id = 1;
            CREATE TABLE terms (id INT PRIMARY KEY, s TIMESTAMP(6) AS ROW START, e TIMESTAMP(6) AS ROW END,
              PERIOD FOR SYSTEM_TIME (s, e)) WITH SYSTEM VERSIONING;
            INSERT INTO terms (id) VALUES (1); DELETE FROM terms;
            """;

    private static final String HISTORY_BY_TRANSACTION =
            """
            CREATE TABLE rates (p INT, s BIGINT UNSIGNED AS ROW START, e BIGINT UNSIGNED AS ROW END,
              PERIOD FOR SYSTEM_TIME (s, e)) WITH SYSTEM VERSIONING;
            INSERT INTO rates (p) VALUES (1); DELETE FROM rates;
            """;

    private static final String FORMER = "SELECT note FROM former;";
    private static final DatabaseImport.Consent YES = (_, _) -> true;

    private final LoopbackSet set;
    private final LoopbackAccess access;
    private final Login app;
    private final boolean postgresql;
    private final Path directory;
    private final List<String> report = new CopyOnWriteArrayList<>();

    private ImportScenario(LoopbackSet set, Path directory) {
        this.set = set;
        this.access = new LoopbackAccess(set);
        this.app = set.login();
        this.postgresql = app.engine() == Engine.POSTGRESQL;
        this.directory = directory;
    }

    static void run(Engine engine, Path directory) throws Exception {
        try (LoopbackSet set = new LoopbackSet(engine, directory, Map.of())) {
            DatabaseServer primary = set.startPrimary();
            DatabaseServer replica = set.startReplica();
            new ImportScenario(set, directory).run();

            Verification.Server result = Comparisons.compare(primary::contents, replica::contents);
            assertThat(Comparisons.findings(result)).isEmpty();
            assertThat(replica.contents().tables())
                    .anyMatch(table -> table.name().matches("app.*posts"));
        }
    }

    private void run() throws Exception {
        set.primary().createDatabase(new OwnedDatabase("source", "source", "source"));
        if (app.engine().isGroup()) {
            // Owners whose databases already had views and triggers have kept these privileges.
            set.administer("GRANT ALL ON app.* TO app", "GRANT ALL ON source.* TO source");
        }
        Login source = access.login("db", "source", DatabaseAccess.Use.WRITE);
        checkEmptyDatabase(source);
        ClientTest.sql(source, false, postgresql ? POSTGRESQL_SCHEMA : MYSQL_SCHEMA);
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        SqlClient.of(source).dumpTo(printed);
        String dump = printed.toString(StandardCharsets.UTF_8);
        sql(
                "CREATE TABLE former (note varchar(9) PRIMARY KEY); INSERT INTO former VALUES ('kept');");

        checkRefusals(dump);
        checkFailures(dump);
        if (postgresql) {
            checkPostgresql(dump);
        } else {
            checkFailedRename(dump);
            checkAbandonedExchange();
        }
        checkOpenTransactionAndLeftovers(dump);
        URI url =
                URI.create(
                        "%s://source@127.0.0.11:%d/source"
                                .formatted(postgresql ? "postgres" : "mysql", set.port()));
        assertThatThrownBy(() -> run(new ImportSource.Server(url, "wrong"), YES))
                .hasMessageMatching("(?s).*(authentication failed|Access denied).*");
        run(new ImportSource.Server(url, "secret"), YES);
        assertThat(report).noneMatch(line -> line.contains("would be deleted"));
        checkImported();
        if (postgresql) {
            checkExtensionInAnotherSchema();
        } else {
            checkWritesDuringTheReplacement(dump);
        }
        checkExactValues(source, new ImportSource.Server(url, "secret"));
    }

    private void checkExtensionInAnotherSchema() throws Exception {
        String dump =
                """
                SELECT pg_catalog.set_config('search_path', '', false);
                CREATE SCHEMA %1$s;
                CREATE EXTENSION IF NOT EXISTS citext WITH SCHEMA %1$s;
                CREATE TABLE public.members (email %1$s.citext);
                INSERT INTO public.members VALUES ('Ada@Example.org');
                """;
        String query =
                "SELECT count(*) FROM members WHERE email = 'ada@example.org'; SHOW search_path;";
        for (int i = 0; i < 2; i++) {
            run(file(dump.formatted("heroku_ext")), YES);
            assertThat(sql(query)).containsExactly("1", "\"$user\", public, ext, heroku_ext");
        }
        sql("ALTER ROLE app SET search_path = public;");
        run(file(dump.formatted("\"It's\"")), YES);
        assertThat(sql(query)).containsExactly("1", "public, \"It's\"");
    }

    /** The application connects again at once, and writes to a table that has a trigger. */
    private void checkWritesDuringTheReplacement(String dump) throws Exception {
        Semaphore written = new Semaphore(0);
        Loop application =
                new Loop(
                        "application",
                        () -> {
                            try (Connection connection = set.connect()) {
                                LoopbackSet.execute(
                                        connection, "INSERT INTO posts (title) VALUES ('busy')");
                                written.release();
                            } catch (SQLException | IOException _) {
                                // The import has closed or refused the connection.
                            }
                        },
                        () -> 1);
        application.start();
        try {
            run(file(dump), YES);
            written.drainPermits();
            written.acquire(2);
        } finally {
            assertThat(application.stop(Polling.LIMIT)).isTrue();
        }
        assertThat(sql("SELECT DISTINCT title FROM posts WHERE id > 2;")).containsExactly("busy!");
    }

    private void checkExactValues(Login source, ImportSource server) throws Exception {
        AwkwardValues values = new AwkwardValues(app.engine());
        ClientTest.sql(source, false, String.join(";\n", values.statements()) + ";");
        String query = values.query("awkward") + ";";
        if (postgresql) {
            // The settings of the source change the text of values, but not the values.
            ClientTest.sql(
                    source,
                    false,
                    """
                    ALTER DATABASE source SET extra_float_digits = -3; ALTER DATABASE source SET DateStyle = 'SQL, DMY';
                    ALTER DATABASE source SET IntervalStyle = sql_standard; ALTER DATABASE source SET TimeZone = 'Europe/Paris';
                    """);
        } else if (app.engine() != Engine.MYSQL) {
            ClientTest.sql(source, false, HISTORY);
            query +=
                    "SELECT p * 1e0, row_start, row_end FROM prices FOR SYSTEM_TIME ALL ORDER BY 2, 1; SELECT * FROM terms FOR SYSTEM_TIME ALL; SELECT COUNT(*) FROM prices;";
        }
        List<String> expected = ClientTest.sql(source, false, query);
        assertThat(expected).hasSizeGreaterThan(90);
        Path file = directory.resolve("exact.sql");
        try (OutputStream out = Files.newOutputStream(file)) {
            SqlClient.of(source).dumpTo(out);
        }
        for (ImportSource each : List.of(new ImportSource.DumpPath(file), server)) {
            run(each, YES);
            assertThat(sql(query)).as("%s", each).containsExactlyElementsOf(expected);
        }
        if (app.engine() == Engine.MARIADB) {
            ClientTest.sql(source, false, HISTORY_BY_TRANSACTION);
            assertThatThrownBy(() -> run(server, YES))
                    .hasMessageContaining("rates has a history by transaction");
        } else if (app.engine() == Engine.MYSQL) {
            ClientTest.sql(
                    source,
                    false,
                    "CREATE TABLE flags (b BIT(1), j JSON); INSERT INTO flags VALUES (1, NULL); UPDATE flags SET j = JSON_ARRAY(b);");
            assertThatThrownBy(() -> run(server, YES))
                    .hasMessageContaining("`flags` has a value inside JSON");
        }
    }

    /** An application need not use its database, which a refresh and a restore still copy. */
    private void checkEmptyDatabase(Login source) throws Exception {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        SqlClient.of(source).dumpTo(printed);
        ImportSource empty = file(printed.toString(StandardCharsets.UTF_8));
        run(empty, YES);
        assertThat(report).contains("Imported 0 tables with 0 rows into app.");

        sql("CREATE TABLE later (id int PRIMARY KEY);");
        assertThatThrownBy(() -> run(empty, YES)).hasMessageContaining("would only delete");

        DatabaseImport restore = new DatabaseImport(access, app, report::add);
        restore.stage(new ImportSource.Copy(source));
        restore.replace();
        assertThat(sql(SqlClient.of(app).listTables())).isEmpty();
    }

    private List<String> sql(String text) throws IOException, InterruptedException {
        return ClientTest.sql(app, false, text);
    }

    private void run(ImportSource source, DatabaseImport.Consent consent) throws Exception {
        report.clear();
        new DatabaseImport(access, app, report::add).run(source, consent);
    }

    private ImportSource file(String dump) throws IOException {
        Path file = directory.resolve("dump.sql.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(dump.getBytes(StandardCharsets.UTF_8));
        }
        return new ImportSource.DumpPath(file);
    }

    private void assertFails(String dump, DatabaseImport.Consent consent, String... error)
            throws Exception {
        assertThatThrownBy(() -> run(file(dump), consent)).hasMessageContainingAll(error);
        assertThat(sql(FORMER)).containsExactly("kept");
        assertNoLeftovers();
    }

    private void assertNoLeftovers() throws Exception {
        if (postgresql) {
            assertThat(sql("SELECT datname FROM pg_database WHERE datname ~ 'aplomb';")).isEmpty();
        } else {
            assertThat(set.primary().contents().tables())
                    .noneMatch(table -> table.name().startsWith("aplomb_"));
        }
    }

    private void checkRefusals(String dump) throws Exception {
        assertFails(dump, (_, _) -> false, "nothing was imported", "add: --confirm app");
        assertFails(
                dump.replaceFirst("(database version |Server version\t)\\d+", "$199"),
                (name, _) -> name.equals("app"),
                "add: --confirm version,app");
        assertThat(report)
                .containsSubsequence(
                        "  It lacks these tables of app, which would be deleted:", "    former");
        assertFails(
                "CREATE TABLE former (id int PRIMARY KEY);\n",
                (name, _) -> name.equals("app"),
                "add: --confirm incomplete,app");
        assertThat(report).noneMatch(line -> line.contains("would be deleted"));
        assertFails(
                dump.substring(0, dump.lastIndexOf(postgresql ? "-- Name: posts shout" : "-- M")),
                YES,
                "incomplete");
        assertFails(dump.substring(0, dump.indexOf("été")), YES, "ends inside a statement");
        access.roomBeforeBytes = 100 << 20;
        assertFails(dump, YES, "n1 has room for 100.0 MiB");
        access.roomBeforeBytes = Long.MAX_VALUE;
    }

    private void checkFailures(String dump) throws Exception {
        String prefix = postgresql ? "public." : "";
        assertFails(
                dump + "SELECT missing;\n",
                YES,
                "missing",
                Long.toString(dump.lines().count() + 1),
                "app is unchanged");
        assertFails(
                dump + "DELETE FROM %sposts WHERE id = 2;\n".formatted(prefix),
                YES,
                "has 1 instead of 2");
        assertFails(
                dump
                        + (postgresql
                                ? "COPY public.posts TO PROGRAM 'id';\n"
                                : "DELETE FROM app.former;\n"),
                YES,
                postgresql ? "pg_execute_server_program" : "denied");
        String hanging = dump + (postgresql ? "SELECT pg_sleep(600);\n" : "DO SLEEP(600);\n");
        access.roomDuringBytes = 0;
        assertFails(hanging, YES, "would fill the disk of n2");
        access.roomDuringBytes = Long.MAX_VALUE;
        access.failsOver = true;
        assertFails(hanging, YES, "the primary has changed");
        access.failsOver = false;
    }

    private void checkPostgresql(String dump) throws Exception {
        assertFails(
                dump + "CREATE EXTENSION absent;\nCREATE EXTENSION dblink;\n",
                YES,
                "n1 lacks the extension absent",
                "only a superuser can create the extension dblink");
        set.primary()
                .createDatabase(
                        new OwnedDatabase("app", "app", "app", List.of("dblink", "pageinspect")));
        sql("ALTER DATABASE app SET work_mem = '7MB'; GRANT CONNECT ON DATABASE app TO source;");

        run(
                file(
                        dump
                                + """
                                CREATE SCHEMA ext;
                                CREATE EXTENSION IF NOT EXISTS dblink WITH SCHEMA ext;
                                CREATE EXTENSION IF NOT EXISTS pg_stat_statements WITH SCHEMA ext;
                                ALTER TABLE public.events_1 ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
                                """),
                YES);

        assertThat(
                        sql(
                                """
                                SHOW work_mem; SELECT has_database_privilege('source', 'app', 'CONNECT'), has_database_privilege('public', 'app', 'CONNECT');
                                SELECT string_agg(extnamespace::regnamespace || '.' || extname, ' ' ORDER BY extname) FROM pg_extension;
                                SELECT count(*), to_regproc('aplomb_scram_keys') FROM events_1;
                                """))
                .containsExactly(
                        "7MB",
                        "t|f",
                        "public.citext ext.dblink public.pageinspect ext.pg_stat_statements pg_catalog.plpgsql",
                        "0|aplomb_scram_keys");

        Path archive = directory.resolve("custom");
        SystemPrograms.run(
                "env",
                "PGPASSWORD=secret",
                "pg_dump",
                "-Fc",
                "-f",
                archive.toString(),
                "postgresql://source@127.0.0.11:%d/source".formatted(set.port()));
        run(new ImportSource.DumpPath(archive), YES);
        checkImported();
        sql("CREATE TABLE former (note text); INSERT INTO former VALUES ('kept');");
    }

    /**
     * The rename fails after the triggers have been dropped, because another user holds a table.
     */
    private void checkFailedRename(String dump) throws Exception {
        if (app.engine().isGroup()) {
            return; // Galera aborts the other transaction
        }
        sql(
                "CREATE TRIGGER lower BEFORE INSERT ON former FOR EACH ROW SET NEW.note = LOWER(NEW.note); CREATE TABLE held (id INT PRIMARY KEY);");
        set.primary().createDatabase(new OwnedDatabase("app", "reader", "reader"));
        String url = "jdbc:mariadb://127.0.0.11:%d/app?sslMode=trust".formatted(set.port());
        try (Connection reader = DriverManager.getConnection(url, "reader", "secret")) {
            LoopbackSet.execute(reader, "BEGIN", "SELECT * FROM held");
            assertFails(dump, YES, "Lock wait timeout");
        }
        assertThat(
                        sql(
                                "BEGIN; INSERT INTO former VALUES ('NEW'); SELECT MAX(note) FROM former; ROLLBACK;"))
                .containsExactly("new");
    }

    /** The command has ended with its machine, while the application was locked out. */
    private void checkAbandonedExchange() throws Exception {
        set.administer(
                "CREATE TABLE aplomb.import_pending (id INT PRIMARY KEY, journal LONGTEXT)",
                """
                INSERT INTO aplomb.import_pending VALUES
                (1, '{"database": {"name": "app", "user": "app", "secret": "app", "extensions": []}, "former": [], "staged": []}')
                """,
                "ALTER USER app ACCOUNT LOCK");
        assertThatThrownBy(() -> set.connect().close()).hasMessageContaining("locked");

        var _ = Checked.run(set.primary(), ServerCheck.Mode.CLEANUP);

        assertThat(sql("SELECT 1;")).containsExactly("1");
    }

    private void checkOpenTransactionAndLeftovers(String dump) throws Exception {
        ClientTest.sql(
                access.prepareImport(app, Map.of()),
                false,
                "CREATE TABLE posts (interrupted int PRIMARY KEY);");
        try (Connection application = set.connect()) {
            LoopbackSet.execute(application, "BEGIN", "DELETE FROM former");

            run(file(dump), YES);

            assertThatThrownBy(() -> LoopbackSet.execute(application, "COMMIT"))
                    .isInstanceOf(IOException.class);
        }
        checkImported();
    }

    private void checkImported() throws Exception {
        assertThat(report.getLast())
                .isEqualTo(
                        postgresql
                                ? "Imported 5 tables with 5 rows into app."
                                : "Imported 3 tables with 3 rows into app.");
        assertThatThrownBy(() -> sql(FORMER)).hasMessageMatching("(?s).*former.* exist.*");
        assertThat(
                        sql(
                                "INSERT INTO posts (title) VALUES ('new'); SELECT title FROM titles WHERE id <> 2 ORDER BY id;"))
                .containsExactly("été", "new!");
        assertThatThrownBy(() -> sql("DELETE FROM posts;")).hasMessageContaining("foreign key");
        if (!postgresql) {
            assertThat(
                            sql(
                                    """
                                    SELECT HEX(image) FROM posts WHERE id = 1;
                                    SELECT DISTINCT engine FROM information_schema.tables WHERE table_schema = 'app' AND engine IS NOT NULL;
                                    SELECT CONCAT(definer, ' ', status) FROM information_schema.events;
                                    """))
                    .containsExactly("00FF", "InnoDB", "app@% ENABLED");
        }
        assertNoLeftovers();
    }
}
