package io.aplomb.databases.mysql.backup;

import io.aplomb.databases.mysql.BinaryLogs;
import io.aplomb.databases.mysql.Gtid;
import io.aplomb.databases.mysql.Installation;
import io.aplomb.databases.mysql.Instance;
import io.aplomb.databases.mysql.MariadbBackupTool;
import io.aplomb.databases.mysql.Rebuild;
import io.aplomb.databases.mysql.ScratchServer;
import io.aplomb.databases.mysql.Session;
import io.aplomb.databases.mysql.StorageEngines;
import io.aplomb.databases.mysql.TableTransfer;
import io.aplomb.databases.server.Account;
import io.aplomb.databases.server.Environment;
import io.aplomb.databases.server.OwnedTable;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.backup.BackupEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Backups of a MariaDB or Galera server: a stream of mariadb-backup, and binary logs. Thread-safe.
 */
public final class MariadbBackups implements BackupEngine {

    /** The options with which a server on a restored copy joins neither a primary nor a cluster. */
    private static final List<String> RESTORED_OPTIONS =
            List.of("--skip-slave-start", "--loose-wsrep-on=OFF", "--loose-wsrep-provider=none");

    private final Environment environment;
    private final Installation installation;
    private final Account account;
    private final Instance instance;

    private MariadbBackups(Environment environment, Installation installation) {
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
        return new MariadbBackups(environment, Installation.find(environment));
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
    public Dump dump(Path work) throws IOException {
        return new Dump(
                "base.xbstream",
                account.command(MariadbBackupTool.streamCommand(installation, work)),
                Map.of(),
                () -> {});
    }

    /**
     * Returns the binary log files that follow a position. A position is the set's identity and the
     * value of {@code gtid_binlog_state}.
     */
    @Override
    public LogFiles log(String reader, String position) throws IOException {
        try (Session session = instance.connect(Duration.ofMinutes(1))) {
            if (environment.set().isGalera()
                    && !session.holds("@@log_bin AND @@log_slave_updates AND @@wsrep_gtid_mode")) {
                throw new IOException(
                        "Galera has no log to archive; set log_bin, log_slave_updates and wsrep_gtid_mode on all servers, or use --archive-every off");
            }
            long untilMs = System.currentTimeMillis();
            String prefix = environment.identity() + ":";
            String end = prefix + session.text("@@gtid_binlog_state");
            List<String> names = BinaryLogs.names(session);
            OptionalInt first =
                    position.startsWith(prefix)
                            ? resumption(
                                    session, names, Gtid.parse(position.substring(prefix.length())))
                            : OptionalInt.empty();
            return new LogFiles(
                    BinaryLogs.files(installation, names, first),
                    BinaryLogs.origin(environment, installation),
                    end,
                    untilMs,
                    first.isPresent());
        }
    }

    /** Returns the index of the last file before which every transaction has been archived. */
    private static OptionalInt resumption(Session session, List<String> names, List<Gtid> archived)
            throws IOException {
        for (int i = names.size() - 1; i >= 0; i--) {
            String start =
                    session.text(
                            "IFNULL(BINLOG_GTID_POS(%s, 4), 'unknown')"
                                    .formatted(Session.literal(names.get(i))));
            if (!start.equals("unknown")
                    && Gtid.parse(start).stream().allMatch(each -> each.isIn(archived))) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }

    @Override
    public Set<String> lost(Set<String> positions) throws IOException {
        try (Session session = instance.connect(Duration.ofMinutes(1))) {
            List<Gtid> state = Gtid.parse(session.text("@@gtid_binlog_state"));
            return positions.stream()
                    .filter(position ->
                            !Gtid.latest(Gtid.parse(position.substring(position.indexOf(':') + 1)))
                                    .stream()
                                    .allMatch(each -> each.isIn(state)))
                    .collect(Collectors.toSet());
        }
    }

    @Override
    public void retainLog(Map<String, String> positionsByReader) {
        // Every member keeps max-retained-log of binary logs, whether or not they are archived.
    }

    @Override
    public List<String> unpack(Path data) throws IOException {
        return account.command(MariadbBackupTool.unpackCommand(installation, data));
    }

    @Override
    public Recovered recover(Path work, Path data, Replay replay)
            throws IOException, InterruptedException {
        List<BinlogReplay> parts = BinlogReplay.until(plan(data, replay), replay.targetMs());
        MariadbBackupTool.prepare(installation, work, data);
        List<String> options = new ArrayList<>(new StorageEngines(instance).options());
        options.addAll(RESTORED_OPTIONS);
        try (RestoredServer server = new RestoredServer(installation, work, data, options)) {
            server.connect().close();
            for (BinlogReplay part : parts) {
                server.apply(
                        part,
                        List.of(installation.program("mariadb-binlog"), "--no-defaults"),
                        installation.program("mariadb"),
                        account.name());
            }
            // A new set begins a new log, which must not seem to be behind the old one.
            return server.finish("SET GLOBAL gtid_slave_pos = ''");
        }
    }

    @Override
    public TableRestore table(String name) throws IOException {
        if (environment.set().isGalera()) {
            return BackupEngine.super.table(name);
        }
        TableTransfer transfer =
                new TableTransfer(environment, installation, OwnedTable.parse(name, environment));
        boolean _ = transfer.existsLive();
        return (work, data) -> {
            try (RestoredServer server =
                            new RestoredServer(installation, work, data, RESTORED_OPTIONS);
                    Session copy = server.connect()) {
                transfer.run(copy, new ScratchServer(installation, data).socket());
            }
        };
    }

    @Override
    public Sql sql() {
        return new SqlOperations(installation, instance, RESTORED_OPTIONS);
    }

    @Override
    public String makeStandalone(Path data) {
        return RestoredServer.instructions(
                new ScratchServer(installation, data),
                RESTORED_OPTIONS,
                "mariadb",
                "mariadb-admin");
    }

    private List<BinlogReplay> plan(Path data, Replay replay)
            throws IOException, InterruptedException {
        String recorded =
                MariadbBackupTool.recordedPosition(account, data).replaceFirst("^\\S+", "");
        String end = replay.position().substring(replay.position().indexOf(':') + 1);
        return BinlogReplay.plan(replay.files(), Gtid.parse(recorded), Gtid.parse(end));
    }

    @Override
    public void stop() throws IOException, InterruptedException {
        instance.shutDown();
    }
}
