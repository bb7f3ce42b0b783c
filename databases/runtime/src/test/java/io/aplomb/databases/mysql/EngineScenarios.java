package io.aplomb.databases.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.databases.failover.Health;
import io.aplomb.databases.failover.Observation;
import io.aplomb.databases.failover.Quorum;
import io.aplomb.databases.failover.Step;
import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.Position;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.Settings;
import io.aplomb.databases.model.Voters;
import io.aplomb.databases.mysql.DataDirectory.Marker;
import io.aplomb.databases.server.Account;
import io.aplomb.databases.server.Activity;
import io.aplomb.databases.server.Checked;
import io.aplomb.databases.server.DatabaseServer;
import io.aplomb.databases.server.HandOverCheck;
import io.aplomb.databases.server.PasswordChange;
import io.aplomb.databases.server.ServerCheck;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The operations of the engine on three real servers, in the order in which a cluster would call
 * them. Each case begins and ends with a primary and two voters.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.MethodName.class)
abstract class EngineScenarios {
    private static final Duration SHORT = Duration.ofMillis(300);

    final AtomicReference<ReplicaSet> set = new AtomicReference<>();

    /** The primary, and then the replicas. */
    private final List<TestNode> nodes = new ArrayList<>();

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private final AtomicInteger keys = new AtomicInteger();
    private long epoch = 1;

    /** Returns the engine and the options that locate it. */
    abstract Settings settings();

    @BeforeAll
    void setUp(@TempDir Path directory) throws Exception {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Settings settings =
                settings()
                        .with(Option.LISTEN, "cluster")
                        .with(Option.PORT, Integer.toString(Ports.free()))
                        .with(Option.DATA_DIRECTORY, directory + "/{node}")
                        .with(Option.DATABASE, "app")
                        .with(Option.PASSWORD_SECRET, "app")
                        .with(Option.MAX_RETAINED_LOG, "1");
        List<Member> members =
                Stream.of("n1", "n2", "n3")
                        .map(node ->
                                new Member(
                                        node,
                                        Member.Tags.DEFAULT,
                                        Member.Status.UNKNOWN,
                                        Member.Request.NONE))
                        .toList();
        ReplicaSet created = ReplicaSet.create(settings, "n1", members);
        set.set(created);
        for (Member each : members) {
            nodes.add(new TestNode(each.node(), set, directory));
        }
        assertThat(primary().server().inspect().errors()).isEmpty();
        set.set(created.withIdentity(primary().server().initialize()));
        primary().server().promote(epoch, Quorum.NONE, Position.START);
        try (Session client = primary().client()) {
            client.execute("CREATE TABLE app.t (id INT PRIMARY KEY)");
        }
        write();
        for (TestNode each : replicas()) {
            follow(each, false);
        }
    }

    @BeforeEach
    void attachVoters() throws Exception {
        primary().server().setQuorum(quorum(replicas()));
        for (TestNode each : replicas()) {
            follow(each, true);
        }
        write();
    }

    @AfterEach
    void everyServerHasEveryAcknowledgedWrite() throws Exception {
        write();
        List<String> expected = rows(primary());
        assertThat(expected).containsAll(acknowledged);
        for (TestNode each : replicas()) {
            // Until a replica has caught up, it can have another password for the application.
            Polling.await(
                    "the rows on " + each.node(),
                    () -> rows(each.administrator()).equals(expected),
                    () -> each.server().observe().toString());
            assertThat(rows(each)).isEqualTo(expected);
        }
    }

    @Test
    void parametersApplyAfterARestartAndEndWhenTheyAreReset() throws Exception {
        TestNode node = replicas().getLast();
        assertThatThrownBy(() -> node.server().checkParameters(Map.of("max_conections", "40")))
                .hasMessageContaining("max_conections");
        node.server().checkParameters(Map.of("max_connections", "40"));
        assertThat(node.server().needsRestart()).isFalse();

        assertThat(restartWithMaxConnections(node, "40")).isEqualTo("40");
        assertThat(restartWithMaxConnections(node, "")).isEqualTo("151");
    }

    private String restartWithMaxConnections(TestNode node, String value) throws Exception {
        setParameters(Map.of("max_connections", value));
        assertThat(node.server().needsRestart()).isTrue();
        node.server().stop();
        follow(node, true);
        assertThat(node.server().needsRestart()).isFalse();
        try (Session session = node.administrator()) {
            return session.text("@@max_connections");
        }
    }

    void setParameters(Map<String, String> values) {
        set.updateAndGet(it -> it.with(it.settings().withParameters(values)));
    }

    @AfterAll
    void tearDown() throws Exception {
        for (TestNode each : nodes) {
            each.kill();
            each.server().close();
        }
    }

    @Test
    void aVerificationFindsTheDifferencesAndNotTheWrites() throws Exception {
        new VerificationScenario(primary(), replicas().getFirst()).run();
    }

    @Test
    void anOwnerHasTwoPasswordsDuringAChange() throws Exception {
        changePassword(PasswordChange.Stage.CHANGE, TestNode.PASSWORD, "abandoned");
        changePassword(PasswordChange.Stage.CHANGE, TestNode.PASSWORD, "next");
        assertThat(acceptedPasswords()).containsExactly(TestNode.PASSWORD, "next");

        changePassword(PasswordChange.Stage.END, TestNode.PASSWORD, "next");
        changePassword(PasswordChange.Stage.END, TestNode.PASSWORD, "next");
        assertThat(acceptedPasswords()).containsExactly("next");

        // This is how restored data gets the present password.
        changePassword(PasswordChange.Stage.CHANGE, TestNode.PASSWORD, TestNode.PASSWORD);
        changePassword(PasswordChange.Stage.END, TestNode.PASSWORD, TestNode.PASSWORD);
        assertThat(acceptedPasswords()).containsExactly(TestNode.PASSWORD);
    }

    @Test
    void aNewReplicationPasswordReachesEveryServer() throws Exception {
        String former = Accounts.password(primary());
        nodes.forEach(each -> each.replicationSecret = "another");

        primary().server().acceptReplicas();
        write();
        for (TestNode each : replicas()) {
            follow(each, true);
        }
        primary().server().publishReplicationPassword();

        assertThat(primary().admits(Accounts.voter(replicas().getFirst().node()), former))
                .isFalse();
        for (TestNode each : nodes) {
            Polling.await(
                    "the refusal on " + each.node(),
                    () -> !each.admits(Accounts.REPLICATION, former),
                    () -> "");
        }
    }

    @Test
    void aNewCertificateNeedsNoRestart_andAnImpostorIsRefused() throws Exception {
        new CertificateScenario(this, primary(), replicas().getFirst()).run();
    }

    private void changePassword(PasswordChange.Stage stage, String previous, String next)
            throws IOException {
        OwnedDatabase database = OwnedDatabase.of(primary().settings()).orElseThrow();
        assertThat(
                        primary()
                                .server()
                                .changePassword(
                                        new PasswordChange(database, stage, previous, next)))
                .isTrue();
    }

    private List<String> acceptedPasswords() {
        return Stream.of(TestNode.PASSWORD, "abandoned", "next")
                .filter(each -> primary().admits("app", each))
                .toList();
    }

    @Test
    void activity_countsConnectionsAndStatements() throws Exception {
        long before = primary().server().activity().total();
        try (Session client = primary().client()) {
            client.execute(Collections.nCopies(100, "DO 1").toArray(String[]::new));
            Activity now = primary().server().activity();

            assertThat(now.total()).isGreaterThanOrEqualTo(before + 100);
            assertThat(now.connections()).isBetween(2L, now.maxConnections());
            assertThat(now.active()).isPositive();
        }
    }

    @Test
    void aChangedSettingIsNoticedAndRestored() throws Exception {
        assertThat(observed().quorum()).isEqualTo(quorum(replicas()));
        assertThat(observed().attached()).isEqualTo(quorum(replicas()).nodes());
        try (Session session = primary().administrator()) {
            session.execute(spell("SET GLOBAL rpl_semi_sync_source_timeout = 10000"));
        }
        assertThat(observed().quorum().required()).isFalse();
        primary().server().setQuorum(quorum(replicas()));
        assertThat(observed().quorum()).isEqualTo(quorum(replicas()));
        assertThat(primary().server().awaitReplication(Polling.LIMIT)).isTrue();
        assertThat(primary().server().probe(Polling.LIMIT, Polling.LIMIT)).isEqualTo(Health.ALIVE);

        for (TestNode each : nodes) {
            try (Session session = each.administrator()) {
                session.execute(
                        "SET GLOBAL sync_binlog = 0, GLOBAL innodb_flush_log_at_trx_commit = 2, GLOBAL sync_relay_log = 0");
                Checked.run(each.server(), ServerCheck.Mode.REPAIR);
                assertThat(
                                session.holds(
                                        "@@sync_binlog = 1 AND @@innodb_flush_log_at_trx_commit = 1 AND @@flush"))
                        .isTrue();
                assertThat(session.holds("@@sync_relay_log = 1")).isEqualTo(each != primary());
                session.execute("SET GLOBAL sync_relay_log = 1");
            }
        }
    }

    @Test
    void aLostReplicationAccount_isCreatedAgain() throws Exception {
        String exists =
                "EXISTS (SELECT 1 FROM mysql.user WHERE user = '%s')"
                        .formatted(Accounts.REPLICATION);
        try (Session session = primary().administrator()) {
            session.executeUnlogged(
                    "DELETE FROM mysql.user WHERE user = '%s'".formatted(Accounts.REPLICATION),
                    "FLUSH PRIVILEGES");
            Polling.await(
                    "the account",
                    () -> {
                        Checked.run(primary().server(), ServerCheck.Mode.REPAIR);
                        return session.holds(exists);
                    },
                    () -> "it is missing");
        }
        replicas().getFirst().server().checkClone();
    }

    /** The lock queues behind the commit, and the heartbeat and DROP USER queue behind the lock. */
    @Test
    void aSilentReplicaIsNoticedAndGivenUp_underAGlobalLockAndAtMaxConnections() throws Exception {
        DatabaseServer server = primary().server();
        assertThat(server.probe(Polling.LIMIT, Polling.LIMIT)).isEqualTo(Health.ALIVE);
        for (TestNode each : replicas()) {
            each.server().freeze();
        }
        CompletableFuture<Boolean> commit = waitingInsert(-11);
        List<Session> sessions = new ArrayList<>();
        try (Session administrator = primary().administrator()) {
            try {
                Session dump = primary().administrator();
                sessions.add(dump);
                dump.execute("SET lock_wait_timeout = 600");
                FutureTask<List<Session.Row>> lock =
                        new FutureTask<>(() -> dump.rows("FLUSH TABLES WITH READ LOCK"));
                Thread.ofVirtual().start(lock);
                awaitValue(
                        primary(),
                        "SELECT COUNT(*) FROM information_schema.processlist WHERE info LIKE 'FLUSH%'",
                        "1");
                administrator.execute("SET GLOBAL max_connections = 10");
                assertThatThrownBy(
                                () -> {
                                    for (int i = 0; i < 12; i++) {
                                        sessions.add(primary().administrator());
                                    }
                                })
                        .hasMessageContaining("Too many connections");

                Polling.await(
                        "the stall is noticed",
                        () -> server.probe(Polling.LIMIT, SHORT) == Health.UNACKNOWLEDGED,
                        () -> "");
                assertThatThrownBy(() -> server.setQuorum(Quorum.NONE))
                        .hasMessageContaining("global read lock");
                assertThat(commit).isCompletedWithValue(true);
                lock.get();
            } finally {
                administrator.execute("SET GLOBAL max_connections = 151");
                sessions.forEach(Session::close);
            }
        }
        server.setQuorum(Quorum.NONE);
        assertThat(observed().quorum()).isEqualTo(Quorum.NONE);
        attachVoters();
    }

    @Test
    void neitherADumpNorADelayOnAReplicaHoldsUpItsElection() throws Exception {
        DelayScenario scenario = new DelayScenario(this, nodes.get(1));
        scenario.underADump();
        scenario.behindATableLock();
        scenario.withNothingToApply();
        scenario.afterACrash();
    }

    boolean hasAcknowledgedRows(TestNode node) throws Exception {
        return rows(node).containsAll(acknowledged);
    }

    void awaitReceived(TestNode replica) throws Exception {
        Position end = observed().position();
        Polling.await(
                "the log on " + replica.node(),
                () ->
                        replica.server().observe() instanceof Observation.Replica it
                                && it.received().includes(end),
                () -> "");
    }

    /** Waits until a query succeeds on a server, and returns a value. */
    static void awaitValue(TestNode node, String query, String expected) throws Exception {
        Polling.await(
                query + " on " + node.node(),
                () -> {
                    try (Session session = node.administrator()) {
                        return session.text(query).equals(expected);
                    } catch (IOException notYetReplicated) {
                        return false;
                    }
                },
                () -> node.server().observe().toString());
    }

    @Test
    void aVoterThatReceivesNothingWhileWritesMayBlockAsksToBeAttachedAgain() throws Exception {
        ReplicaSet usual = primary().set();
        TestNode voter = nodes.get(1);
        dependOn(voter);
        Polling.await(
                "the stall is noticed",
                () -> voter.server().observe() instanceof Observation.Replica it && !it.streaming(),
                () -> "");
        set.set(usual);
        assertThat(((Observation.Replica) voter.server().observe()).streaming()).isTrue();
    }

    void dependOn(TestNode voter) {
        ReplicaSet usual = set.get();
        Settings blocking =
                usual.settings()
                        .with(Option.ON_LAST_REPLICA_LOST, "block")
                        .with(Option.REPLICA_TIMEOUT, "1");
        set.set(usual.with(blocking).with(new Voters(Set.of(voter.node()), true, Position.START)));
    }

    @Test
    void aReplicaOutsideTheQuorumCannotAcknowledge() throws Exception {
        TestNode other = nodes.get(2);
        primary().server().setQuorum(quorum(List.of(nodes.get(1))));
        nodes.get(1).server().freeze();
        try (Session session = other.administrator()) {
            session.execute(spell("STOP REPLICA IO_THREAD"), spell("START REPLICA IO_THREAD"));
        }
        assertThat(primary().server().awaitReplication(SHORT)).isFalse();
        assertThat(primary().server().probe(Polling.LIMIT, SHORT)).isEqualTo(Health.UNACKNOWLEDGED);
        assertThat(primary().server().probeWaitMs()).isGreaterThanOrEqualTo(SHORT.toMillis() / 2);

        // It receives the waiting commits first, and must acknowledge them once it is a voter.
        follow(other, false);
        assertThat(primary().server().awaitReplication(SHORT)).isFalse();
        primary().server().setQuorum(quorum(replicas()));
        follow(other, true);
        assertThat(primary().server().awaitReplication(Polling.LIMIT)).isTrue();
        follow(nodes.get(1), true);
    }

    @Test
    void aReplicaThatWasKilledBeforeApplyingKeepsWhatItAcknowledged() throws Exception {
        promoteAReplicaKilledBeforeApplying();
    }

    /**
     * Checks that nothing acknowledged is lost, also if the given files have lost their content.
     */
    void promoteAReplicaKilledBeforeApplying(String... emptiedFiles) throws Exception {
        TestNode winner = nodes.get(1);
        nodes.get(2).server().freeze();
        Position before = observed().position();
        try (Session reader = winner.administrator()) {
            Polling.await("the last row", () -> rows(winner).containsAll(acknowledged), () -> "");
            reader.execute("LOCK TABLES app.t READ");
            for (int i = 0; i < 20; i++) {
                write();
            }
            primary().kill();
            winner.kill();
        }
        for (String each : emptiedFiles) {
            Files.writeString(winner.data().resolve(each), "");
        }
        Position position = winner.server().freeze();
        assertThat(position.sequence()).isEqualTo(before.sequence() + 20);
        assertThat(winner.server().freeze().sequence()).isEqualTo(position.sequence());
        int clones = primary().clones();
        promote(winner, position, List.of(nodes.get(2)));
        follow(nodes.get(1), false);
        assertThat(nodes.get(1).clones()).isEqualTo(clones);
    }

    @Test
    void aReaderDoesNotDelayAPromotionAndAWaitingCommitIsSaved() throws Exception {
        TestNode former = primary();
        TestNode winner = nodes.get(1);
        nodes.get(2).server().freeze();
        try (Session reader = winner.client()) {
            reader.execute("LOCK TABLES app.t READ");
            write();
            Position position = winner.server().freeze();
            CompletableFuture<Boolean> waiting = waitingInsert(-7);
            former.server().stop();
            assertThat(waiting.get()).as("reported as committed").isFalse();
            promote(winner, position, List.of(nodes.get(2)));
        }
        follow(former, false);
        assertThat(rows(former)).doesNotContain("-7");
        assertThat(lastSaved(former)).contains("@1=-7");
    }

    @Test
    void aPartlyReceivedTransactionDoesNotDelayAPromotion() throws Exception {
        TestNode former = primary();
        TestNode winner = nodes.get(1);
        nodes.get(2).server().freeze();
        Position position;
        try (Session writer = former.administrator();
                Session replica = winner.administrator()) {
            writer.execute("CREATE TABLE app.parts (id INT PRIMARY KEY)", "BEGIN");
            for (int i = 0; i < 1000; i++) {
                writer.execute("INSERT INTO app.parts VALUES (" + i + ")");
            }
            String before = readPosition(replica);
            CompletableFuture<Boolean> commit = inBackground(writer, "COMMIT");
            Polling.await(
                    "the transaction arrives",
                    Polling.LIMIT,
                    1,
                    () -> !readPosition(replica).equals(before),
                    () -> "");
            position = winner.server().freeze();
            former.kill();
            commit.get();
        }
        promote(winner, position, List.of(nodes.get(2)));
        follow(former, false);
    }

    private String readPosition(Session replica) throws Exception {
        return replica.row(spell("SHOW REPLICA STATUS")).get(spell("Read_Source_Log_Pos"));
    }

    @Test
    void enabledEventsMoveWithThePrimary() throws Exception {
        TestNode former = primary();
        TestNode target = nodes.get(1);
        try (Session client = former.client()) {
            client.execute(
                    "CREATE EVENT app.`it's ``on` ON SCHEDULE EVERY 1 DAY DO SET @a = 1",
                    "CREATE EVENT app.paused ON SCHEDULE EVERY 1 DAY DO SET @a = 1");
            assertThat(former.server().probe(Polling.LIMIT, Polling.LIMIT)).isEqualTo(Health.ALIVE);
            client.execute("ALTER EVENT app.paused DISABLE");
        }
        Position end =
                former.server().handOver(new Phase.SwitchingOver(target.node(), 60_000, false));
        promote(target, end, List.of(former, nodes.get(2)));
        try (Session session = target.administrator()) {
            assertThat(
                            session.column(
                                    "SELECT CONCAT(event_name, ' ', definer) FROM information_schema.events WHERE status = 'ENABLED'"))
                    .containsExactly("it's `on app@%");
        }
        try (Session session = former.administrator()) {
            assertThat(session.text("@@event_scheduler")).isEqualTo("OFF");
        }
    }

    @Test
    void aRestartedPrimaryGivesItsUnacknowledgedCommitToTheReplicas() throws Exception {
        for (TestNode each : replicas()) {
            each.server().freeze();
        }
        CompletableFuture<Boolean> waiting = waitingInsert(-9);
        primary().kill();
        assertThat(waiting.get()).isFalse();
        assertThat(primary().server().observe()).isInstanceOf(Observation.Stopped.class);
        promote(primary(), Position.START, replicas());
        assertThat(rows(primary())).contains("-9");
    }

    @Test
    void handOverCheck_namesOldTransactionsForeignReadersAndMemoryTables() throws Exception {
        HandOverCheck check = primary().server().handOverCheck();
        assertThat(check.losses()).isEmpty();
        try (Session idle = primary().client();
                Session busy = primary().client();
                Session administrator = primary().administrator()) {
            assertThat(check.transactions()).isEmpty();
            busy.execute("BEGIN", "SELECT * FROM app.t");
            Polling.await(
                    "an old transaction",
                    () -> check.transactions().stream().anyMatch(each -> each.ageMs() >= 1000),
                    () -> "");
            assertThat(check.transactions())
                    .extracting(HandOverCheck.Transaction::session)
                    .containsExactly(Long.valueOf(busy.text("CONNECTION_ID()")));
            busy.execute("COMMIT");
            Polling.await(
                    "the end of the transaction", () -> check.transactions().isEmpty(), () -> "");

            assertThat(Checked.run(primary().server(), ServerCheck.Mode.SEARCH).text()).isEmpty();
            idle.execute("CREATE TABLE app.cache (id INT) ENGINE = MEMORY");
            assertThat(Checked.run(primary().server(), ServerCheck.Mode.SEARCH).text())
                    .startsWith("a failover or a crash can lose the rows of app.cache (MEMORY);");
            administrator.execute("GRANT REPLICATION SLAVE ON *.* TO app");
            Process reader = readBinaryLog(administrator.row("SHOW BINARY LOGS").get("Log_name"));
            try {
                Polling.await("the reader", () -> check.losses().size() == 1, () -> "");
                assertThat(check.losses().getFirst())
                        .contains("binary log", "app at ")
                        .doesNotContain("aplomb_");
                assertThat(check.volatileTables()).isEmpty();
                idle.execute("INSERT INTO app.cache VALUES (1)");
                assertThat(check.volatileTables()).containsExactly("app.cache");
            } finally {
                reader.destroyForcibly().waitFor();
                administrator.execute(
                        "DROP TABLE app.cache", "REVOKE REPLICATION SLAVE ON *.* FROM app");
            }
        }
    }

    private Process readBinaryLog(String file) throws Exception {
        boolean mysql = primary().settings().engine() == Engine.MYSQL;
        return new ProcessBuilder(
                        Installation.find(primary())
                                .program(mysql ? "mysqlbinlog" : "mariadb-binlog"),
                        "--no-defaults",
                        "--read-from-remote-server",
                        "--stop-never",
                        "--host=" + primary().address(primary().node()),
                        "--port=" + primary().settings().port(),
                        "--user=app",
                        "--password=" + TestNode.PASSWORD,
                        file)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    @Test
    void checkClone_passesUnlessThePrimaryIsUnreachable() throws Exception {
        DatabaseServer replica = nodes.get(1).server();
        ReplicaSet usual = primary().set();
        replica.checkClone();

        set.set(usual.with(usual.settings().with(Option.PORT, Integer.toString(Ports.free()))));
        try {
            assertThatThrownBy(replica::checkClone).hasMessageContaining("cannot connect");
        } finally {
            set.set(usual);
        }
    }

    @Test
    void aSwitchoverWaitsForOpenTransactions() throws Exception {
        TestNode former = primary();
        TestNode target = nodes.get(1);
        Position end;
        try (Session idle = former.client();
                Session busy = former.client()) {
            busy.execute("BEGIN", "INSERT INTO app.t VALUES (-30)");
            assertThatThrownBy(() ->
                            former.server()
                                    .handOver(new Phase.SwitchingOver(target.node(), 100, false)))
                    .hasMessageContaining("still open");
            assertThatThrownBy(() -> idle.execute("SELECT 1")).isInstanceOf(IOException.class);
            busy.execute("COMMIT");
            acknowledged.add("-30");
            end = former.server().handOver(new Phase.SwitchingOver(target.node(), 60_000, false));
        }
        assertThatThrownBy(this::write).hasMessageContaining("read-only");
        assertThat(former.server().probe(Polling.LIMIT, SHORT)).isEqualTo(Health.ALIVE);
        assertThat(target.server().freeze().sequence()).isEqualTo(end.sequence());
        int clones = former.clones();
        promote(target, end, List.of(former, nodes.get(2)));
        assertThat(former.clones()).isEqualTo(clones);
    }

    @Test
    void anErrantWriteBarsAReplicaFromElectionAndIsSaved() throws Exception {
        TestNode errant = nodes.get(2);
        Polling.await("the last row", () -> rows(errant).containsAll(acknowledged), () -> "");
        try (Session session = errant.administrator()) {
            session.execute(
                    "SET GLOBAL read_only = OFF",
                    "INSERT INTO app.t VALUES (-26)",
                    "SET GLOBAL read_only = ON");
        }
        write();
        write();
        assertThat(errant.server().observe().toString()).contains("errant");
        assertThatThrownBy(errant.server()::freeze).hasMessageContaining("errant");
        errant.kill();
        assertThatThrownBy(errant.server()::freeze).hasMessageContaining("errant");
        follow(errant, false);
        assertThat(lastSaved(errant)).contains("@1=-26");
    }

    @Test
    void foreignDataIsNeitherStartedNorReplaced() throws Exception {
        TestNode node = nodes.get(2);
        node.server().stop();
        DataDirectory data = new DataDirectory(Account.of("mysql"), node.data());
        data.write(Marker.IDENTITY, "another set");
        assertThatThrownBy(node.server()::freeze)
                .hasMessageContaining("does not hold the data of this set");
        assertThatThrownBy(() -> follow(node, false)).hasMessageContaining("aplomb db clone");
        assertThat(node.server().observe()).isInstanceOf(Observation.Stopped.class);
        data.write(Marker.IDENTITY, node.identity());
        follow(node, false);
    }

    @Test
    void anotherUsersProcessWithTheServersName_isNeitherAdoptedNorKilled() throws Exception {
        assumeTrue(Account.of("mysql").switched(), "needs a second user");
        TestNode node = nodes.get(2);
        node.server().stop();
        Path program = Files.copy(Path.of("/bin/sh"), node.data().resolveSibling("mysqld"));
        Process impostor =
                new ProcessBuilder(program.toString(), "-c", "read line")
                        .directory(node.data().toFile())
                        .start();
        try {
            assertThat(node.server().observe()).isInstanceOf(Observation.Stopped.class);
            node.kill();
            assertThat(node.processes().isRunning()).isFalse();
            assertThat(impostor.isAlive()).isTrue();
        } finally {
            impostor.destroyForcibly();
        }
        follow(node, false);
    }

    TestNode primary() {
        return nodes.getFirst();
    }

    List<TestNode> replicas() {
        return List.copyOf(nodes.subList(1, nodes.size()));
    }

    private Observation.Primary observed() {
        return (Observation.Primary) primary().server().observe();
    }

    String spell(String text) throws Exception {
        return new Instance(primary(), Installation.find(primary())).dialect().spell(text);
    }

    private static Quorum quorum(List<TestNode> voters) {
        return new Quorum(voters.stream().map(TestNode::node).collect(Collectors.toSet()), true);
    }

    void follow(TestNode node, boolean voter) throws Exception {
        follow(node, voter, Member.Request.NONE);
    }

    void follow(TestNode node, boolean voter, Member.Request request) throws Exception {
        node.server().follow(new Step.Follow(primary().node(), epoch, voter, request));
    }

    private void promote(TestNode winner, Position floor, List<TestNode> voters) throws Exception {
        Collections.swap(nodes, 0, nodes.indexOf(winner));
        winner.server().promote(++epoch, quorum(voters), floor);
        for (TestNode each : voters) {
            follow(each, true);
        }
        assertThat(winner.server().awaitReplication(Polling.LIMIT)).isTrue();
        awaitValue(winner, "SELECT @@global.innodb_strict_mode + 0", "1");
    }

    void write() throws IOException {
        String key = Integer.toString(keys.incrementAndGet());
        try (Session client = primary().client()) {
            client.execute("INSERT INTO app.t VALUES (" + key + ")");
        }
        acknowledged.add(key);
    }

    /**
     * Starts an insert, and returns once it waits for a replica. The result is whether it succeeds.
     */
    CompletableFuture<Boolean> waitingInsert(int key) throws Exception {
        CompletableFuture<Boolean> result =
                inBackground(primary().client(), "INSERT INTO app.t VALUES (" + key + ")");
        String variable = spell("Rpl_semi_sync_source_wait_sessions");
        try (Session session = primary().administrator()) {
            Polling.await(
                    "a waiting commit",
                    () -> session.status(variable).equals("1"),
                    result::toString);
        }
        return result;
    }

    /** Executes a statement and closes the session. The result is whether it succeeds. */
    static CompletableFuture<Boolean> inBackground(Session session, String statement) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try (session) {
                        session.execute(statement);
                        return true;
                    } catch (IOException _) {
                        return false;
                    }
                },
                Thread.ofVirtual()::start);
    }

    private static List<String> rows(TestNode node) throws IOException {
        return rows(node.client());
    }

    private static List<String> rows(Session session) throws IOException {
        try (session) {
            return session.column("SELECT id FROM app.t ORDER BY id");
        }
    }

    private static String lastSaved(TestNode node) throws IOException {
        String report = node.divergences().getLast();
        return Files.readString(
                Path.of(report.substring(report.indexOf('/'))), StandardCharsets.ISO_8859_1);
    }
}
