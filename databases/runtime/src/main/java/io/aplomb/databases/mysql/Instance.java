package io.aplomb.databases.mysql;

import io.aplomb.cluster.pki.HostIdentity;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.RequiredVariable;
import io.aplomb.databases.model.RequiredVariable.Need;
import io.aplomb.databases.model.Settings;
import io.aplomb.databases.mysql.DataDirectory.Marker;
import io.aplomb.databases.server.Activity;
import io.aplomb.databases.server.Environment;
import io.aplomb.databases.server.WriteProgress;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.security.Pem;
import io.aplomb.host.time.Poll;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.ProcessStatus;
import io.aplomb.linux.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.CertificateEncodingException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The process of the local server, and the daemon's session on it. {@link #tryKill} and {@link
 * #connect} are thread-safe.
 */
public final class Instance {
    /** The limit of work whose duration depends on the amount of data. */
    public static final Duration LONG_LIMIT = Duration.ofDays(7);

    static final String RELAY_LOG = "aplomb-relay";

    private static final String TLS_FILE = "aplomb-tls.pem";
    private static final Set<String> PROCESS_NAMES = Set.of("mariadbd", "mysqld");
    private static final Duration SHUTDOWN_LIMIT = Duration.ofMinutes(1);
    private static final int ACCESS_DENIED = 1045;
    private static final int ACCESS_DENIED_WITHOUT_PASSWORD = 1698;
    private static final int ACCOUNT_LOCKED_IN_MARIADB = 4151;
    private static final int ACCOUNT_LOCKED_IN_MYSQL = 3118;
    private static final int MAX_LOG_FILE_MIB = 64;
    private static final int LOG_FILES = 4;

    /** Some versions of Debian's package enable this unit, which takes the server's port. */
    private static final String SOCKET_UNIT = "mariadb.socket";

    private final Environment environment;
    private final Installation installation;

    /** The options that the option files had at the last start, or at the start of the daemon. */
    private volatile Map<String, String> configured;

    private final Dialect dialect;
    private final DataDirectory data;
    private @Nullable Session session;

    /** Whether a repair was tried since the last start. Another would displace its saved files. */
    private boolean repaired;

    public Instance(Environment environment, Installation installation) {
        this.environment = environment;
        this.installation = installation;
        this.configured = installation.configured();
        this.data = new DataDirectory(installation.account(), installation.data());
        this.dialect =
                switch (environment.settings().engine().flavor()) {
                    case MARIADB -> new MariadbDialect(installation, data);
                    case MYSQL -> new MysqlDialect(installation, data);
                };
    }

    public Environment environment() {
        return environment;
    }

    /** Returns whether the option files enable the event scheduler. */
    boolean runsEvents() {
        String usual =
                switch (dialect) {
                    case MariadbDialect _ -> "OFF";
                    case MysqlDialect _ -> "ON";
                };
        return configured.getOrDefault("event-scheduler", usual).matches("(?i)|on|1|true");
    }

    public Installation installation() {
        return installation;
    }

    public Dialect dialect() {
        return dialect;
    }

    public DataDirectory data() {
        return data;
    }

    /** Returns whether the data is this set's. */
    public boolean isMember() throws IOException {
        return !environment.identity().isEmpty()
                && data.isInitialized()
                && data.read(Marker.IDENTITY).equals(environment.identity());
    }

    void requireMember() throws IOException {
        if (!isMember()) {
            throw new IOException(
                    "%s does not hold the data of this set; to replace it: aplomb db clone"
                            .formatted(data.path()));
        }
    }

    /** Returns the server that runs in the data directory, whoever has started it. */
    public Optional<ProcessStatus> find() throws IOException {
        return ProcessTable.pids().stream()
                .flatMap(pid -> ProcessTable.running(pid).stream())
                .filter(each -> runsIn(each, data.path()))
                .findFirst();
    }

    /**
     * Returns whether the server is running. One with this set's data is put under the watchdog.
     */
    boolean isRunning() throws IOException {
        if (environment.processes().isRunning()) {
            return true;
        }
        Optional<ProcessStatus> found = find();
        if (found.isPresent() && isMember()) {
            environment.processes().adopt(found.get().pid());
        }
        return found.isPresent();
    }

    /**
     * Returns whether the process is a server with the given data directory. A server changes to
     * its data directory. Seeing that needs CAP_SYS_PTRACE.
     */
    private boolean runsIn(ProcessStatus process, Path directory) {
        if (!PROCESS_NAMES.contains(process.name())
                || !installation.account().runs(process.pid())
                || !Files.isDirectory(directory)) {
            return false;
        }
        try {
            return Files.isSameFile(Path.of("/proc/" + process.pid() + "/cwd"), directory);
        } catch (IOException _) {
            return isInPidFile(
                    process,
                    directory.equals(data.path())
                            ? installation.pidFile()
                            : directory.resolve("mysqld.pid"));
        }
    }

    private boolean isInPidFile(ProcessStatus process, Path file) {
        try {
            return installation
                    .account()
                    .read(file)
                    .strip()
                    .equals(Integer.toString(process.pid()));
        } catch (IOException _) {
            return false;
        }
    }

    /** See {@link MysqlServer#activity}. */
    public Activity activity() throws IOException {
        try (Session session = connect(Session.TIMEOUT)) {
            return new Activity(
                    Long.parseLong(session.status("Threads_connected")),
                    Long.parseLong(session.text("@@max_connections")),
                    Long.parseLong(session.status("Threads_running")),
                    Long.parseLong(session.status("Questions")));
        }
    }

    public Session connect(Duration limit) throws IOException {
        return Session.local(installation.socket(), installation.administrator(), limit);
    }

    /**
     * Returns the connection that is kept open, so that the daemon has one when clients use up the
     * rest.
     */
    public Session session() throws IOException {
        Session current = session;
        if (current == null || current.isClosed()) {
            current = connect(Session.TIMEOUT);
            session = current;
        }
        return current;
    }

    public void disconnect() {
        if (session != null) {
            session.close();
            session = null;
        }
    }

    /** Returns whether the running server has the options of {@link #start}. */
    boolean hasOwnOptions() throws IOException {
        return session().text("@@relay_log").equals(RELAY_LOG);
    }

    /** Starts the server if necessary, and returns the session once it has recovered. */
    public Session ensureRunning() throws IOException, InterruptedException {
        if (!isRunning()) {
            start(List.of());
        }
        Session ready = await(this::session);
        dialect.started(ready);
        return ready;
    }

    /** Starts the server read-only and detached, and waits until it accepts connections. */
    void start(List<String> additionalOptions) throws IOException, InterruptedException {
        List<String> command = installation.serverCommand();
        command.addAll(new StorageEngines(this).options());
        command.addAll(new ParameterOptions(this).options());
        command.addAll(dialect.commonOptions());
        command.addAll(dialect.replicationOptions());
        command.addAll(addressOptions());
        command.addAll(logOptions());
        command.addAll(binaryLogOptions());
        command.addAll(replicationOptions());
        command.addAll(tlsOptions(data.path()));
        command.addAll(additionalOptions);
        new StrictMode(this).forget();
        if (isMember()) {
            new UnsafeTables(this).noteUncleanStop();
            new SelfRepair(this).repairTruncatedAria();
            dialect.starting();
        }
        launch(command);
        try {
            await(this::session);
        } catch (IOException failed) {
            if (repaired || !isMember()) {
                throw failed;
            }
            repaired = true;
            if (!new SelfRepair(this).repairAria()) {
                repaired = false;
                throw failed;
            }
            launch(command);
            await(this::session);
        }
        repaired = false;
    }

    /** Starts the server with a complete command line, and returns at once. */
    public void launch(List<String> command) throws IOException, InterruptedException {
        disconnect();
        disableService();
        createSocketDirectory();
        extendProfile();
        configured = installation.readOptionFiles();
        new SelfRepair(this).removeBlankCoordinatorLog();
        environment.processes().start(installation.account(), withTemporaryDirectory(command));
    }

    /** Lets a server that AppArmor confines use its data, the siblings of that, and its log. */
    public void extendProfile() throws IOException, InterruptedException {
        List<String> rules = new ArrayList<>(AppArmorProfile.directory(data.path()));
        rules.addAll(AppArmorProfile.directories(installation.sibling("aplomb")));
        rules.add(AppArmorProfile.file(environment.processes().log(), "w"));
        AppArmorProfile.admit(installation.server(), rules);
    }

    /**
     * Gives the server its own directory for temporary files, unless one is configured. Every
     * server that starts deletes the temporary tables in its directory, also those of other
     * servers.
     */
    private List<String> withTemporaryDirectory(List<String> command)
            throws IOException, InterruptedException {
        if (installation.option("tmpdir").isPresent()
                || command.stream().anyMatch(option -> option.matches("--(loose-)?tmpdir=.*"))) {
            return command;
        }
        Path directory = installation.sibling("aplomb-tmp");
        installation.account().createDirectory(directory);
        return Stream.concat(command.stream(), Stream.of("--tmpdir=" + directory)).toList();
    }

    /** Returns the options that say where the data is, and where the server listens. */
    public List<String> addressOptions() {
        Settings settings = environment.settings();
        boolean everywhere = settings.text(Option.LISTEN).equals("all");
        return List.of(
                "--datadir=" + data.path(),
                "--socket=" + installation.socket(),
                "--pid-file=" + installation.pidFile(),
                "--port=" + settings.port(),
                "--bind-address=" + (everywhere ? "*" : environment.address(environment.node())),
                "--skip-networking=OFF");
    }

    private List<String> logOptions() {
        return List.of(
                "--report-host=" + environment.node(),
                "--server-id=" + new SecureRandom().nextInt(1, Integer.MAX_VALUE),
                "--relay-log=" + RELAY_LOG,
                "--relay-log-index=" + RELAY_LOG + ".index");
    }

    /** Returns the options of a binary log that has every committed transaction. */
    public List<String> binaryLogOptions() {
        Settings settings = environment.settings();
        long fileMib =
                Math.clamp(
                        settings.number(Option.MAX_RETAINED_LOG) / LOG_FILES, 1, MAX_LOG_FILE_MIB);
        List<String> options = new ArrayList<>(RequiredVariable.options(Need.BINARY_LOG));
        options.add("--log-bin=" + installation.binaryLog());
        options.add(dialect.spell("--log-replica-updates=ON"));
        options.add("--max-binlog-size=%dM".formatted(fileMib));
        return options;
    }

    private List<String> replicationOptions() {
        List<String> options = new ArrayList<>(RequiredVariable.options(Need.ALWAYS));
        options.addAll(RequiredVariable.options(Need.REPLICATION));
        Stream.of(
                        "--read-only=ON",
                        "--skip-replica-start",
                        "--event-scheduler=OFF",
                        ParameterOptions.SHOW_TABLE_LOCKS,
                        "--relay-log-recovery=OFF",
                        "--replica-net-timeout=4",
                        "--rpl-semi-sync-source-enabled=OFF",
                        "--rpl-semi-sync-replica-enabled=OFF",
                        // A balancer's TCP checks count as connection errors.
                        "--max-connect-errors=4294967295")
                .map(dialect::spell)
                .forEach(options::add);
        return options;
    }

    /** Writes the certificate for clients into a directory, unless the option files name one. */
    public List<String> tlsOptions(Path directory) throws IOException, InterruptedException {
        HostIdentity identity = environment.certificate();
        Path file = directory.resolve(TLS_FILE);
        if (installation.option("ssl-cert").isPresent()) {
            return List.of();
        }
        try {
            installation
                    .account()
                    .write(file, Pem.of(identity.key()) + Pem.of(identity.certificate()));
        } catch (CertificateEncodingException failed) {
            throw new IOException(failed.getMessage(), failed);
        }
        return List.of("--ssl-cert=" + file, "--ssl-key=" + file);
    }

    /** See {@link MysqlServer#presentedCertificate}. Any thread may call it. */
    public String presentedCertificate() throws IOException {
        try (Session own = connect(Session.TIMEOUT)) {
            return new PresentedChain(installation.account(), installation.data()).read(own);
        }
    }

    public void createSocketDirectory() throws IOException {
        for (Path file : List.of(installation.socket(), installation.pidFile())) {
            Path directory = Objects.requireNonNull(file.getParent());
            installation.account().system().createDirectory(directory, "rwxr-xr-x");
        }
    }

    /**
     * Keeps systemd from starting the package's service, at the next boot or at a connection to its
     * socket.
     */
    private void disableService() throws IOException, InterruptedException {
        if (hasSystemdService()) {
            for (String unit :
                    List.of(SOCKET_UNIT, "mariadb.service", "mysql.service", "mysqld.service")) {
                if (systemctl("is-enabled", unit) && !systemctl("disable", unit)) {
                    throw new IOException("cannot disable " + unit);
                }
            }
        }
        stopSocketUnit();
    }

    /** Keeps a connection from starting the package's service. A running server is not affected. */
    private void stopSocketUnit() throws IOException, InterruptedException {
        if (hasSystemdService()
                && systemctl("is-active", SOCKET_UNIT)
                && !systemctl("stop", SOCKET_UNIT)) {
            throw new IOException("cannot stop " + SOCKET_UNIT);
        }
    }

    private boolean hasSystemdService() {
        return installation.isSystemService()
                && installation.account().switched()
                && Files.isDirectory(Path.of("/run/systemd/system"));
    }

    private static boolean systemctl(String verb, String unit)
            throws IOException, InterruptedException {
        return new ProcessRunner(List.of("systemctl", verb, unit))
                        .run(SHUTDOWN_LIMIT.toSeconds(), TimeUnit.SECONDS)
                        .status()
                == 0;
    }

    /** A way to connect to a server. */
    public interface Connector {
        Session connect() throws IOException;
    }

    /** Waits for a server that is starting. Crash recovery may take any time. */
    public Session await(Connector connector) throws IOException, InterruptedException {
        Poll poll = new Poll(LONG_LIMIT);
        WriteProgress written = environment.processes().measure("starting or recovering");
        while (true) {
            try {
                return connector.connect();
            } catch (IOException failed) {
                if (isAccessDenied(failed)) {
                    throw failed;
                }
                if (!isRunning()) {
                    throw new IOException("the server has exited: " + lastError(), failed);
                }
                environment.progress(written.text());
                poll.pauseOrFail("the server does not start");
            }
        }
    }

    public static boolean isAccessDenied(IOException failure) {
        int number = Session.errorNumber(failure);
        return number == ACCESS_DENIED
                || number == ACCESS_DENIED_WITHOUT_PASSWORD
                || number == ACCOUNT_LOCKED_IN_MARIADB
                || number == ACCOUNT_LOCKED_IN_MYSQL;
    }

    private String lastError() {
        return environment.processes().logTail().reversed().stream()
                .filter(line -> line.contains("[ERROR]") && !line.contains("Aborting"))
                .map(line -> line.substring(line.indexOf("[ERROR]")))
                .findFirst()
                .orElse(
                        "see "
                                + installation
                                        .option("log-error")
                                        .orElse(environment.processes().log().toString()));
    }

    /** Shuts down a server on which no commit is waiting, and kills one that is stuck. */
    public void shutDown() throws IOException, InterruptedException {
        disconnect();
        stopSocketUnit();
        Optional<ProcessStatus> found = find();
        found.ifPresent(process -> environment.processes().adopt(process.pid()));
        environment.processes().signal(ChildProcess.SIGTERM);
        if (!environment.processes().awaitShutdown(SHUTDOWN_LIMIT, environment::progress)) {
            kill();
        }
    }

    /** Kills the server, and a temporary one that an interrupted clone has left. */
    void kill() throws IOException, InterruptedException {
        Poll poll = new Poll(SHUTDOWN_LIMIT);
        while (!tryKill()) {
            poll.pauseOrFail("the server does not exit after SIGKILL");
        }
    }

    /** Kills them, and returns whether they have exited within a moment. */
    public boolean tryKill() throws IOException, InterruptedException {
        Path scratch = scratch().data();
        return environment
                .processes()
                .kill(
                        installation.account(),
                        each -> runsIn(each, data.path()) || runsIn(each, scratch));
    }

    ScratchServer scratch() {
        return new ScratchServer(
                installation, installation.sibling("aplomb-clone").resolve("data"));
    }
}
