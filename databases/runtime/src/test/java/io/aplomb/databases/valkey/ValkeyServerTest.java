package io.aplomb.databases.valkey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aplomb.api.platform.ServerProblem.Effect;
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
import io.aplomb.databases.model.Verification;
import io.aplomb.databases.postgresql.LoopbackNode;
import io.aplomb.databases.server.Checked;
import io.aplomb.databases.server.Contents;
import io.aplomb.databases.server.DatabaseServer;
import io.aplomb.databases.server.Environment;
import io.aplomb.databases.server.PasswordChange;
import io.aplomb.databases.server.RecoveredCopy;
import io.aplomb.databases.server.ServerCheck;
import io.aplomb.databases.verify.Comparisons;
import io.aplomb.host.backup.BackupEngine;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.time.Poll;
import io.aplomb.testkit.Executables;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the engine on real servers of each product, with n1 as the primary of n2. */
@SystemTest
@ParameterizedClass
@ValueSource(
        strings = {"/usr/bin/redis-server", "/var/cache/aplomb-tests/valkey/bin/valkey-server"})
final class ValkeyServerTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final Path program;
    private final Map<String, String> secrets =
            new ConcurrentHashMap<>(Map.of("app", "first", "db-db-replication", "other"));
    private final Map<String, Environment> nodes = new HashMap<>();
    private volatile ReplicaSet set;
    private Path directory;
    private DatabaseServer first;
    private DatabaseServer second;
    private DatabaseServer third;

    ValkeyServerTest(String program) {
        this.program = Path.of(program);
    }

    @BeforeEach
    void start(@TempDir Path temporary) throws Exception {
        RequiredPrivileges.root();
        // Debian 12 has no Valkey, so only Redis is required.
        RequiredTool.path("redis-server");
        assumeTrue(Files.exists(program), program + " is not installed");
        directory =
                Files.setPosixFilePermissions(
                        temporary, PosixFilePermissions.fromString("rwxr-xr-x"));
        Settings settings =
                new Settings("db", Engine.VALKEY, Map.of())
                        .with(Option.LISTEN, "cluster")
                        .with(Option.PORT, Integer.toString(Ports.free()))
                        .with(Option.PROGRAM_DIRECTORY, String.valueOf(program.getParent()))
                        .with(Option.DATA_DIRECTORY, directory + "/{node}")
                        .with(Option.PASSWORD_SECRET, "app");
        set = ReplicaSet.create(settings, "n1", List.of());
        first = open("n1");
        second = open("n2");
        third = open("n3");
        assertThat(first.inspect().errors()).isEmpty();
        set = set.withIdentity(first.initialize());
        promote(first, "n2");
        follow(second, "n1");
        call("n1", "SET", "kept", "yes");
        assertThat(first.awaitReplication(LIMIT)).isTrue();
    }

    @AfterEach
    void kill() throws Exception {
        for (Environment node : nodes.values()) {
            ValkeyServer.open(node).kill();
        }
    }

    private DatabaseServer open(String name) throws IOException {
        Environment node =
                new LoopbackNode(name, directory, () -> set) {
                    @Override
                    public String secret(String secret) {
                        return secrets.getOrDefault(secret, secrets.getOrDefault("app", ""));
                    }
                };
        nodes.put(name, node);
        return ValkeyServer.open(node);
    }

    private Environment node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    private static void promote(DatabaseServer server, String voter) throws Exception {
        server.promote(1, new Quorum(Set.of(voter), true), Position.START);
    }

    private static void follow(DatabaseServer server, String primary) throws Exception {
        server.follow(new Step.Follow(primary, 1, true, Member.Request.NONE));
    }

    private ValkeyConnection connect(String name, String password) throws IOException {
        return ValkeyConnection.open(
                new Instance(node(name)).address(name), "default", password, LIMIT);
    }

    private List<String> call(String name, Object... command) throws IOException {
        try (ValkeyConnection client = connect(name, "first")) {
            return client.call(command);
        }
    }

    private Info info(String name) throws IOException {
        return new Instance(node(name)).info();
    }

    private Position handOver() throws Exception {
        return first.handOver(new Phase.SwitchingOver("n2", 0, false));
    }

    private int countUntilClosed() {
        int acknowledged = 0;
        try (ValkeyConnection client = connect("n1", "first")) {
            for (; acknowledged < 10_000_000; acknowledged++) {
                client.call("INCR", "count");
            }
        } catch (IOException closed) {
            assertThat(closed).isInstanceOfAny(EOFException.class, SocketException.class);
        }
        return acknowledged;
    }

    @Test
    void keyTransfer_replacesAllKeys_withTheirTimesToLive_andValuesOfAnySize() throws Exception {
        call("n1", "EVAL", "for i = 1, 500 do redis.call('SET', 'key' .. i, i) end", 0);
        call("n1", "SET", "expiring", "soon", "EX", 1000);
        call("n1", "SETRANGE", "large", 9 << 20, "end");
        call(
                "n1",
                "FUNCTION",
                "LOAD",
                "#!lua name=own\nredis.register_function('seven', function() return 7 end)");
        List<String> count = call("n1", "DBSIZE");
        ByteArrayOutputStream stream = new ByteArrayOutputStream();
        try (ValkeyConnection server = connect("n1", "first")) {
            server.call("SELECT", 3);
            server.call("RPUSH", "tâches", "one", "two");
            new KeyTransfer(server).send(stream);
            new KeyTransfer(server).clear();
            assertThat(call("n1", "DBSIZE")).containsExactly("0");
            call("n1", "SET", "former", "value");
            call("n1", "FUNCTION", "FLUSH");
            new KeyTransfer(server).receive(new ByteArrayInputStream(stream.toByteArray()));
        }

        assertThat(call("n1", "DBSIZE")).isEqualTo(count);
        assertThat(call("n1", "FCALL", "seven", 0)).containsExactly("7");
        assertThat(call("n1", "GETRANGE", "large", -3, -1)).containsExactly("end");
        assertThat(call("n1", "TTL", "key500")).containsExactly("-1");
        assertThat(Long.parseLong(call("n1", "TTL", "expiring").getFirst())).isBetween(1L, 1000L);
        try (ValkeyConnection server = connect("n1", "first")) {
            server.call("SELECT", 3);
            assertThat(server.call("LRANGE", "tâches", 0, -1)).containsExactly("one", "two");
            assertThatThrownBy(() ->
                            new KeyTransfer(server)
                                    .receive(
                                            new ByteArrayInputStream(
                                                    stream.toByteArray(), 0, stream.size() - 1)))
                    .isInstanceOf(EOFException.class);
        }
    }

    @Test
    void keysThatAreSetAside_returnThroughTheirCommands() throws Exception {
        ByteArrayOutputStream commands = new ByteArrayOutputStream();
        try (ValkeyConnection server = connect("n1", "first")) {
            new KeyTransfer(server).clear();
            server.call("SELECT", 3);
            server.call("RPUSH", "tâches", "one", "two");
            server.call("SET", "expiring", "value", "EX", 1000);
            assertThat(new KeyTransfer(server).writeCommands(commands)).isEqualTo(2);
            new KeyTransfer(server).clear();
            assertThat(new KeyTransfer(server).writeCommands(OutputStream.nullOutputStream()))
                    .isZero();
        }

        try (ValkeyConnection server = connect("n1", "first")) {
            server.useBytes();
            InputStream in = new ByteArrayInputStream(commands.toByteArray());
            while (in.available() > 0) {
                assertThat(server.call(readCommand(in))).containsExactly("OK");
            }
        }
        try (ValkeyConnection server = connect("n1", "first")) {
            server.call("SELECT", 3);
            assertThat(server.call("LRANGE", "tâches", 0, -1)).containsExactly("one", "two");
            assertThat(Long.parseLong(server.call("TTL", "expiring").getFirst()))
                    .isBetween(1L, 1000L);
        }
    }

    private static Object[] readCommand(InputStream in) throws IOException {
        Object[] arguments = new Object[readLength(in, '*')];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] =
                    new String(in.readNBytes(readLength(in, '$')), StandardCharsets.ISO_8859_1);
            assertThat(in.readNBytes(2)).containsExactly('\r', '\n');
        }
        return arguments;
    }

    private static int readLength(InputStream in, char type) throws IOException {
        assertThat((char) in.read()).isEqualTo(type);
        StringBuilder digits = new StringBuilder();
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            digits.append((char) next);
        }
        return Integer.parseInt(digits.toString().strip());
    }

    @Test
    void switchover_underWrites_losesNoneAndClosesWaitingClients() throws Exception {
        try (ValkeyConnection subscriber = connect("n1", "first");
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            subscriber.call("SUBSCRIBE", "news");
            Future<?> blocked = threads.submit(() -> call("n1", "BRPOP", "queue", 0));
            Future<Integer> writes = threads.submit(this::countUntilClosed);
            assertThat(
                            new Poll(LIMIT)
                                    .until(() ->
                                            first.activity().active() == 1
                                                    && !call("n1", "GET", "count").isEmpty()))
                    .isTrue();

            Position end = handOver();

            assertThat(second.freeze().includes(end)).isTrue();
            promote(second, "n1");
            assertThat(call("n2", "GET", "count")).containsExactly(writes.get().toString());
            assertThatThrownBy(blocked::get).hasCauseInstanceOf(EOFException.class);
            assertThatThrownBy(subscriber::reply).isInstanceOf(EOFException.class);
        }
        assertThatThrownBy(() -> call("n1", "INCR", "count")).hasMessageContaining("READONLY");
        follow(first, "n2");
        assertThat(second.awaitReplication(LIMIT)).isTrue();
        assertThat(info("n2").number("sync_full")).isZero();
    }

    @Test
    void verification_duringWrites_findsOnlyTheKeysThatWereChanged() throws Exception {
        List<List<Object>> changes =
                List.of(
                        List.of("SETRANGE", "string", 20_000, "x"),
                        List.of("HSET", "hash", 150, "other"),
                        List.of("SREM", "set", 150),
                        List.of("LSET", "list", 150, "other"),
                        List.of("ZADD", "zset", 150.5, 150),
                        List.of("XDEL", "stream", "150-0"),
                        List.of("PERSIST", "\u00ff expiring"),
                        List.of("DEL", "string"),
                        List.of("SET", "surplus", 1));
        try (ValkeyConnection client = connect("n1", "first");
                ValkeyConnection copy = new Instance(node("n2")).connect()) {
            client.useBytes();
            copy.useBytes();
            for (int database = changes.size(); database >= 0; database--) {
                client.call("SELECT", database);
                client.call("SET", "\u00ff expiring", "\u00fe", "EX", 3600);
                client.call(
                        "EVAL",
                        """
                        for i = 1, 200 do
                          redis.call('APPEND', 'string', string.rep('s', 150)); redis.call('HSET', 'hash', i, i)
                          redis.call('SADD', 'set', i); redis.call('RPUSH', 'list', i)
                          redis.call('ZADD', 'zset', i + 0.1, i); redis.call('XADD', 'stream', i, 'f', i)
                        end
                        """,
                        0);
            }
            client.call("PFADD", "visitors", "a");
            assertThat(first.awaitReplication(LIMIT)).isTrue();
            copy.call("PFCOUNT", "visitors");
            copy.call("CONFIG", "SET", "replica-read-only", "no");
            for (int i = 0; i < changes.size(); i++) {
                copy.call("SELECT", i + 1);
                copy.call(changes.get(i).toArray());
            }
            Comparisons.duringWrites(
                    count -> {
                        client.call("INCR", "count");
                        client.call("SET", "lock", 1);
                        client.call("SET", "brief" + count % 50, 1, "PX", 5);
                        client.call("DEL", "lock");
                    },
                    () ->
                            assertThat(
                                            Comparisons.compare(first::contents, second::contents)
                                                    .findings())
                                    .allMatch(Verification.Finding::isFault)
                                    .map(Verification.Finding::table)
                                    .containsExactly(
                                            "db1", "db2", "db3", "db4", "db5", "db6", "db7", "db8",
                                            "db9"));
        }
        try (Contents contents = first.contents()) {
            contents.hold("db0", "k61", 0);
            call("n1", "SET", "a", 1);
            call("n1", "DEL", "a");
            assertThat(contents.release()).isFalse();
        }
    }

    @Test
    void replicaBuffer_hasNoLimitInTime() throws Exception {
        Checked.run(first, ServerCheck.Mode.UPKEEP);

        try (ValkeyConnection connection = new Instance(node("n1")).connect()) {
            assertThat(connection.call("CONFIG", "GET", "client-output-buffer-limit").getLast())
                    .contains(" 268435456 0 0");
        }
    }

    @Test
    void switchover_toAStoppedReplica_leavesThePrimaryWritable() throws Exception {
        second.stop();

        assertThatThrownBy(this::handOver).isInstanceOf(IOException.class);

        assertThat(call("n1", "INCR", "count")).containsExactly("1");
        assertThat(first.probe(LIMIT, Duration.ofMillis(50))).isEqualTo(Health.UNACKNOWLEDGED);
        assertThat(first.probeWaitMs()).isGreaterThanOrEqualTo(49);
    }

    @Test
    void primary_thatReturnsEmpty_neverErasesItsReplica() throws Exception {
        first.kill();
        SystemPrograms.run("rm", "-r", directory + "/n1/appendonlydir");

        assertThatThrownBy(() -> promote(first, "n2")).hasMessageContaining("does not hold");
        assertThatThrownBy(first::freeze).hasMessageContaining("does not hold");
        Instance empty = new Instance(node("n1"));
        empty.data().clear();
        empty.start();
        assertThat(
                        new Poll(LIMIT)
                                .until(() ->
                                        info("n1").fields().containsKey("errorstat_NOMASTERLINK")))
                .isTrue();
        assertThatThrownBy(() -> promote(first, "n2")).hasMessageContaining("does not hold");

        promote(second, "n1");
        follow(first, "n2");
        assertThat(call("n1", "GET", "kept")).containsExactly("yes");
    }

    @Test
    void positions_orderTheReplicas_alsoAfterARestartOrFlushall() throws Exception {
        follow(third, "n1");
        Position behind = third.freeze();
        try (ValkeyConnection client = connect("n1", "first")) {
            client.call("SET", "later", "yes");
            client.call("WAIT", 1, 0);
        }
        assertThat(behind.includes(second.freeze())).isFalse();

        follow(second, "n1");
        assertThat(first.probe(LIMIT, LIMIT)).isEqualTo(Health.ALIVE);
        second.kill();
        assertThat(behind.includes(second.freeze())).isFalse();

        promote(second, "n3");
        call("n2", "FLUSHALL");
        follow(third, "n2");
        assertThat(third.freeze().includes(Position.START)).isFalse();

        follow(third, "n2");
        assertThat(
                        ((Observation.Replica) third.observe())
                                .problems()
                                .has(Effect.PREVENTS_PROMOTION))
                .isTrue();
        assertThat(second.probe(LIMIT, LIMIT)).isEqualTo(Health.ALIVE);
        Position seen = ((Observation.Replica) third.observe()).received();
        try (ValkeyConnection client = connect("n2", "first")) {
            client.call("FLUSHALL");
            client.call("WAIT", 1, 0);
        }
        assertThat(seen.includes(Position.START)).isTrue();
        assertThat(third.freeze().includes(seen)).isTrue();
    }

    @Test
    void formerPrimary_savesItsLostWrites_andADamagedReplicaIsCopiedAgain() throws Exception {
        second.freeze();
        call("n1", "SET", "unreplicated", "yes");
        open("n1").kill(); // as a restarted daemon does
        promote(second, "n1");
        follow(first, "n2");
        assertThat(call("n1", "MGET", "kept", "unreplicated")).containsExactly("yes");
        SystemPrograms.run("grep", "-rq", "unreplicated", directory + "/n1/appendonlydir.former");

        first.kill();
        SystemPrograms.run(
                "sh",
                "-c",
                "truncate -s +512 \"$0\"/n1/appendonlydir/*.incr.aof",
                directory.toString());
        follow(first, "n2");
        assertThat(call("n1", "GET", "kept")).containsExactly("yes");
    }

    @Test
    void lineThatAScriptHasLogged_doesNotMakeAReplicaDiscardItsData() throws Exception {
        Path programs = Files.createDirectory(directory.resolve("bin"));
        // The server exits without a message, as if the kernel had killed it.
        Executables.make(
                Files.writeString(programs.resolve(program.getFileName()), "#!/bin/sh\nexit 1\n"));
        call("n2", "EVAL", "redis.log(redis.LOG_WARNING, 'use redis-check-aof')", 0);
        second.kill();
        set = set.with(set.settings().with(Option.PROGRAM_DIRECTORY, programs.toString()));

        assertThatThrownBy(() -> follow(open("n2"), "n1")).hasMessageContaining("does not start");

        assertThat(directory.resolve("n2/appendonlydir")).isNotEmptyDirectory();
    }

    @Test
    void application_cannotAdminister_andHasTwoPasswordsOnlyDuringAChange() throws Exception {
        for (String command :
                List.of("REPLICAOF NO ONE", "CONFIG GET masterauth", "SHUTDOWN", "ACL LIST")) {
            assertThatThrownBy(() -> call("n2", (Object[]) command.split(" ")))
                    .hasMessageContaining("NOPERM");
        }
        OwnedDatabase owner = OwnedDatabase.of(set.settings()).orElseThrow();
        first.changePassword(
                new PasswordChange(owner, PasswordChange.Stage.CHANGE, "first", "next"));
        Checked.run(first, ServerCheck.Mode.REPAIR);
        secrets.putAll(Map.of("app", "next", "app.old", "first"));
        Checked.run(second, ServerCheck.Mode.REPAIR);
        for (String name : List.of("n1", "n2")) {
            connect(name, "first").close();
            connect(name, "next").close();
        }

        secrets.remove("app.old");
        Checked.run(second, ServerCheck.Mode.REPAIR);
        assertThatThrownBy(() -> connect("n2", "first")).hasMessageContaining("WRONGPASS");
    }

    @Test
    void directoryOfAnotherOwner_isReported_whileTheServerIsStillWatched() throws Exception {
        Path data = directory.resolve("n1");
        Object owner = Files.getAttribute(data, "unix:uid");
        assertThat(first.observe()).isInstanceOf(Observation.Primary.class);
        try (ValkeyConnection administrator =
                new Instance(Objects.requireNonNull(nodes.get("n1"))).connectSeparately()) {
            Files.setAttribute(data, "unix:uid", 0);
            assertThatThrownBy(() -> administrator.call("BGREWRITEAOF"))
                    .isInstanceOf(IOException.class);

            assertThat(((Observation.Primary) first.observe()).problems().text())
                    .contains("cannot rewrite");
            assertThat(first.checkAccess(OwnedDatabase.of(set.settings()).orElseThrow())).isEmpty();
        } finally {
            Files.setAttribute(data, "unix:uid", owner);
        }
    }

    @Test
    void fullServer_evictsNothing_reportsIt_andStillSwitchesOver() throws Exception {
        call("n1", "SETRANGE", "large", 8 << 20, "x");
        set = set.with(set.settings().withParameters(Map.of("maxmemory", "4mb")));
        first.reconfigure();

        assertThatThrownBy(() -> call("n1", "SET", "more", "x")).hasMessageContaining("OOM");
        assertThat(((Observation.Primary) first.observe()).problems().text()).contains("maxmemory");
        Position end = handOver();
        assertThat(second.freeze().includes(end)).isTrue();
        promote(second, "n1");
        assertThat(call("n2", "DBSIZE")).containsExactly("2");
        assertThat(info("n1").number("maxmemory")).isEqualTo(4 << 20);
        assertThat(Path.of("/proc/%d/oom_score_adj".formatted(info("n2").number("process_id"))))
                .hasContent("900");
    }

    @Test
    void server_atMaxclients_isStillObservedAndProbed_andMakesRoom() throws Exception {
        assertThat(((Observation.Primary) first.observe()).problems().text()).isEmpty();
        List<ValkeyConnection> leaked = new ArrayList<>();
        try (ValkeyConnection administrator = new Instance(node("n1")).connect()) {
            administrator.call("CONFIG", "SET", "maxclients", 30);
            assertThatThrownBy(
                            () -> {
                                for (int i = 0; i < 30; i++) {
                                    leaked.add(connect("n1", "first"));
                                }
                            })
                    .isInstanceOf(IOException.class);
            // The server is now beyond the limit, so no connection that closes makes room.
            administrator.call("CONFIG", "SET", "maxclients", 10);
            assertThat(((Observation.Primary) first.observe()).problems().text())
                    .contains("maxclients");
            second.stop();
            assertThat(first.probe(LIMIT, Duration.ofMillis(50))).isEqualTo(Health.UNACKNOWLEDGED);

            administrator.call("CONFIG", "SET", "maxclients", 28);
            Polling.await(
                    "the idle connections",
                    () -> ((ValkeyServer) first).makeRoomForReplica() > 0,
                    () -> "");
            connect("n1", "first").close();
            assertThat(((ValkeyServer) first).makeRoomForReplica()).as("below the limit").isZero();
        } finally {
            for (ValkeyConnection each : leaked) {
                each.close();
            }
        }
    }

    @Test
    void primary_withATornLog_repairsIt_butNotDamageBeforeLaterWrites() throws Exception {
        first.stop();
        String zeros = "truncate -s +512 \"$0\"/n1/appendonlydir/*.incr.aof";
        SystemPrograms.run("sh", "-c", zeros, directory.toString());
        promote(first, "n2");
        assertThat(call("n1", "GET", "kept")).containsExactly("yes");
        assertThat(directory.resolve("n1/appendonly.damaged")).isNotEmptyFile();

        first.stop();
        String middle =
                "f=$(echo \"$0\"/n1/appendonlydir/*.incr.aof); cp $f $0/log; %s; cat $0/log $0/log >>$f"
                        .formatted(zeros);
        SystemPrograms.run("sh", "-c", middle, directory.toString());
        assertThatThrownBy(() -> promote(first, "n2"))
                .hasMessageContaining("damaged before its end");
    }

    @Test
    void endlessScript_countsAsAHang() throws Exception {
        try (ValkeyConnection administrator =
                new Instance(node("n1")).connect(Duration.ofSeconds(1))) {
            administrator.call("CONFIG", "SET", "busy-reply-threshold", 10);
            assertThatThrownBy(() -> administrator.call("EVAL", "while true do end", 0))
                    .isInstanceOf(SocketTimeoutException.class);
        }

        assertThat(first.probe(LIMIT, LIMIT)).isEqualTo(Health.UNRESPONSIVE);
    }

    @Test
    void keys_areClearedAndReplacedOnThePrimaryAndTheReplica() throws Exception {
        BackupEngine engine = ValkeyBackups.open(node("n1"));
        Path work = RecoveredCopy.of(engine, directory.resolve("work")).work();

        engine.keys().clear();
        assertThat(call("n2", "DBSIZE")).containsExactly("0");

        call("n1", "SET", "later", "yes");
        engine.keys().replace(work, work.resolve("data"));
        assertThat(call("n2", "KEYS", "*")).containsExactly("kept");
    }

    @Test
    void backup_isRestoredAsThePrimaryOfANewSet() throws Exception {
        BackupEngine target = ValkeyBackups.open(node("n3"));
        Path work = directory.resolve("work");
        target.account().createDirectory(work, "rwx------");
        target.account().createDirectory(target.dataDirectory(), "rwx------");
        BackupEngine.Dump dump = ValkeyBackups.open(node("n1")).dump(work);
        ProcessBuilder source = new ProcessBuilder(dump.command());
        source.environment().putAll(dump.environment());
        for (Process process :
                ProcessBuilder.startPipeline(
                        List.of(
                                source,
                                new ProcessBuilder(target.unpack(target.dataDirectory()))))) {
            assertThat(process.waitFor()).isZero();
        }

        BackupEngine.Recovered recovered =
                target.recover(
                        work,
                        target.dataDirectory(),
                        new BackupEngine.Replay(List.of(), "", OptionalLong.empty()));

        assertThat(recovered.databases()).isOne();
        assertThat(recovered.lastWriteMs()).isPositive();
        set = set.withIdentity(third.initialize());
        promote(third, "n2");
        assertThat(call("n3", "GET", "kept")).containsExactly("yes");
        assertThatThrownBy(() -> follow(second, "n3")).hasMessageContaining("does not hold");
    }
}
