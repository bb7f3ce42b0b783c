package io.aplomb.system;

import static io.aplomb.system.database.CommonScenarios.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.databases.cli.SetStatus;
import io.aplomb.databases.model.Engine;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.cluster.AdminSocket.Result;
import io.aplomb.system.database.CommonScenarios;
import io.aplomb.system.database.DatabaseLab;
import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the scenarios that are particular to PostgreSQL or need an administrator, on three servers
 * that were set up by hand and then adopted. Only tests/soak/databases runs it.
 */
@RunsClusters
@TestInstance(Lifecycle.PER_CLASS)
class PostgresqlSoak {
    private static final String DATA = "/srv/disk/postgresql/data";
    private static final String PROGRAMS = "PATH=$PATH:$(echo /usr/lib/postgresql/*/bin); cd /; ";

    private DatabaseLab lab;

    @BeforeAll
    void adopt(@TempDir Path directory) throws Exception {
        lab = DatabaseLab.boot(directory, Launcher.built(), Engine.POSTGRESQL, 3);
        List<String> pids = new ArrayList<>();
        for (LabMachine server : lab.servers()) {
            mountDisk(server);
            server.runChecked(
                    "install", "-d", "-opostgres", "/srv/disk/postgresql", "/run/postgresql");
            asPostgres(
                    server,
                    pids.isEmpty()
                            ? "initdb -k -D $0 && echo 'host replication all all trust' >>$0/pg_hba.conf"
                                    + " && echo \"listen_addresses = '*'\" >>$0/postgresql.conf"
                            : "pg_basebackup -h db1 -R -c fast -D $0");
            asPostgres(server, "pg_ctl -D $0 -l $0.log -w start");
            pids.add(asPostgres(server, "head -1 $0/postmaster.pid"));
        }
        lab.create(
                "adopt",
                "--data-directory %s --max-failovers 100 --max-retained-log 32".formatted(DATA));
        for (LabMachine server : lab.servers()) {
            assertThat(asPostgres(server, "head -1 $0/postmaster.pid"))
                    .as("no restart")
                    .isEqualTo(pids.removeFirst());
        }
    }

    private static void mountDisk(LabMachine server) throws IOException {
        String script =
                "[ -e $0 ] || mkfs.ext4 -q -m0 $0 1500M; mkdir -p /srv/disk; mount -o loop $0 /srv/disk";
        server.runChecked("sh", "-ec", script, server.directory() + "/disk.img");
    }

    private void boot(LabMachine server) throws IOException {
        server.boot();
        mountDisk(server);
        lab.cluster().startDaemon(server);
    }

    private static String asPostgres(LabMachine server, String script) throws IOException {
        return server.runChecked(
                        "runuser", "-u", "postgres", "--", "sh", "-ec", PROGRAMS + script, DATA)
                .strip();
    }

    private static String psql(LabMachine server, String sql) throws IOException {
        return asPostgres(server, "psql -Atq -c \"" + sql + '"');
    }

    @AfterEach
    void check() throws Exception {
        lab.awaitHealthy();
    }

    @AfterAll
    void close() throws IOException {
        lab.close();
    }

    @Test
    void pausedReplay_isFinishedBeforeThePromotion() throws Exception {
        for (LabMachine replica : lab.replicas()) {
            psql(replica, "SELECT pg_wal_replay_pause()");
        }
        String _ = lab.awaitWrite();
        new CommonScenarios(lab).killPrimaryServer();
    }

    @Test
    void hungDisk_causesAFailover() throws Exception {
        LabMachine old = lab.primary();
        old.runChecked("fsfreeze", "-f", "/srv/disk");
        try {
            lab.await("another node serves", now -> !now.primary().equals(old.name()));
            assertThat(lab.awaitWrite()).isNotEqualTo(old.name());
        } finally {
            old.runChecked("fsfreeze", "-u", "/srv/disk");
        }
    }

    @Test
    void almostFullDisk_causesASwitchover() throws Exception {
        LabMachine old = lab.primary();
        old.runChecked(
                "sh",
                "-ec",
                "fallocate -l $(($(df --output=avail /srv/disk | tail -1) - 20000))K /srv/disk/filler");
        try {
            lab.await("another node serves", now -> !now.primary().equals(old.name()));
            assertThat(lab.db("history main")).contains("almost full");
        } finally {
            old.runChecked("rm", "/srv/disk/filler");
        }
    }

    @Test
    void tooManyConnections_causeNoFailover() throws Exception {
        SetStatus before = lab.status();
        LabMachine primary = lab.primary();
        List<Connection> all = new ArrayList<>();
        try {
            assertThatThrownBy(
                            () -> {
                                for (int i = 0; i < 200; i++) {
                                    all.add(lab.connect(primary));
                                }
                            })
                    .hasMessageContaining("connection slots");
            Polling.pause(25_000); // longer than the hang timeout
            assertThat(lab.status().epoch()).isEqualTo(before.epoch());
        } finally {
            for (Connection each : all) {
                each.close();
            }
        }
    }

    @Test
    void absentReplica_beyondTheRetainedLog_isCloned() throws Exception {
        LabMachine replica = lab.replicas().getFirst();
        String inode = asPostgres(replica, "stat -c %i $0");
        replica.powerOff();
        for (int i = 0; i < 6; i++) {
            String _ = lab.awaitWrite();
            psql(lab.primary(), "SELECT pg_switch_wal(); CHECKPOINT");
        }
        boot(replica);
        lab.awaitHealthy();
        assertThat(asPostgres(replica, "stat -c %i $0")).isNotEqualTo(inode);
    }

    @Test
    void staleReplica_isPromotedOnlyByForce_andTheOthersSaveTheirWrites() throws Exception {
        LabMachine primary = lab.primary();
        LabMachine stale = lab.replicas().getFirst();
        LabMachine voter = lab.replicas().getLast();
        lab.cluster().pcs(primary, "node standby " + stale.name());
        lab.await("one voter is left", now -> !member(now, stale).voter());
        String _ = lab.awaitWrite();
        lab.cluster().pcs(primary, "node standby " + voter.name());
        lab.await("the primary is alone", now -> !now.protectedByReplica());
        primary.powerOff();
        lab.cluster().pcs(stale, "node unstandby " + stale.name());
        lab.cluster()
                .await("a position is known", () -> lab.db("explain main").contains("--force"));
        assertThat(lab.status().phase()).isEqualTo("electing");

        Result shown = lab.tryDb("failover main --force");
        assertThat(shown.exitCode()).isEqualTo(1);
        assertThat(shown.errors()).contains("s of writes", "nothing was changed");
        long forcedNs = System.nanoTime();
        lab.db("failover main --force --confirm " + stale.name());
        assertThat(lab.acceptLoss(forcedNs)).isPositive();

        boot(primary);
        lab.cluster().pcs(stale, "node unstandby " + voter.name());
        lab.awaitHealthy();
        assertThat(asPostgres(voter, "cat $0.diverged-*/records.txt")).contains("COMMIT");
    }

    @Test
    void foreignData_isReplacedOnlyWhenNamed() throws Exception {
        LabMachine replica = lab.replicas().getFirst();
        lab.cluster().pcs(replica, "node standby " + replica.name());
        lab.cluster()
                .await("the server stops", () -> !replica.hasFile(Path.of(DATA, "postmaster.pid")));
        asPostgres(
                replica,
                "rm -r $0; initdb -D $0; echo 'CREATE TABLE other (x int)' | postgres --single -D $0 postgres");
        lab.cluster().pcs(replica, "node unstandby " + replica.name());
        lab.await(
                "the data is reported",
                now -> member(now, replica).problem().contains("other data"));

        assertThat(lab.tryDb("clone main " + replica.name()).errors())
                .contains("nothing was changed");
        lab.db("clone main %s --overwrite %s:%s".formatted(replica.name(), replica.name(), DATA));
    }

    @Test
    void openTransaction_cancelsASwitchover_unlessItIsCut() throws Exception {
        LabMachine old = lab.primary();
        try (Connection open = lab.connect(old);
                Statement statement = open.createStatement()) {
            statement.execute("BEGIN; SELECT 1");
            assertThat(lab.tryDb("switchover main --drain 1").errors()).contains("did not end");
            statement.execute("SELECT 2");
            lab.db("switchover main --drain 1 --cut");
            assertThat(lab.primary()).isNotSameAs(old);
        }
    }

    @Test
    void changedQuorum_isSetBack() throws Exception {
        LabMachine primary = lab.primary();
        psql(primary, "ALTER SYSTEM SET synchronous_standby_names = 'FIRST 1 (*)'");
        psql(primary, "SELECT pg_reload_conf()");
        lab.cluster()
                .await(
                        "it is set back",
                        () -> asPostgres(primary, "cat $0/postgresql.auto.conf").contains("ANY 1"));
    }

    @Test
    void pausedSet_isLeftAlone_untilItIsResumed() throws Exception {
        SetStatus before = lab.status();
        lab.db("pause main");
        lab.signalServer(lab.primary(), "KILL");
        Polling.pause(3_000);
        assertThat(lab.status().epoch()).isEqualTo(before.epoch());
        lab.db("resume main");
        lab.await("a new epoch begins", now -> now.epoch() > before.epoch());
    }

    @Test
    void replicaInMaintenance_doesNotDelayAFailover() throws Exception {
        LabMachine old = lab.primary();
        LabMachine replica = lab.replicas().getFirst();
        lab.cluster().pcs(old, "node maintenance " + replica.name());
        lab.await("it is no voter", now -> !member(now, replica).voter());
        old.powerOff();
        assertThat(lab.awaitWrite()).isNotIn(old.name(), replica.name());
        lab.cluster().pcs(replica, "node unmaintenance " + replica.name());
        boot(old);
    }

    @Test
    void rollingRestart_endsWithOneSwitchover() throws Exception {
        SetStatus before = lab.status();
        lab.db("restart main");
        assertThat(lab.status().epoch()).isEqualTo(before.epoch() + 1);
    }
}
