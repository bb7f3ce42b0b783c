package io.aplomb.databases.postgresql;

import io.aplomb.databases.failover.Quorum;
import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.databases.server.Account;
import io.aplomb.databases.server.Environment;
import io.aplomb.databases.server.Inspection;
import io.aplomb.databases.session.SessionSql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The inspection of a node, and the preparation of the first primary. Not thread-safe. */
final class Initializer {
    private static final String SUPERUSER = "postgres";

    /** The functions that pg_rewind and {@link SqlBaseBackup} call on the primary. */
    private static final String GRANTED_FUNCTIONS =
            "'pg_ls_dir', 'pg_stat_file', 'pg_read_binary_file', 'pg_ls_waldir',"
                    + " 'pg_backup_start', 'pg_backup_stop'";

    private final Environment environment;
    private final Instance instance;
    private final Installation installation;
    private final DataDirectory data;

    Initializer(Environment environment, Instance instance) {
        this.environment = environment;
        this.instance = instance;
        this.installation = instance.installation();
        this.data = instance.data();
    }

    Inspection inspect() throws IOException, InterruptedException {
        List<String> errors = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        String identity = data.identity();
        Path parent = Objects.requireNonNull(installation.data().getParent());
        if (Files.exists(installation.data())
                && !Files.getAttribute(installation.data(), "unix:dev")
                        .equals(Files.getAttribute(parent, "unix:dev"))) {
            errors.add(
                    "%s is a mount point, so a clone cannot replace it; use a directory below it"
                            .formatted(installation.data()));
        }
        if (Files.exists(instance.incompleteMarker())) {
            errors.add(
                    "an earlier clone was interrupted; remove %s and the data directory"
                            .formatted(instance.incompleteMarker()));
        } else if (!identity.isEmpty()) {
            diagnose(errors, warnings);
        }
        Inspection.Role running =
                data.isStandby() ? Inspection.Role.REPLICA : Inspection.Role.PRIMARY;
        return new Inspection(
                Integer.toString(installation.version()),
                installation.data().toString(),
                identity,
                data.hasUserData(),
                data.postmaster().isPresent() ? running : Inspection.Role.STOPPED,
                errors,
                warnings);
    }

    private void diagnose(List<String> errors, List<String> warnings)
            throws IOException, InterruptedException {
        if (installation.configured("wal_level").equals("minimal")) {
            errors.add("wal_level = minimal allows no replication; set it to replica");
        }
        int members = environment.set().members().size();
        requireAtLeast("max_replication_slots", members + data.foreignSlots(), errors);
        requireAtLeast("max_wal_senders", members + 1, errors);
        String socket = ".s.PGSQL." + environment.settings().port();
        if (data.postmaster().filter(running -> !running.socket().endsWith(socket)).isPresent()) {
            errors.add("the server is running on another port; specify that with --port");
        }
        Path rules = Path.of(installation.configured("hba_file"));
        if (installation
                .account()
                .read(rules)
                .lines()
                .anyMatch(line -> line.matches("[^#]*\\smd5\\b.*"))) {
            warnings.add(
                    "%s has the method md5, which is deprecated; replace it by scram-sha-256"
                            .formatted(rules));
        }
        if (installation.account().switched()
                && data.postmaster().isPresent()
                && !Files.exists(installation.configuration().resolveSibling("start.conf"))) {
            warnings.add("Aplomb will start the server from now on; disable its systemd unit");
        }
    }

    private void requireAtLeast(String parameter, long minimum, List<String> errors)
            throws IOException, InterruptedException {
        if (Long.parseLong(installation.configured(parameter)) < minimum) {
            errors.add("%s must be at least %d".formatted(parameter, minimum));
        }
    }

    String initialize() throws IOException, InterruptedException {
        if (data.isEmpty()) {
            createCluster();
        }
        if (data.identity().isEmpty() || data.isStandby()) {
            throw new IOException(installation.data() + " does not hold the data of a primary");
        }
        instance.install(true);
        if (instance.isRunning()) {
            instance.awaitConnection(SUPERUSER);
        } else {
            instance.start(Instance.DETACHED, Quorum.NONE, SUPERUSER);
        }
        boolean restarts;
        try (Session session = instance.connect(SUPERUSER, Session.TIMEOUT.multipliedBy(12))) {
            createRoles(session);
            Optional<OwnedDatabase> database = OwnedDatabase.of(environment.settings());
            if (database.isPresent()) {
                create(session, database.get());
            }
            restarts = needsRestart(session);
        }
        instance.install(false);
        if (restarts) {
            instance.stop();
        }
        return data.identity();
    }

    /**
     * Returns whether the server is to be restarted for its new parameters. A primary that has
     * replicas is in use, and works without the new parameters.
     */
    private static boolean needsRestart(Session session) throws IOException {
        return session.holds("NOT EXISTS (SELECT FROM pg_stat_replication)");
    }

    private void createCluster() throws IOException, InterruptedException {
        Account account = installation.account();
        account.createDirectory(Objects.requireNonNull(installation.data().getParent()));
        account.createDirectory(installation.data());
        environment.progress("creating the data directory");
        List<String> initdb =
                List.of(
                        installation.program("initdb"),
                        "--pgdata=" + installation.data(),
                        "--username=" + SUPERUSER,
                        "--encoding=UTF8",
                        "--data-checksums",
                        "--auth-local=peer",
                        "--auth-host=scram-sha-256");
        String _ = account.run(initdb, Map.of(), "", Instance.LONG_LIMIT);
        if (account.switched()) {
            new ConfigurationFiles(environment, installation)
                    .set(Map.of("unix_socket_directories", "/var/run/postgresql"));
        }
    }

    private void createRoles(Session session) throws IOException {
        String password = environment.secret(environment.settings().replicationSecret());
        new Roles(session).define(Session.MONITOR, "SUPERUSER LOGIN PASSWORD NULL");
        new Roles(session)
                .define(
                        Session.REPLICATION,
                        "REPLICATION LOGIN PASSWORD " + Roles.verifier(password));
        session.execute(
                """
                CREATE SCHEMA IF NOT EXISTS aplomb;
                CREATE TABLE IF NOT EXISTS aplomb.heartbeat (epoch bigint, timeline integer, at_ms bigint);
                DELETE FROM aplomb.heartbeat;
                INSERT INTO aplomb.heartbeat VALUES (0, 0, 0);
                CREATE OR REPLACE FUNCTION aplomb.checkpoint() RETURNS void
                    LANGUAGE sql SECURITY DEFINER SET search_path = pg_catalog AS 'CHECKPOINT';
                REVOKE ALL ON FUNCTION aplomb.checkpoint() FROM PUBLIC;
                GRANT USAGE ON SCHEMA aplomb TO %1$s;
                GRANT SELECT ON aplomb.heartbeat TO %1$s;
                GRANT EXECUTE ON FUNCTION aplomb.checkpoint() TO %1$s
                """
                        .formatted(Session.REPLICATION));
        grantFunctions(session);
    }

    /** Lets the replicas call the functions that a rewind and a clone need. */
    static void grantFunctions(Session session) throws IOException {
        String functions =
                session.text(
                        ("SELECT string_agg(oid::regprocedure::text, ', ') FROM pg_proc WHERE"
                                        + " pronamespace = 'pg_catalog'::regnamespace AND proname IN (%s)")
                                .formatted(GRANTED_FUNCTIONS));
        session.execute(
                "GRANT EXECUTE ON FUNCTION %s TO %s".formatted(functions, Session.REPLICATION));
    }

    /** Implements {@link PostgresqlServer#createDatabase}. It uses a connection of its own. */
    void createDatabase(OwnedDatabase database) throws IOException {
        try (Session session =
                instance.connect(Session.MONITOR, Session.TIMEOUT.multipliedBy(12))) {
            session.execute("SET synchronous_commit = on");
            create(session, database);
            if (!database.name().equals(database.user())) {
                new Roles(session).admitOwner(database);
            }
            new Roles(session).define(Session.OWNERS, "NOLOGIN");
            session.execute("GRANT %s TO \"%s\"".formatted(Session.OWNERS, database.user()));
        }
        for (String extension : database.extensions()) {
            try (Session session =
                    instance.connect(
                            Session.MONITOR, database.name(), Session.TIMEOUT.multipliedBy(12))) {
                session.execute("SET synchronous_commit = on; SET search_path = public");
                session.execute(
                        "CREATE EXTENSION IF NOT EXISTS \"%s\" CASCADE"
                                .formatted(extension.replace("\"", "\"\"")));
            }
        }
    }

    /**
     * Creates an application's database and user, unless they exist. An existing user keeps its
     * password, because applications may be using it. By default, every user could connect to a new
     * database, and read its catalog. Every user can also connect to template1, and so add objects
     * to its copies or prevent them.
     */
    private void create(Session session, OwnedDatabase database) throws IOException {
        if (!new Roles(session).exists(database.user())) {
            String password = environment.secret(database.secret());
            new Roles(session)
                    .define(database.user(), "LOGIN PASSWORD " + Roles.verifier(password));
        }
        String rows = "EXISTS (SELECT FROM pg_database WHERE datname = '%s'%s)";
        if (!session.holds(rows.formatted(database.name(), ""))) {
            // The database stays closed until its privileges are set, also after an interruption.
            session.execute(
                    "CREATE DATABASE \"%s\" OWNER \"%s\" TEMPLATE template0 ALLOW_CONNECTIONS false"
                            .formatted(database.name(), database.user()));
        }
        if (session.holds(rows.formatted(database.name(), " AND NOT datallowconn"))) {
            session.execute(
                    "REVOKE ALL ON DATABASE \"%1$s\" FROM PUBLIC; ALTER DATABASE \"%1$s\" ALLOW_CONNECTIONS true"
                            .formatted(database.name()));
        }
        try (Session inside =
                instance.connect(
                        Session.MONITOR, database.name(), Session.TIMEOUT.multipliedBy(12))) {
            inside.execute(SessionSql.KEY_FUNCTION);
        }
    }
}
