package io.aplomb.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.databases.model.Engine;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.cluster.AdminSocket;
import io.aplomb.system.database.CommonScenarios;
import io.aplomb.system.database.DatabaseLab;
import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a set of Debian's plain PostgreSQL servers. The soak tests have the slower scenarios. */
@RunsClusters
class PostgresqlFailoverTest {
    @TempDir private Path directory;

    @Test
    void pairAndWitness_loseNoWriteInFailoverOrSwitchover_andAreRestoredToATime() throws Exception {
        List.of("pg_ctlcluster", "restic").forEach(RequiredTool::path);
        try (DatabaseLab lab =
                DatabaseLab.boot(directory, Launcher.built(), Engine.POSTGRESQL, 2)) {
            assertThat(lab.tryDb("setup main --engine postgres --nodes db1,db2").errors())
                    .contains("did you mean 'postgresql'?");
            // A clone does not bring Debian's configuration along, and must start nevertheless.
            lab.servers().getFirst().runChecked("pg_conftool", "set", "max_connections", "120");
            lab.create("setup", "");
            CommonScenarios scenarios = new CommonScenarios(lab);

            scenarios.killPrimaryServer();
            assertThat(lab.status().primary()).isEqualTo("db2");
            scenarios.switchover();
            scenarios.partitionPrimary();

            assertThat(lab.db("history main")).contains("failover", "switchover", "diverged");
            lab.cluster().awaitStatus(lab.primary(), "Promoted: [ db2 ]");

            restoreToATime(lab);
        }
    }

    @Test
    void switchoverAndClone_lookForObstaclesFirst() throws Exception {
        RequiredTool.path("pg_ctlcluster");
        try (DatabaseLab lab =
                DatabaseLab.boot(directory, Launcher.built(), Engine.POSTGRESQL, 2)) {
            lab.create("setup", "");
            switchOverWithObstacles(lab);
            cloneWithLinks(lab);
        }
    }

    private static void switchOverWithObstacles(DatabaseLab lab) throws Exception {
        LabMachine old = lab.primary();
        try (Connection idle = lab.connect(old);
                Connection busy = lab.connect(old);
                Statement statement = busy.createStatement()) {
            statement.execute("BEGIN; SELECT 'a password'");

            assertThat(lab.tryDb(lab.switchover() + " --drain 1").errors())
                    .contains("no client was disturbed", " of app in app, open for ", "SELECT ...")
                    .doesNotContain("a password", "Warning");
            assertThat(idle.isValid(0)).isTrue();
        }
        lab.execute(
                old, "CREATE UNLOGGED TABLE filled AS SELECT 1; CREATE UNLOGGED TABLE unused ()");
        psql(old, "SELECT pg_create_physical_replication_slot('archiver', true)");
        // A suspended reader confirms nothing, and the shutdown would wait for it.
        String script =
                "exec setpriv --reuid postgres pg_receivewal -S archiver -D $(runuser -u postgres -- mktemp -d)";
        old.start("sh", "-c", script);
        String reader =
                "FROM pg_stat_replication WHERE usename = 'postgres' AND state = 'streaming'";
        lab.cluster().await("the reader", () -> !psql(old, "SELECT pid " + reader).isEmpty());
        old.runChecked(
                "sh",
                "-c",
                "kill -STOP $(grep -lsx pg_receivewal /proc/[0-9]*/comm | cut -d/ -f3)");
        long startNs = System.nanoTime();

        AdminSocket.Result result = lab.tryDb(lab.switchover());

        assertThat(result.succeeded()).as(result::text).isTrue();
        assertThat(Duration.ofNanos(System.nanoTime() - startNs))
                .isLessThan(Duration.ofSeconds(25));
        assertThat(result.errors())
                .contains("postgres at localhost", "slots archiver;", "empty: app.public.filled")
                .doesNotContain("unused", "failover");
        assertThat(lab.awaitHealthy().primary()).isNotEqualTo(old.name());
    }

    private static void cloneWithLinks(DatabaseLab lab) throws Exception {
        LabMachine replica = lab.replicas().getFirst();
        String data = psql(replica, "SHOW data_directory");
        String clone = "clone main %1$s --overwrite %1$s:%2$s".formatted(replica.name(), data);
        for (LabMachine each : lab.servers()) {
            each.runChecked(
                    "sh",
                    "-ec",
                    "mkdir /srv/space; mount -t tmpfs -o size=16m none /srv/space; chown postgres /srv/space");
        }
        psql(lab.primary(), "CREATE TABLESPACE space LOCATION '/srv/space'");
        psql(lab.primary(), "CREATE TABLE spaced TABLESPACE space AS SELECT 42");
        lab.cluster()
                .await("the table", () -> !psql(replica, "SELECT to_regclass('spaced')").isEmpty());
        String started = psql(replica, "SELECT pg_postmaster_start_time()");

        assertThat(lab.tryDb(clone).errors()).contains("/srv/space has", "nothing was changed");
        assertThat(psql(replica, "SELECT pg_postmaster_start_time()")).isEqualTo(started);

        replica.runChecked(
                "sh", "-ec", "mount -o remount,size=256m /srv/space; chmod u-w /srv/space");
        assertThat(lab.tryDb(clone).errors()).contains("Permission denied", "withdrawn");
        lab.awaitHealthy();

        replica.runChecked(
                "sh",
                "-ec",
                "chmod u+w /srv/space; mv $0/pg_wal $0.wal; ln -s $0.wal $0/pg_wal",
                data);
        lab.db(clone);
        assertThat(psql(replica, "TABLE spaced")).isEqualTo("42");
        assertThat(
                        replica.runChecked("sh", "-c", "readlink $0/pg_wal $0/pg_tblspc/*", data)
                                .lines())
                .containsExactly(data + ".wal", "/srv/space");
        assertThat(replica.runChecked("ls", data + ".wal", "/srv/space")).doesNotContain("aplomb-");
    }

    private static String psql(LabMachine server, String sql) throws IOException {
        return server.runChecked("psql", "-XAt", "-U", "aplomb_monitor", "-d", "app", "-c", sql)
                .strip();
    }

    private void restoreToATime(DatabaseLab lab) throws Exception {
        backup(lab, "destination vault " + directory.resolve("vault"));
        backup(lab, "schedule main db:main --to vault --every 9999d");
        lab.execute(lab.primary(), "CREATE TABLE after_the_backup AS SELECT 1");
        Instant beforeMistake = Instant.now().plusMillis(10);
        lab.cluster().await("that time", () -> Instant.now().isAfter(beforeMistake));
        lab.execute(lab.primary(), "DROP TABLE after_the_backup");

        backup(lab, "restore main --time %s --overwrite db:main".formatted(beforeMistake));

        lab.awaitWrite();
        lab.execute(lab.primary(), "TABLE after_the_backup");
    }

    private static void backup(DatabaseLab lab, String arguments) throws IOException {
        AdminSocket.Result result =
                AdminSocket.of(lab.cluster().machine("db3"))
                        .within(Duration.ofMinutes(5))
                        .ask(("backup " + arguments).split(" "));
        assertThat(result.succeeded()).as(() -> result.text() + lab.details()).isTrue();
    }
}
