package io.aplomb.databases.valkey;

import io.aplomb.databases.server.Account;
import io.aplomb.databases.server.Environment;
import io.aplomb.databases.server.TemporaryServer;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.backup.BackupEngine;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.time.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Backups of a Valkey or Redis server: snapshots in the RDB format, and no log. Thread-safe. */
public final class ValkeyBackups implements BackupEngine, BackupEngine.Keys {
    /** The time for a replica to receive a change of all keys, and for each reply. */
    private static final Duration REPLICA_LIMIT = Duration.ofMinutes(1);

    private final Instance instance;
    private final Account account;

    private ValkeyBackups(Instance instance) {
        this.instance = instance;
        this.account = instance.installation().account();
    }

    /**
     * Locates the local server of a set.
     *
     * @throws IOException if it is not installed
     */
    public static BackupEngine open(Environment environment) throws IOException {
        return new ValkeyBackups(new Instance(environment));
    }

    @Override
    public SystemAccount account() {
        return account.system();
    }

    @Override
    public Path dataDirectory() {
        return instance.data().path();
    }

    @Override
    public Dump dump(Path work) throws IOException {
        List<String> command =
                List.of(
                        instance.installation().client().toString(),
                        "-s",
                        instance.socket().toString(),
                        "--user",
                        Instance.ADMINISTRATOR,
                        "--rdb",
                        "-");
        return new Dump(
                DataDirectory.SNAPSHOT,
                account.command(command),
                Map.of("REDISCLI_AUTH", instance.password()),
                () -> {});
    }

    @Override
    public LogFiles log(String reader, String position) throws IOException {
        throw new IOException("Valkey has no log to archive; use --archive-every off");
    }

    @Override
    public Set<String> lost(Set<String> positions) {
        return Set.of();
    }

    @Override
    public void retainLog(Map<String, String> positionsByReader) {}

    @Override
    public List<String> unpack(Path data) {
        return account.command(
                List.of(
                        "dd",
                        "bs=1M",
                        "status=none",
                        "of=" + data.resolve(DataDirectory.SNAPSHOT)));
    }

    /** Loads the snapshot, and converts it to the append-only file from which a member starts. */
    @Override
    public Recovered recover(Path work, Path data, Replay replay)
            throws IOException, InterruptedException {
        Path socket = work.resolve("socket");
        try (TemporaryServer server = new TemporaryServer(account, command(socket, data), work)) {
            Heartbeat heartbeat =
                    server.await(
                            () -> {
                                try (ValkeyConnection connection = connect(socket)) {
                                    return Heartbeat.read(connection);
                                }
                            },
                            _ -> false);
            Info info = writeLog(socket);
            account.run(
                    instance.installation().client().toString(),
                    "-s",
                    socket.toString(),
                    "SHUTDOWN",
                    "NOSAVE");
            server.awaitShutdown();
            long databases =
                    IntStream.range(0, ValkeyConnection.OWN_DATABASE)
                            .filter(number -> info.fields().containsKey("db" + number))
                            .count();
            return new Recovered(databases, heartbeat.atMs());
        }
    }

    private List<String> command(Path socket, Path data) {
        return List.of(
                instance.installation().server().toString(),
                "--port",
                "0",
                "--unixsocket",
                socket.toString(),
                "--unixsocketperm",
                "700",
                "--dir",
                data.toString(),
                "--databases",
                Integer.toString(ValkeyConnection.OWN_DATABASE + 1));
    }

    @Override
    public Keys keys() {
        return this;
    }

    @Override
    public void clear() throws IOException {
        try (ValkeyConnection primary = connectToPrimary()) {
            new KeyTransfer(primary).clear();
            awaitReplica(primary);
        }
    }

    @Override
    public void replace(Path work, Path data) throws IOException, InterruptedException {
        Path socket = work.resolve("socket");
        try (TemporaryServer server = new TemporaryServer(account, command(socket, data), work);
                ValkeyConnection copy = server.await(() -> connectOnceLoaded(socket), _ -> false);
                ValkeyConnection primary = connectToPrimary()) {
            new KeyTransfer(copy).copyTo(primary);
            awaitReplica(primary);
        }
    }

    private static ValkeyConnection connectOnceLoaded(Path socket) throws IOException {
        try (ValkeyConnection probe = connect(socket)) {
            Heartbeat _ = Heartbeat.read(probe);
        }
        return connect(socket);
    }

    private ValkeyConnection connectToPrimary() throws IOException {
        return ValkeyConnection.open(
                instance.socket(),
                Instance.ADMINISTRATOR,
                instance.password(),
                REPLICA_LIMIT.multipliedBy(2));
    }

    /** A failover would otherwise bring the former keys back. */
    private void awaitReplica(ValkeyConnection primary) throws IOException {
        long replicas = instance.info().number("connected_slaves");
        if (replicas > 0
                && primary.call("WAIT", replicas, REPLICA_LIMIT.toMillis()).equals(List.of("0"))) {
            throw new IOException("no replica has received the change of the keys");
        }
    }

    private static ValkeyConnection connect(Path socket) throws IOException {
        return ValkeyConnection.open(socket, Instance.APPLICATION, "", Duration.ofMinutes(1));
    }

    private static Info writeLog(Path socket) throws IOException, InterruptedException {
        try (ValkeyConnection connection = connect(socket)) {
            connection.call("CONFIG", "SET", "appendonly", "yes");
            Poll poll = new Poll(SystemPrograms.LONG_LIMIT);
            Info info = connection.info();
            while (info.isRewriting() && !info.failsToPersist() && poll.pause()) {
                info = connection.info();
            }
            if (info.isRewriting() || info.failsToPersist()) {
                throw new IOException("the server on the restored data cannot write its files");
            }
            return info;
        }
    }

    @Override
    public String makeStandalone(Path data) {
        return "to read it, run as %s: %s --dir %s --databases %d --port 0 --unixsocket %3$s/socket"
                .formatted(
                        account.name(),
                        instance.installation().server(),
                        data,
                        ValkeyConnection.OWN_DATABASE + 1);
    }

    @Override
    public void stop() throws IOException, InterruptedException {
        instance.stop();
    }
}
