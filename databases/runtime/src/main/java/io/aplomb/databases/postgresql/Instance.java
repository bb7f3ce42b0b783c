package io.aplomb.databases.postgresql;

import io.aplomb.databases.failover.Quorum;
import io.aplomb.databases.server.Environment;
import io.aplomb.databases.server.ServerProcesses;
import io.aplomb.databases.server.WriteProgress;
import io.aplomb.databases.session.SessionSql;
import io.aplomb.host.time.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The local server's process, and the daemon's connection to it. Only {@link #connect}, {@link
 * #isRunning} and {@link #kill} are thread-safe.
 */
final class Instance implements AutoCloseable {
    /** The limit of work that depends on the size of the database, such as a recovery. */
    static final Duration LONG_LIMIT = Duration.ofHours(24);

    /** The parameters of a standby that is attached to no primary. */
    static final Map<String, String> DETACHED = Map.of("primary_conninfo", "");

    private static final Logger LOG = LoggerFactory.getLogger(Instance.class);
    private static final int SIGHUP = 1;
    private static final int SIGINT = 2;
    private static final Path SYSTEM_SOCKETS = Path.of("/var/run/postgresql");

    /** Time without progress after which a fast shutdown is ended by SIGKILL. */
    private static final Duration SHUTDOWN_LIMIT = Duration.ofSeconds(60);

    /** The time for which a standby that accepts no connection may wait for more WAL. */
    private static final Duration LOG_WAIT_LIMIT = Duration.ofSeconds(10);

    private static final Pattern RESUMED =
            Pattern.compile("starting PostgreSQL|started streaming WAL");

    /**
     * The failure of a standby that has replayed all its WAL, and still accepts no connection. That
     * happens if a transaction with more than 64 subtransactions was open at its last checkpoint
     * (manual, "Hot Standby", "Caveats").
     */
    static final class AwaitsLogException extends IOException {
        private static final long serialVersionUID = 1;

        AwaitsLogException(IOException refusal) {
            super("the server accepts no connection until it gets more WAL", refusal);
        }
    }

    private final Environment environment;
    private final Installation installation;
    private final DataDirectory data;
    private final ConfigurationFiles files;
    private final ServerProcesses processes;
    private @Nullable Session session;
    private boolean installed;

    Instance(Environment environment, Installation installation) {
        this.environment = environment;
        this.installation = installation;
        this.data = new DataDirectory(installation);
        this.files = new ConfigurationFiles(environment, installation);
        this.processes = environment.processes();
    }

    Installation installation() {
        return installation;
    }

    DataDirectory data() {
        return data;
    }

    /** Returns whether the server is running, whoever has started it. */
    boolean isRunning() {
        if (!processes.isRunning()) {
            data.postmaster().ifPresent(found -> processes.adopt(found.pid()));
        }
        return processes.isRunning();
    }

    /** Opens a new connection. */
    Session connect(String user, Duration timeout) throws IOException {
        return connect(user, "postgres", timeout);
    }

    Session connect(String user, String database, Duration timeout) throws IOException {
        DataDirectory.Postmaster postmaster =
                data.postmaster().orElseThrow(() -> new IOException("the server has no socket"));
        return Session.local(postmaster.socket(), user, database, timeout);
    }

    /**
     * Returns the names of the databases that accept connections. An interrupted {@code DROP
     * DATABASE} leaves one that does not, with the limit -2. Thread-safe.
     */
    List<String> databases() throws IOException {
        try (Session own = connect(Session.MONITOR, Session.TIMEOUT)) {
            return own
                    .rows(
                            "SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2")
                    .stream()
                    .map(List::getFirst)
                    .toList();
        }
    }

    /** Returns the lasting connection, which is opened if necessary. */
    Session session() throws IOException {
        Session known = session;
        if (known == null || !known.isOpen()) {
            known = connect(Session.MONITOR, Session.TIMEOUT);
            session = known;
        }
        return known;
    }

    /** Checks that the data directory is a complete copy of the set's data. */
    void requireOwnData() throws IOException {
        String identity = data.identity();
        if (identity.isEmpty() || Files.exists(incompleteMarker())) {
            throw new IOException(installation.data() + " has no complete copy of the data");
        }
        if (!identity.equals(environment.identity())) {
            throw foreignData();
        }
    }

    IOException foreignData() {
        return new IOException(
                "%s holds other data; to replace that: aplomb db clone %s %s"
                        .formatted(
                                installation.data(),
                                environment.settings().name(),
                                environment.node()));
    }

    /** Returns the file that exists from the start of a rewind or clone until the result works. */
    Path incompleteMarker() {
        return installation.sibling("aplomb-incomplete");
    }

    /** Writes the files that do not depend on the role, and has a running server read them. */
    void install(boolean bootstrap) throws IOException, InterruptedException {
        files.install(bootstrap);
        installed = true;
        reload();
    }

    /** Returns whether a parameter that {@link #install} writes has been removed. */
    boolean lacksParameters() throws IOException, InterruptedException {
        return files.lacksParameters();
    }

    /** Calls {@link ConfigurationFiles#guardQuorum}. */
    void guardQuorum() throws IOException, InterruptedException {
        files.guardQuorum();
    }

    /** Raises parameters that the configuration files set lower. */
    void raise(Map<String, Integer> minimums) throws IOException, InterruptedException {
        Map<String, String> raised = new HashMap<>();
        for (Map.Entry<String, Integer> each : minimums.entrySet()) {
            if (Integer.parseInt(installation.configured(each.getKey())) < each.getValue()) {
                raised.put(each.getKey(), each.getValue().toString());
            }
        }
        files.set(raised);
    }

    /** Calls {@link #install}, or only {@link #restoreRules} if this object has done so. */
    void ensureInstalled() throws IOException, InterruptedException {
        if (installed) {
            restoreRules();
        } else {
            install(false);
        }
    }

    /** Puts Aplomb's lines back into pg_hba.conf and pg_ident.conf, if they have been changed. */
    void restoreRules() throws IOException, InterruptedException {
        if (files.restoreRules()) {
            LOG.warn(
                    "{}: restored Aplomb's lines in pg_hba.conf and pg_ident.conf",
                    environment.settings().name());
            reload();
        }
    }

    /** Has the server read its configuration files, if it is running. */
    void reload() throws IOException {
        if (isRunning()) {
            processes.signal(SIGHUP);
        }
    }

    /** Starts the server as a standby, and waits until it accepts connections. */
    void startStandby(Map<String, String> upstream) throws IOException, InterruptedException {
        if (!data.isStandby()) {
            installation.account().write(data.resolve("standby.signal"), "");
        }
        start(upstream, SynchronousStandbys.BLOCKED, Session.MONITOR);
    }

    /** Starts the server in the role that its data has, and waits until a user can connect. */
    void start(Map<String, String> upstream, Quorum quorum, String user)
            throws IOException, InterruptedException {
        kill();
        data.removeStaleLock();
        data.restrictMode();
        ensureInstalled();
        Map<String, String> parameters = new HashMap<>(upstream);
        parameters.put(SynchronousStandbys.PARAMETER, SynchronousStandbys.format(quorum));
        files.set(parameters);
        files.setAdministratorParameters();
        close();
        try {
            launch(List.of(), user);
        } catch (IOException failed) {
            // Reading the limits takes six programs, which must not prolong every switchover.
            List<String> limits =
                    isRunning() ? List.of() : new ParameterState(environment, this).startOptions();
            if (limits.isEmpty()) {
                throw failed;
            }
            LOG.info(
                    "{}: starting with the primary's limits: {}",
                    environment.settings().name(),
                    limits);
            kill();
            launch(limits, user);
        }
    }

    private void launch(List<String> limits, String user) throws IOException, InterruptedException {
        List<String> options = new ArrayList<>(List.of(socketArguments()));
        options.addAll(limits);
        options.addAll(PostgresqlWorkload.startOptions(installation));
        processes.start(
                installation.account(), installation.postgres(options.toArray(String[]::new)));
        awaitConnection(user);
    }

    /**
     * Returns the server's arguments that select its socket directory. Without root, the directory
     * that the packages use for sockets is not writable.
     */
    private String[] socketArguments() throws IOException {
        if (installation.account().switched()) {
            installation.account().system().createDirectory(SYSTEM_SOCKETS, "rwxrwxr-x");
            return new String[0];
        }
        if (installation.account().uid() == 0) {
            installation.account().createDirectory(SYSTEM_SOCKETS);
            return new String[] {"-k", SYSTEM_SOCKETS.toString()};
        }
        // The path of a socket is limited to 107 bytes, so it cannot be beside the data.
        Path directory =
                Path.of("/tmp/aplomb-postgresql-%08x".formatted(installation.data().hashCode()));
        installation.account().createDirectory(directory);
        if (!Files.getAttribute(directory, "unix:uid", LinkOption.NOFOLLOW_LINKS)
                .equals(installation.account().uid())) {
            throw new IOException(directory + " belongs to another user");
        }
        return new String[] {"-k", directory.toString()};
    }

    /** Waits until a user can connect, which takes as long as the server's recovery. */
    void awaitConnection(String user) throws IOException, InterruptedException {
        Poll poll = new Poll(LONG_LIMIT);
        WriteProgress written = processes.measure("starting or recovering");
        while (true) {
            try {
                connect(user, Session.TIMEOUT).close();
                return;
            } catch (IOException refused) {
                if (!isRunning()) {
                    throw new IOException("the server has exited: " + lastError(), refused);
                }
                if (isPermanent(refused) && poll.elapsed().compareTo(Session.TIMEOUT) > 0) {
                    throw refused;
                }
                if (poll.elapsed().compareTo(LOG_WAIT_LIMIT) > 0 && awaitsLog()) {
                    throw new AwaitsLogException(refused);
                }
                environment.progress(written.text());
                poll.pauseOrFail("the server has not started");
            }
        }
    }

    /** Returns whether the server has last reported that it is at the end of its WAL. */
    private boolean awaitsLog() {
        return processes.logTail().reversed().stream()
                .takeWhile(line -> !RESUMED.matcher(line).find())
                .anyMatch(line -> line.contains("waiting for WAL to become available"));
    }

    /**
     * Returns whether the server has refused the login itself. SQLSTATE class 28 is "invalid
     * authorization specification", and class 3D is "invalid catalog name".
     */
    static boolean isPermanent(IOException refused) {
        return Session.sqlState(refused).matches("(28|3D).*");
    }

    private String lastError() {
        return processes.logTail().reversed().stream()
                .filter(line -> line.contains("FATAL") || line.contains("PANIC"))
                .filter(line -> !line.contains("the database system is"))
                .findFirst()
                .map(line -> line.replaceFirst(".*?(FATAL|PANIC):\\s*", ""))
                .orElse("see " + processes.log());
    }

    /** Changes parameters of the running server, and waits until it has read them. */
    void configure(Map<String, String> parameters) throws IOException, InterruptedException {
        List<String> conditions = new ArrayList<>();
        for (Map.Entry<String, String> each : parameters.entrySet()) {
            String value = Session.literal(each.getValue());
            String condition = "current_setting('%s') = %s".formatted(each.getKey(), value);
            // An interrupted call may have changed the file, and not yet the server.
            String inFile =
                    "(SELECT setting FROM pg_file_settings WHERE name = '%s' ORDER BY seqno DESC LIMIT 1) = %s"
                            .formatted(each.getKey(), value);
            if (!session().holds(condition + " AND " + inFile)) {
                session().execute("ALTER SYSTEM SET %s = %s".formatted(each.getKey(), value));
                conditions.add(condition);
            }
        }
        if (!conditions.isEmpty()) {
            processes.signal(SIGHUP);
            Poll poll = new Poll(Session.TIMEOUT);
            while (!session().holds(String.join(" AND ", conditions))) {
                poll.pauseOrFail("the server has not read its configuration; see its log");
            }
        }
    }

    /** Sets {@link SessionSql#PROMOTION}, together with other parameters. */
    void recordPromotion(String value, Map<String, String> others)
            throws IOException, InterruptedException {
        // Before version 17, ALTER SYSTEM accepts only a name that the session has seen.
        session().execute("RESET " + SessionSql.PROMOTION);
        Map<String, String> parameters = new HashMap<>(others);
        parameters.put(SessionSql.PROMOTION, value);
        configure(parameters);
    }

    /** Does a fast shutdown, in which a commit that waits for a replica gets no answer. */
    void stop() throws IOException, InterruptedException {
        close();
        Optional<PackagedUnit> unit = packagedUnit();
        if (isRunning()) {
            processes.signal(SIGINT);
            Shutdown shutdown = new Shutdown(environment.settings().name(), data);
            boolean _ =
                    processes.awaitShutdown(
                            SHUTDOWN_LIMIT,
                            text -> {
                                environment.progress(text);
                                shutdown.removeObstacles();
                            });
        }
        kill(unit);
    }

    private Optional<PackagedUnit> packagedUnit() {
        return installation.account().switched() && isRunning()
                ? processes.pid().stream().boxed().findFirst().flatMap(PackagedUnit::of)
                : Optional.empty();
    }

    void kill() throws IOException, InterruptedException {
        kill(packagedUnit());
    }

    private void kill(Optional<PackagedUnit> unit) throws IOException, InterruptedException {
        if (!processes.kill(installation.account(), data::isServerProcess)) {
            throw new IOException("the server's processes do not exit; its disk may be hung");
        }
        if (unit.isPresent()) {
            unit.get().stop();
        }
    }

    @Override
    public void close() {
        if (session != null) {
            session.close();
            session = null;
        }
    }
}
