package io.aplomb.system.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.BackupStatus;
import io.aplomb.api.platform.DatabaseStatus.DatabasePhase;
import io.aplomb.databases.model.Engine;
import io.aplomb.host.rpc.Json;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.LabProcess;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.backup.BackupLab.Transport;
import io.aplomb.system.cluster.lab.AdminSocket;
import io.aplomb.system.site.SiteLab;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.RequiredTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests restores after the loss of a node and of the cluster, and what goes wrong with backups. */
@RunsClusters
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class BackupSoak {
    private static final String SETUP =
            "create main --engine %s --machines db1,db2 --database app --password-secret app --confirm galera";

    @Test
    void postgresql_overSftp_isRestoredOntoNewMachines(@TempDir Path directory) throws Exception {
        restoreOntoNewMachines(directory, Engine.POSTGRESQL, Transport.SFTP);
    }

    @Test
    void mariadb_overS3_isRestoredOntoNewMachines(@TempDir Path directory) throws Exception {
        restoreOntoNewMachines(directory, Engine.MARIADB, Transport.S3);
    }

    /** The only backup of the database precedes a failover, and the time to restore follows it. */
    private static void restoreOntoNewMachines(Path directory, Engine engine, Transport transport)
            throws Exception {
        Instant target;
        try (BackupLab lab = BackupLab.boot(directory, "old", engine, transport)) {
            begin(lab, engine);
            lab.backup("create state cluster --to vault --every 30s");
            lab.execute("INSERT INTO marks VALUES (1)");
            lab.machine("db1").powerOff();
            long lostMs = System.currentTimeMillis();
            lab.databases()
                    .await(
                            "db2 serves",
                            set ->
                                    set.primary().equals("db2")
                                            && set.phase() == DatabasePhase.SERVING);
            target = markAround(lab);
            lab.awaitArchive("main");
            lab.await(
                    "another node continues the schedule",
                    () -> lab.status("state").verified().lastAtMs() > lostMs);
            // db1 may have been cleaning the repository, which another node then repeats.
            lab.await("no problem is left", () -> lab.status("main").problems().isEmpty());
        }
        try (BackupLab lab = BackupLab.boot(directory, "new", engine, transport)) {
            assertThat(
                            AdminSocket.of(lab.machine("db3"))
                                    .runWithInput("", "secret", "remove", "app")
                                    .succeeded())
                    .isTrue();
            assertThat(
                            AdminSocket.of(lab.machine("db3"))
                                    .within(Polling.LIMIT)
                                    .runWithInput(lab.key(), "backup", "import-key", "-")
                                    .text())
                    .contains("db:main", "verified");
            assertThat(lab.tryBackup("restore main --confirm db:main").text())
                    .contains("needs the secret app");
            lab.backup("restore state --confirm cluster");
            assertThat(
                            lab.tryBackup(
                                            "restore main --time 2100-01-01T00:00:00Z --confirm db:main")
                                    .text())
                    .contains("the archived log after backup");
            lab.backup("restore main --time %s --confirm db:main".formatted(target));
            assertReplicates(lab);
            assertThat(lab.databases().cluster().pcs(lab.machine("db1"), "alert config"))
                    .contains("hook");
            assertThat(lab.tryBackup("run main").text()).contains("is imported");
            lab.awaitAlert("because the job is imported");
            lab.backup("adopt main");
            lab.awaitAlert("log is archived again");
            assertThat(lab.backup("run main")).contains("is verified: 1 database(s)");
        }
    }

    private static void begin(BackupLab lab, Engine engine, String... options) throws Exception {
        lab.databases().db(SETUP.formatted(engine.label()) + String.join("", options));
        lab.execute("CREATE TABLE marks (id int PRIMARY KEY)");
        lab.createDestination();
        assertThat(lab.backup("create main db:main --to vault --archive-every 15s --every 9999d"))
                .contains("is verified: 1 database(s)");
    }

    /** Writes the marks 2 and 3, and returns a whole second between them. */
    private static Instant markAround(BackupLab lab) throws Exception {
        lab.execute("INSERT INTO marks VALUES (2)");
        Instant between = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        lab.await("the next second", () -> Instant.now().isAfter(between.plusMillis(100)));
        lab.execute("INSERT INTO marks VALUES (3)");
        return between;
    }

    private static void assertReplicates(BackupLab lab) throws Exception {
        assertThat(lab.marks(lab.databases().primary())).containsExactly(1, 2);
        lab.execute("INSERT INTO marks VALUES (4)");
        lab.await(
                "the replica follows",
                () -> lab.marks(lab.databases().replicas().getFirst()).equals(List.of(1, 2, 4)));
    }

    @Test
    void postgresql_afterAFailoverThatLosesWrites_isBackedUpAgain_andItsCopyStarts(
            @TempDir Path directory) throws Exception {
        try (BackupLab lab =
                BackupLab.boot(directory, "lab", Engine.POSTGRESQL, Transport.DIRECTORY)) {
            loseWritesOfABackup(lab, Engine.POSTGRESQL, 5432);
            String advice = lab.backup("restore main --into db2:/var/lib/postgresql/copy");
            String start =
                    advice.substring(advice.indexOf("as postgres: "))
                            .lines()
                            .findFirst()
                            .orElseThrow()
                            .replace("as postgres: ", "");
            String script =
                    "cd /; su postgres -c '%s -l /tmp/copy.log >/dev/null' && su postgres -c \"psql -p 5433 app -Atq -c 'INSERT INTO marks VALUES (4)' -c 'SELECT id FROM marks ORDER BY id'\"";
            assertThat(lab.sh("db2", script.formatted(start)).lines())
                    .containsExactly("1", "3", "4");
            assertThat(lab.marks(lab.machine("db2"))).containsExactly(1, 3);

            lab.sh(
                    "db2",
                    "mkdir /srv/root; su postgres -c 'ln -s /srv/root /var/lib/postgresql/link'");
            assertThat(
                            lab.tryBackup("restore main --into db2:/var/lib/postgresql/link/copy")
                                    .text())
                    .contains("is a symbolic link that another user controls");
            assertThat(
                            lab.sh(
                                    "db2",
                                    "ls -A /srv/root; ls -d /var/tmp/aplomb-restore* 2>/dev/null || true"))
                    .isBlank();
        }
    }

    @Test
    void mariadb_afterAFailoverThatLosesWrites_isBackedUpAgain(@TempDir Path directory)
            throws Exception {
        try (BackupLab lab =
                BackupLab.boot(directory, "lab", Engine.MARIADB, Transport.DIRECTORY)) {
            loseWritesOfABackup(lab, Engine.MARIADB, 3306);
            assertThat(lab.backup("restore main --into db2:/srv/copy"))
                    .contains("is restored: 1 database(s)");
        }
    }

    /**
     * The newest backup has the mark 2, which the next primary never receives. It writes the mark
     * 3.
     */
    private static void loseWritesOfABackup(BackupLab lab, Engine engine, int port)
            throws Exception {
        begin(lab, engine);
        lab.execute("INSERT INTO marks VALUES (1)");
        lab.await("the replica follows", () -> lab.marks(lab.machine("db2")).equals(List.of(1)));
        lab.databases().db("set main db2 acknowledge=never");
        lab.databases().await("the primary is alone", set -> !set.protectedByReplica());
        lab.sh(
                "db2",
                "nft 'add table ip cut; add chain ip cut in { type filter hook input priority 0; }; add rule ip cut in ip saddr %s tcp sport %d drop'"
                        .formatted(lab.machine("db1").address(), port));
        lab.execute("INSERT INTO marks VALUES (2)");
        lab.backup("run main");
        lab.await(
                "the cleaning ends",
                () ->
                        lab.sh("db3", "ls " + lab.repository().resolve("locks")).isBlank()
                                && !lab.backup("status main").contains("Progress"));
        lab.machine("db1").powerOff();
        long lostMs = System.currentTimeMillis();
        lab.databases().await("the loss is noticed", set -> set.phase() == DatabasePhase.ELECTING);
        lab.await(
                "db2 is promoted",
                () -> lab.databases().tryDb("failover main --to db2 --confirm db2").succeeded());
        lab.execute("INSERT INTO marks VALUES (3)");
        lab.awaitAlert("has writes that a failover has lost");
        lab.await(
                "a new backup is verified",
                () -> lab.status("main").verified().lastAtMs() > lostMs);
    }

    @Test
    void galera_withBinaryLogs_isRestoredToATimeAfterASwitchover(@TempDir Path directory)
            throws Exception {
        try (BackupLab lab = BackupLab.boot(directory, "lab", Engine.GALERA, Transport.DIRECTORY)) {
            for (String server : List.of("db1", "db2")) {
                lab.sh(
                        server,
                        "printf '[mariadbd]\\nlog_bin=binlog\\nlog_slave_updates\\nwsrep_gtid_mode\\n' > /etc/mysql/mariadb.conf.d/90-logs.cnf");
            }
            begin(lab, Engine.GALERA);
            lab.execute("INSERT INTO marks VALUES (1)");
            lab.databases().db(lab.databases().switchover());
            Instant target = markAround(lab);

            lab.backup("restore main --time %s --confirm db:main".formatted(target));

            assertReplicates(lab);
        }
    }

    @Test
    void mysql_isRestoredToATimeAfterASwitchover(@TempDir Path directory) throws Exception {
        Path programs = Path.of("/var/cache/aplomb-tests/mysql-8.4/bin");
        RequiredTool.built(programs.resolve("mysqld"));
        try (BackupLab lab = BackupLab.boot(directory, "lab", Engine.MYSQL, Transport.DIRECTORY)) {
            begin(
                    lab,
                    Engine.MYSQL,
                    " --data-directory /var/lib/mysql84 --program-directory " + programs);
            lab.execute("INSERT INTO marks VALUES (1)");
            lab.databases().db(lab.databases().switchover());
            Instant target = markAround(lab);

            lab.backup("restore main --time %s --confirm db:main".formatted(target));

            assertReplicates(lab);
        }
    }

    @Test
    void sites_backUpOnlyWhileActive_andRestoreAfterTheSetIsRemoved(@TempDir Path directory)
            throws Exception {
        RequiredTool.path("restic");
        String restore = "backup restore main --confirm db:progres";
        try (SiteLab lab =
                SiteLab.boot(
                        Files.createDirectory(directory.resolve("lab")),
                        Launcher.built(),
                        "postgresql",
                        "")) {
            lab.awaitHealthy("a1");
            lab.run("a3", "backup add-destination vault " + directory.resolve("vault"));
            lab.run("a3", "backup create main db:progres --to vault --archive-every 15s");
            assertThat(lab.attempt("a3", restore).text())
                    .contains("is replicated between two sites");

            lab.run("b1", "site switchover --to cerist");
            lab.awaitHealthy("b1");
            assertThat(lab.attempt("a3", "backup run main").text())
                    .contains("has no primary at this site");
            assertThat(lab.attempt("a3", restore).text())
                    .contains("is replicated between two sites");
            lab.run("a1", "site failback");
            lab.awaitHealthy("a1");
            long backMs = System.currentTimeMillis();
            lab.cluster()
                    .await(
                            "the log is archived again",
                            () ->
                                    Json.read(
                                                    lab.run("a3", "backup status --json"),
                                                    BackupStatus[].class)[0]
                                                    .archivedUntilMs()
                                            > backMs);
            assertThat(lab.run("a3", "backup verify main")).contains("is verified");

            lab.run("b1", "site remove database progres");
            lab.run("a1", "site remove database progres");
            lab.run("a3", restore);
            lab.run("a1", "site add database progres");
            lab.run(
                    "b1",
                    "site add database progres --machines b1 --data-directory /srv/database/data --confirm b1:/srv/database/data");
            lab.awaitHealthy("a1");
        }
    }

    @Test
    void failures_neverCostTheLastVerifiedBackup(@TempDir Path directory) throws Exception {
        try (BackupLab lab =
                BackupLab.boot(directory, "lab", Engine.POSTGRESQL, Transport.DIRECTORY)) {
            begin(lab, Engine.POSTGRESQL, " --max-retained-log 48");
            lab.backup("set main keep=1 keep-daily=0 keep-weekly=0 archive-every=off");
            failTheDump(lab);
            leaveALock(lab);
            loseTheDestination(lab);
            removeZstd(lab);
        }
    }

    /** Storage scenario 19: the dump fails in a pipe, or writes rubbish and reports success. */
    private static void failTheDump(BackupLab lab) throws Exception {
        long goodMs = lab.status("main").verified().lastAtMs();
        String program =
                lab.sh("db1", "ls /usr/lib/postgresql/*/bin/pg_basebackup | tail -n 1").strip();
        onServers(
                lab,
                "mv %1$s %1$s.real; printf '#!/bin/sh\\n\"$0.real\" \"$@\"; echo broken >&2; exit 1\\n' > %1$s; chmod 755 %1$s"
                        .formatted(program));
        assertThat(lab.tryBackup("run main").text())
                .contains("the dump has failed with status 1", "broken");
        lab.awaitAlert("a backup has failed");
        onServers(lab, "printf '#!/bin/sh\\n\"$0.real\" \"$@\" | head -c 1024000\\n' > " + program);
        assertThat(lab.tryBackup("run main").text()).contains("the trial restore of");
        lab.backup("set main max-age=1s");
        lab.awaitAlert("the last verified backup is too old");
        lab.await("only the snapshot of the failed dump is removed", () -> bases(lab) == 2);
        assertThat(lab.status("main").verified().lastAtMs()).isEqualTo(goodMs);
        onServers(lab, "mv %1$s.real %1$s".formatted(program));
        lab.backup("set main max-age=off");
    }

    /** Without zstd, a backup has the format of release 1.0.0-rc3. */
    private static void removeZstd(BackupLab lab) throws Exception {
        String names = lab.restic("snapshots --json --tag kind=base") + " | jq -r '.[-1].paths[0]'";
        assertThat(lab.sh("db3", names).strip()).isEqualTo("/base.tar.zst");
        onServers(lab, "mv /usr/bin/zstd /usr/bin/zstd.away");
        assertThat(lab.tryBackup("restore main --into db1:/var/lib/postgresql/copy").text())
                .contains("install the package zstd");
        lab.backup("run main");
        assertThat(lab.sh("db3", names).strip()).isEqualTo("/base.tar");
        onServers(lab, "mv /usr/bin/zstd.away /usr/bin/zstd");
        assertThat(lab.backup("restore main --into db1:/var/lib/postgresql/copy"))
                .contains("is restored");
    }

    private static void onServers(BackupLab lab, String script) throws IOException {
        for (LabMachine each : lab.databases().servers()) {
            lab.sh(each.name(), script);
        }
    }

    private static int bases(BackupLab lab) throws IOException {
        return Integer.parseInt(
                lab.sh("db3", lab.restic("snapshots --no-lock --json --tag kind=base | jq length"))
                        .strip());
    }

    /**
     * Storage scenario 20: a lock stays while its owner lives, and goes once the owner has been
     * killed.
     */
    private static void leaveALock(BackupLab lab) throws Exception {
        LabProcess owner =
                lab.machine("db2")
                        .start("sh", "-c", "tail -f /dev/null | " + lab.restic("backup --stdin"));
        lab.await(
                "the lock exists",
                () -> !lab.sh("db3", "ls " + lab.repository().resolve("locks")).isBlank());
        lab.backup("run main");
        lab.await("the lock is reported", () -> lab.backup("status main").contains("on db2"));
        assertThat(bases(lab)).isEqualTo(3);
        owner.killAll();
        lab.await(
                "retention resumes",
                () -> bases(lab) == 1 && lab.status("main").problems().isEmpty());
        lab.awaitAlert("a recent verified backup again");
    }

    /** The primary discards the log that exceeds its limit, and a new backup follows the gap. */
    private static void loseTheDestination(BackupLab lab) throws Exception {
        lab.backup("set main archive-every=5s");
        lab.awaitArchive("main");
        lab.await(
                "the log has a backup",
                () ->
                        lab.status("main").problems().isEmpty()
                                && lab.status("main").activity().isEmpty());
        Path away =
                Files.move(lab.repository().resolve("config"), lab.repository().resolve("away"));
        String sql = "psql -U aplomb_monitor postgres -Atq";
        lab.sh(
                "db1",
                "for i in $(seq 16); do %s -c 'UPDATE aplomb.heartbeat SET epoch = epoch' -c 'SELECT pg_switch_wal()' -c CHECKPOINT; done"
                        .formatted(sql));
        assertThat(
                        lab.sh(
                                "db1",
                                sql
                                        + " -c \"SELECT min(name) > '000000010000000000000008' FROM pg_ls_waldir()\""))
                .startsWith("t");
        lab.await(
                "the failure is shown",
                () -> lab.backup("status main").contains("the archived log ends at"));
        long backMs = System.currentTimeMillis();
        Files.move(away, lab.repository().resolve("config"));
        lab.awaitAlert("the archived log has a gap");
        lab.await(
                "a new backup is verified",
                () -> lab.status("main").verified().lastAtMs() > backMs);
    }
}
