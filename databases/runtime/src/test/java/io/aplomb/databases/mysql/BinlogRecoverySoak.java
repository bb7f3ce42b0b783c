package io.aplomb.databases.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.databases.failover.Quorum;
import io.aplomb.databases.failover.Step;
import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.Position;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.Settings;
import io.aplomb.databases.mysql.backup.MariadbBackups;
import io.aplomb.databases.mysql.backup.MysqlBackups;
import io.aplomb.host.backup.BackupEngine;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups and recoveries of real servers, without a cluster or a repository. */
@SystemTest
final class BinlogRecoverySoak {
    private final AtomicReference<ReplicaSet> set = new AtomicReference<>();
    private final List<TestNode> nodes = new ArrayList<>();

    @AfterEach
    void killServers() throws Exception {
        for (TestNode each : nodes) {
            each.kill();
            each.server().close();
        }
    }

    @Test
    void mariadb_isRecoveredAcrossAFailover(@TempDir Path directory) throws Exception {
        RequiredTool.path("mariadb-backup");
        start(directory, new Settings("db", Engine.MARIADB, Map.of()));
        String archived = recoverAcrossAFailover(directory);

        execute(nodes.getLast(), "RESET MASTER", "SET GLOBAL gtid_binlog_state = '0-1-1000'");
        assertThat(open(nodes.getLast()).log("job", archived).continues()).isFalse();
    }

    @Test
    void mysql_isRecoveredAcrossAFailover(@TempDir Path directory) throws Exception {
        start(directory, new MysqlServerSoak().settings());
        String archived = recoverAcrossAFailover(directory);

        TestNode primary = nodes.getLast();
        execute(primary, "CREATE TABLE app.old (id INT) ENGINE = MyISAM", "FLUSH BINARY LOGS");
        try (Session session = primary.administrator()) {
            session.execute(
                    "PURGE BINARY LOGS TO " + Session.literal(BinaryLogs.names(session).getLast()));
        }
        assertThat(open(primary).log("job", archived).continues()).isFalse();
        assertThatThrownBy(() -> open(primary).dump(directory.resolve("unused")))
                .hasMessageContaining("app.old");
    }

    private static BackupEngine open(TestNode node) throws Exception {
        return node.settings().engine() == Engine.MYSQL
                ? MysqlBackups.open(node)
                : MariadbBackups.open(node);
    }

    /** Returns the position of the archived log. */
    private String recoverAcrossAFailover(Path directory) throws Exception {
        TestNode first = nodes.getFirst();
        TestNode second = nodes.getLast();
        BackupEngine engine = open(first);
        String beginning = engine.log("job", "").position();
        Path dump = directory.resolve("dump");
        try (BackupEngine.Dump program = engine.dump(own(engine, directory.resolve("dump-work")))) {
            run(new ProcessBuilder(program.command()).redirectOutput(dump.toFile()));
        }
        execute(first, "CREATE DATABASE replicated", "INSERT INTO app.t VALUES (1)");
        Polling.await("the replica has the row", () -> hasRow(second), () -> "");
        Position floor = second.server().freeze();
        execute(first, "CREATE DATABASE lost");
        BackupEngine.LogFiles old = engine.log("job", beginning);
        first.kill();
        second.server().promote(2, Quorum.NONE, floor);
        execute(
                second,
                "CREATE DATABASE promoted",
                "FLUSH BINARY LOGS",
                "INSERT INTO app.t VALUES (2)");
        long targetMs = (System.currentTimeMillis() / 1000 + 3) * 1000;
        // The heartbeats show that this transaction precedes the target, whatever time it claims.
        execute(second, "SET TIMESTAMP = " + (targetMs / 1000 + 3600), "CREATE DATABASE postdated");
        for (long beforeS : List.of(2L, 1L)) {
            execute(
                    second,
                    "SET TIMESTAMP = " + (targetMs / 1000 - beforeS),
                    "UPDATE aplomb.heartbeat SET beats = beats + 1");
        }
        Polling.await(
                "the next second", () -> System.currentTimeMillis() > targetMs + 100, () -> "");
        // A lagging replica writes old times into a new file, and so does a slow statement.
        String earlier = "SET TIMESTAMP = " + (targetMs / 1000 - 1);
        execute(second, "FLUSH BINARY LOGS", earlier, "CREATE DATABASE lagging");
        execute(
                second,
                "CREATE DATABASE late",
                earlier,
                "FLUSH BINARY LOGS",
                "CREATE DATABASE slow",
                "UPDATE aplomb.heartbeat SET beats = beats + 1");
        BackupEngine.LogFiles recent = open(second).log("job", old.position());
        assertThat(List.of(old, recent)).allMatch(BackupEngine.LogFiles::continues);
        assertThat(open(second).lost(Set.of(beginning, old.position(), recent.position())))
                .containsExactly(old.position());
        List<Path> files = Stream.concat(old.files().stream(), recent.files().stream()).toList();
        assertRecovery(
                engine,
                directory,
                new BackupEngine.Replay(files, recent.position(), OptionalLong.of(targetMs)));
        return recent.position();
    }

    private static Path own(BackupEngine engine, Path directory) throws Exception {
        engine.account().createDirectory(directory, "rwx------");
        return directory;
    }

    private static void assertRecovery(
            BackupEngine engine, Path directory, BackupEngine.Replay replay) throws Exception {

        Path work = own(engine, directory.resolve("work"));
        Path data = own(engine, work.resolve("data"));
        run(
                new ProcessBuilder(engine.unpack(data))
                        .redirectInput(directory.resolve("dump").toFile()));
        BackupEngine.Replay incomplete =
                new BackupEngine.Replay(
                        List.of(replay.files().getLast()), replay.position(), OptionalLong.empty());
        assertThatThrownBy(() -> engine.recover(work, data, incomplete))
                .hasMessageContaining("does not continue");
        BackupEngine.Recovered recovered = engine.recover(work, data, replay);

        assertThat(recovered.databases()).isEqualTo(5);
        assertThat(
                        Stream.of(
                                        "replicated",
                                        "lost",
                                        "promoted",
                                        "postdated",
                                        "lagging",
                                        "late",
                                        "slow")
                                .filter(name -> Files.exists(data.resolve(name))))
                .containsExactly("replicated", "promoted", "postdated", "lagging");
        if (engine instanceof MariadbBackups) {
            followInstructions(engine.makeStandalone(data), directory);
        }
    }

    /** MySQL's programs are not on the search path of the tests. */
    private static void followInstructions(String text, Path directory) throws Exception {
        List<String> commands = text.lines().map(line -> line.split(": ", 2)[1]).toList();
        String script =
                """
                exec >instructions.log; %s
                trap 'kill $! 2>/dev/null || true' EXIT
                for i in $(seq 300); do %s && break; sleep 0.2; done
                %s; wait $!
                """
                        .formatted(
                                commands.get(0),
                                commands.get(1)
                                        .replace("DATABASE", "app -e 'SELECT * FROM t' >rows"),
                                commands.get(2));
        run(new ProcessBuilder("sh", "-ec", script).directory(directory.toFile()));
        assertThat(Files.readAllLines(directory.resolve("rows"))).contains("1", "2");
    }

    private void start(Path directory, Settings engine) throws Exception {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Settings settings =
                engine.with(Option.LISTEN, "cluster")
                        .with(Option.PORT, Integer.toString(Ports.free()))
                        .with(Option.DATA_DIRECTORY, directory + "/{node}")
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
        ReplicaSet created = ReplicaSet.create(settings, "n1", members);
        set.set(created);
        for (Member each : members) {
            nodes.add(new TestNode(each.node(), set, directory));
        }
        set.set(created.withIdentity(nodes.getFirst().server().initialize()));
        nodes.getFirst().server().promote(1, Quorum.NONE, Position.START);
        execute(nodes.getFirst(), "CREATE TABLE app.t (id INT PRIMARY KEY)");
        nodes.getLast().server().follow(new Step.Follow("n1", 1, false, Member.Request.NONE));
    }

    private static boolean hasRow(TestNode node) throws IOException {
        try (Session session = node.administrator()) {
            return session.holds("SELECT COUNT(*) FROM app.t");
        }
    }

    private static void execute(TestNode node, String... statements) throws IOException {
        try (Session session = node.administrator()) {
            session.execute(statements);
        }
    }

    private static void run(ProcessBuilder program) throws Exception {
        Process process = program.start();
        String errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(errors).isZero();
    }
}
