package io.aplomb.databases.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.api.admin.Counters;
import io.aplomb.databases.model.Engine;
import io.aplomb.databases.mysql.backup.MariadbBackups;
import io.aplomb.databases.postgresql.PostgresqlBackups;
import io.aplomb.databases.server.AwkwardValues;
import io.aplomb.databases.server.DatabaseServer;
import io.aplomb.databases.server.LoopbackSet;
import io.aplomb.databases.server.RecoveredCopy;
import io.aplomb.host.backup.BackupEngine;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the return of a real primary's database to a backup, by way of a server on that. */
@SystemTest
final class RestoredCopyTest {
    private static final String POSTGRESQL_SCHEMA =
            """
            CREATE TABLE "Users é" (id serial PRIMARY KEY, name text);
            CREATE SEQUENCE down INCREMENT -1;
            CREATE TABLE private (note text); INSERT INTO private VALUES ('hidden');
            ALTER TABLE private ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;
            CREATE FUNCTION closed() RETURNS int RETURN 1;
            GRANT SELECT ON private TO pg_monitor;
            """;

    private static final String POSTGRESQL_GRANTS =
            """
            REVOKE SELECT ON private FROM pg_monitor; REVOKE EXECUTE ON FUNCTION closed FROM PUBLIC;
            GRANT SELECT (name) ON "Users é" TO pg_monitor; ALTER DEFAULT PRIVILEGES GRANT USAGE ON SEQUENCES TO pg_monitor;
            CREATE TABLE later (); GRANT SELECT ON later TO pg_monitor;
            """;

    private static final String POSTGRESQL_PRIVILEGES =
            """
            SELECT has_table_privilege('pg_monitor', 'private', 'SELECT'), has_function_privilege('pg_monitor', 'closed()', 'EXECUTE'),
                   has_column_privilege('pg_monitor', '"Users é"', 'name', 'SELECT'), (SELECT count(*) FROM pg_default_acl);
            ALTER TABLE private NO FORCE ROW LEVEL SECURITY; SELECT note FROM private;
            """;

    private static final String MARIADB_SCHEMA =
            """
            CREATE TABLE `Users é` (id INT UNSIGNED AUTO_INCREMENT PRIMARY KEY, name TEXT) WITH SYSTEM VERSIONING;
            CREATE SEQUENCE down INCREMENT -1 NOCACHE;
            """;

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB"})
    void restore_returnsTheRowsExactly_andKeepsTheCountersAndThePrivileges(
            Engine engine, @TempDir Path directory) throws Exception {
        boolean postgresql = engine == Engine.POSTGRESQL;
        String users = postgresql ? "\"Users é\"" : "`Users é`";
        String insert =
                "INSERT INTO %s (name) VALUES ('a') RETURNING id; SELECT nextval(%s);"
                        .formatted(users, postgresql ? "'down'" : "down");
        AwkwardValues values = new AwkwardValues(engine);
        try (LoopbackSet set = new LoopbackSet(engine, directory, Map.of())) {
            DatabaseServer _ = set.startPrimary();
            Login app = set.login();
            ClientTest.sql(
                    app,
                    false,
                    (postgresql ? POSTGRESQL_SCHEMA : MARIADB_SCHEMA)
                            + String.join(";\n", values.statements())
                            + ";"
                            + insert);
            List<String> awkward = ClientTest.sql(app, false, values.query("awkward") + ";");
            BackupEngine backups =
                    postgresql
                            ? PostgresqlBackups.open(set.primaryNode())
                            : MariadbBackups.open(set.primaryNode());
            Path work = RecoveredCopy.of(backups, directory.resolve("work")).work();
            Files.setPosixFilePermissions(work, PosixFilePermissions.fromString("rwx--x--x"));
            ClientTest.sql(
                    app,
                    false,
                    insert
                            + insert
                            + "DROP TABLE awkward;"
                            + (postgresql ? POSTGRESQL_GRANTS : ""));
            Counters issued = backups.sql().counters(List.of("app"));

            try (BackupEngine.Copy copy = backups.sql().serve(work, work.resolve("data"))) {
                Login earlier = app.atSocket(copy.admit(Map.of(app.user(), app.password())));
                assertThatThrownBy(() -> ClientTest.sql(earlier, false, insert))
                        .hasMessageContaining("read-only");
                Login stranger =
                        new Login(earlier.set(), earlier.server(), "app", app.user(), "wrong");
                assertThatThrownBy(() -> ClientTest.sql(stranger, false, "SELECT 1;"))
                        .hasMessageMatching("(?s).*(authentication failed|Access denied).*");
                assertThat(copy.counters(List.of()).advancedTo(issued)).hasSize(2);
                DatabaseImport load = new DatabaseImport(new LoopbackAccess(set), app, _ -> {});
                load.stage(new ImportSource.Copy(earlier));
                load.replace();
            }

            assertThat(backups.sql().advance(issued)).isEqualTo(2);
            assertThat(backups.sql().advance(issued)).isZero();
            assertThat(
                            ClientTest.sql(
                                    app,
                                    false,
                                    insert + "SELECT count(*) FROM %s;".formatted(users)))
                    .containsExactly("4", "-4", "2");
            assertThat(ClientTest.sql(app, false, values.query("awkward") + ";"))
                    .containsExactlyElementsOf(awkward);
            if (postgresql) {
                assertThat(ClientTest.sql(app, false, POSTGRESQL_PRIVILEGES))
                        .containsExactly("f|f|t|1", "hidden");
            }
        }
    }
}
