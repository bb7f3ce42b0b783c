package io.aplomb.databases.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.api.platform.ServerProblem;
import io.aplomb.api.platform.ServerProblem.Effect;
import io.aplomb.databases.failover.Observation;
import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.Settings;
import io.aplomb.databases.server.Account;
import io.aplomb.databases.server.AwkwardValues;
import io.aplomb.databases.server.Checked;
import io.aplomb.databases.server.ServerCheck;
import io.aplomb.databases.verify.Comparisons;
import io.aplomb.host.time.Poll;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@SystemTest
final class MariadbServerTest extends EngineScenarios {
    @Override
    Settings settings() {
        RequiredTool.path("mariadbd");
        return new Settings("db", Engine.MARIADB, Map.of());
    }

    /** Attaching it again would discard what it has received, so it would never get the whole. */
    @Test
    void aVoterThatReceivesOneTransactionForLongIsNotStalled() throws Exception {
        ReplicaSet usual = set.get();
        TestNode voter = replicas().getFirst();
        try (Session replica = voter.administrator();
                Session client = primary().client()) {
            client.execute("CREATE TABLE app.bulky (id INT PRIMARY KEY, text VARCHAR(1000))");
            replica.execute("SET GLOBAL read_binlog_speed_limit = 500");
            try {
                client.execute(
                        "INSERT INTO app.bulky SELECT seq, REPEAT('x', 1000) FROM app.seq_1_to_4000");
                assertThat(voter.server().observe()).isInstanceOf(Observation.Replica.class);
                dependOn(voter);
                Poll receiving = new Poll(Duration.ofSeconds(3));
                while (receiving.pause()) {
                    assertThat(((Observation.Replica) voter.server().observe()).streaming())
                            .isTrue();
                }
                assertThat(replica.holds("NOT EXISTS (SELECT 1 FROM app.bulky)")).isTrue();
            } finally {
                set.set(usual);
                replica.execute("SET GLOBAL read_binlog_speed_limit = 0");
                client.execute("DROP TABLE app.bulky");
            }
        }
    }

    /** This is a documented limit of the guarantee. */
    @Test
    void killQueryReportsSuccessForACommitThatNoReplicaHas() throws Exception {
        for (TestNode each : replicas()) {
            each.server().freeze();
        }
        CompletableFuture<Boolean> waiting = waitingInsert(-4);
        try (Session session = primary().administrator()) {
            session.execute(
                    "KILL QUERY "
                            + session.text(
                                    "SELECT id FROM information_schema.processlist WHERE info LIKE 'INSERT%'"));
        }
        assertThat(waiting.get()).isTrue();
        for (TestNode each : replicas()) {
            follow(each, true);
        }
    }

    /** Killing the session that waits for a commit group would report success to the others. */
    @Test
    void aSwitchoverThatCutsSessionsReleasesNoWaitingCommit() throws Exception {
        for (TestNode each : replicas()) {
            each.server().freeze();
        }
        List<CompletableFuture<Boolean>> group = new ArrayList<>();
        try (Session session = primary().administrator()) {
            session.execute(
                    "SET GLOBAL binlog_commit_wait_count = 2, binlog_commit_wait_usec = 60000000");
            group.add(inBackground(primary().client(), "INSERT INTO app.t VALUES (-5)"));
            group.add(waitingInsert(-6));
            session.execute("SET GLOBAL binlog_commit_wait_count = 0");
        }
        Phase.SwitchingOver cut = new Phase.SwitchingOver(replicas().getFirst().node(), 0, true);
        assertThatThrownBy(() -> primary().server().handOver(cut))
                .hasMessageContaining("waiting for a replica");
        assertThat(group).noneMatch(CompletableFuture::isDone);
        for (TestNode each : replicas()) {
            follow(each, true);
        }
        assertThat(group).allMatch(CompletableFuture::join);
    }

    @Test
    void aColumnWithOtherValuesOnEachServerPreventsAPromotionUntilTheClone() throws Exception {
        String values = "SELECT GROUP_CONCAT(token ORDER BY id) FROM app.tokens";
        TestNode replica = replicas().getLast();
        try (Session client = primary().client()) {
            client.execute(
                    "CREATE TABLE app.tokens (id INT PRIMARY KEY, first UUID DEFAULT uuid())",
                    "INSERT INTO app.tokens (id) VALUES (1), (2)",
                    "ALTER TABLE app.tokens ADD at TIMESTAMP DEFAULT now()");
            // One checksum in 64 has the byte of an @, which would begin a variable in the default.
            client.execute("CREATE TABLE app.wide (id INT PRIMARY KEY)");
            for (int i = 0; i < 200; i++) {
                client.execute("ALTER TABLE app.wide ADD c%d INT DEFAULT 0".formatted(i));
            }
            client.execute("DROP TABLE app.wide", "INSERT INTO app.tokens (id) VALUES (3)");
            awaitValue(replica, "SELECT COUNT(at) FROM app.tokens", "3");
            assertThat(obstacle(replica)).isEmpty();
            try (Session administrator = replica.administrator()) {
                administrator.execute("FLUSH LOCAL BINARY LOGS");
                client.execute(
                        "ALTER TABLE app.tokens ADD token UUID DEFAULT uuid()",
                        "ALTER TABLE app.tokens ALTER token DROP DEFAULT");
                awaitValue(replica, "SELECT COUNT(token) FROM app.tokens", "3");
                assertThat(administrator.text(values)).isNotEqualTo(client.text(values));
            }
            replica.kill();
            replica.server().freeze();
            assertThat(obstacle(replica))
                    .contains("differs from that of %s in tokens".formatted(primary().node()));
            for (TestNode each : replicas()) {
                Polling.await("the obstacle", () -> obstacle(each).contains("tokens"), () -> "");
                assertThat(each.server().needsClone()).isTrue();
                follow(each, true, Member.Request.CLONE);
                awaitValue(each, values, client.text(values));
                assertThat(obstacle(each)).isEmpty();
            }
            client.execute("DROP TABLE app.tokens");
        }
    }

    /** The server logs a change of the schema first, and records it as replicated afterwards. */
    @Test
    void aReplicaThatIsKilledAtTheEndOfASchemaChangeCanBeElected() throws Exception {
        TestNode replica = replicas().getLast();
        int clones = replica.clones();
        try (Session client = primary().client();
                Session administrator = replica.administrator()) {
            String before = administrator.text("@@gtid_slave_pos");
            client.execute("CREATE TABLE app.late (id INT PRIMARY KEY)");
            String tables =
                    "SELECT COUNT(*) FROM information_schema.tables WHERE table_name = 'late'";
            awaitValue(replica, tables, "1");
            administrator.execute(
                    "STOP SLAVE", "SET GLOBAL gtid_slave_pos = " + Session.literal(before));
            replica.kill();
            replica.server().freeze();
            assertThat(obstacle(replica)).isEmpty();
            follow(replica, true);
            client.execute("DROP TABLE app.late");
            awaitValue(replica, tables, "0");
        }
        assertThat(replica.clones()).isEqualTo(clones);
    }

    /** A power failure leaves the position, and takes the rows that were not synced. */
    @Test
    void aReplicaThatMayHaveLostMyisamRowsIsNotPromotedUntilItIsCloned() throws Exception {
        TestNode replica = replicas().getLast();
        String count = "SELECT COUNT(*) FROM app.search";
        try (Session client = primary().client()) {
            client.execute(
                    "CREATE TABLE app.search (id INT PRIMARY KEY) ENGINE = MyISAM",
                    "INSERT INTO app.search VALUES (1), (2), (3)");
            assertThat(Checked.run(primary().server(), ServerCheck.Mode.SEARCH).text()).isEmpty();
            assertThat(primary().server().advice())
                    .singleElement()
                    .asString()
                    .contains("app.search (MyISAM)");
            awaitValue(replica, count, "3");
            int clones = replica.clones();
            replica.server().stop();
            follow(replica, true);
            assertThat(replica.clones()).as("after a clean stop").isEqualTo(clones);

            replica.kill();
            Files.writeString(replica.data().resolve("app/search.MYD"), "");
            replica.server().freeze();
            assertThat(obstacle(replica)).contains("may have lost rows");
            replica.server().stop();
            assertThatThrownBy(() -> follow(replica, true)).hasMessageContaining("needs a clone");

            AtomicBoolean cloning = new AtomicBoolean(true);
            FutureTask<Integer> writes = new FutureTask<>(() -> insertWhile(cloning, client));
            Thread.ofVirtual().start(writes);
            try {
                follow(replica, false);
            } finally {
                cloning.set(false);
            }
            awaitValue(replica, count, Integer.toString(writes.get()));
            assertThat(replica.clones()).isEqualTo(clones + 1);
            assertThat(obstacle(replica)).isEmpty();
            String report = replica.divergences().getLast();
            assertThat(Path.of(report.substring(report.indexOf('/')), "app"))
                    .isDirectoryContaining("glob:**/search.MYI")
                    .isDirectoryContaining("glob:**/search.frm");
            client.execute("DROP TABLE app.search");
            for (TestNode each : replicas()) {
                awaitValue(
                        each,
                        "SELECT COUNT(*) FROM information_schema.tables WHERE table_name = 'search'",
                        "0");
            }
        }
    }

    /** A worker thread first uses InnoDB long after its start. */
    @Test
    void aTableThatNeedsTheLaxMode_isAppliedWithoutAClone() throws Exception {
        setWorkers(2);
        StrictModeScenario.run(this);
        setWorkers(0);
    }

    private void setWorkers(int count) throws Exception {
        try (Session session = replicas().getLast().administrator()) {
            session.execute("STOP SLAVE", "SET GLOBAL slave_parallel_threads = " + count);
        }
        follow(replicas().getLast(), true);
    }

    @Test
    void aReplicaInAnotherTimeZone_reportsThat() throws Exception {
        TestNode replica = replicas().getLast();
        primary().server().probe(Polling.LIMIT, Polling.LIMIT);
        awaitValue(replica, "SELECT COUNT(*) FROM aplomb.heartbeat", "3");
        assertThat(Checked.run(replica.server(), ServerCheck.Mode.UPKEEP).text()).isEmpty();
        try (Session administrator = replica.administrator()) {
            administrator.execute("SET GLOBAL time_zone = '+09:13'");
            String problem = Checked.run(replica.server(), ServerCheck.Mode.UPKEEP).text();
            administrator.execute("SET GLOBAL time_zone = SYSTEM");

            assertThat(problem).contains("time zone");
        }
    }

    @Test
    void aMemoryTableThatIsUpdatedCostsOneClone_andThenKeepsItsRows() throws Exception {
        TestNode replica = replicas().getLast();
        String hits = "SELECT SUM(hits) FROM app.visits";
        int clones = replica.clones();
        try (Session client = primary().client()) {
            client.execute(
                    "CREATE TABLE app.visits (id INT PRIMARY KEY, hits INT) ENGINE = MEMORY",
                    "INSERT INTO app.visits VALUES (1, 0)");
            for (int restarts = 0; restarts < 2; restarts++) {
                awaitValue(replica, hits, Integer.toString(restarts));
                replica.server().stop();
                client.execute("UPDATE app.visits SET hits = hits + 1");
                follow(replica, false);
                awaitReceived(replica);
                follow(replica, false);
            }
            awaitValue(replica, hits, "2");
            assertThat(replica.clones()).isEqualTo(clones + 1);
            client.execute("DROP TABLE app.visits");
        }
    }

    @Test
    void aDumpKeepsAllValuesAndHistories_orIsRefused() throws Exception {
        TestNode replica = replicas().getLast();
        try (Session client = primary().client();
                Session administrator = primary().administrator()) {
            long changes = primary().server().unsafeSchemaChanges();
            createWhatADumpMustKeep(client);
            AwkwardValues values = new AwkwardValues(Engine.MARIADB);
            client.execute(values.statements().toArray(String[]::new));
            administrator.execute(
                    "CREATE TRIGGER app.counts BEFORE UPDATE ON app.places FOR EACH ROW SET NEW.n = OLD.n + 1");
            administrator.executeUnlogged("REVOKE EXECUTE ON *.* FROM " + Accounts.REPLICATION);
            Checked.run(primary().server(), ServerCheck.Mode.REPAIR);
            primary().copyLimitBytes = 1 << 20;
            try {
                assertThatThrownBy(() -> follow(replica, false, Member.Request.CLONE))
                        .hasMessageContainingAll("closed the connection", "history of app.samples");
            } finally {
                primary().copyLimitBytes = Long.MAX_VALUE;
            }
            client.execute("CREATE TABLE app.volatile_rows (id INT) ENGINE = MEMORY");
            assertThat(Checked.run(primary().server(), ServerCheck.Mode.SEARCH).text())
                    .contains("app.volatile_rows (MEMORY)", "history of app.samples:");
            assertThatThrownBy(() -> follow(replica, false, Member.Request.CLONE))
                    .hasMessageContainingAll("app.volatile_rows", "history of app.samples");
            client.execute(
                    "DROP TABLE app.samples", "ALTER TABLE app.places MODIFY n BIGINT DEFAULT 0");
            assertThat(primary().server().unsafeSchemaChanges()).isGreaterThan(changes);

            follow(replica, false, Member.Request.CLONE);
            for (String query :
                    List.of(
                            "SELECT SUM(CRC32(CONCAT_WS(' ', id, f + 0e0, n, t))) FROM app.places",
                            "SELECT SUM(p) FROM app.prices FOR SYSTEM_TIME ALL",
                            "SELECT next_not_cached_value FROM app.numbers",
                            "SELECT n FROM app.ones",
                            "SELECT CONCAT(COUNT(*), MAX(Execute_priv), MAX(Select_priv)) FROM mysql.user WHERE user = 'app'",
                            "SELECT COUNT(*) FROM information_schema.events WHERE event_name = 'later'",
                            "SELECT COUNT(*) FROM information_schema.triggers WHERE trigger_name = 'counts'")) {
                awaitValue(replica, query, administrator.column(query).getFirst());
            }
            try (Session copy = replica.administrator()) {
                assertThat(copy.column(values.query("app.awkward")))
                        .containsExactlyElementsOf(client.column(values.query("app.awkward")));
                copy.executeUnlogged(
                        "DROP TRIGGER app.counts",
                        "UPDATE app.places SET f = 16777200, t = t WHERE id = 1");
            }
            assertThat(
                            Comparisons.findings(
                                    Comparisons.compare(
                                            primary().server()::contents,
                                            replica.server()::contents)))
                    .anyMatch(line -> line.startsWith("DIFFERS app.places"));
            client.execute(
                    "DROP TABLE app.places, app.prices, app.awkward, app.numbers, app.volatile_rows",
                    "DROP VIEW app.ones",
                    "DROP FUNCTION app.one",
                    "DROP EVENT app.later");
        }
        follow(replica, true);
    }

    private static void createWhatADumpMustKeep(Session client) throws IOException {
        client.execute(
                "CREATE TABLE app.places (id INT PRIMARY KEY, f FLOAT, n INT DEFAULT 0,"
                        + " t TIMESTAMP DEFAULT '2020-01-01' ON UPDATE NOW())",
                "INSERT INTO app.places (id, f) SELECT seq, 16777215 / seq FROM app.seq_1_to_6000",
                "CREATE TABLE app.prices (id INT PRIMARY KEY, p INT) WITH SYSTEM VERSIONING",
                "INSERT INTO app.prices VALUES (1, 10)",
                "UPDATE app.prices SET p = 20",
                "CREATE TABLE app.samples (id INT, s BIGINT UNSIGNED AS ROW START, e BIGINT UNSIGNED AS ROW END,"
                        + " PERIOD FOR SYSTEM_TIME (s, e)) WITH SYSTEM VERSIONING",
                "CREATE SEQUENCE app.numbers START WITH 7 NOCACHE",
                "DO NEXTVAL(app.numbers)",
                "CREATE FUNCTION app.one() RETURNS INT DETERMINISTIC RETURN 1",
                "CREATE VIEW app.ones AS SELECT app.one() AS n",
                "CREATE EVENT app.later ON SCHEDULE AT '2037-01-01' DO DO 1",
                "USE app");
    }

    @Test
    void aCloneCopiesTheFiles_includingWhatADumpCannotCopy() throws Exception {
        TestNode replica = replicas().getLast();
        int copies = primary().copies();
        try (Session client = primary().client();
                Session administrator = primary().administrator()) {
            client.execute(
                    "CREATE TABLE app.readings (f FLOAT)",
                    "INSERT INTO app.readings VALUES (16777215)",
                    "CREATE TABLE app.rates (p INT, s BIGINT UNSIGNED AS ROW START, e BIGINT UNSIGNED AS ROW END,"
                            + " PERIOD FOR SYSTEM_TIME (s, e)) WITH SYSTEM VERSIONING",
                    "CREATE TABLE app.notes ENGINE = Aria AS SELECT seq FROM app.seq_1_to_100",
                    "CREATE TABLE app.gone (id INT)",
                    "CREATE VIEW app.invalid AS SELECT id FROM app.gone",
                    "DROP TABLE app.gone");
            // The copy's position must include a transaction of another server in another domain.
            administrator.execute(
                    "SET gtid_domain_id = 7, server_id = 7",
                    "INSERT INTO app.readings VALUES (1)",
                    "SET gtid_domain_id = DEFAULT, server_id = DEFAULT");
            assertThat(Checked.run(primary().server(), ServerCheck.Mode.SEARCH).text()).isEmpty();

            follow(replica, false, Member.Request.CLONE);

            assertThat(primary().copies()).isEqualTo(copies + 1);
            client.execute("INSERT INTO app.notes VALUES (101)");
            awaitValue(replica, "SELECT COUNT(*) FROM app.notes", "101");
            awaitValue(replica, "SELECT CAST(SUM(f) AS SIGNED) FROM app.readings", "16777216");
            assertThat(replica.data()).isDirectoryNotContaining("glob:**/*backup*");
            client.execute(
                    "DROP VIEW app.invalid", "DROP TABLE app.readings, app.rates, app.notes");
        }
        follow(replica, true);
    }

    @Test
    void aCopyThatBreaksOffIsReplacedByADump() throws Exception {
        TestNode replica = replicas().getLast();
        primary().copyLimitBytes = 12 << 20;
        try (Session client = primary().client()) {
            client.execute("CREATE TABLE app.kept AS SELECT seq FROM app.seq_1_to_10");
            follow(replica, false, Member.Request.CLONE);
            awaitValue(replica, "SELECT COUNT(*) FROM app.kept", "10");
            client.execute("DROP TABLE app.kept");
        } finally {
            primary().copyLimitBytes = Long.MAX_VALUE;
        }
        follow(replica, true);
    }

    /** mariadb-backup copies a MyISAM table while it holds its lock. */
    @Test
    void aReceiverThatFallsSilentDoesNotKeepThePrimaryLocked() throws Exception {
        try (Session client = primary().client();
                Session administrator = primary().administrator()) {
            client.execute("CREATE TABLE app.pages (text LONGTEXT) ENGINE = MyISAM");
            administrator.executeUnlogged(
                    "INSERT INTO app.pages SELECT REPEAT('x', 1000000) FROM app.seq_1_to_64");
            try (Socket socket = replicas().getLast().requestCopy(primary().node())) {
                readUntil(socket.getInputStream(), "app/pages.MYD");
                CompletableFuture<Boolean> write =
                        inBackground(
                                primary().client(),
                                "SET STATEMENT lock_wait_timeout = 40 FOR INSERT INTO app.pages VALUES ('y')");
                Polling.await(
                        "the lock",
                        () ->
                                administrator.holds(
                                        "EXISTS (SELECT 1 FROM information_schema.processlist WHERE state = 'Waiting for backup lock')"),
                        () -> "");
                assertThat(write.join()).as("the write, before the limit for silence").isTrue();
            }
            client.execute("DROP TABLE app.pages");
        }
    }

    private static void readUntil(InputStream in, String text) throws IOException {
        String window = "";
        while (!window.contains(text)) {
            byte[] next = in.readNBytes(1 << 16);
            assertThat(next).as("the data before " + text).isNotEmpty();
            window =
                    window.substring(Math.max(0, window.length() - text.length()))
                            + new String(next, StandardCharsets.ISO_8859_1);
        }
    }

    @Test
    void aReplicaAttachesAlthoughAnApplicationHasLeakedAllConnections() throws Exception {
        MysqlServer server = (MysqlServer) primary().server();
        TestNode replica = replicas().getLast();
        List<Session> leaked = new ArrayList<>();
        assertThat(server.makeRoomForReplica()).isZero();
        replica.server().freeze();
        try (Session administrator = primary().administrator();
                Session working = primary().client()) {
            working.execute("BEGIN", "INSERT INTO app.t VALUES (-21)");
            try {
                administrator.execute("SET GLOBAL max_connections = 20");
                assertThatThrownBy(
                                () -> {
                                    for (int i = 0; i < 20; i++) {
                                        leaked.add(primary().client());
                                    }
                                })
                        .hasMessageContaining("Too many connections");
                assertThat(server.makeRoomForReplica()).as("while they are in use").isZero();

                Polling.await(
                        "the idle connections", () -> server.makeRoomForReplica() > 0, () -> "");
                follow(replica, true);
                working.execute("COMMIT");
            } finally {
                administrator.execute("SET GLOBAL max_connections = 151");
                leaked.forEach(Session::close);
            }
        }
    }

    /** Adds rows to the three of app.search, and returns their total. */
    private static int insertWhile(AtomicBoolean wanted, Session client) throws Exception {
        int rows = 3;
        Poll poll = new Poll(Polling.LIMIT, 20);
        while (wanted.get() && poll.pause()) {
            client.execute("INSERT INTO app.search VALUES (%d)".formatted(++rows));
        }
        return rows;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dd if=/dev/zero of=$(ls aria_log.* | tail -n 1) bs=8192 seek=1 count=500 conv=notrunc",
                "truncate -s 0 aria_log.*",
                "truncate -s 0 aria_log_control"
            })
    void aServerThatCannotStartRepairsItsSystemTables(String damage) throws Exception {
        TestNode replica = replicas().getLast();
        replica.server().stop();
        shell("cd $0; : >tc.log; chown --reference=. tc.log; " + damage, replica.data());
        replica.server().freeze();
        assertThat(obstacle(replica)).contains("may have lost rows");
        assertThat(replica.data().resolve("tc.log")).doesNotExist();
        assertThat(replica.data().resolveSibling(replica.node() + ".diverged"))
                .isDirectoryContaining("glob:**/aria-*")
                .isDirectoryContaining("glob:**/tc-*");
        follow(replica, false);
        assertThat(obstacle(replica)).isEmpty();
    }

    @Test
    void aServerThatStartsLeavesTheTemporaryTablesOfAnother() throws Exception {
        TestNode replica = replicas().getLast();
        try (Session client = primary().client()) {
            client.execute("CREATE TEMPORARY TABLE app.scratch ENGINE = Aria AS SELECT 1 AS id");
            replica.server().stop();
            follow(replica, false);
            client.execute("ALTER TABLE app.scratch ADD n INT");
        }
    }

    @Test
    void aReplicaWithABacklogSaysSoInAnElection_andNamesATableWithoutAKey() throws Exception {
        TestNode replica = replicas().getLast();
        try (Session client = primary().client();
                Session administrator = replica.administrator()) {
            client.execute("CREATE TABLE app.events AS SELECT 1 AS id");
            awaitValue(replica, "SELECT COUNT(*) FROM app.events", "1");
            // A row lock stands for the scans, which would take minutes.
            administrator.execute("BEGIN", "SELECT * FROM app.events FOR UPDATE");
            client.execute("UPDATE app.events SET id = 2");
            awaitReceived(replica);
            assertThat(obstacle(replica)).as("within max-lag").isEmpty();
            replica.server().freeze();
            assertThat(obstacle(replica)).contains("far behind", "add a primary key to app.events");
            administrator.execute("ROLLBACK");
            replica.server().freeze();
            assertThat(obstacle(replica)).isEmpty();
            client.execute("DROP TABLE app.events");
        }
        follow(replica, true);
    }

    @Test
    void aReplicaThatLostItsUnsyncedStateKeepsWhatItAcknowledged() throws Exception {
        promoteAReplicaKilledBeforeApplying("master.info", "relay-log.info");
    }

    /**
     * The file is empty, is damaged, or names a relay log that has been purged, as after a power
     * failure.
     */
    @ParameterizedTest
    @CsvSource({
        "master.info, (?s).+, ''",
        "master.info, (?s)(.{20}).+, $1",
        "master.info, (?s).+, damaged",
        "relay-log.info, (?s).+, ''",
        "relay-log.info, 'relay\\.\\d+', relay.000777"
    })
    void aReplicaThatLostItsUnsyncedStateRejoinsWithoutAClone(
            String name, String pattern, String replacement) throws Exception {
        TestNode replica = replicas().getLast();
        int clones = replica.clones();
        replica.kill();
        Path file = replica.data().resolve(name);
        assertThat(file).content().containsPattern(pattern);
        Files.writeString(file, Files.readString(file).replaceAll(pattern, replacement));
        follow(replica, true);
        assertThat(replica.clones()).isEqualTo(clones);
    }

    @Test
    void aFilterOrADelayOnAReplicaIsReportedAsPreventingAPromotion() throws Exception {
        TestNode replica = replicas().getLast();
        try (Session session = replica.administrator()) {
            session.execute("STOP SLAVE", "SET GLOBAL replicate_ignore_table = 'app.other'");
            assertThat(obstacle(replica)).contains("filter");
            assertThatThrownBy(replica.server()::freeze).hasMessageContaining("filter");

            session.execute(
                    "STOP SLAVE",
                    "SET GLOBAL replicate_ignore_table = ''",
                    "CHANGE MASTER TO MASTER_DELAY = 3600");
            assertThat(obstacle(replica)).contains("MASTER_DELAY");

            session.execute("CHANGE MASTER TO MASTER_DELAY = 0");
            assertThat(obstacle(replica)).isEmpty();
        }
        follow(replica, true);
    }

    /** The election would take the unreadable relay log for an empty one. */
    @Test
    void aReplicaWithAnEncryptedLogIsNotElected(@TempDir Path directory) throws Exception {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path keys = Files.writeString(directory.resolve("keys"), "1;" + "ab".repeat(32) + "\n");
        Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("rw-r--r--"));
        TestNode replica = replicas().getLast();
        setParameters(
                Map.of(
                        "plugin_load_add", "file_key_management",
                        "loose_file_key_management_filename", keys.toString(),
                        "encrypt_binlog", "ON"));
        replica.server().stop();
        follow(replica, true);
        try {
            try (Session session = replica.administrator()) {
                session.execute("STOP SLAVE SQL_THREAD");
            }
            write();
            awaitReceived(replica);

            assertThatThrownBy(replica.server()::freeze).hasMessageContaining("encrypt_binlog");
            assertThat(obstacle(replica)).contains("encrypt_binlog");
            assertThat(replica.server().inspect().errors())
                    .contains(ServerProblem.Kind.ENCRYPTED_LOG.of().text());
        } finally {
            setParameters(Map.of());
            replica.server().stop();
            follow(replica, true, Member.Request.CLONE);
        }
    }

    private static String obstacle(TestNode node) {
        Observation.Replica replica = (Observation.Replica) node.server().observe();
        return replica.problems().has(Effect.PREVENTS_PROMOTION) ? replica.problems().text() : "";
    }

    @Test
    void aCloneThatWouldLackRowsIsRefused() throws Exception {
        TestNode replica = replicas().getLast();
        Instance instance = new Instance(replica, Installation.find(replica));
        Upstream upstream =
                Upstream.of(new Instance(replica, Installation.find(replica)), primary().node());
        setGlobal(primary(), Map.of("sql_select_limit", "1000"));
        try (Session source = upstream.connect()) {
            assertThatThrownBy(() -> instance.dialect().copy(upstream, source, instance.scratch()))
                    .hasMessageContaining("sql_select_limit");
        } finally {
            setGlobal(primary(), Map.of("sql_select_limit", "DEFAULT"));
        }
    }

    private static void setGlobal(TestNode node, Map<String, String> values) throws IOException {
        try (Session session = node.administrator()) {
            for (Map.Entry<String, String> each : values.entrySet()) {
                session.execute("SET GLOBAL %s = %s".formatted(each.getKey(), each.getValue()));
            }
        }
    }

    @Test
    void aReplicaWithTheTablesOfAnOlderSeriesIsUpgradedWithoutDiverging() throws Exception {
        TestNode replica = replicas().getLast();
        int clones = replica.clones();
        Path version = replica.versionFile();
        try (Session session = replica.administrator()) {
            session.execute("SET sql_log_bin = 0", "DROP TABLE mysql.index_stats");
            follow(replica, true);
            assertThat(session.rows("SHOW TABLES IN mysql LIKE 'index_stats'")).isEmpty();

            Account.of("mysql").write(version, "10.5.19-MariaDB");
            follow(replica, true);
            assertThat(session.rows("SHOW TABLES IN mysql LIKE 'index_stats'")).hasSize(1);
        }
        assertThat(replica.versionFile()).content().doesNotContain("10.5.19");
        replica.server().freeze();
        follow(replica, true);
        assertThat(replica.clones()).isEqualTo(clones);
    }

    @Test
    void aReplicaThatNeedsRemovedLogsIsCloned() throws Exception {
        TestNode absent = replicas().getLast();
        int clones = absent.clones();
        absent.server().stop();
        try (Session session = primary().administrator()) {
            session.execute("CREATE TABLE app.large (text LONGTEXT)");
            String needed = session.row("SHOW MASTER STATUS").get("File");
            for (int i = 0; i < 3; i++) {
                session.execute("INSERT INTO app.large VALUES (REPEAT('x', 1200000))");
            }
            Polling.await(
                    "the removal of " + needed,
                    () -> {
                        DiskLimits.purge(new Instance(primary(), Installation.find(primary())));
                        return !BinaryLogs.names(session).contains(needed);
                    },
                    () -> "");
        }
        requireNoCloneOnASmallDisk(absent);
        follow(absent, false);
        assertThat(absent.clones()).isEqualTo(clones + 1);
    }

    /** Covers the data with a copy of it on a file system that has 64 MiB to spare. */
    private void requireNoCloneOnASmallDisk(TestNode node) throws Exception {
        String cover =
                """
                cd "$0"; mount -t tmpfs -o size=$(($(du -sm --apparent-size . | cut -f1) + 64))m tmpfs "$0"
                cp -aT . "$0"
                """;
        try {
            shell(cover, node.data());
            assertThatThrownBy(() -> follow(node, false))
                    .hasMessageContainingAll("needs a clone", "MiB free", "aplomb db clone");
        } finally {
            node.kill();
            shell("umount -l \"$0\"", node.data());
        }
    }

    private static void shell(String script, Path argument) throws Exception {
        Process shell = new ProcessBuilder("sh", "-ec", script, argument.toString()).start();
        assertThat(shell.waitFor()).as(script).isZero();
    }
}
