package io.aplomb.databases.server;

import io.aplomb.cluster.pki.HostIdentity;
import io.aplomb.databases.client.Login;
import io.aplomb.databases.failover.Quorum;
import io.aplomb.databases.failover.Step;
import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.Position;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.Settings;
import io.aplomb.databases.mysql.Installation;
import io.aplomb.databases.mysql.Instance;
import io.aplomb.databases.mysql.MysqlServer;
import io.aplomb.databases.mysql.Session;
import io.aplomb.databases.mysql.galera.GaleraServer;
import io.aplomb.databases.postgresql.LoopbackNode;
import io.aplomb.databases.postgresql.PostgresqlServer;
import io.aplomb.databases.valkey.ValkeyServer;
import io.aplomb.host.security.Pem;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredPrivileges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The real primary n1 and its replica n2, without a cluster. Closing the set kills them. */
public final class LoopbackSet implements AutoCloseable {
    private final Path directory;
    private final List<DatabaseServer> servers = new ArrayList<>();
    private final List<Environment> nodes = new ArrayList<>();
    private volatile ReplicaSet set;
    private final String groupKey;

    /** Describes the set, with its data in a directory. */
    public LoopbackSet(Engine engine, Path directory, Map<String, String> parameters)
            throws IOException {
        RequiredPrivileges.root();
        this.directory =
                Files.setPosixFilePermissions(
                        directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Settings settings =
                new Settings("db", engine, Map.of())
                        .with(Option.LISTEN, "cluster")
                        .with(Option.PORT, Integer.toString(Ports.free()))
                        .with(Option.DATA_DIRECTORY, directory + "/{node}/data")
                        .with(Option.DATABASE, engine.isSql() ? "app" : "")
                        .with(Option.PASSWORD_SECRET, "app")
                        .with(
                                Option.PROGRAM_DIRECTORY,
                                engine == Engine.MYSQL
                                        ? "/var/cache/aplomb-tests/mysql-8.4/bin"
                                        : "")
                        .withParameters(parameters);
        List<Member> members =
                Stream.of("n1", "n2")
                        .map(node ->
                                new Member(
                                        node,
                                        Member.Tags.DEFAULT,
                                        Member.Status.UNKNOWN,
                                        Member.Request.NONE))
                        .toList();
        set = ReplicaSet.create(settings, "n1", members);
        groupKey = engine.isGroup() ? newGroupKey() : "";
    }

    private static String newGroupKey() throws IOException {
        try {
            HostIdentity group = HostIdentity.create("aplomb-galera");
            return Pem.of(group.key()) + Pem.of(group.certificate());
        } catch (GeneralSecurityException failed) {
            throw new IOException(failed);
        }
    }

    private DatabaseServer open(String name) throws IOException, InterruptedException {
        Engine engine = set.settings().engine();
        LoopbackNode node =
                new LoopbackNode(name, directory, () -> set) {
                    @Override
                    public ReplicaSet set() {
                        return engine == Engine.POSTGRESQL ? super.set() : set;
                    }

                    @Override
                    public String secret(String secret) {
                        return engine.isGroup() && secret.equals(settings().replicationSecret())
                                ? groupKey
                                : super.secret(secret);
                    }
                };
        nodes.add(node);
        servers.add(
                switch (engine.protocol()) {
                    case POSTGRESQL -> PostgresqlServer.open(node);
                    case MYSQL ->
                            engine.isGroup() ? GaleraServer.open(node) : MysqlServer.open(node);
                    case RESP -> ValkeyServer.open(node);
                });
        return servers.getLast();
    }

    /** Sets an option, before the servers start. */
    public void configure(Option option, String value) {
        set = set.with(set.settings().with(option, value));
    }

    /** Creates and promotes n1. */
    public DatabaseServer startPrimary() throws IOException, InterruptedException {
        DatabaseServer primary = open("n1");
        set = set.withIdentity(primary.initialize()).with(new Phase.Serving());
        primary.promote(1, Quorum.NONE, Position.START);
        return primary;
    }

    /** Attaches n2, which is cloned at first. */
    public DatabaseServer startReplica() throws IOException, InterruptedException {
        DatabaseServer replica = servers.size() > 1 ? servers.getLast() : open("n2");
        replica.follow(new Step.Follow("n1", 1, false, Member.Request.NONE));
        return replica;
    }

    /** Runs statements as the administrator of the MariaDB or MySQL server n1. */
    public void administer(String... statements) throws IOException, InterruptedException {
        LoopbackNode node =
                new LoopbackNode("n1", directory, () -> set) {
                    @Override
                    public ReplicaSet set() {
                        return set;
                    }
                };
        try (Session session =
                new Instance(node, Installation.find(node)).connect(Session.TIMEOUT)) {
            session.execute(statements);
        }
    }

    /** Returns the surroundings of n1. */
    public Environment primaryNode() {
        return nodes.getFirst();
    }

    public DatabaseServer primary() {
        return servers.getFirst();
    }

    public int port() {
        return set.settings().port();
    }

    /** Returns the application's login on the primary. */
    public Login login() {
        Settings settings = set.settings();
        Login.Programs programs =
                new Login.Programs(settings.engine(), settings.text(Option.PROGRAM_DIRECTORY), "");
        return new Login(
                "db",
                new Login.Server("n1", "127.0.0.11", port(), 1, programs),
                "app",
                "app",
                "secret");
    }

    /** Connects to the primary as the application. */
    public Connection connect() throws SQLException {
        String url =
                set.settings().engine() == Engine.POSTGRESQL
                        ? "jdbc:postgresql://127.0.0.11:%d/app"
                        : "jdbc:mariadb://127.0.0.11:%d/app?sslMode=trust";
        return DriverManager.getConnection(url.formatted(port()), "app", "secret");
    }

    /** Runs statements. */
    public static void execute(Connection connection, String... statements) throws IOException {
        try (Statement statement = connection.createStatement()) {
            for (String each : statements) {
                statement.execute(each);
            }
        } catch (SQLException failed) {
            throw new IOException(failed.getMessage(), failed);
        }
    }

    @Override
    public void close() throws IOException {
        try {
            for (DatabaseServer each : servers) {
                each.kill();
                each.close();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
