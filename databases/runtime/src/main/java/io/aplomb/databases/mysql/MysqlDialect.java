package io.aplomb.databases.mysql;

import io.aplomb.databases.model.Position;
import io.aplomb.databases.mysql.DataDirectory.Marker;
import io.aplomb.host.time.Poll;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** MySQL 8.4 and later. Thread-safe. */
record MysqlDialect(Installation installation, DataDirectory data) implements Dialect {
    private static final Pattern INTERVAL = Pattern.compile(":(\\d+)(?:-(\\d+))?(?=[:,]|$)");
    private static final String ALL_NUMBERS = ":1-" + (Long.MAX_VALUE - 1);

    /** The recipient's number for every error of the donor. */
    private static final int ER_CLONE_DONOR = 3862;

    private static final int CLONE_ATTEMPTS = 4;

    /** The replication account sees the clones of other replicas, but not that of a backup. */
    private static final String IS_DONOR =
            "EXISTS (SELECT 1 FROM information_schema.processlist WHERE command = 'clone')";

    /** Returns the number of transactions in a GTID set. */
    static long count(String gtids) {
        return INTERVAL.matcher(gtids)
                .results()
                .mapToLong(each ->
                        each.group(2) == null
                                ? 1
                                : Long.parseLong(each.group(2)) - Long.parseLong(each.group(1)) + 1)
                .sum();
    }

    @Override
    public String spell(String text) {
        return text;
    }

    @Override
    public List<String> commonOptions() {
        return List.of(
                "--plugin-load-add=auth_socket.so",
                "--plugin-load-add=mysql_clone.so",
                "--loose-mysqlx=OFF",
                // SET PERSIST would override the options with which a replica must start.
                "--persisted-globals-load=OFF");
    }

    @Override
    public List<String> replicationOptions() {
        return List.of(
                "--plugin-load-add=semisync_source.so",
                "--plugin-load-add=semisync_replica.so",
                // As MariaDB does by default, the server repairs a crashed table and keeps a copy.
                "--myisam-recover-options="
                        + installation.option("myisam-recover-options").orElse("BACKUP"),
                "--gtid-mode=ON",
                "--enforce-gtid-consistency=ON",
                "--super-read-only=ON");
    }

    @Override
    public boolean upgradesSystemTables() {
        return true;
    }

    @Override
    public List<String> truncationOptions() {
        return List.of();
    }

    /**
     * Initializes a data directory. The administrator gets socket authentication at the first
     * start, when the plugin is loaded.
     */
    @Override
    public void createSystemTables(Path directory) throws IOException, InterruptedException {
        List<String> command = installation.serverCommand();
        command.addAll(
                List.of(
                        "--initialize-insecure",
                        "--datadir=" + directory,
                        "--skip-log-bin",
                        "--innodb-flush-log-at-trx-commit=0"));
        installation.account().run(command, Map.of(), "", Instance.LONG_LIMIT);
        String administrator = Session.literal(installation.administrator()) + "@localhost";
        Path script = directory.resolve("aplomb-first-start.sql");
        installation
                .account()
                .write(
                        script,
                        """
                        CREATE USER IF NOT EXISTS %1$s IDENTIFIED WITH auth_socket;
                        GRANT ALL ON *.* TO %1$s WITH GRANT OPTION;
                        ALTER USER root@localhost IDENTIFIED WITH auth_socket;
                        SHUTDOWN;
                        """
                                .formatted(administrator));
        List<String> start = new ScratchServer(installation, directory).command(commonOptions());
        // Without the plugin, the script would stop before SHUTDOWN, and the server would run on.
        start.addAll(List.of("--auth-socket=FORCE", "--init-file=" + script));
        installation.account().run(start, Map.of(), "", Instance.LONG_LIMIT);
        installation.account().run("rm", script.toString());
    }

    @Override
    public String identifiedBy(String password) {
        return "IDENTIFIED BY " + Session.literal(password);
    }

    /** After an interruption, the primary password is one that no client has. */
    @Override
    public List<String> acceptBoth(String account, String previous, String next) {
        return List.of(
                "ALTER USER %s %s".formatted(account, identifiedBy(previous)),
                "ALTER USER %s %s RETAIN CURRENT PASSWORD".formatted(account, identifiedBy(next)));
    }

    @Override
    public String acceptOnly(String account, String next) {
        return "ALTER USER %s DISCARD OLD PASSWORD".formatted(account);
    }

    @Override
    public String reloadTls() {
        return "ALTER INSTANCE RELOAD TLS";
    }

    @Override
    public String replicationPrivileges() {
        return "REPLICATION SLAVE, REPLICATION CLIENT, BACKUP_ADMIN";
    }

    @Override
    public String connectionPrivilege() {
        return "CONNECTION_ADMIN";
    }

    @Override
    public String forbidWrites() {
        return "SET GLOBAL super_read_only = ON";
    }

    @Override
    public void allowAdministrator(Session session) throws IOException {
        session.execute("SET GLOBAL super_read_only = OFF");
    }

    @Override
    public String autoPosition() {
        return "SOURCE_AUTO_POSITION = 1";
    }

    @Override
    public Position applied(Session session) throws IOException {
        return position(session.text("@@global.gtid_executed"));
    }

    /**
     * Returns the transactions that the replica has executed or received. The difference from the
     * empty set is the union of the two sets in normal form.
     */
    @Override
    public Position received(Session session) throws IOException {
        String retrieved = Session.literal(status(session).get("Retrieved_Gtid_Set"));
        return position(
                session.text(
                        "GTID_SUBTRACT(CONCAT(@@global.gtid_executed, ',', %s), '')"
                                .formatted(retrieved)));
    }

    private static Position position(String gtids) {
        String text = gtids.replace("\n", "");
        return new Position(count(text), text, 0);
    }

    @Override
    public Position applyRelayLog(Session session) throws IOException {
        Position received = received(session);
        if (!status(session).isApplying() && !applied(session).includes(received)) {
            session.execute("START REPLICA SQL_THREAD");
        }
        return received;
    }

    /**
     * While neither thread runs, the change deletes the relay log unless it names a position in it
     * (manual, "CHANGE REPLICATION SOURCE TO Statement"), which auto-positioning forbids.
     */
    @Override
    public void endDelay(Session session) throws IOException {
        session.execute("STOP REPLICA");
        ReplicaStatus status = status(session);
        session.execute(
                ("CHANGE REPLICATION SOURCE TO SOURCE_DELAY = 0, SOURCE_AUTO_POSITION = 0,"
                                + " RELAY_LOG_FILE = %s, RELAY_LOG_POS = %d")
                        .formatted(
                                Session.literal(status.get("Relay_Log_File")),
                                status.row().number("Relay_Log_Pos")));
    }

    /**
     * Stops the replication threads. STOP REPLICA waits a minute for the rest of a transaction,
     * even if the receiver has stopped. A killed coordinator ends at once. It is the oldest thread,
     * because it starts the workers.
     */
    @Override
    public void stopReplica(Session session) throws IOException, InterruptedException {
        session.execute("STOP REPLICA IO_THREAD");
        Optional<Clients.Client> coordinator =
                Clients.list(session).stream()
                        .filter(Clients.Client::isReplicationThread)
                        .min(Comparator.comparingLong(Clients.Client::id));
        if (coordinator.isPresent()) {
            Clients.kill(session, coordinator.get());
        }
        Poll poll = new Poll(Instance.LONG_LIMIT);
        while (coordinator.isPresent() && status(session).isApplying()) {
            poll.pauseOrFail("the replication applier does not stop");
        }
        session.execute("STOP REPLICA");
    }

    /**
     * Discards the relay log. The server refuses the change while it has the positions of a killed
     * applier's workers.
     */
    @Override
    public void discardRelayLog(Session session) throws IOException {
        session.execute("RESET REPLICA");
    }

    @Override
    public boolean hasErrantTransactions(Session session) throws IOException {
        String added =
                "GTID_SUBTRACT(@@global.gtid_executed, %s)"
                        .formatted(Session.literal(data.read(Marker.VERIFIED_GTIDS)));
        return session.holds("LOCATE(@@server_uuid, %s) > 0".formatted(added));
    }

    @Override
    public void acceptLog(Session session) throws IOException, InterruptedException {
        if (hasErrantTransactions(session)) {
            data.write(Marker.VERIFIED_GTIDS, applied(session).text());
        }
    }

    /**
     * Returns how the local server has diverged from the primary, if it has. The primary's own
     * transactions are left out, because those that wait are not yet in its set.
     */
    @Override
    public Optional<Divergence> divergence(Optional<Session> local, Session primary)
            throws IOException {
        String own = Session.literal(applied(local.orElseThrow()).text());
        String extra =
                primary.text(
                                "GTID_SUBTRACT(%s, CONCAT(@@global.gtid_executed, ',', @@server_uuid, '%s'))"
                                        .formatted(own, ALL_NUMBERS))
                        .replace("\n", "");
        if (extra.isEmpty()) {
            return Optional.empty();
        }
        List<String> command =
                new ArrayList<>(
                        List.of(
                                installation.program("mysqlbinlog"),
                                "--no-defaults",
                                "--verbose",
                                "--include-gtids=" + extra));
        data.logs(installation.binaryLogIndex()).forEach(each -> command.add(each.toString()));
        return Optional.of(new Divergence(extra, command));
    }

    @Override
    public void adopt(Session local, Session primary) {
        // The inspection has made sure that it has GTIDs.
    }

    @Override
    public void starting() {
        // MySQL keeps that state in InnoDB tables.
    }

    @Override
    public void started(Session session) throws IOException {
        if (data.has(Marker.INITIAL_GTIDS)) {
            session.execute("RESET REPLICA ALL");
            data.remove(Marker.INITIAL_GTIDS);
        }
    }

    @Override
    public Optional<String> appliedFilePosition(Session local, Session primary) throws IOException {
        ReplicaStatus status = status(local);
        String file = status.get("Relay_Source_Log_File");
        if (file.isEmpty() || !status.get("Source_UUID").equals(primary.text("@@server_uuid"))) {
            return Optional.empty();
        }
        return Optional.of(
                "SOURCE_AUTO_POSITION = 0, SOURCE_LOG_FILE = %s, SOURCE_LOG_POS = %d"
                        .formatted(
                                Session.literal(file), status.row().number("Exec_Source_Log_Pos")));
    }

    @Override
    public Path copy(Upstream upstream, Session primary, ScratchServer scratch)
            throws IOException, InterruptedException {
        Path copy = scratch.data().resolveSibling("copy");
        try (Session session = scratch.connect()) {
            session.execute(
                    "SET GLOBAL clone_ssl_ca = "
                            + upstream.authority().map(Session::literal).orElse("DEFAULT"),
                    "SET GLOBAL clone_valid_donor_list = "
                            + Session.literal(upstream.address() + ":" + upstream.port()));
            cloneInTurn(upstream, primary, session, copy);
        }
        new DataDirectory(installation.account(), copy).write(Marker.INITIAL_GTIDS, "");
        return copy;
    }

    /**
     * A donor serves one clone at a time (manual, "Clone Plugin Limitations"), and the replicas of
     * a new set all begin at once. Those that it refuses wait for the end of the other's clone.
     */
    private void cloneInTurn(Upstream upstream, Session primary, Session local, Path copy)
            throws IOException, InterruptedException {
        String statement =
                "CLONE INSTANCE FROM %s@%s:%d IDENTIFIED BY %s DATA DIRECTORY = %s REQUIRE SSL"
                        .formatted(
                                Accounts.REPLICATION,
                                Session.literal(upstream.address()),
                                upstream.port(),
                                Session.literal(upstream.password()),
                                Session.literal(copy.toString()));
        for (int attempt = 1; ; attempt++) {
            Poll poll = new Poll(Instance.LONG_LIMIT);
            while (primary.holds(IS_DONOR)) {
                poll.pauseOrFail("the primary is busy with another clone");
            }
            try {
                local.execute(statement);
                return;
            } catch (IOException failed) {
                if (Session.errorNumber(failed) != ER_CLONE_DONOR || attempt == CLONE_ATTEMPTS) {
                    throw failed;
                }
                installation.account().removeDirectory(copy, Instance.LONG_LIMIT);
            }
        }
    }

    @Override
    public void diagnose(Session session, List<String> errors, List<String> warnings)
            throws IOException {
        if (status(session).isConfigured() && !session.holds("@@gtid_mode = 'ON'")) {
            errors.add(
                    "this replica has no GTIDs; set gtid_mode = ON on all servers, or replace it by 'aplomb db create'");
        }
        if (!installation.binaryLog().startsWith(installation.data())) {
            errors.add(
                    "a clone cannot replace binary logs outside the data directory; give log_bin a plain name");
        }
    }
}
