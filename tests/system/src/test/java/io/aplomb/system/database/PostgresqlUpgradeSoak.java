package io.aplomb.system.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.databases.model.Engine;
import io.aplomb.databases.session.SessionSql;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.Signal;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.backup.BackupLab;
import io.aplomb.testkit.NewPostgresql;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades a set from Debian's PostgreSQL 15 to 18 under load, with failures at each stage, and
 * with backups to an append-only destination. Each test continues from the one before.
 */
@RunsClusters
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PostgresqlUpgradeSoak {
    private static final String PROGRAM = "/usr/lib/postgresql/18/bin/pg_upgrade";
    private static final String UPGRADE = "upgrade main 18";

    private BackupLab backups;
    private DatabaseLab lab;
    private String oldBackup = "";

    @BeforeAll
    void create(@TempDir Path directory) throws Exception {
        String installation = NewPostgresql.installation();
        backups =
                BackupLab.boot(
                        directory, "lab", Engine.POSTGRESQL, BackupLab.Transport.APPEND_ONLY);
        lab = backups.databases();
        for (LabMachine each : lab.servers()) {
            each.runChecked("pg_conftool", "set", "work_mem", "5MB");
        }
        lab.create("create", "");
        backups.createDestination();
        backups.execute("CREATE TABLE marks (id integer); INSERT INTO marks VALUES (1)");
        for (LabMachine each : lab.cluster().machines()) {
            each.runChecked("sh", "-ec", installation);
        }
    }

    @AfterEach
    void check() throws Exception {
        lab.awaitHealthy();
    }

    @AfterAll
    void close() throws IOException {
        backups.close();
    }

    private static String psql(LabMachine server, String database, String sql) throws IOException {
        return server.runChecked(
                        "env",
                        "-C",
                        "/",
                        "runuser",
                        "-u",
                        "postgres",
                        "--",
                        "/usr/lib/postgresql/15/bin/psql",
                        "-XAtc",
                        sql,
                        database)
                .strip();
    }

    private void assertVersion(int version) throws Exception {
        lab.awaitHealthy();
        for (LabMachine each : lab.servers()) {
            assertThat(psql(each, "app", "SHOW server_version")).startsWith(version + ".");
        }
    }

    /** Runs a command in place of the pg_upgrade of the pause, in which $real is the program. */
    private static AutoCloseable duringPause(LabMachine server, String command) throws IOException {
        String text =
                "#!/bin/sh\nreal=%s.real\ncase \"$*\" in *.version-15*) %s;; esac\nexec $real \"$@\"\n"
                        .formatted(PROGRAM, command);
        server.runChecked(
                "sh", "-ec", "mv $0 $0.real; echo \"$1\" >$0; chmod 755 $0", PROGRAM, text);
        return () -> server.runChecked("mv", PROGRAM + ".real", PROGRAM);
    }

    @Test
    @Order(1)
    void backup_isReadFromTheReplica_andNothingIsDeletedFromTheRepository() throws Exception {
        String replica = lab.replicas().getFirst().name();
        String options = "--archive-every 20s";
        assertThat(backups.backup("create data db:main --to vault " + options))
                .contains(replica + ": ", "is verified");
        backups.execute("INSERT INTO marks VALUES (2)");
        assertThat(backups.backup("restore data --into db3:/srv/latest")).contains("is restored");
        oldBackup =
                backups.backup("list data")
                        .lines()
                        .skip(1)
                        .findFirst()
                        .orElseThrow()
                        .replaceFirst(".*\\b([0-9a-f]{8})\\b.*", "$1");

        backups.sh("db3", "mkdir /srv/files; head -c 3M /dev/urandom >/srv/files/large");
        long startNs = System.nanoTime();
        backups.backup(
                "create files db3:/srv/files --to vault --every off --keep 1 --keep-daily 0 --keep-weekly 0 --bandwidth 256");
        assertThat(Duration.ofNanos(System.nanoTime() - startNs))
                .isGreaterThan(Duration.ofSeconds(20));
        backups.backup("set files bandwidth=off");
        backups.backup("run files");
        backups.backup("run files");
        assertThat(backups.backup("list files").lines()).hasSize(2);
        assertThat(
                        backups.sh(
                                "client",
                                backups.restic("snapshots --no-lock --tag name=files,kind=base")))
                .contains("3 snapshots");
        assertThat(backups.backup("status")).doesNotContain("403", "Forbidden");
    }

    @Test
    @Order(2)
    void unsafeUpgrade_isRefusedWithTheReason_beforeThePause() throws Exception {
        long epoch = lab.status().epoch();
        assertThat(lab.tryDb("upgrade main 17").text())
                .contains("install the package postgresql-17");
        assertThat(lab.tryDb("upgrade main --rollback").text()).contains("no former version");
        psql(lab.primary(), "app", "SELECT pg_create_physical_replication_slot('report')");
        assertThat(lab.tryDb(UPGRADE).text()).contains("slots report would be lost");
        psql(lab.primary(), "app", "SELECT pg_drop_replication_slot('report')");
        backups.execute("CREATE TABLE grants (item aclitem)");
        assertThat(lab.tryDb(UPGRADE).text())
                .contains("Plan to upgrade", "aclitem")
                .doesNotContain("has begun");
        backups.execute("DROP TABLE grants");
        assertThat(lab.status().epoch()).isEqualTo(epoch);
    }

    @Test
    @Order(3)
    void failureAfterTheConversion_leavesTheOldVersionServing() throws Exception {
        try (AutoCloseable _ = duringPause(lab.primary(), "$real \"$@\"; echo no space; exit 1")) {
            assertThat(lab.tryDb(UPGRADE).text())
                    .contains("version 15 is serving again", "no space");
        }
        assertVersion(15);
    }

    @Test
    @Order(4)
    void daemonKilledInPgUpgrade_leavesTheOldVersionServing() throws Exception {
        LabMachine primary = lab.primary();
        String pidFile = "/var/lib/postgresql/15/main.version-15/postmaster.pid";
        // The server that pg_upgrade has started on the old data is left running.
        String suspend =
                "(until [ -e %s ]; do sleep 0.01; done; kill -STOP $$; touch /var/lib/postgresql/suspended) &"
                        .formatted(pidFile);
        try (AutoCloseable _ = duringPause(primary, suspend)) {
            FutureTask<String> command = new FutureTask<>(() -> lab.tryDb(UPGRADE).text());
            Thread.ofVirtual().start(command);
            backups.await(
                    "pg_upgrade is running",
                    () ->
                            command.isDone()
                                    || primary.hasFile(Path.of("/var/lib/postgresql/suspended")));
            lab.cluster().restartDaemon(primary, Signal.KILL);
            assertThat(command.get()).contains("version 15 is serving again");
        }
        assertVersion(15);
    }

    @Test
    @Order(5)
    void rollback_needsConsent_andLosesTheWritesOfTheNewVersion() throws Exception {
        System.out.println(lab.tryDb(UPGRADE).text());
        assertVersion(18);
        backups.execute("INSERT INTO marks VALUES (3)");
        lab.db(lab.switchover());
        assertThat(lab.tryDb("upgrade main --rollback").text())
                .contains("without the writes since", "nothing was changed");
        assertVersion(18);

        System.out.println(lab.tryDb("upgrade main --rollback --confirm loss").text());
        assertThat(lab.acceptLoss(System.nanoTime())).isPositive();
        assertVersion(15);
        assertThat(backups.marks(lab.primary())).containsExactly(1, 2);
        assertThat(lab.tryDb(UPGRADE).text()).contains("version 18 is still kept");
        lab.db("upgrade main --finish --confirm delete");
    }

    @Test
    @Order(6)
    void upgrade_restoresReplicasAndBackups_andANewMemberGetsTheNewVersion() throws Exception {
        long startNs = System.nanoTime();
        assertThat(lab.tryDb(UPGRADE).text())
                .containsSubsequence("the pause has ended", "is verified", "--finish");
        System.out.println("the pause in ms: " + lab.longestOutageMs(startNs));
        assertVersion(18);
        LabMachine primary = lab.primary();
        assertThat(psql(primary, "app", "SHOW work_mem")).isEqualTo("5MB");
        assertThat(psql(primary, "app", "SELECT " + SessionSql.HAS_KEY_FUNCTION)).isEqualTo("t");
        assertThat(psql(primary, "app", "SHOW " + SessionSql.PROMOTION))
                .isEqualTo(Long.toString(lab.status().epoch()));

        lab.db("upgrade main --finish --confirm delete");
        for (LabMachine each : lab.servers()) {
            assertThat(each.runChecked("sh", "-c", "ls /var/lib/postgresql/*"))
                    .doesNotContain("version-", "aplomb-upgrade");
        }
        assertThat(lab.tryDb(UPGRADE).text())
                .contains("version 18 accepts writes")
                .doesNotContain("Plan");
        assertThat(lab.tryDb("upgrade main 15").text()).contains("15 is not newer");
        new CommonScenarios(lab).killPrimaryServer();
        assertThat(backups.backup("verify data")).contains("is verified");
        lab.db("add main db3");
        assertThat(psql(backups.machine("db3"), "app", "SHOW server_version")).startsWith("18.");
    }

    @Test
    @Order(7)
    void backupOfTheOldVersion_isRestoredOnlyBesideTheSet() throws Exception {
        assertThat(backups.backup("restore data %s --into db3:/srv/old".formatted(oldBackup)))
                .contains("/15/bin/pg_ctl");
        assertThat(
                        backups.tryBackup("restore data %s --confirm db:main".formatted(oldBackup))
                                .text())
                .contains("the backup is of PostgreSQL 15");
    }
}
