package io.aplomb.databases.mysql.backup;

import io.aplomb.databases.mysql.Accounts;
import io.aplomb.databases.mysql.BinaryLogs;
import io.aplomb.databases.mysql.Installation;
import io.aplomb.databases.mysql.Instance;
import io.aplomb.databases.mysql.LogScanner;
import io.aplomb.databases.mysql.Rebuild;
import io.aplomb.databases.mysql.ScratchServer;
import io.aplomb.databases.mysql.Session;
import io.aplomb.databases.mysql.StorageEngines;
import io.aplomb.databases.server.Account;
import io.aplomb.databases.server.Environment;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.backup.BackupEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Backups of a MySQL server: a tar file of a local clone, and binary logs. Thread-safe.
 *
 * <p>Source: MySQL manual, "Cloning Data Locally" and "Point-in-Time (Incremental) Recovery".
 */
public final class MysqlBackups implements BackupEngine {
    /** The user that applies the log. It exists only during the recovery. */
    private static final String REPLAY_USER = Accounts.PREFIX + "restore";

    /** Prints the GTIDs that precede a log. Its arguments are mysqlbinlog and the file. */
    private static final String PREVIOUS_GTIDS =
            "\"$1\" --no-defaults \"$2\" | awk 'found && !/^# [0-9a-f]+-/ { exit } found { printf \"%s\", $2 } /Previous-GTIDs/ { found = 1 }'";

    private final Environment environment;
    private final Installation installation;
    private final Account account;
    private final Instance instance;

    private MysqlBackups(Environment environment, Installation installation) {
        this.environment = environment;
        this.installation = installation;
        this.account = installation.account();
        this.instance = new Instance(environment, installation);
    }

    /**
     * Locates the local server of a set.
     *
     * @throws IOException if it is not installed
     */
    public static BackupEngine open(Environment environment)
            throws IOException, InterruptedException {
        return new MysqlBackups(environment, Installation.find(environment));
    }

    @Override
    public SystemAccount account() {
        return account.system();
    }

    @Override
    public Path dataDirectory() {
        return installation.data();
    }

    @Override
    public long estimateBytes() {
        return Rebuild.estimateBytes(() -> instance.connect(Session.TIMEOUT));
    }

    @Override
    public long dumpSpaceBytes() throws IOException {
        try (Session session = instance.connect(Duration.ofMinutes(5))) {
            return session.row(
                            "SELECT SUM(file_size) AS bytes FROM information_schema.innodb_tablespaces")
                    .number("bytes");
        }
    }

    /**
     * Returns a backup that is made with the clone plugin. A clone has empty tables in place of
     * those of other storage engines, so these are refused.
     */
    @Override
    public Dump dump(Path work) throws IOException {
        Path copy = work.resolve("copy");
        try (Session session = instance.connect(Duration.ZERO)) {
            List<String> omitted =
                    session.column(
                            "SELECT CONCAT(table_schema, '.', table_name) FROM information_schema.tables WHERE engine IN ('MyISAM', 'ARCHIVE', 'CSV') AND table_schema <> 'mysql' LIMIT 5");
            if (!omitted.isEmpty()) {
                throw new IOException(
                        "a backup of MySQL has only InnoDB tables; convert "
                                + String.join(", ", omitted));
            }
            session.execute("CLONE LOCAL DATA DIRECTORY = " + Session.literal(copy.toString()));
        }
        List<String> command = List.of("tar", "--create", "--file=-", "--directory=" + copy, ".");
        return new Dump("base.tar", account.command(command), Map.of(), () -> {});
    }

    /**
     * Returns the binary log files that follow a position. A position is the set's identity and the
     * value of {@code gtid_executed}.
     */
    @Override
    public LogFiles log(String reader, String position) throws IOException {
        try (Session session = instance.connect(Duration.ofMinutes(1))) {
            long untilMs = System.currentTimeMillis();
            String prefix = environment.identity() + ":";
            String end = prefix + instance.dialect().applied(session).text();
            List<String> names = BinaryLogs.names(session);
            OptionalInt first =
                    position.startsWith(prefix)
                            ? resumption(session, names, position.substring(prefix.length()))
                            : OptionalInt.empty();
            return new LogFiles(
                    BinaryLogs.files(installation, names, first),
                    BinaryLogs.origin(environment, installation),
                    end,
                    untilMs,
                    first.isPresent());
        }
    }

    /**
     * Returns the index of the last file before which every transaction has been archived. The
     * header of a file may leave out the transactions that the server has received by a clone,
     * which count as purged.
     */
    private static OptionalInt resumption(Session session, List<String> names, String archived)
            throws IOException {
        for (int i = names.size() - 1; i >= 0; i--) {
            String previous =
                    session.row(
                                    "SHOW BINLOG EVENTS IN %s LIMIT 1, 1"
                                            .formatted(Session.literal(names.get(i))))
                            .get("Info");
            if (session.holds(
                    "GTID_SUBSET(CONCAT(%s, ',', @@global.gtid_purged), %s)"
                            .formatted(Session.literal(previous), Session.literal(archived)))) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }

    @Override
    public Set<String> lost(Set<String> positions) throws IOException {
        Set<String> lost = new HashSet<>();
        try (Session session = instance.connect(Duration.ofMinutes(1))) {
            for (String position : positions) {
                String gtids = position.substring(position.indexOf(':') + 1);
                if (!session.holds(
                        "GTID_SUBSET(%s, @@global.gtid_executed)"
                                .formatted(Session.literal(gtids)))) {
                    lost.add(position);
                }
            }
        }
        return lost;
    }

    @Override
    public void retainLog(Map<String, String> positionsByReader) {
        // Every member keeps max-retained-log of binary logs, whether or not they are archived.
    }

    @Override
    public List<String> unpack(Path data) {
        return account.command(List.of("tar", "--extract", "--file=-", "--directory=" + data));
    }

    @Override
    public Recovered recover(Path work, Path data, Replay replay)
            throws IOException, InterruptedException {
        String user = REPLAY_USER + "@localhost";
        List<String> options = new ArrayList<>(new StorageEngines(instance).options());
        options.addAll(restoredOptions());
        try (RestoredServer server = new RestoredServer(installation, work, data, options)) {
            try (Session session = server.connect()) {
                session.execute(
                        "CREATE USER IF NOT EXISTS %s IDENTIFIED WITH auth_socket AS %s"
                                .formatted(user, Session.literal(account.name())),
                        "GRANT ALL ON *.* TO %s WITH GRANT OPTION".formatted(user));
            }
            apply(server, replay);
            return server.finish("DROP USER " + user);
        }
    }

    private List<String> restoredOptions() {
        List<String> options = new ArrayList<>(instance.dialect().commonOptions());
        options.addAll(
                List.of(
                        "--gtid-mode=ON",
                        "--enforce-gtid-consistency=ON",
                        "--skip-replica-start",
                        "--super-read-only=OFF"));
        return options;
    }

    @Override
    public Sql sql() {
        return new SqlOperations(installation, instance, restoredOptions());
    }

    @Override
    public String makeStandalone(Path data) {
        return RestoredServer.instructions(
                new ScratchServer(installation, data), restoredOptions(), "mysql", "mysqladmin");
    }

    /**
     * Replays the binary log on a restored server. The server skips the transactions that it has.
     * The reader leaves out those that only a former primary had.
     */
    private void apply(RestoredServer server, Replay replay)
            throws IOException, InterruptedException {
        String end = replay.position().substring(replay.position().indexOf(':') + 1);
        List<BinlogReplay> whole =
                replay.files().stream()
                        .map(file ->
                                new BinlogReplay(
                                        file, LogScanner.MAGIC_BYTES, OptionalLong.empty()))
                        .toList();
        for (BinlogReplay part : BinlogReplay.until(whole, replay.targetMs())) {
            String reader = installation.program("mysqlbinlog");
            requireApplied(
                    server,
                    account.run("sh", "-c", PREVIOUS_GTIDS, "sh", reader, part.file().toString()),
                    end);
            server.apply(
                    part,
                    List.of(reader, "--no-defaults", "--include-gtids=" + end),
                    installation.program("mysql"),
                    REPLAY_USER);
        }
        if (replay.targetMs().isEmpty()) {
            requireApplied(server, end, end);
        }
    }

    /** Requires the server to have the transactions that are in both sets. */
    private static void requireApplied(RestoredServer server, String gtids, String end)
            throws IOException, InterruptedException {
        try (Session session = server.connect()) {
            String missing =
                    session.text(
                            "GTID_SUBTRACT(%1$s, CONCAT(@@global.gtid_executed, ',', GTID_SUBTRACT(%1$s, %2$s)))"
                                    .formatted(Session.literal(gtids), Session.literal(end)));
            if (!missing.isEmpty()) {
                throw new IOException(
                        "the archived log does not continue the backup; it lacks "
                                + missing.replace("\n", ""));
            }
        }
    }

    @Override
    public void stop() throws IOException, InterruptedException {
        instance.shutDown();
    }
}
