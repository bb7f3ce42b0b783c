package io.aplomb.system.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.api.platform.DatabaseStatus.MemberState;
import io.aplomb.databases.admin.SetStatus;
import io.aplomb.databases.model.Engine;
import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.cluster.lab.AdminSocket.Result;
import io.aplomb.testkit.Polling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the scenarios that are particular to Galera or need an administrator, on two servers and an
 * arbitrator. The servers are set up by hand with the option file of the thesis, and then adopted.
 * Only tests/soak/databases runs it.
 */
@RunsClusters
@TestInstance(Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.MethodName.class)
class GaleraSoak {
    private static final String DATA = "/srv/disk/mysql/data";
    private static final String OPTIONS =
            "--configuration-file /etc/percona.cnf --max-failovers 100";
    private static final String FULL_TRANSFER = "Proceeding with SST";

    /** The thesis's file, with this lab's directory and addresses, and an unsafe last line. */
    private static final String PERCONA =
            """
            [mysqld]
            datadir=%s
            user=mysql
            wsrep_provider=/usr/lib64/libgalera_smm.so
            wsrep_cluster_address=gcomm://%s,%s
            binlog_format=ROW
            default_storage_engine=InnoDB
            innodb_autoinc_lock_mode=2
            wsrep_node_address=%s
            wsrep_sst_method=xtrabackup-v2
            wsrep_cluster_name=perconacluster
            wsrep_sst_auth="sstuser:s3cret"
            innodb_flush_log_at_trx_commit=0
            """;

    private DatabaseLab lab;

    @BeforeAll
    void adopt(@TempDir Path directory) throws Exception {
        lab = DatabaseLab.boot(directory, Launcher.built(), Engine.GALERA, 2);
        LabMachine first = lab.servers().getFirst();
        LabMachine second = lab.servers().getLast();
        for (LabMachine server : lab.servers()) {
            mountDisk(server);
            server.runChecked("install", "-d", "-omysql", "/srv/disk/mysql", DATA);
        }
        configure(first, second.address());
        configure(second, "192.168.172.12");
        shell(
                first,
                "mariadb-install-db --no-defaults --user=mysql --datadir=$0 --skip-test-db --skip-name-resolve");
        startByHand(first, "--wsrep-new-cluster");

        Result refused = lab.tryDb("adopt main --engine galera --machines db1,db2 " + OPTIONS);
        assertThat(refused.succeeded()).isFalse();
        assertThat(refused.text())
                .contains(
                        "db2: the wsrep options name 192.168.172.12, which is none of the nodes' addresses",
                        "two nodes stops when either fails, unless it has an arbitrator; Aplomb will run one on db3",
                        "wsrep_sst_method=xtrabackup-v2 will be overridden",
                        "innodb_flush_log_at_trx_commit=0 will be overridden with 1",
                        "db1: its primary component has only 1 of the 2 servers");

        configure(second, second.address());
        startByHand(second, "");
        lab.create("adopt", OPTIONS);
        assertThat(log(second)).doesNotContain(FULL_TRANSFER);
    }

    private void configure(LabMachine server, String secondAddress) throws IOException {
        String first = lab.servers().getFirst().address();
        String own = server.address().equals(first) ? first : secondAddress;
        server.runChecked(
                "sh",
                "-c",
                "printf %s \"$0\" >/etc/percona.cnf",
                PERCONA.formatted(DATA, first, secondAddress, own));
    }

    /** MariaDB needs three more options than Percona's server. */
    private void startByHand(LabMachine server, String options) throws Exception {
        server.start(
                "sh",
                "-c",
                "exec mariadbd --defaults-file=/etc/percona.cnf --socket=$0/mysqld.sock --pid-file=$0/mysqld.pid --skip-name-resolve"
                        + " --wsrep-on --wsrep-provider=/usr/lib/galera/libgalera_smm.so --wsrep-sst-method=rsync "
                        + options,
                DATA);
        lab.cluster()
                .await(
                        "the server is synced",
                        () ->
                                shell(
                                                server,
                                                "mariadb -S $0/mysqld.sock -Ne \"SHOW STATUS LIKE 'wsrep_local_state_comment'\" || true")
                                        .contains("Synced"));
    }

    private static void mountDisk(LabMachine server) throws IOException {
        String script =
                "[ -e $0 ] || mkfs.ext4 -q -m0 $0 1500M; mkdir -p /srv/disk; mount -o loop $0 /srv/disk";
        server.runChecked("sh", "-ec", script, server.directory() + "/disk.img");
    }

    private void boot(LabMachine machine) throws IOException {
        machine.boot();
        if (lab.servers().contains(machine)) {
            mountDisk(machine);
        }
        lab.cluster().startDaemon(machine);
    }

    private static String shell(LabMachine server, String script) throws IOException {
        return server.runChecked("sh", "-ec", script, DATA).strip();
    }

    private static String sql(LabMachine server, String query) throws IOException {
        return shell(server, "mariadb -S $0/mysqld.sock -Ne \"" + query + '"');
    }

    private static String log(LabMachine server) throws IOException {
        return Files.readString(server.directory().resolve("state/agent-logs/main.log"));
    }

    private static long fullTransfers(LabMachine server) throws IOException {
        return log(server).lines().filter(line -> line.contains(FULL_TRANSFER)).count();
    }

    private static String check(LabMachine server, String path) throws IOException {
        return shell(server, "curl -so /dev/null -w %{http_code} http://127.0.0.1:9200" + path);
    }

    private LabMachine replica() throws IOException {
        return lab.replicas().getFirst();
    }

    /** A read lock makes a server leave flow control, and stop applying writes. */
    private void fallBehind(LabMachine server) throws Exception {
        server.start(
                "mariadb",
                "-S",
                DATA + "/mysqld.sock",
                "-e",
                "FLUSH TABLES WITH READ LOCK; DO SLEEP(600)");
        lab.cluster()
                .await(
                        "the server is paused",
                        () ->
                                sql(server, "SHOW STATUS LIKE 'wsrep_local_state_comment'")
                                        .contains("Desynced"));
        lab.awaitWrite();
    }

    @AfterEach
    void checkWrites() throws Exception {
        lab.awaitHealthy();
    }

    @AfterAll
    void close() throws IOException {
        lab.close();
    }

    @Test
    void adoptedCluster_hasOneWriterAndFreshReads() throws Exception {
        LabMachine writer = lab.primary();
        LabMachine reader = replica();
        assertThat(sql(writer, "SELECT @@innodb_flush_log_at_trx_commit")).isEqualTo("1");
        assertThat(sql(writer, "SELECT @@wsrep_provider_options"))
                .contains("evs.suspect_timeout = PT2.4", "socket.ssl = YES");
        assertThat(List.of(check(writer, "/"), check(reader, "/"), check(reader, "/replica")))
                .containsExactly("200", "503", "200");
        lab.execute(
                writer, "CREATE TABLE counter (id int PRIMARY KEY, n int) SELECT 1 AS id, 0 AS n");
        try (Connection writes = lab.connect(writer);
                Connection reads = lab.connect(reader);
                Statement write = writes.createStatement();
                Statement read = reads.createStatement()) {
            for (int expected = 1; expected <= 100; expected++) {
                write.execute("UPDATE counter SET n = n + 1");
                try (ResultSet row = read.executeQuery("SELECT n FROM counter")) {
                    assertThat(row.next() ? row.getInt(1) : 0).isEqualTo(expected);
                }
            }
            assertThatThrownBy(() -> read.execute("UPDATE counter SET n = n + 1"))
                    .hasMessageContaining("read-only");
        }
    }

    @Test
    void allKilledAtDifferentPositions_bootstrapFromTheHighest() throws Exception {
        SetStatus before = lab.status();
        LabMachine writer = lab.primary();
        LabMachine behind = replica();
        long transfers = fullTransfers(behind);
        lab.db("set main %s priority=9".formatted(behind.name()));
        fallBehind(behind);
        shell(behind, "kill -STOP $(cat $0/mysqld.pid)");
        lab.signalServer(writer, "KILL");
        lab.signalServer(behind, "KILL");
        lab.await("a new epoch begins", now -> now.epoch() > before.epoch());
        assertThat(lab.awaitHealthy().primary()).isEqualTo(writer.name());
        assertThat(fullTransfers(behind)).as("the transfer was incremental").isEqualTo(transfers);
        lab.db("set main %s priority=0".formatted(behind.name()));
    }

    @Test
    void awayWriter_isAwaitedUnlessForced() throws Exception {
        LabMachine writer = lab.primary();
        LabMachine behind = replica();
        fallBehind(behind);
        behind.powerOff();
        writer.powerOff();
        boot(behind);
        lab.cluster()
                .await(
                        "the position is reported",
                        () -> explanation().contains("The data of " + behind.name()));
        assertThat(explanation()).contains("Waiting for " + writer.name());
        assertThat(lab.tryDb("failover main").succeeded()).isFalse();
        assertThat(lab.tryDb("failover main").text())
                .contains(
                        "The position of %s is unknown".formatted(writer.name()),
                        "may be lost",
                        "nothing was changed");
        long forcedNs = System.nanoTime();
        lab.db("failover main --confirm " + behind.name());
        assertThat(lab.acceptLoss(forcedNs)).isPositive();
        boot(writer);
        lab.awaitHealthy();
        assertThat(lab.db("history main"))
                .contains("forced failover", "was moved to " + DATA + ".diverged-");
        shell(writer, "test -d $0.diverged-*/app; rm -r $0.diverged-*");
    }

    private String explanation() {
        try {
            return lab.tryDb("explain main").text();
        } catch (IOException noQuorum) {
            return noQuorum.toString();
        }
    }

    @Test
    void emptyServerThatIsSafeToBootstrap_isNotChosen_andAnInterruptedCloneIsRepeated()
            throws Exception {
        LabMachine writer = lab.primary();
        LabMachine empty = replica();
        lab.db("pause main");
        lab.signalServer(empty, "KILL");
        lab.signalServer(writer, "KILL");
        shell(
                empty,
                "rm -r $0; mariadb-install-db --no-defaults --user=mysql --datadir=$0 --skip-test-db;"
                        + " printf 'version: 2.1\\nuuid: 11111111-1111-1111-1111-111111111111\\nseqno: 999999\\nsafe_to_bootstrap: 1\\n' >$0/grastate.dat;"
                        + " chown mysql $0/grastate.dat");
        lab.db("resume main");
        lab.await(
                "the data is refused",
                now ->
                        CommonScenarios.member(now, empty)
                                .problem()
                                .contains("does not hold the data"));
        assertThat(lab.awaitWrite()).isEqualTo(writer.name());

        long transfers = fullTransfers(empty);
        FutureTask<Result> clone = new FutureTask<>(() -> lab.tryDb("clone main " + empty.name()));
        Thread.ofVirtual().start(clone);
        lab.cluster().await("the transfer has begun", () -> fullTransfers(empty) > transfers);
        lab.signalServer(empty, "KILL");
        clone.get();
        shell(empty, "test -d $0.aplomb-replaced/mysql");
        lab.awaitHealthy();
        shell(empty, "test ! -e $0.aplomb-replaced");
    }

    @Test
    void cutReplica_getsNoSessions_andTheWriterGoesOn() throws Exception {
        SetStatus before = lab.status();
        LabMachine cut = replica();
        shell(
                cut,
                "nft 'add table inet cut; add chain inet cut in { type filter hook input priority 0; }; add rule inet cut in tcp dport 4567 drop; add rule inet cut in tcp sport 4567 drop'");
        try {
            lab.await(
                    "it gets no reads",
                    now -> CommonScenarios.member(now, cut).state() == MemberState.JOINING);
            assertThat(check(cut, "/replica")).isEqualTo("503");
            assertThat(lab.awaitWrite()).isEqualTo(before.primary());
        } finally {
            shell(cut, "nft delete table inet cut");
        }
        assertThat(lab.awaitHealthy().epoch()).isEqualTo(before.epoch());
    }

    @Test
    void hungDiskOfAReplica_takesItOut() throws Exception {
        SetStatus before = lab.status();
        LabMachine slow = replica();
        slow.runChecked("fsfreeze", "-f", "/srv/disk");
        try {
            lab.cluster()
                    .await(
                            "it has left the component",
                            () ->
                                    explanation()
                                            .contains(
                                                    "consists of %s, db3."
                                                            .formatted(before.primary())));
            assertThat(lab.awaitWrite()).isEqualTo(before.primary());
        } finally {
            slow.runChecked("fsfreeze", "-u", "/srv/disk");
        }
        assertThat(lab.awaitHealthy().epoch()).isEqualTo(before.epoch());
    }

    @Test
    void hungDiskOfTheWriter_causesAFailover() throws Exception {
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
    void stoppedReplica_isTakenOut() throws Exception {
        SetStatus before = lab.status();
        LabMachine stopped = replica();
        lab.signalServer(stopped, "STOP");
        assertThat(lab.awaitWrite()).isEqualTo(before.primary());
        lab.await(
                "it is killed",
                now -> CommonScenarios.member(now, stopped).state() != MemberState.STREAMING);
        assertThat(lab.awaitHealthy().epoch()).isEqualTo(before.epoch());
    }

    @Test
    void longIncrementalTransfer_isNotInterrupted() throws Exception {
        LabMachine absent = replica();
        lab.cluster().pcs(absent, "node standby " + absent.name());
        lab.await(
                "it is offline",
                now -> CommonScenarios.member(now, absent).state() == MemberState.OFFLINE);
        lab.execute(lab.primary(), "CREATE TABLE unindexed SELECT seq AS n FROM seq_1_to_12000");
        // Without a key, the replica scans the table for each row.
        lab.execute(lab.primary(), "UPDATE unindexed SET n = n + 12000");
        long failures = failedJoins(absent);

        lab.cluster().pcs(absent, "node unstandby " + absent.name());

        lab.awaitHealthy();
        assertThat(failedJoins(absent)).isEqualTo(failures);
    }

    private long failedJoins(LabMachine server) throws IOException {
        return lab.cluster()
                .daemon(server)
                .log()
                .lines()
                .filter(line -> line.contains("does not reach"))
                .count();
    }

    @Test
    void almostFullDisk_causesASwitchover() throws Exception {
        LabMachine old = lab.primary();
        shell(
                old,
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
        LabMachine writer = lab.primary();
        List<Connection> all = new ArrayList<>();
        try {
            assertThatThrownBy(
                            () -> {
                                for (int i = 0; i < 200; i++) {
                                    all.add(lab.connect(writer));
                                }
                            })
                    .hasMessageContaining("Too many connections");
            Polling.pause(25_000); // longer than the hang timeout
            assertThat(lab.status().epoch()).isEqualTo(before.epoch());
        } finally {
            for (Connection each : all) {
                each.close();
            }
        }
    }

    @Test
    void openTransaction_cancelsASwitchoverUnlessItIsCut() throws Exception {
        LabMachine old = lab.primary();
        try (Connection connection = lab.connect(old);
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("INSERT INTO writes VALUES (-1)");
            statement.execute("DO SLEEP(2)"); // the server reports the age in whole seconds
            assertThat(lab.tryDb(lab.switchover() + " --drain 1").text())
                    .contains("transaction(s) did not end");
            lab.db(lab.switchover() + " --drain 1 --cut");
            assertThatThrownBy(connection::commit).isInstanceOf(SQLException.class);
        }
        assertThat(sql(lab.primary(), "SELECT COUNT(*) FROM app.writes WHERE id = -1"))
                .isEqualTo("0");
    }

    @Test
    void rollingRestart_replacesEveryProcessWithoutABootstrap() throws Exception {
        List<String> before = new ArrayList<>();
        for (LabMachine server : lab.servers()) {
            before.add(shell(server, "cat $0/mysqld.pid"));
        }
        String group = sql(lab.primary(), "SELECT @@wsrep_cluster_name");
        lab.db("restart main");
        for (LabMachine server : lab.servers()) {
            assertThat(shell(server, "cat $0/mysqld.pid")).isNotEqualTo(before.removeFirst());
        }
        assertThat(sql(lab.primary(), "SELECT @@wsrep_cluster_name")).isEqualTo(group);
    }
}
