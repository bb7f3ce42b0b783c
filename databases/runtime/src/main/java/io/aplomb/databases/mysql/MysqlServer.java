package io.aplomb.databases.mysql;

import io.aplomb.api.platform.DatabaseWorkload;
import io.aplomb.api.platform.ServerProblem.Kind;
import io.aplomb.api.platform.ServerProblems;
import io.aplomb.databases.failover.Health;
import io.aplomb.databases.failover.Observation;
import io.aplomb.databases.failover.Quorum;
import io.aplomb.databases.failover.Step;
import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.Position;
import io.aplomb.databases.model.RequiredVariable.Need;
import io.aplomb.databases.mysql.DataDirectory.Marker;
import io.aplomb.databases.server.Activity;
import io.aplomb.databases.server.Contents;
import io.aplomb.databases.server.DataCopy;
import io.aplomb.databases.server.DatabaseServer;
import io.aplomb.databases.server.DiskSpace;
import io.aplomb.databases.server.Environment;
import io.aplomb.databases.server.HandOverCheck;
import io.aplomb.databases.server.IdleConnections;
import io.aplomb.databases.server.ImportTarget;
import io.aplomb.databases.server.Inspection;
import io.aplomb.databases.server.PasswordChange;
import io.aplomb.databases.server.ServerCheck;
import io.aplomb.databases.server.ServerCheck.Mode;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A MariaDB or MySQL server with GTIDs and semi-synchronous replication. {@code GaleraServer}
 * inherits every method that it does not override.
 */
public class MysqlServer implements DatabaseServer {
    private final Environment environment;
    private final Instance instance;
    private final Primary primary;
    private final Replica replica;
    private final Probe probe;
    private final ReplicationAccount replicationAccount;
    private final RepeatedClones repeatedClones = new RepeatedClones();

    public MysqlServer(Instance instance) {
        this.environment = instance.environment();
        this.instance = instance;
        this.primary = new Primary(instance);
        this.replica = new Replica(instance);
        this.probe = new Probe(instance);
        this.replicationAccount = new ReplicationAccount(instance);
    }

    /**
     * Locates the local server of a set.
     *
     * @throws IOException if it is not installed
     */
    public static DatabaseServer open(Environment environment)
            throws IOException, InterruptedException {
        return new MysqlServer(new Instance(environment, Installation.find(environment)));
    }

    @Override
    public Inspection inspect() throws IOException, InterruptedException {
        return new Inspector(instance).inspect();
    }

    /** Creates the system tables if the data directory is empty. */
    public static void createData(Instance instance) throws IOException, InterruptedException {
        DataDirectory data = instance.data();
        if (data.isEmpty()) {
            instance.environment().progress("creating the data directory");
            data.account().createDirectory(data.path());
            data.account().own(data.path());
            instance.extendProfile();
            instance.dialect().createSystemTables(data.path());
            data.sync();
        }
        if (!data.isInitialized()) {
            throw new IOException(data.path() + " does not hold the data of a server");
        }
    }

    @Override
    public String initialize() throws IOException, InterruptedException {
        DataDirectory data = instance.data();
        createData(instance);
        instance.shutDown();
        Session session = instance.ensureRunning();
        if (instance.dialect().status(session).isConfigured()) {
            throw new IOException(data.path() + " holds the data of a replica");
        }
        instance.dialect().allowAdministrator(session);
        Heartbeat.createTable(session);

        createReplicationAccount(session);
        createApplication(instance, session);
        if (!instance.dialect().upgradesSystemTables()) {
            new SystemTables(instance).recordVersion();
        }
        String identity = UUID.randomUUID().toString();
        data.write(Marker.PRIMARY, "0");
        data.write(Marker.IDENTITY, identity);
        return identity;
    }

    public void createReplicationAccount(Session session) throws IOException {
        replicationAccount.create(session);
    }

    /** Creates the database that the settings name, if there is one. */
    public static void createApplication(Instance instance, Session session) throws IOException {
        Optional<OwnedDatabase> database = OwnedDatabase.of(instance.environment().settings());
        if (database.isPresent()) {
            create(instance, session, database.get());
        }
    }

    @Override
    public List<String> databases() throws IOException {
        try (Session session = instance.connect(Session.TIMEOUT)) {
            return session.rows("SHOW DATABASES").stream().map(row -> row.get("Database")).toList();
        }
    }

    @Override
    public void createDatabase(OwnedDatabase database) throws IOException {
        try (Session session = instance.connect(Session.TIMEOUT.multipliedBy(12))) {
            requireWritable(session);
            create(instance, session, database);
        }
    }

    /** The daemon's account could write to a replica, which would then have diverged. */
    static void requireWritable(Session session) throws IOException {
        if (!Primary.isWritable(session)) {
            throw new IOException("the server is read-only");
        }
    }

    /** Changes all of the user's accounts that have a password; adopted data may have several. */
    @Override
    public boolean changePassword(PasswordChange change) throws IOException {
        try (Session session = instance.connect(Session.TIMEOUT.multipliedBy(12))) {
            requireWritable(session);
            String user = Session.literal(change.database().user());
            List<String> hosts =
                    session.column(
                            "SELECT host FROM mysql.user WHERE user = %s AND host <> '' AND plugin NOT LIKE '%%socket'"
                                    .formatted(user));
            for (String host : hosts) {
                String account = user + "@" + Session.literal(host);
                Dialect dialect = instance.dialect();
                List<String> statements =
                        switch (change.stage()) {
                            case BEGIN -> List.of();
                            case CHANGE ->
                                    dialect.acceptBoth(account, change.previous(), change.next());
                            case END -> List.of(dialect.acceptOnly(account, change.next()));
                        };
                session.execute(statements.toArray(String[]::new));
            }
            return !hosts.isEmpty();
        }
    }

    /**
     * Creates an application's database and user, unless they exist. An existing user keeps its
     * password, because applications may be using it.
     */
    private static void create(Instance instance, Session session, OwnedDatabase database)
            throws IOException {
        String user = Session.literal(database.user());
        String password = instance.environment().secret(database.secret());
        session.execute(
                "CREATE DATABASE IF NOT EXISTS `%s`".formatted(database.name()),
                "CREATE USER IF NOT EXISTS %s %s"
                        .formatted(user, instance.dialect().identifiedBy(password)),
                "GRANT %s ON `%s`.* TO %s"
                        .formatted(
                                new OwnerPrivileges(instance).forOwner(),
                                database.name().replace("_", "\\_"),
                                user));
    }

    @Override
    public void acceptReplicas() throws IOException {
        Session session = instance.session();
        session.executeUnlogged(replicationPassword(Accounts.REPLICATION));
        for (String voter : SemiSync.accounts(session)) {
            session.executeUnlogged(replicationPassword(voter));
        }
    }

    @Override
    public void publishReplicationPassword() throws IOException {
        try (Session session = instance.connect(Session.TIMEOUT.multipliedBy(12))) {
            requireWritable(session);
            session.execute(replicationPassword(Accounts.REPLICATION));
        }
    }

    private String replicationPassword(String account) throws IOException {
        return "ALTER USER %s %s"
                .formatted(
                        Session.literal(account),
                        instance.dialect().identifiedBy(Accounts.password(environment)));
    }

    @Override
    public void reloadCertificate() throws IOException, InterruptedException {
        reloadCertificate(instance.data().path());
    }

    /** Rewrites the certificate in a directory, and has the server read it. */
    public void reloadCertificate(Path directory) throws IOException, InterruptedException {
        // The session comes first, because the file must not differ from what is presented.
        try (Session session = instance.connect(Session.TIMEOUT)) {
            if (!instance.tlsOptions(directory).isEmpty()) {
                session.execute(instance.dialect().reloadTls());
            }
        }
    }

    @Override
    public Optional<String> presentedCertificate() throws IOException {
        return Optional.of(instance.presentedCertificate());
    }

    @Override
    public Observation observe() {
        try {
            if (!instance.isRunning()) {
                instance.disconnect();
                return new Observation.Stopped();
            }
            Session session = instance.session();
            Observation observed =
                    Primary.isWritable(session)
                            ? primary.observe(session)
                            : replica.observe(session);
            return observed.with(DiskSpace.problems(instance.data().path()))
                    .with(probe.admission().problems());
        } catch (IOException failed) {
            return unavailable(failed);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Observation.Unavailable(ServerProblems.of(Kind.NO_ANSWER));
        }
    }

    public static Observation unavailable(IOException failed) {
        return new Observation.Unavailable(
                Session.errorNumber(failed) > 0
                        ? ServerProblems.of(Kind.LOGIN_DENIED, String.valueOf(failed.getMessage()))
                        : ServerProblems.of(Kind.NO_ANSWER));
    }

    @Override
    public void checkParameters(Map<String, String> values) throws IOException {
        new ParameterOptions(instance).check(values);
    }

    @Override
    public boolean needsRestart() throws IOException {
        return new ParameterOptions(instance).needsRestart();
    }

    @Override
    public Contents contents() {
        return new MysqlContents(instance);
    }

    /**
     * A Galera server has these too. It is no {@linkplain Instance#isMember member} in its group.
     */
    @Override
    public List<ServerCheck> checks() {
        return List.of(
                ServerCheck.of(Mode.REPAIR, Duration.ZERO, this::restoreVariables),
                ServerCheck.of(Mode.REPAIR, ReplicationAccount.INTERVAL, this::restoreAccounts),
                IdleConnections.check(environment, this::makeRoomForReplica),
                ServerCheck.upkeep(
                        ServerCheck.Role.REPLICA, _ -> TimeZones.compare(instance.session())),
                ServerCheck.of(Mode.CLEANUP, Duration.ZERO, new DiskLimits(instance)::enforce),
                new ServerCheck(
                        Mode.CLEANUP,
                        MysqlImport.RECOVERY_INTERVAL,
                        ServerCheck.Role.PRIMARY,
                        _ -> new MysqlImport(instance).finishInterrupted()),
                ServerCheck.search(_ -> Tables.search(instance)));
    }

    /** Creates Aplomb's accounts again, if a dump of another server has replaced them. */
    protected void restoreAccounts() throws IOException {
        if (instance.isMember()) {
            restoreReplicationAccount();
        }
    }

    protected final void restoreReplicationAccount() throws IOException {
        replicationAccount.restore();
    }

    private void restoreVariables() throws IOException {
        if (instance.isMember()) {
            new ParameterOptions(instance).restore(Need.values());
        }
    }

    /** Returns the number of idle connections that it has closed. Galera has a separate port. */
    int makeRoomForReplica() throws IOException {
        Session session = instance.session();
        return instance.isMember() && Clients.useShare(session, 1)
                ? Clients.closeIdle(session, instance)
                : 0;
    }

    /** MariaDB, unlike MySQL, accepts a new column with a default such as {@code uuid()}. */
    @Override
    public long unsafeSchemaChanges() throws IOException {
        return switch (instance.dialect()) {
            case MariadbDialect _ -> Long.parseLong(instance.session().status("Com_alter_table"));
            case MysqlDialect _ -> 0;
        };
    }

    @Override
    public boolean needsClone() {
        return instance.data().has(Marker.OWN_VALUES);
    }

    @Override
    public List<String> advice() throws IOException {
        try (Session session = instance.connect(Session.TIMEOUT)) {
            return Tables.warnings(session, instance);
        }
    }

    @Override
    public boolean lacksData() {
        return instance.data().isGone();
    }

    @Override
    public Map<String, String> comparableParameters() throws IOException {
        return new ParameterOptions(instance).comparable();
    }

    @Override
    public Activity activity() throws IOException {
        return instance.activity();
    }

    @Override
    public Optional<String> checkAccess(OwnedDatabase database) throws IOException {
        return new ApplicationAccess(instance).check(database);
    }

    @Override
    public Health probe(Duration hangLimit, Duration replicaLimit) throws InterruptedException {
        return probe.run(hangLimit, replicaLimit);
    }

    @Override
    public long probeWaitMs() {
        return probe.waitMs();
    }

    @Override
    public Position freeze() throws IOException, InterruptedException {
        return replica.freeze();
    }

    @Override
    public void promote(long epoch, Quorum quorum, Position floor)
            throws IOException, InterruptedException {
        replica.thaw();
        primary.promote(epoch, quorum, floor);
    }

    @Override
    public void setQuorum(Quorum quorum) throws IOException, InterruptedException {
        primary.setQuorum(quorum);
    }

    @Override
    public boolean awaitReplication(Duration limit) throws IOException, InterruptedException {
        return primary.awaitReplication(limit);
    }

    @Override
    public ImportTarget importTarget() {
        return new MysqlImport(instance);
    }

    @Override
    public DatabaseWorkload workload() throws IOException {
        return new MysqlWorkload(instance).read();
    }

    @Override
    public HandOverCheck handOverCheck() {
        return new MysqlHandOverCheck(instance);
    }

    @Override
    public Position handOver(Phase.SwitchingOver switchover)
            throws IOException, InterruptedException {
        return primary.handOver(switchover);
    }

    @Override
    public void follow(Step.Follow upstream) throws IOException, InterruptedException {
        replica.thaw();
        new Follower(instance, upstream, repeatedClones).run();
        if (!instance.dialect().upgradesSystemTables()) {
            new SystemTables(instance).upgrade();
        }
        replica.attached();
    }

    @Override
    public void checkClone() throws IOException, InterruptedException {
        switch (instance.dialect()) {
            case MariadbDialect _ -> new Rebuild(instance).check("mariadb-dump", "mariadb");
            case MysqlDialect _ -> new Rebuild(instance).check();
        }
        try {
            Upstream.of(instance, environment.set().primary()).connect().close();
        } catch (IOException failed) {
            throw new IOException("cannot connect to the primary: " + failed.getMessage(), failed);
        }
    }

    @Override
    public void sendCopy(Socket socket) throws IOException, InterruptedException {
        new MariadbDonor(instance).send(socket);
    }

    @Override
    public Path copyData() throws IOException, InterruptedException {
        instance.requireMember();
        Path copy = copy().create(environment::progress);
        // The index has absolute paths, through which the second server would remove these logs.
        Path data = instance.data().path();
        Path index = instance.installation().binaryLogIndex();
        if (index.startsWith(data)) {
            instance.data()
                    .account()
                    .write(
                            copy.resolve(data.relativize(index)),
                            instance.data().account().read(index).replace(data + "/", copy + "/"));
        }
        return copy;
    }

    @Override
    public void removeCopy() throws IOException, InterruptedException {
        copy().remove();
    }

    private DataCopy copy() {
        return new DataCopy(instance.data().account(), instance.data().path());
    }

    /**
     * Stops the server if it is running. On SIGTERM, MySQL reports success for the commits that are
     * waiting, so writes must have ended.
     */
    @Override
    public void stop() throws IOException, InterruptedException {
        if (!instance.isRunning() || !environment.processes().isRunning()) {
            return;
        }
        try {
            Session session = instance.session();
            if (new SemiSync(instance).hasWaitingCommit(session)) {
                instance.kill();
            } else {
                primary.endWrites(session);
                replica.prepareShutdown(session);
            }
        } catch (IOException _) {
            instance.kill();
        }
        instance.shutDown();
    }

    @Override
    public void kill() throws IOException, InterruptedException {
        if (!instance.tryKill()) {
            throw new IOException("the server has not exited yet after SIGKILL");
        }
    }

    @Override
    public void close() {
        probe.close();
        primary.close();
        instance.disconnect();
    }
}
