package io.aplomb.databases.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.databases.failover.Quorum;
import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.Position;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.Settings;
import io.aplomb.databases.server.DatabaseServer;
import io.aplomb.databases.server.PasswordChange;
import io.aplomb.databases.server.PasswordChange.Stage;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests the changes of passwords on one real server. */
@SystemTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PostgresqlPasswordsTest {
    private static final OwnedDatabase APP = new OwnedDatabase("app", "app", "app");

    private volatile ReplicaSet set;
    private LoopbackNode node;
    private DatabaseServer server;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        RequiredPrivileges.root();
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Settings settings =
                new Settings("db", Engine.POSTGRESQL, Map.of())
                        .with(Option.LISTEN, "cluster")
                        .with(Option.PORT, Integer.toString(Ports.free()))
                        .with(Option.DATA_DIRECTORY, directory + "/{node}/data")
                        .with(Option.DATABASE, "app")
                        .with(Option.PASSWORD_SECRET, "app");
        Member member =
                new Member("n1", Member.Tags.DEFAULT, Member.Status.UNKNOWN, Member.Request.NONE);
        set = ReplicaSet.create(settings, "n1", List.of(member));
        node = new LoopbackNode("n1", directory, () -> set);
        server = PostgresqlServer.open(node);
        set = set.withIdentity(server.initialize()).with(new Phase.Serving());
        server.promote(1, Quorum.NONE, Position.START);
    }

    @AfterAll
    void kill() throws Exception {
        server.kill();
        server.close();
    }

    private Connection connect(String user, String password) throws SQLException {
        String url =
                "jdbc:postgresql://%s:%d/app".formatted(node.address("n1"), set.settings().port());
        return DriverManager.getConnection(url, user, password);
    }

    private String query(String user, String password, String sql) throws SQLException {
        try (Connection connection = connect(user, password);
                Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "";
            }
            ResultSet result = statement.getResultSet();
            result.next();
            return result.getString(1);
        }
    }

    private String administer(String sql) throws Exception {
        Instance instance = new Instance(node, Installation.find(node));
        try (Session session = instance.connect(Session.MONITOR, Session.TIMEOUT)) {
            return session.text(sql);
        }
    }

    private void twice(Stage stage) throws IOException {
        for (int i = 0; i < 2; i++) {
            assertThat(
                            server.changePassword(
                                    new PasswordChange(APP, stage, node.secret("app"), "next")))
                    .isTrue();
        }
    }

    @Test
    void temporaryUser_actsAsTheOwner_untilTheChangeEnds() throws Exception {
        String previous = node.secret("app");
        String temporary = APP.temporaryUser();
        administer("ALTER ROLE app SET search_path = public, extra");
        administer("ALTER ROLE app IN DATABASE app SET work_mem = '7MB'");

        twice(Stage.BEGIN);
        query(temporary, previous, "DISCARD ALL");
        query(temporary, previous, "RESET ROLE; CREATE TABLE t ()");
        assertThat(
                        query(
                                temporary,
                                previous,
                                "SELECT current_setting('search_path') || current_setting('work_mem')"))
                .isEqualTo("public, extra7MB");
        try (Connection _ = connect("app", previous)) {
            assertThat(server.clients(APP)).containsExactly("127.0.0.1");
        }

        twice(Stage.CHANGE);
        assertThat(query(temporary, previous, "SELECT current_user")).isEqualTo("app");
        assertThatThrownBy(() -> connect("app", previous))
                .hasMessageContaining("authentication failed");

        twice(Stage.END);
        assertThatThrownBy(() -> connect(temporary, previous))
                .hasMessageContaining("authentication failed");
        assertThat(query("app", "next", "SELECT tableowner FROM pg_tables WHERE tablename = 't'"))
                .isEqualTo("app");
    }

    @Test
    void absentOwner_isNotCreated() throws Exception {
        OwnedDatabase absent = new OwnedDatabase("absent", "absent", "absent");

        assertThat(server.changePassword(new PasswordChange(absent, Stage.CHANGE, "a", "b")))
                .isFalse();
    }

    @Test
    void replicationAccount_isChangedOnlyIfItDiffersFromTheSecret() throws Exception {
        String verifier = "SELECT rolpassword FROM pg_authid WHERE rolname = 'aplomb_replication'";
        String before = administer(verifier);
        server.acceptReplicas();
        assertThat(administer(verifier)).isEqualTo(before);

        administer("ALTER ROLE aplomb_replication PASSWORD 'other'");
        server.acceptReplicas();
        server.reloadCertificate();

        Session.remote(Upstream.of(node, "n1")).close();
    }
}
