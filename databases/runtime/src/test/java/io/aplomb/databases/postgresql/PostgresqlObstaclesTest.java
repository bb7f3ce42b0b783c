package io.aplomb.databases.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.api.platform.ServerProblem.Effect;
import io.aplomb.api.platform.ServerProblems;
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
import io.aplomb.databases.server.Account;
import io.aplomb.databases.server.AwkwardValues;
import io.aplomb.databases.server.Checked;
import io.aplomb.databases.server.CloneChecks;
import io.aplomb.databases.server.DatabaseServer;
import io.aplomb.databases.server.HandOverCheck;
import io.aplomb.databases.server.RecoveredCopy;
import io.aplomb.databases.server.ServerCheck;
import io.aplomb.databases.verify.Comparisons;
import io.aplomb.host.backup.BackupEngine;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.Processes;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what can obstruct the archive, a rewind, a clone or a switchover of two real servers. The
 * handover comes last.
 */
@SystemTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.MethodName.class)
final class PostgresqlObstaclesTest {
    private static final int SIGSTOP = 19;

    private record Node(DatabaseServer server, Instance instance, LoopbackNode environment) {
        String query(String sql) throws IOException {
            try (Session session = instance.connect(Session.MONITOR, Polling.LIMIT)) {
                return session.text(sql);
            }
        }

        Path data() {
            return instance.installation().data();
        }
    }

    private final List<Node> nodes = new ArrayList<>();
    private volatile ReplicaSet set;
    private Node primary;
    private Node replica;
    private Account account;
    private long epoch = 1;

    @BeforeAll
    void createSet(@TempDir Path directory) throws Exception {
        RequiredPrivileges.root();
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Settings settings =
                new Settings("db", Engine.POSTGRESQL, Map.of())
                        .with(Option.LISTEN, "cluster")
                        .with(Option.PORT, Integer.toString(Ports.free()))
                        .with(Option.DATA_DIRECTORY, directory + "/{node}/data")
                        .with(Option.DATABASE, "app")
                        .with(Option.PASSWORD_SECRET, "app");
        List<Member> members =
                Stream.of("n1", "n2")
                        .map(node ->
                                new Member(
                                        node,
                                        Member.Tags.DEFAULT,
                                        Member.Status.UNKNOWN,
                                        Member.Request.NONE))
                        .toList();
        set = ReplicaSet.create(settings, "n1", members);
        for (Member each : members) {
            LoopbackNode node = new LoopbackNode(each.node(), directory, () -> set);
            nodes.add(
                    new Node(
                            PostgresqlServer.open(node),
                            new Instance(node, Installation.find(node)),
                            node));
        }
        primary = nodes.getFirst();
        replica = nodes.getLast();
        account = primary.instance().installation().account();
        set = set.withIdentity(primary.server().initialize()).with(new Phase.Serving());
        primary.server().promote(1, Quorum.NONE, Position.START);
        follow(Member.Request.NONE);
    }

    @AfterAll
    void killServers() throws Exception {
        for (Node each : nodes) {
            each.server().kill();
            each.server().close();
        }
    }

    private void follow(Member.Request request) throws Exception {
        replica.server()
                .follow(new Step.Follow(primary.environment().node(), epoch, false, request));
    }

    private void shell(Node node, String script) throws Exception {
        account.run("sh", "-ec", "cd $0; " + script, node.data().toString());
    }

    @Test
    void aVerification_duringWrites_findsOnlyThePagesThatWereChanged() throws Exception {
        try (Session writer = primary.instance().connect(Session.MONITOR, "app", Polling.LIMIT)) {
            writer.execute(
                    """
                    CREATE SCHEMA v; SET search_path = v;
                    CREATE TABLE busy AS SELECT i, 0 AS n FROM generate_series(1, 2000) i;
                    CREATE TABLE "Stale" (i int PRIMARY KEY, n int);
                    INSERT INTO "Stale" SELECT i, 0 FROM generate_series(1, 2000) i;
                    -- After the first index of a database, the small ones are checked together.
                    CREATE TABLE first (i int PRIMARY KEY);
                    CREATE TABLE indexed (i int CONSTRAINT stale_index PRIMARY KEY);
                    INSERT INTO indexed VALUES (1);
                    CREATE TABLE torn AS SELECT 1 AS i;
                    CREATE UNLOGGED TABLE scratch (i int)
                    """);
            String stale = writer.text("SELECT pg_relation_filepath('\"Stale\"')");
            String index = writer.text("SELECT pg_relation_filepath('stale_index')");
            String torn = writer.text("SELECT pg_relation_filepath('torn')");
            String unlogged = "EXCLUDED app.v.scratch: an unlogged table is not replicated";
            Comparisons.Write write =
                    count ->
                            writer.execute(
                                    """
                                    UPDATE busy SET n = n + 1 WHERE i IN (1, %d);
                                    DROP TABLE IF EXISTS passing; CREATE TABLE passing AS SELECT 1 AS i
                                    """
                                            .formatted(count % 2000));
            Comparisons.duringWrites(write, () -> assertThat(verify()).containsExactly(unlogged));

            // The replica loses two writes, whose former pages have correct checksums.
            stopReplicaAtCheckpoint();
            shell(replica, "cp %s ../stale; cp %s ../index".formatted(stale, index));
            writer.execute(
                    "UPDATE \"Stale\" SET n = 1 WHERE i = 2000; INSERT INTO indexed VALUES (2)");
            // A later read would set hint bits, and so send the whole page again.
            writer.execute("VACUUM FREEZE \"Stale\", indexed");
            follow(Member.Request.NONE);
            stopReplicaAtCheckpoint();
            shell(replica, "cp ../stale %s; cp ../index %s".formatted(stale, index));
            follow(Member.Request.NONE);
            for (Node each : nodes) {
                shell(each, "printf x | dd of=%s bs=1 seek=4000 conv=notrunc".formatted(torn));
            }
            checkBackupOfTheDamagedReplica();

            Comparisons.duringWrites(
                    write,
                    () ->
                            assertThat(verify().stream().map(each -> each.split(":", 2)[0]))
                                    .containsOnly(
                                            "DIFFERS app.v.Stale",
                                            "DAMAGED app.v.indexed",
                                            "DAMAGED app.v.torn",
                                            "EXCLUDED app.v.scratch"));
            // The primary has the page in its buffers.
            assertThat(Comparisons.findings(Comparisons.check(primary.server()::contents)))
                    .containsExactly("DAMAGED app.v.torn: wrong checksum in " + torn);
        } finally {
            try (Session owner =
                    primary.instance().connect(Session.MONITOR, "app", Polling.LIMIT)) {
                owner.execute("DROP SCHEMA v CASCADE");
            }
            primary.query("CHECKPOINT");
        }
    }

    private void checkBackupOfTheDamagedReplica() throws Exception {
        BackupEngine engine = PostgresqlBackups.open(replica.environment());
        Path work = replica.data().resolveSibling("damaged");
        assertThatThrownBy(() -> RecoveredCopy.unpack(engine, work))
                .isInstanceOfSatisfying(
                        IOException.class,
                        failed ->
                                assertThat(engine.showsDamage(failed))
                                        .as(failed.getMessage())
                                        .isTrue());
        assertThat(engine.showsDamage(new IOException("restic: checksum mismatch"))).isFalse();
    }

    @Test
    void aVerification_ofALargeIndex_outlastsTheRemovalOfOldRows() throws Exception {
        try (Session writer = primary.instance().connect(Session.MONITOR, "app", Polling.LIMIT)) {
            // The function stands for the size: the check calls it for each row.
            writer.execute(
                    """
                    CREATE SCHEMA large; SET search_path = large;
                    CREATE FUNCTION slow(int) RETURNS int IMMUTABLE LANGUAGE sql
                        AS 'SELECT $1 FROM pg_sleep(1)';
                    CREATE TABLE indexed AS SELECT 1 AS i;
                    CREATE INDEX ON indexed (slow(i));
                    CREATE TABLE counter WITH (vacuum_truncate = off) AS SELECT 0 AS n
                    """);
            Comparisons.duringWrites(
                    _ -> {
                        writer.execute("UPDATE counter SET n = n + 1");
                        writer.execute("VACUUM counter");
                    },
                    () -> assertThat(verify()).isEmpty());
            writer.execute("DROP SCHEMA large CASCADE");
        }
    }

    private List<String> verify() throws InterruptedException {
        return Comparisons.findings(
                        Comparisons.compare(primary.server()::contents, replica.server()::contents))
                .stream()
                .filter(each -> !each.startsWith("NOT_COMPARED app.v.passing"))
                .toList();
    }

    private void stopReplicaAtCheckpoint() throws Exception {
        primary.query("CHECKPOINT");
        String end = primary.query("SELECT pg_current_wal_flush_lsn()");
        Polling.await(
                "the replay",
                () ->
                        replica.query("SELECT pg_last_wal_replay_lsn() >= '%s'".formatted(end))
                                .equals("t"),
                () -> "");
        replica.server().stop();
    }

    @Test
    void archive_whileTheRetentionCreatesItsSlot_succeeds() throws Exception {
        WalArchive archive = new WalArchive(primary.instance().data());
        CyclicBarrier together = new CyclicBarrier(2);
        try (Session first = primary.instance().connect(Session.MONITOR, Polling.LIMIT);
                Session second = primary.instance().connect(Session.MONITOR, Polling.LIMIT);
                ExecutorService threads = Executors.newSingleThreadExecutor()) {
            for (int i = 0; i < 200; i++) {
                Future<?> retention =
                        threads.submit(() -> {
                            together.await();
                            archive.retain(second, Map.of("job", ""));
                            return true;
                        });
                together.await();
                // The retention begins with one more statement.
                first.execute("SELECT count(*) FROM pg_replication_slots");
                assertThat(archive.files(first, "job", "").files()).isNotEmpty();
                retention.get();
                archive.retain(first, Map.of());
            }
        }
    }

    @Test
    void backupOfAReplica_beginsAtANewCheckpoint_onlyAfterMuchLog() throws Exception {
        BackupEngine engine = PostgresqlBackups.open(replica.environment());
        String redo = "SELECT redo_lsn FROM pg_control_checkpoint()";
        String beat =
                "UPDATE aplomb.heartbeat SET at_ms = extract(epoch FROM clock_timestamp()) * 1000";
        Comparisons.duringWrites(
                _ -> primary.query(beat),
                () -> {
                    primary.query("CHECKPOINT");
                    String first = primary.query(redo);
                    engine.awaitLog("");
                    assertThat(replica.query(redo)).isEqualTo(first);

                    writeSegments(6);
                    Lsn end = Lsn.parse(primary.query("SELECT pg_current_wal_lsn()"));
                    engine.awaitLog("");
                    assertThat(Lsn.parse(replica.query(redo)).isAfter(end)).isTrue();
                });
    }

    @Test
    void backupAndJoiningReplica_keepMoreLogThanTheLimit_butAnAbsentReplicaDoesNot()
            throws Exception {
        ReplicaSet original = set;
        Settings small = set.settings().with(Option.MAX_RETAINED_LOG, "16");
        replica.server().stop();
        set = set.with(small);
        primary.instance().install(false);
        String slots = "SELECT count(restart_lsn) FROM pg_replication_slots WHERE slot_name ~ '%s'";

        try (BackupEngine.Dump _ =
                PostgresqlBackups.open(primary.environment()).dump(primary.data())) {
            writeSegments(2);
            adjustLimit("<> '16MB'");
            writeSegments(2);
            primary.query("CHECKPOINT");
            assertThat(primary.query(slots.formatted("backup_copy"))).isEqualTo("1");
        }
        adjustLimit("= '16MB'");
        assertThat(primary.query("SHOW temp_file_limit")).matches("\\d+kB");

        Member joining =
                new Member(
                        "n2",
                        Member.Tags.DEFAULT,
                        new Member.Status(Member.State.JOINING, 1, 1, ServerProblems.NONE),
                        Member.Request.CLONE);
        set = ReplicaSet.create(small, "n1", List.of(set.member("n1"), joining));
        adjustLimit("<> '16MB'");
        primary.query("CHECKPOINT");
        assertThat(primary.query(slots.formatted("aplomb_n2"))).isEqualTo("1");

        set = original.with(small);
        adjustLimit("= '16MB'");
        primary.query("CHECKPOINT");
        assertThat(primary.query(slots.formatted("aplomb_n2"))).isEqualTo("0");

        set = original;
        primary.instance().install(false);
        follow(Member.Request.NONE);
    }

    @Test
    void backupOfOneTable_isRestored_andNoOtherTableChanges() throws Exception {
        try (Session app =
                Session.asApplication(
                        "127.0.0.11",
                        set.settings().port(),
                        new OwnedDatabase("app", "app", "app"),
                        "secret")) {
            app.rowsWithin(
                    Polling.LIMIT,
                    """
                    CREATE TABLE "Posts" (id serial PRIMARY KEY, title text CHECK (session_user = 'app'));
                    CREATE TABLE notes (id serial, post int REFERENCES "Posts" ON DELETE CASCADE DEFERRABLE INITIALLY DEFERRED);
                    CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql
                      AS 'BEGIN INSERT INTO public.notes (post) VALUES (NEW.id); RETURN NEW; END';
                    CREATE TRIGGER note AFTER INSERT ON "Posts" FOR EACH ROW EXECUTE FUNCTION note();
                    INSERT INTO "Posts" (title) VALUES ('été')
                    """);
            AwkwardValues values = new AwkwardValues(Engine.POSTGRESQL);
            app.rowsWithin(Polling.LIMIT, String.join(";", values.statements()));
            RecoveredCopy copy =
                    RecoveredCopy.of(
                            PostgresqlBackups.open(primary.environment()),
                            primary.data().resolveSibling("work"));
            String posts = "SELECT string_agg(id || title, ' ' ORDER BY id) FROM \"Posts\"";
            String notes = "SELECT string_agg(id || ':' || post, ' ' ORDER BY id) FROM notes";
            String insert = "INSERT INTO \"Posts\" (title) VALUES ('new')";
            app.execute("UPDATE \"Posts\" SET title = 'lost'; " + insert);

            assertThatThrownBy(() -> copy.restore("app.Posts"))
                    .hasMessageContaining("notes_post_fkey");
            assertThat(app.text(posts)).isEqualTo("1lost 2new");

            app.execute("UPDATE notes SET post = 1");
            copy.restore("app.Posts");
            app.execute(insert);
            assertThat(app.text(posts)).isEqualTo("1été 3new");
            assertThat(app.text(notes)).isEqualTo("1:1 2:1 3:3");

            for (String mistake : List.of("TRUNCATE notes RESTART IDENTITY", "DROP TABLE notes")) {
                app.execute(mistake);
                copy.restore("app.public.notes");
                app.execute("INSERT INTO notes (post) VALUES (3)");
                assertThat(app.text(notes)).matches("1:1 \\d+:3").doesNotContain(" 1:3");
            }
            List<List<String>> expected = app.rows(values.query("awkward"));
            for (String mistake : List.of("DELETE FROM awkward", "DROP TABLE awkward")) {
                app.execute(mistake);
                copy.restore("app.awkward");
                assertThat(app.rows(values.query("awkward")))
                        .as(mistake)
                        .containsExactlyElementsOf(expected);
            }
            app.execute("DROP TABLE awkward, notes, \"Posts\"; DROP FUNCTION note");
        }
    }

    @Test
    void aStandby_thatRestartsDuringManySubtransactions_isClonedByItself() throws Exception {
        try (Session writer = primary.instance().connect(Session.MONITOR, "app", Polling.LIMIT)) {
            writer.execute("SET search_path = public; CREATE TABLE parts (i int)");
            writer.execute(
                    """
                    BEGIN; DO 'BEGIN FOR i IN 1..200 LOOP
                      BEGIN INSERT INTO parts VALUES (i); EXCEPTION WHEN others THEN NULL; END;
                    END LOOP; END'
                    """);
            stopReplicaAtCheckpoint();
            writer.execute("COMMIT; DROP TABLE parts");
        }
        assertThatThrownBy(replica.server()::freeze).hasMessageContaining("more WAL");
        follow(Member.Request.NONE);
        assertThat(((Observation.Replica) replica.server().observe()).streaming()).isTrue();
    }

    @Test
    void aLockFileThatIsEmptyOrNamesAnotherProgram_doesNotPreventTheStart() throws Exception {
        Process other = new ProcessBuilder(account.command(List.of("sleep", "600"))).start();
        try {
            for (String text : List.of("", other.pid() + "\n")) {
                replica.server().stop();
                account.write(replica.data().resolve("postmaster.pid"), text);
                follow(Member.Request.NONE);
            }
            assertThat(other.isAlive()).isTrue();
        } finally {
            other.destroyForcibly().waitFor();
        }
    }

    @Test
    void aDatabaseWhoseRemovalWasInterrupted_isLeftOut() throws Exception {
        primary.query("CREATE DATABASE broken");
        primary.query("UPDATE pg_database SET datconnlimit = -2 WHERE datname = 'broken'");
        assertThat(primary.server().databases()).contains("app").doesNotContain("broken");
        primary.query("DROP DATABASE broken");
    }

    @Test
    void aDataDirectoryThatTheGroupCanWrite_doesNotPreventTheStart() throws Exception {
        replica.server().stop();
        shell(replica, "chmod g+w .");
        follow(Member.Request.NONE);
        assertThat(replica.query("SELECT pg_is_in_recovery()")).isEqualTo("t");
    }

    @Test
    void aHungArchiveCommand_doesNotDelayTheShutdown() throws Exception {
        primary.query("ALTER SYSTEM SET archive_mode = on");
        primary.query("ALTER SYSTEM SET archive_command = 'echo $$ >../archiving; exec sleep 600'");
        restartPrimary();
        writeSegments(1);
        Path pidFile = primary.data().resolveSibling("archiving");
        Polling.await("the command", () -> Files.exists(pidFile), () -> "");
        primary.query("ALTER SYSTEM RESET archive_mode");

        long startNs = System.nanoTime();
        primary.server().stop();

        assertThat(Duration.ofNanos(System.nanoTime() - startNs))
                .isLessThan(Duration.ofSeconds(25));
        assertThat(primary.instance().data().shutdownCheckpoint()).isPresent();
        assertThat(ProcessTable.running(Integer.parseInt(Files.readString(pidFile).strip())))
                .isEmpty();
        restartPrimary();
    }

    private void restartPrimary() throws Exception {
        primary.server().stop();
        primary.server().promote(++epoch, Quorum.NONE, primary.server().freeze());
        follow(Member.Request.NONE);
    }

    @Test
    void allParametersReset_areRestored() throws Exception {
        primary.query("ALTER SYSTEM RESET ALL");
        PostgresqlServer other = PostgresqlServer.open(primary.environment());
        Checked.run(other, ServerCheck.Mode.REPAIR);
        other.close();

        assertThat(primary.data().resolve("postgresql.auto.conf"))
                .content()
                .contains("ssl = 'on'", "wal_log_hints = 'on'", "wal_sender_timeout = '10s'");
    }

    @Test
    void allParametersReset_leavesCommitsWaiting_untilTheQuorumIsSet() throws Exception {
        primary.server().setQuorum(new Quorum(Set.of("n2"), true));
        Checked.run(primary.server(), ServerCheck.Mode.REPAIR);
        try {
            primary.query("ALTER SYSTEM RESET ALL");

            assertThat(primary.instance().installation().configured(SynchronousStandbys.PARAMETER))
                    .isEqualTo(SynchronousStandbys.format(SynchronousStandbys.BLOCKED));
        } finally {
            primary.server().setQuorum(Quorum.NONE);
            primary.instance().install(false);
        }
        assertThat(primary.instance().installation().configured(SynchronousStandbys.PARAMETER))
                .isEmpty();
    }

    @Test
    void anotherReaderUnderTheReplicasName_isReported_andDoesNotCountAsThatReplica()
            throws Exception {
        shell(primary, "mkdir ../copy");
        List<String> command =
                List.of(
                        primary.instance().installation().program("pg_receivewal"),
                        "--dbname=application_name=N2",
                        "--host=" + primary.data().getParent(),
                        "--port=" + set.settings().port(),
                        "--synchronous",
                        "--directory=" + primary.data().resolveSibling("copy"));
        primary.server().setQuorum(new Quorum(Set.of("n2"), true));
        Process reader = new ProcessBuilder(account.command(command)).start();
        try {
            awaitPrimary(
                    it -> it.attached().isEmpty() && it.problems().text().contains("the name N2"));

            replica.server().stop();
            assertThat(primary.server().probe(Polling.LIMIT, Duration.ofSeconds(1)))
                    .isEqualTo(Health.UNACKNOWLEDGED);
        } finally {
            reader.destroyForcibly().waitFor();
            primary.server().setQuorum(Quorum.NONE);
        }
        follow(Member.Request.NONE);
        awaitPrimary(it -> it.attached().contains("n2") && it.problems().text().isEmpty());
    }

    private void awaitPrimary(Predicate<Observation.Primary> condition) throws Exception {
        DatabaseServer server = primary.server();
        Polling.await(
                "the state of the primary",
                () -> server.observe() instanceof Observation.Primary it && condition.test(it),
                () -> server.observe().toString());
    }

    @Test
    void changedDurability_isRestored_andALastingBacklogPreventsAPromotion() throws Exception {
        primary.query("ALTER SYSTEM SET synchronous_commit = local");
        Checked.run(primary.server(), ServerCheck.Mode.REPAIR);
        assertThat(primary.data().resolve("postgresql.auto.conf"))
                .content()
                .contains("synchronous_commit = 'on'")
                .doesNotContain("'local'");

        ReplicaSet original = set;
        set = set.with(set.settings().with(Option.MAX_LAG, "1"));
        try {
            replica.query("SELECT pg_wal_replay_pause()");
            assertThat(
                            ((Observation.Replica) replica.server().observe())
                                    .problems()
                                    .has(Effect.PREVENTS_PROMOTION))
                    .isFalse();
            primary.query("UPDATE aplomb.heartbeat SET at_ms = at_ms + 1");
            awaitPromotable(false);
            replica.query("SELECT pg_wal_replay_resume()");
            awaitPromotable(true);
        } finally {
            set = original;
        }
    }

    private void awaitPromotable(boolean expected) throws Exception {
        Polling.await(
                "the observation",
                () ->
                        replica.server().observe() instanceof Observation.Replica it
                                && it.problems().has(Effect.PREVENTS_PROMOTION) != expected,
                () -> replica.server().observe().toString());
    }

    private void writeSegments(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            primary.query("SELECT pg_logical_emit_message(false, 'a', 'b'), pg_switch_wal()");
        }
    }

    private void adjustLimit(String expected) throws Exception {
        Polling.await(
                "the limit",
                () -> {
                    Checked.run(primary.server(), ServerCheck.Mode.UPKEEP);
                    return primary.query(
                                    "SELECT current_setting('max_slot_wal_keep_size') " + expected)
                            .equals("t");
                },
                () -> expected);
    }

    @Test
    @Timeout(300)
    void checkpointsOfANewPrimary_recycleTheLog_andTheFormerOneStillRejoins() throws Exception {
        Object directory = Files.getAttribute(primary.data(), "unix:ino");
        checkpointAcrossSegments();
        failOverAndRejoin(0);
        assertThat(Files.getAttribute(replica.data(), "unix:ino"))
                .as("rewound")
                .isEqualTo(directory);

        directory = Files.getAttribute(primary.data(), "unix:ino");
        failOverAndRejoin(3);
        assertThat(Files.getAttribute(replica.data(), "unix:ino"))
                .as("cloned")
                .isNotEqualTo(directory);
    }

    /** Makes a checkpoint that ends some segments after its start, as on a busy server. */
    private void checkpointAcrossSegments() throws Exception {
        primary.query("CREATE TABLE public.common AS SELECT generate_series(1, 50000)");
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            Future<String> spread =
                    threads.submit(() -> primary.query("SELECT pg_backup_start('test')"));
            String writing =
                    "SELECT 1 FROM pg_stat_activity WHERE wait_event = 'CheckpointWriteDelay'";
            Polling.await("the checkpoint", () -> primary.query(writing).equals("1"), () -> "");
            writeSegments(3);
            primary.query("ALTER SYSTEM SET checkpoint_completion_target = 0");
            primary.query("SELECT pg_reload_conf()");
            spread.get();
        }
    }

    /** Exchanges the roles. The new primary lacks a write, and keeps only its current segment. */
    private void failOverAndRejoin(int laterSegments) throws Exception {
        String replayed =
                "SELECT pg_last_wal_replay_lsn() >= '%s'"
                        .formatted(primary.query("SELECT pg_current_wal_flush_lsn()"));
        Polling.await("the replay", () -> replica.query(replayed).equals("t"), () -> "");
        Position end = replica.server().freeze();
        primary.query("SET synchronous_commit = local; DELETE FROM public.common");
        primary.server().kill();
        Node former = primary;
        primary = replica;
        replica = former;
        primary.server().promote(++epoch, Quorum.NONE, end);
        primary.query("SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots");
        primary.query("ALTER SYSTEM SET wal_keep_size = 0");
        primary.query("SELECT pg_reload_conf()");
        writeSegments(laterSegments);
        primary.query("CHECKPOINT");
        primary.query("ALTER SYSTEM RESET wal_keep_size");
        primary.query("SELECT pg_reload_conf()");

        follow(Member.Request.NONE);

        assertThat(replica.query("SELECT count(*) FROM public.common")).isEqualTo("50000");
        assertThat(replica.instance().installation().sibling("aplomb-wal")).doesNotExist();
    }

    @Test
    void clone_keepsTheLinkedDirectories_andOverwritesNoOtherServer() throws Exception {
        replica.server().checkClone();
        assertThatThrownBy(
                        () -> CloneChecks.requireRoom(account, List.of(Path.of("/proc/fs")), "log"))
                .hasMessageContaining("0 MiB free");
        replica.server().stop();
        shell(primary, "mkdir -m700 ../space");
        primary.query(
                "CREATE TABLESPACE space LOCATION '%s'"
                        .formatted(primary.data().resolveSibling("space")));
        primary.query("CREATE TABLE public.spaced TABLESPACE space AS SELECT 42");

        // Both servers share this machine, so the primary's location is taken.
        assertThatThrownBy(replica.server()::checkClone).hasMessageContaining("does not belong");
        assertThatThrownBy(() -> follow(Member.Request.CLONE))
                .hasMessageContaining("does not belong");

        String link = "pg_tblspc/" + primary.query("SELECT max(oid) FROM pg_tablespace");
        shell(
                replica,
                "mv pg_wal ../wal; ln -s ../wal pg_wal; mkdir -m500 ../own; ln -s $0/../own "
                        + link);
        assertThatThrownBy(() -> follow(Member.Request.CLONE))
                .hasMessageContaining("Permission denied");
        replica.instance().requireOwnData();
        Path wal = replica.data().resolveSibling("wal");
        assertThat(wal.resolve("aplomb-clone")).doesNotExist();

        shell(replica, "chmod 700 ../own");
        follow(Member.Request.CLONE);
        String former = replica.instance().data().segments().getFirst();
        follow(Member.Request.CLONE);

        Path own = replica.data().resolveSibling("own");
        assertThat(replica.query("TABLE public.spaced")).isEqualTo("42");
        assertThat(Files.readSymbolicLink(replica.data().resolve("pg_wal"))).isEqualTo(wal);
        assertThat(Files.readSymbolicLink(replica.data().resolve(link))).isEqualTo(own);
        assertThat(wal.resolve(former)).doesNotExist();
        assertThat(wal).isDirectoryNotContaining("glob:**/aplomb-*");
        assertThat(own).isDirectoryNotContaining("glob:**/aplomb-*");
    }

    @Test
    void handOver_namesItsLosses_andDoesNotWaitForAReaderThatHangs() throws Exception {
        HandOverCheck check = primary.server().handOverCheck();
        assertThat(check.losses()).isEmpty();
        assertThat(Checked.run(primary.server(), ServerCheck.Mode.SEARCH).text()).isEmpty();
        String url = "jdbc:postgresql://127.0.0.11:%d/app".formatted(set.settings().port());
        try (Connection client = DriverManager.getConnection(url, "app", "secret")) {
            assertThat(check.transactions()).isEmpty();
            client.createStatement().execute("BEGIN; SELECT 'a password'");
            assertThat(check.transactions().getFirst().description())
                    .contains(" of app in app, open for ")
                    .endsWith("SELECT ...");
        }
        primary.query(
                "CREATE UNLOGGED TABLE public.filled AS SELECT 1; CREATE UNLOGGED TABLE public.unused ()");
        primary.query("ALTER ROLE app SET synchronous_commit = off");
        assertThat(Checked.run(primary.server(), ServerCheck.Mode.SEARCH).text())
                .contains("unlogged tables postgres.public.filled;", "the role app,")
                .doesNotContain("aplomb_");
        primary.query("SELECT pg_create_physical_replication_slot('archiver', true)");
        shell(primary, "mkdir ../archive");
        List<String> command =
                List.of(
                        primary.instance().installation().program("pg_receivewal"),
                        "--host=" + primary.data().getParent(),
                        "--port=" + set.settings().port(),
                        "--slot=archiver",
                        "--directory=" + primary.data().resolveSibling("archive"));
        Process reader = new ProcessBuilder(account.command(command)).start();
        try {
            String streams = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'";
            Polling.await("the reader", () -> primary.query(streams).equals("2"), reader::toString);
            Processes.signal(Math.toIntExact(reader.pid()), SIGSTOP);
            assertThat(String.join("\n", check.losses()))
                    .contains("postgres at localhost", "slots archiver;")
                    .doesNotContain("aplomb_");
            assertThat(check.volatileTables()).containsExactly("postgres.public.filled");

            primary.server().prepareHandOver();
            long startNs = System.nanoTime();
            Position end = primary.server().handOver(new Phase.SwitchingOver("n2", 5_000, false));

            assertThat(Duration.ofNanos(System.nanoTime() - startNs))
                    .isLessThan(Duration.ofSeconds(25));
            assertThat(replica.server().freeze().includes(end)).isTrue();
        } finally {
            reader.destroyForcibly().waitFor();
        }
    }
}
