package io.aplomb.databases.postgresql;

import io.aplomb.api.admin.Counters;
import io.aplomb.databases.model.OtherVersion;
import io.aplomb.databases.model.Settings;
import io.aplomb.databases.server.Account;
import io.aplomb.databases.server.CopyProgress;
import io.aplomb.databases.server.Environment;
import io.aplomb.databases.server.OwnedTable;
import io.aplomb.databases.server.TemporaryServer;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.backup.BackupEngine;
import io.aplomb.host.time.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backups of a PostgreSQL server: a tar file of pg_basebackup, and WAL files. Thread-safe.
 *
 * <p>Source: PostgreSQL manual, "Continuous Archiving and Point-in-Time Recovery".
 */
public final class PostgresqlBackups implements BackupEngine, BackupEngine.Sql {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresqlBackups.class);

    private static final Pattern WRONG_CHECKSUM =
            Pattern.compile("checksum (error occurred|verification fail)");

    private static final DateTimeFormatter TARGET =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS'+00'").withZone(ZoneOffset.UTC);

    /**
     * The parameters that keep a restored server apart from the machine's own, and from its set.
     */
    private static final List<String> ISOLATION =
            List.of(
                    "listen_addresses=",
                    "port=5432",
                    "ssl=off",
                    "archive_mode=off",
                    "primary_conninfo=",
                    "synchronous_standby_names=",
                    "shared_preload_libraries=",
                    "shared_buffers=64MB",
                    "huge_pages=off",
                    "logging_collector=off",
                    "log_destination=stderr",
                    "autovacuum=off",
                    "max_logical_replication_workers=0",
                    "hot_standby=off",
                    "recovery_target_action=promote");

    /** The lines of postgresql.auto.conf that keep a copy from reaching its set or its archive. */
    private static final List<String> STANDALONE =
            List.of(
                    "listen_addresses = 'localhost'",
                    "ssl = off",
                    "archive_mode = off",
                    "primary_conninfo = ''",
                    "synchronous_standby_names = ''",
                    "default_transaction_read_only = off",
                    "max_logical_replication_workers = 0");

    /** The lines of a configuration file that may name files outside the data directory. */
    private static final Pattern LOCATIONS =
            Pattern.compile(
                    "(?im)^[ \\t]*((data_directory|hba_file|ident_file|external_pid_file)\\b|(log_directory|include\\w*)[ \\t=]*'(/|\\.\\.))");

    private static final Path USUAL_SOCKETS = Path.of("/run/postgresql");
    private static final int MAX_PORT = 65_535;

    /** The time for which a replica that is behind may replay no heartbeat. */
    private static final Duration REPLAY_LIMIT = Duration.ofMinutes(5);

    /** The first version with the functions that {@link Initializer} grants to replicas. */
    private static final int BACKUP_FUNCTIONS_VERSION = 15;

    /** The WAL in a copy is not worth a checkpoint up to a twentieth of the data, or 64 MiB. */
    private static final int WAL_DIVISOR = 20;

    private static final long MIN_WAL_BYTES = 64 << 20;

    private final Environment environment;
    private final Installation installation;
    private final Account account;
    private final Instance instance;

    private PostgresqlBackups(Environment environment, Installation installation) {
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
        return new PostgresqlBackups(environment, Installation.find(environment));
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
        return CopyProgress.sizeBytes(installation.data().resolve("base"));
    }

    private Session connect() throws IOException {
        return instance.connect(Session.MONITOR, Duration.ofMinutes(1));
    }

    /**
     * Returns a backup that is made with pg_basebackup. The WAL is added at the end of the copy,
     * and a temporary slot keeps it until then, within the {@link DiskLimits}.
     */
    @Override
    public Dump dump(Path work) throws IOException {
        if (!installation.hasProgram("pg_basebackup")) {
            throw new IOException(
                    "pg_basebackup is not installed; install the package postgresql-client-"
                            + installation.version());
        }
        Upstream self = Upstream.of(environment, environment.node());
        Session holder = connect();
        try {
            holder.execute(
                    "SELECT pg_create_physical_replication_slot('%s' || pg_backend_pid(), true, true)"
                            .formatted(DiskLimits.BACKUP_PREFIX));
        } catch (IOException failed) {
            holder.close();
            throw failed;
        }
        List<String> command =
                List.of(
                        installation.program("pg_basebackup"),
                        "--pgdata=-",
                        "--format=tar",
                        "--wal-method=fetch",
                        "--checkpoint=fast",
                        "--no-manifest",
                        "--dbname=" + self.connection());
        return new Dump(
                "base.tar",
                account.command(command),
                Map.of("PGPASSWORD", self.password()),
                holder::close);
    }

    @Override
    public boolean prefersZstd() {
        return true;
    }

    /** The server's statistics would not do: they ignore a file that has only one wrong page. */
    @Override
    public boolean showsDamage(IOException failure) {
        return WRONG_CHECKSUM.matcher(String.valueOf(failure.getMessage())).find();
    }

    /**
     * The copy of a standby ends at its minimum recovery point, which a CHECKPOINT followed by the
     * one of the backup brings up to the replayed position.
     */
    @Override
    public void awaitLog(String position) throws IOException, InterruptedException {
        String identity = instance.data().identity();
        Optional<WalArchive.End> end =
                WalArchive.End.parse(position).filter(each -> each.identity().equals(identity));
        try (Session session = connect()) {
            if (!session.holds("pg_is_in_recovery()")) {
                return;
            }
            checkpointPrimary();
            String replayed =
                    "pg_last_wal_replay_lsn() >= '%s' AND (SELECT at_ms FROM aplomb.heartbeat) >= %d"
                            .formatted(
                                    end.map(each -> each.lsn().toString()).orElse("0/0"),
                                    System.currentTimeMillis());
            Poll poll = new Poll(REPLAY_LIMIT);
            while (!session.holds(replayed)) {
                poll.progress(session.text("SELECT at_ms FROM aplomb.heartbeat"));
                poll.pauseOrFail("the replica has not caught up with the primary");
            }
            var _ = session.rowsWithin(Duration.ofHours(1), "CHECKPOINT");
        }
    }

    /**
     * Requests a checkpoint of the primary if its last one is far behind. The copy of a standby
     * includes all WAL since that checkpoint, and each restore replays it. A failure only leaves
     * the copy larger.
     */
    private void checkpointPrimary() {
        if (installation.version() < BACKUP_FUNCTIONS_VERSION) {
            return;
        }
        long limitBytes = Math.max(MIN_WAL_BYTES, estimateBytes() / WAL_DIVISOR);
        try (Session primary =
                Session.remote(Upstream.of(environment, environment.set().primary()))) {
            if (primary.holds(
                    "pg_current_wal_lsn() - (pg_control_checkpoint()).redo_lsn > " + limitBytes)) {
                // The role may not run CHECKPOINT.
                var _ = primary.rowsWithin(REPLAY_LIMIT, "SELECT pg_backup_start('aplomb', true)");
                primary.execute("SELECT pg_backup_stop(false)");
            }
        } catch (IOException failed) {
            LOG.warn("no checkpoint of the primary before the backup: {}", failed.getMessage());
        }
    }

    @Override
    public String position(String reader) throws IOException {
        try (Session session = connect()) {
            if (!session.holds("pg_is_in_recovery()")) {
                return new WalArchive(instance.data()).files(session, reader, "").position();
            }
            Lsn replayed = Lsn.parse(session.text("SELECT pg_last_wal_replay_lsn()"));
            return new WalArchive.End(
                            instance.data().identity(), instance.data().timeline(), replayed)
                    .text();
        }
    }

    @Override
    public LogFiles log(String reader, String position) throws IOException {
        try (Session session = connect()) {
            return new WalArchive(instance.data()).files(session, reader, position);
        }
    }

    @Override
    public Optional<LogFiles> formerLog(String position) throws IOException {
        Optional<OtherVersion> former =
                environment
                        .settings()
                        .otherVersion()
                        .filter(each -> each.role() == OtherVersion.Role.FORMER);
        if (former.isEmpty()) {
            return Optional.empty();
        }
        Path kept = new VersionDirectories(environment, installation).kept(former.get().version());
        return new WalArchive(new DataDirectory(installation.withData(kept)))
                .rest(position, former.get().end());
    }

    @Override
    public Set<String> lost(Set<String> positions) throws IOException {
        try (Session session = connect()) {
            return new WalArchive(instance.data()).lost(session, positions);
        }
    }

    @Override
    public void retainLog(Map<String, String> positionsByReader) throws IOException {
        try (Session session = connect()) {
            new WalArchive(instance.data()).retain(session, positionsByReader);
        }
    }

    @Override
    public List<String> unpack(Path data) {
        return account.command(
                List.of("tar", "--extract", "--file=-", "--ignore-zeros", "--directory=" + data));
    }

    @Override
    public Recovered recover(Path work, Path data, Replay replay)
            throws IOException, InterruptedException {
        // CREATE TABLESPACE is logged with its absolute path, so the temporary server would write
        // into the files of the live one.
        if (!replay.files().isEmpty() && instance.data().hasTablespaces()) {
            throw new IOException(
                    "the server on %s has a tablespace, which a recovery would overwrite; name a backup, or restore into a directory of a node without a server"
                            .formatted(environment.node()));
        }
        account.write(work.resolve("postgresql.conf"), "");
        account.write(work.resolve("pg_hba.conf"), "local all all trust\n");
        account.write(work.resolve("pg_ident.conf"), "");
        account.write(data.resolve("recovery.signal"), "");
        account.run("rm", "-f", "--", data.resolve("standby.signal").toString());
        try (TemporaryServer server =
                new TemporaryServer(account, command(work, data, replay), work)) {
            Recovered recovered;
            try (Session session = await(server, work)) {
                requireEnd(session, replay);
                recovered =
                        new Recovered(
                                Long.parseLong(
                                        session.text(
                                                "SELECT count(*) FROM pg_database WHERE NOT datistemplate AND datname <> 'postgres'")),
                                Long.parseLong(session.text("SELECT at_ms FROM aplomb.heartbeat")));
            }
            shutDown(server, data);
            provideConfiguration(data);
            return recovered;
        }
    }

    private static Session await(TemporaryServer server, Path work)
            throws IOException, InterruptedException {
        return server.await(
                () ->
                        Session.local(
                                work.resolve(".s.PGSQL.5432"),
                                Session.MONITOR,
                                Duration.ofMinutes(5)),
                Instance::isPermanent);
    }

    private void shutDown(TemporaryServer server, Path data)
            throws IOException, InterruptedException {
        account.run(
                programsFor(data).program("pg_ctl"),
                "stop",
                "--no-wait",
                "--mode=fast",
                "--pgdata=" + data);
        server.awaitShutdown();
    }

    @Override
    public TableRestore table(String name) throws IOException {
        TableTransfer transfer =
                new TableTransfer(environment, installation, OwnedTable.parse(name, environment));
        boolean _ = transfer.existsLive();
        return (work, data) -> {
            Replay none = new Replay(List.of(), "", OptionalLong.empty());
            try (TemporaryServer server =
                    new TemporaryServer(account, command(work, data, none), work)) {
                await(server, work).close();
                transfer.dump(work);
                shutDown(server, data);
            }
            transfer.load(work);
        };
    }

    @Override
    public Sql sql() {
        return this;
    }

    @Override
    public Copy serve(Path work, Path data) throws IOException, InterruptedException {
        account.write(work.resolve("pg_hba.conf"), PostgresqlCopy.ACCESS_RULES);
        account.write(work.resolve("pg_ident.conf"), PostgresqlCopy.userMap());
        List<String> command = command(work, data, new Replay(List.of(), "", OptionalLong.empty()));
        command.addAll(List.of("-c", "default_transaction_read_only=on"));
        TemporaryServer server = new TemporaryServer(account, command, work);
        try {
            await(server, work).close();
            return new PostgresqlCopy(server, work);
        } catch (IOException | InterruptedException failed) {
            server.close();
            throw failed;
        }
    }

    @Override
    public Counters counters(List<String> databases) throws IOException {
        return sequences().read(databases);
    }

    @Override
    public int advance(Counters issued) throws IOException {
        return sequences().advance(issued);
    }

    private Sequences sequences() {
        return new Sequences(
                (database, limit) -> instance.connect(Session.MONITOR, database, limit));
    }

    /**
     * Gives a copy the default configuration if the set expects one in its data directory. The
     * original may have had Debian's, which is outside that directory and so not in the backup.
     */
    private void provideConfiguration(Path data) throws IOException, InterruptedException {
        String name = "postgresql.conf";
        if (installation.configuration().equals(installation.data().resolve(name))
                && account.read(data.resolve(name)).isEmpty()) {
            account.write(data.resolve(name), "# The backup had no such file.\n");
            provideAccessRules(data);
        }
    }

    private void provideAccessRules(Path data) throws IOException, InterruptedException {
        Path rules = data.resolve("pg_hba.conf");
        if (account.read(rules).isEmpty()) {
            account.write(rules, "local all all peer\nhost all all samehost scram-sha-256\n");
        }
        Path names = data.resolve("pg_ident.conf");
        account.write(names, account.read(names));
    }

    /**
     * Fails unless the recovery has reached the end of the archive. Without a target, the server
     * takes a missing or damaged file for the end of the log.
     */
    private static void requireEnd(Session session, Replay replay) throws IOException {
        Optional<WalArchive.End> end = WalArchive.End.parse(replay.position());
        Lsn reached = Lsn.parse(session.text("SELECT pg_last_wal_replay_lsn()"));
        if (replay.targetMs().isEmpty() && end.isPresent() && end.get().lsn().isAfter(reached)) {
            throw new IOException(
                    "the recovery has stopped at %s, before the end of the archived log at %s"
                            .formatted(reached, end.get().lsn()));
        }
    }

    private List<String> command(Path work, Path data, Replay replay)
            throws IOException, InterruptedException {
        List<String> parameters = new ArrayList<>(ISOLATION);
        parameters.add("config_file=" + work.resolve("postgresql.conf"));
        parameters.add("ident_file=" + work.resolve("pg_ident.conf"));
        parameters.add("hba_file=" + work.resolve("pg_hba.conf"));
        parameters.add("unix_socket_directories=" + work);
        parameters.add("max_prepared_transactions=" + preparedTransactions(data));
        parameters.add("restore_command=" + restoreCommand(work, data, replay));
        // "latest" would stop searching at a number that the set has skipped.
        parameters.add(
                "recovery_target_timeline="
                        + WalArchive.End.parse(replay.position())
                                .map(end -> Integer.toString(end.timeline()))
                                .orElse("current"));
        replay.targetMs()
                .ifPresent(ms ->
                        parameters.add(
                                "recovery_target_time=" + TARGET.format(Instant.ofEpochMilli(ms))));
        List<String> command =
                new ArrayList<>(
                        List.of(programsFor(data).program("postgres"), "-D", data.toString()));
        parameters.forEach(each -> command.addAll(List.of("-c", each)));
        return command;
    }

    /**
     * Returns the {@code restore_command} of a recovery. The segments of the backup itself are
     * complete, and the archived versions may not be. A standby cannot end its last segment,
     * however, so the archived versions are taken if they reach further.
     */
    private String restoreCommand(Path work, Path data, Replay replay)
            throws IOException, InterruptedException {
        if (replay.files().isEmpty()) {
            return "false";
        }
        Path included = work.resolve("included");
        account.write(
                included,
                isOvertaken(data, replay)
                        ? ""
                        : account.run("ls", data.resolve("pg_wal").toString()));
        return "! grep -qx %%f %s && cp %s/%%f %%p"
                .formatted(included, replay.files().getFirst().getParent());
    }

    /** Returns whether a copy is that of a standby, and the archived log reaches its end. */
    private boolean isOvertaken(Path data, Replay replay) throws IOException, InterruptedException {
        if (!account.read(data.resolve("backup_label")).contains("BACKUP FROM: standby")) {
            return false;
        }
        Lsn end = Lsn.parse(control(data, "Minimum recovery ending location").orElse("0/0"));
        return WalArchive.End.parse(replay.position())
                .filter(each -> !end.isAfter(each.lsn()))
                .isPresent();
    }

    /** Returns the programs for a restored copy, which may be older than an upgrade of the set. */
    private Installation programsFor(Path data) throws IOException, InterruptedException {
        int version = new DataDirectory(installation.withData(data)).version();
        if (version == installation.version() || version == 0) {
            return installation;
        }
        Settings settings = environment.settings();
        OtherVersion other =
                settings.otherVersion()
                        .filter(each -> each.version() == version)
                        .orElse(OtherVersion.planned(version, ""));
        return Installation.find(environment, settings.withVersion(other));
    }

    @Override
    public void requireCompatible(Path data) throws IOException {
        int version = new DataDirectory(installation.withData(data)).version();
        if (version != installation.version()) {
            throw new IOException(
                    "the backup is of PostgreSQL %d, and the set runs %d; restore it with --into"
                            .formatted(version, installation.version()));
        }
    }

    private String preparedTransactions(Path data) throws IOException, InterruptedException {
        return control(data, "max_prepared_xacts setting").orElse("0");
    }

    /** Returns a value that pg_controldata prints. */
    private Optional<String> control(Path data, String label)
            throws IOException, InterruptedException {
        String text = account.run(programsFor(data).program("pg_controldata"), data.toString());
        return Pattern.compile(label + ":\\s*(\\S+)")
                .matcher(text)
                .results()
                .map(each -> each.group(1))
                .findFirst();
    }

    /**
     * Makes the configuration of a restored copy independent of the live server. Debian keeps the
     * configuration outside the data directory, so the copy may have none. If it has one, that may
     * name the files of the live server. postgresql.auto.conf is read last.
     */
    @Override
    public String makeStandalone(Path data) throws IOException, InterruptedException {
        for (String name : List.of("postgresql.conf", "postgresql.auto.conf")) {
            Path file = data.resolve(name);
            account.write(file, LOCATIONS.matcher(account.read(file)).replaceAll("#$0"));
        }
        provideAccessRules(data);
        int port = environment.settings().port() % MAX_PORT + 1;
        List<String> parameters = new ArrayList<>(STANDALONE);
        parameters.add("port = " + port);
        parameters.add("max_prepared_transactions = " + preparedTransactions(data));
        if (!Files.isDirectory(USUAL_SOCKETS)) {
            parameters.add("unix_socket_directories = '/tmp'");
        }
        Path automatic = data.resolve("postgresql.auto.conf");
        account.write(
                automatic, account.read(automatic) + "\n" + String.join("\n", parameters) + "\n");
        return "to start a server on port %d, run as %s: %s start -D %s"
                .formatted(port, account.name(), programsFor(data).program("pg_ctl"), data);
    }

    @Override
    public void stop() throws IOException, InterruptedException {
        instance.stop();
    }
}
