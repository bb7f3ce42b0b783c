package io.aplomb.databases.mysql;

import io.aplomb.base.hash.Digest;
import io.aplomb.databases.model.Position;
import io.aplomb.databases.mysql.DataDirectory.Marker;
import io.aplomb.databases.mysql.LogScanner.Transaction;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.process.SystemPrograms;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** MariaDB 10.11 and later. Thread-safe. */
record MariadbDialect(Installation installation, DataDirectory data) implements Dialect {
    private static final int MAX_OUTPUT_BYTES = 1 << 16;

    @Override
    public String spell(String text) {
        return text.replace("REPLICATION SOURCE", "MASTER")
                .replace("SHOW REPLICAS", "SHOW SLAVE HOSTS")
                .replace("SOURCE", "MASTER")
                .replace("Source", "Master")
                .replace("source", "master")
                .replace("REPLICA", "SLAVE")
                .replace("Replica", "Slave")
                .replace("replica", "slave");
    }

    @Override
    public List<String> commonOptions() {
        // At a standby site, a server of a Galera cluster runs without Galera.
        return installation.configured().containsKey("wsrep-on")
                ? List.of("--wsrep-on=OFF")
                : List.of();
    }

    @Override
    public List<String> replicationOptions() {
        return List.of(
                "--gtid-strict-mode=ON",
                "--rpl-semi-sync-master-wait-no-slave=ON",
                // Otherwise STOP SLAVE connects to the primary, and waits for one that is down.
                "--rpl-semi-sync-slave-kill-conn-timeout=1");
    }

    @Override
    public boolean upgradesSystemTables() {
        return false;
    }

    @Override
    public List<String> truncationOptions() {
        return List.of("--rpl-semi-sync-slave-enabled=ON", "--init-rpl-role=SLAVE");
    }

    @Override
    public void createSystemTables(Path directory) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(installation.program("mariadb-install-db")));
        command.addAll(installation.defaults());
        command.addAll(
                List.of(
                        "--datadir=" + directory,
                        // Any server that starts removes the temporary tables in a shared
                        // directory.
                        "--tmpdir=" + directory,
                        "--skip-test-db",
                        "--skip-name-resolve",
                        "--skip-log-bin",
                        "--skip-log-error",
                        "--auth-root-socket-user=" + installation.account().name()));
        ProcessRunner.Result result =
                SystemPrograms.runner(installation.account().command(command))
                        .capture(MAX_OUTPUT_BYTES)
                        .run(Instance.LONG_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        if (result.status() != 0) {
            // The script prints its own errors on standard output, ahead of general advice.
            String errors =
                    result.errors().isBlank()
                            ? result.output().strip().split("\n\n", 2)[0]
                            : result.errors();
            throw SystemPrograms.failure("mariadb-install-db", result.status(), errors);
        }
    }

    @Override
    public String identifiedBy(String password) {
        return "IDENTIFIED BY PASSWORD " + hash(password);
    }

    @Override
    public List<String> acceptBoth(String account, String previous, String next) {
        return List.of(
                "ALTER USER %s IDENTIFIED VIA mysql_native_password USING %s OR mysql_native_password USING %s"
                        .formatted(account, hash(next), hash(previous)));
    }

    @Override
    public String acceptOnly(String account, String next) {
        return "ALTER USER %s IDENTIFIED VIA mysql_native_password USING %s"
                .formatted(account, hash(next));
    }

    @Override
    public String reloadTls() {
        return "FLUSH LOCAL SSL";
    }

    private static String hash(String password) {
        byte[] hash = Digest.SHA_1.of(Digest.SHA_1.of(password.getBytes(StandardCharsets.UTF_8)));
        return "'*" + HexFormat.of().withUpperCase().formatHex(hash) + "'";
    }

    @Override
    public String replicationPrivileges() {
        return "REPLICATION SLAVE, BINLOG MONITOR, SLAVE MONITOR, SELECT, SHOW VIEW, EXECUTE, TRIGGER, EVENT, LOCK TABLES, RELOAD";
    }

    @Override
    public String connectionPrivilege() {
        return "CONNECTION ADMIN";
    }

    @Override
    public String forbidWrites() {
        return "SET GLOBAL read_only = ON";
    }

    @Override
    public void allowAdministrator(Session session) {
        // read_only does not apply to the administrator.
    }

    @Override
    public String autoPosition() {
        return "MASTER_USE_GTID = slave_pos";
    }

    @Override
    public Position applied(Session session) throws IOException {
        return Gtid.position(appliedGtids(session));
    }

    private static List<Gtid> appliedGtids(Session session) throws IOException {
        return Gtid.latest(
                Gtid.parse(session.text("CONCAT(@@gtid_binlog_pos, ',', @@gtid_slave_pos)")));
    }

    @Override
    public Position received(Session session) throws IOException {
        List<Gtid> all = new ArrayList<>(appliedGtids(session));
        all.addAll(Gtid.parse(status(session).get("Gtid_IO_Pos")));
        return Gtid.position(all);
    }

    /**
     * Applies the relay log, and returns the position reached. With GTIDs, a replica discards its
     * relay log when it starts with both threads stopped. It is therefore given the file and offset
     * of the first transaction that it has not applied.
     */
    @Override
    public Position applyRelayLog(Session session) throws IOException {
        ReplicaStatus status = status(session);
        if (status.isApplying() && !status.get("Using_Gtid").equals("No")) {
            return received(session);
        }
        return restartApplier(session, "");
    }

    @Override
    public void endDelay(Session session) throws IOException {
        var _ = restartApplier(session, "MASTER_DELAY = 0,");
        if (status(session).isDelayed()) {
            // This discards the relay log, in which nothing was left to apply.
            session.execute("CHANGE MASTER TO MASTER_DELAY = 0");
        }
    }

    /** Takes further options of CHANGE MASTER, each with its comma. */
    private Position restartApplier(Session session, String options) throws IOException {
        ReplicaStatus status = status(session);
        session.execute("STOP SLAVE");
        List<Gtid> applied = appliedGtids(session);
        List<Transaction> pending = new ArrayList<>();
        scanRelayLog(each -> {
            if (each.gtid().isAfter(applied)) {
                pending.add(each);
            }
        });
        if (!pending.isEmpty()) {
            Transaction first = pending.getFirst();
            // The applier starts only if a primary is named, although it does not connect to it.
            session.execute(
                    "CHANGE MASTER TO %s MASTER_USE_GTID = no, RELAY_LOG_FILE = %s, RELAY_LOG_POS = %d"
                            .formatted(
                                    options
                                            + (status.isConfigured()
                                                    ? ""
                                                    : "MASTER_HOST = 'none.invalid',"),
                                    Session.literal(String.valueOf(first.file().getFileName())),
                                    first.offset()));
            session.execute("START SLAVE SQL_THREAD");
        }
        return Gtid.position(
                Stream.concat(applied.stream(), pending.stream().map(Transaction::gtid)).toList());
    }

    @Override
    public void stopReplica(Session session) throws IOException {
        session.execute("STOP SLAVE");
    }

    @Override
    public void discardRelayLog(Session session) {
        // CHANGE MASTER does it.
    }

    /**
     * Returns whether the replica has transactions that it did not replicate. A running applier
     * logs a change of the schema shortly before it records it as replicated, and may be killed in
     * between; the relay log then has that transaction.
     */
    @Override
    public boolean hasErrantTransactions(Session session) throws IOException {
        boolean applying = status(session).isApplying();
        Session.Row row =
                session.row(
                        "SELECT @@gtid_binlog_pos AS log, @@gtid_slave_pos AS replicated, @@server_id AS id");
        List<Gtid> replicated = Gtid.parse(row.get("replicated"));
        List<Gtid> extra = new ArrayList<>(Gtid.parse(row.get("log")));
        extra.removeIf(each -> !each.isAfter(replicated));
        if (extra.stream().anyMatch(each -> each.server() == row.number("id"))) {
            return true;
        }
        if (applying || extra.isEmpty()) {
            return false;
        }
        // The server has had another ID before its last start.
        scanRelayLog(each -> extra.remove(each.gtid()));
        return !extra.isEmpty();
    }

    private void scanRelayLog(Consumer<Transaction> consumer) throws IOException {
        LogScanner.scan(
                data.account().system(),
                data.logs(Path.of(Instance.RELAY_LOG + ".index")),
                consumer);
    }

    @Override
    public void acceptLog(Session session) throws IOException {
        session.execute("SET GLOBAL gtid_slave_pos = " + Session.literal(applied(session).text()));
    }

    @Override
    public Optional<Divergence> divergence(Optional<Session> local, Session primary)
            throws IOException {
        List<Gtid> own =
                local.isEmpty() ? List.of() : Gtid.parse(local.get().text("@@gtid_binlog_state"));
        List<Gtid> logged = Gtid.parse(primary.text("@@gtid_binlog_state"));
        List<Gtid> state = Gtid.withAncestors(withUnloggedDomains(logged, primary), own);
        List<Gtid> unknown = own.stream().filter(each -> !each.isIn(state)).toList();
        if (local.isPresent() && unknown.isEmpty()) {
            return Optional.empty();
        }
        List<Path> logs = data.logs(installation.binaryLogIndex());
        List<Transaction> extra = new ArrayList<>();
        for (Path log : logs.reversed()) {
            List<Transaction> found = new ArrayList<>();
            LogScanner.scan(data.account().system(), List.of(log), found::add);
            extra.addAll(0, found.stream().filter(each -> !each.gtid().isIn(state)).toList());
            boolean complete = extra.stream().map(Transaction::gtid).toList().containsAll(unknown);
            if (complete && !found.isEmpty() && found.getFirst().gtid().isIn(state)) {
                break;
            }
        }
        if (extra.isEmpty()) {
            return unknown.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Divergence(Gtid.format(unknown), List.of()));
        }
        Transaction first = extra.getFirst();
        List<String> command =
                new ArrayList<>(
                        List.of(
                                installation.program("mariadb-binlog"),
                                "--no-defaults",
                                "--verbose",
                                "--start-position=" + first.offset()));
        logs.subList(logs.indexOf(first.file()), logs.size())
                .forEach(each -> command.add(each.toString()));
        return Optional.of(
                new Divergence(
                        first.gtid() + (extra.size() == 1 ? "" : " to " + extra.getLast().gtid()),
                        command));
    }

    /**
     * Adds a server's positions in the domains that its log does not name, as after Galera's state
     * transfer.
     */
    private static List<Gtid> withUnloggedDomains(List<Gtid> gtids, Session server)
            throws IOException {
        Session.Row row =
                server.row("SELECT @@gtid_binlog_pos AS log, @@gtid_slave_pos AS replicated");
        List<Gtid> logged = Gtid.parse(row.get("log"));
        Stream<Gtid> unlogged =
                Gtid.parse(row.get("replicated")).stream()
                        .filter(each ->
                                logged.stream()
                                        .noneMatch(other -> other.domain() == each.domain()));
        return Stream.concat(gtids.stream(), unlogged).toList();
    }

    @Override
    public void adopt(Session local, Session primary) throws IOException, InterruptedException {
        ReplicaStatus status = status(local);
        String position =
                status.get("Using_Gtid").equals("No")
                        ? gtidsAt(status, primary)
                        : local.text("@@gtid_slave_pos");
        if (position.equals("unknown")) {
            throw new IOException(
                    "the primary no longer has the log that this replica needs; clone it");
        }
        if (local.holds("@@log_bin")) {
            local.execute("RESET MASTER");
        }
        local.execute("SET GLOBAL gtid_slave_pos = " + Session.literal(position));
        data.write(Marker.INITIAL_GTIDS, initialState(position, primary));
    }

    /** Returns the GTID position for the place in the primary's log that a replica has applied. */
    private static String gtidsAt(ReplicaStatus status, Session primary) throws IOException {
        return primary.text(
                "IFNULL(BINLOG_GTID_POS(%s, %d), 'unknown')"
                        .formatted(
                                Session.literal(status.get("Relay_Master_Log_File")),
                                status.row().number("Exec_Master_Log_Pos")));
    }

    /** Returns the value that the primary's gtid_binlog_state had at a position. */
    private static String initialState(String position, Session primary) throws IOException {
        List<Gtid> last = Gtid.parse(position);
        Stream<Gtid> earlier =
                Gtid.parse(primary.text("@@gtid_binlog_state")).stream()
                        .filter(each -> !each.isAfter(last) && !each.isIn(last));
        return Gtid.format(Stream.concat(earlier, last.stream()).toList());
    }

    /**
     * Removes the applier's position, and the record of the primary. MariaDB does not sync these
     * files when it writes them, and refuses CHANGE MASTER if one is damaged or names a purged
     * relay log. RESET SLAVE would also delete the relay log, with its acknowledged transactions.
     * {@link #applyRelayLog} needs neither file.
     */
    @Override
    public void starting() throws IOException {
        data.remove(installation.option("relay-log-info-file").orElse("relay-log.info"));
        data.remove(installation.option("master-info-file").orElse("master.info"));
    }

    /** Reads the variables, because {@link #starting} leaves the server without a status. */
    @Override
    public boolean hasFilter(Session session) throws IOException {
        String filters =
                "SHOW GLOBAL VARIABLES WHERE Value <> '' AND Variable_name"
                        + " RLIKE '^replicate_(wild_)?(do|ignore|rewrite)_(db|table)$'";
        return !session.row(filters).columns().isEmpty();
    }

    @Override
    public boolean hasUnreadableLog(Session session) throws IOException {
        return session.holds("@@global.encrypt_binlog");
    }

    @Override
    public void started(Session session) throws IOException {
        if (data.has(Marker.INITIAL_GTIDS)) {
            session.execute(
                    "RESET MASTER",
                    "SET GLOBAL gtid_binlog_state = "
                            + Session.literal(data.read(Marker.INITIAL_GTIDS)));
            data.remove(Marker.INITIAL_GTIDS);
        }
    }

    @Override
    public Optional<String> appliedFilePosition(Session local, Session primary) throws IOException {

        ReplicaStatus status = status(local);
        if (!status.get("Master_Server_Id").equals(primary.text("@@server_id"))
                || !Set.copyOf(Gtid.parse(gtidsAt(status, primary)))
                        .equals(Set.copyOf(appliedGtids(local)))) {
            return Optional.empty();
        }
        return Optional.of(
                "MASTER_USE_GTID = no, MASTER_LOG_FILE = %s, MASTER_LOG_POS = %d"
                        .formatted(
                                Session.literal(status.get("Relay_Master_Log_File")),
                                status.row().number("Exec_Master_Log_Pos")));
    }

    @Override
    public Path copy(Upstream upstream, Session primary, ScratchServer scratch)
            throws IOException, InterruptedException {
        // mariadb-dump cannot override this variable, and would silently leave out rows and tables.
        if (!primary.text("@@global.sql_select_limit").equals(Session.NO_ROW_LIMIT)) {
            throw new IOException(
                    "sql_select_limit would cut the clone short; on the primary, run: SET GLOBAL sql_select_limit = DEFAULT");
        }
        new MariadbDump(installation, upstream, scratch).run(primary);
        try (Session copy = scratch.connect()) {
            return setPosition(upstream, scratch, copy.text("@@gtid_slave_pos"));
        }
    }

    /** Records from which GTIDs a copy replicates, and returns its directory. */
    static Path setPosition(Upstream upstream, ScratchServer scratch, String gtids)
            throws IOException, InterruptedException {
        try (Session copy = scratch.connect();
                Session source = upstream.connect()) {
            String position =
                    Gtid.format(Gtid.latest(withUnloggedDomains(Gtid.parse(gtids), source)));
            copy.execute(
                    "RESET SLAVE ALL", "SET GLOBAL gtid_slave_pos = " + Session.literal(position));
            new DataDirectory(scratch.installation().account(), scratch.data())
                    .write(Marker.INITIAL_GTIDS, initialState(position, source));
        }
        return scratch.data();
    }

    @Override
    public void diagnose(Session session, List<String> errors, List<String> warnings)
            throws IOException {
        List<String> writers =
                session.column(
                        """
                        SELECT grantee FROM information_schema.user_privileges WHERE privilege_type = 'READ_ONLY ADMIN'
                        AND grantee NOT IN ('''root''@''localhost''', '''mysql''@''localhost''')
                        """);
        if (!writers.isEmpty()) {
            warnings.add(
                    "%s can write on a replica despite read_only; run REVOKE READ_ONLY ADMIN ON *.* FROM each"
                            .formatted(String.join(", ", writers)));
        }
        List<Tables.Table> tables = Tables.nontransactional(session);
        if (!tables.isEmpty()) {
            warnings.add(
                    "tables such as %s are not crash-safe, and a clone blocks writes to them; convert them to InnoDB"
                            .formatted(Tables.names(tables)));
        }
    }
}
