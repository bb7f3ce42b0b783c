package io.aplomb.databases.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.api.platform.ServerProblem.Effect;
import io.aplomb.databases.failover.Health;
import io.aplomb.databases.failover.Observation;
import io.aplomb.databases.failover.Quorum;
import io.aplomb.databases.failover.Step;
import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.ParameterDifferences;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.Position;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.ServerParameters;
import io.aplomb.databases.model.Settings;
import io.aplomb.databases.server.Checked;
import io.aplomb.databases.server.DatabaseServer;
import io.aplomb.databases.server.ServerCheck;
import io.aplomb.databases.session.StoredCode;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredPrivileges;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests two real servers whose settings somebody else has changed. Each case begins and ends with a
 * primary and a standby.
 */
@SystemTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PostgresqlSettingsTest {
    private record Node(String name, DatabaseServer server, Instance instance) {
        String query(String sql) throws IOException {
            try (Session session = instance.connect(Session.MONITOR, Session.TIMEOUT)) {
                return session.text(sql);
            }
        }

        void alterSystem(String... clauses) throws IOException {
            for (String each : clauses) {
                query("ALTER SYSTEM " + each);
            }
            query("SELECT pg_reload_conf()");
        }
    }

    /** The primary, and then the standby. */
    private final List<Node> nodes = new ArrayList<>();

    private volatile ReplicaSet set;
    private long epoch = 1;

    @BeforeAll
    void createSet(@TempDir Path directory) throws Exception {
        RequiredPrivileges.root();
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Settings settings =
                new Settings("db", Engine.POSTGRESQL, Map.of())
                        .with(Option.LISTEN, "cluster")
                        .with(Option.PORT, Integer.toString(Ports.free()))
                        .with(Option.DATA_DIRECTORY, directory + "/{node}/data")
                        .with(Option.DATABASE, "app")
                        .with(Option.PASSWORD_SECRET, "app")
                        .withParameters(Map.of("max_connections", "12"));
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
        for (Member each : members) {
            LoopbackNode node = new LoopbackNode(each.node(), directory, () -> set);
            nodes.add(
                    new Node(
                            each.node(),
                            PostgresqlServer.open(node),
                            new Instance(node, Installation.find(node))));
        }
        set = set.withIdentity(primary().server().initialize()).with(new Phase.Serving());
        primary().server().promote(epoch, Quorum.NONE, Position.START);
        follow();
    }

    @AfterAll
    void killServers() throws Exception {
        for (Node each : nodes) {
            each.server().kill();
            each.server().close();
        }
    }

    @Test
    void buffersOfALargerMachine_areRemoved_andOthersStay() throws Exception {
        String written =
                "SELECT setting FROM pg_file_settings WHERE name = 'shared_buffers' AND sourcefile LIKE '%auto.conf'";
        standby().alterSystem("SET shared_buffers = '200MB'");
        standby().instance().install(false);
        assertThat(standby().query(written)).isEqualTo("200MB");

        standby().alterSystem("SET shared_buffers = '8000000MB'");
        standby().instance().install(false);

        assertThat(standby().query(written)).isEmpty();
    }

    @Test
    void defaultsOfTheServerTheRoleAndTheDatabase_doNotReachTheDaemonsSessions() throws Exception {
        String[] defaults = {
            "default_transaction_isolation = serializable",
            "default_transaction_read_only = on",
            "statement_timeout = 1",
            "idle_session_timeout = 1000",
            "exit_on_error = on",
            "search_path = public",
            "DateStyle = German",
            "client_encoding = LATIN1",
            "local_preload_libraries = absent"
        };
        for (String each : defaults) {
            primary().query("ALTER ROLE ALL SET " + each);
        }
        primary().query("ALTER DATABASE postgres SET role = app");
        try {
            Polling.await(
                    "the standby has the defaults",
                    () -> standby().query("SELECT count(*) FROM pg_db_role_setting").equals("2"),
                    () -> "");
            assertThat(standby().query("SHOW idle_session_timeout")).isEqualTo("0");
            nodes.forEach(each -> each.server().close());

            failOver();

            assertThat(probe(primary())).isEqualTo(Health.ALIVE);
            awaitStandby(it -> it.streaming() && it.problems().text().isEmpty());
        } finally {
            primary().query("ALTER ROLE ALL RESET ALL; ALTER DATABASE postgres RESET ALL");
        }
    }

    @Test
    void walSenderTimeout_canBeSet_andReturnsToTenSeconds() throws Exception {
        assertThat(ServerParameters.problem(Engine.POSTGRESQL, "wal_sender_timeout", "2min"))
                .isEmpty();
        Settings original = set.settings();
        Map<String, String> parameters = new HashMap<>(original.parameters());
        parameters.put("wal_sender_timeout", "2min");
        awaitSenderTimeout(original.withParameters(parameters), "2min");
        awaitSenderTimeout(original, "10s");
    }

    private void awaitSenderTimeout(Settings settings, String expected) throws Exception {
        set = set.with(settings);
        primary().instance().install(false);
        Polling.await(
                "the timeout " + expected,
                () -> primary().query("SHOW wal_sender_timeout").equals(expected),
                () -> "");
    }

    @Test
    void functionThatKeepsSessionsFromMoving_isNamed() throws Exception {
        assertThat(primary().server().advice()).isEmpty();
        String function = "CREATE FUNCTION public.%s() RETURNS void LANGUAGE sql AS '%s'";
        try (Session session =
                primary().instance().connect(Session.MONITOR, "app", Session.TIMEOUT)) {
            session.execute(function.formatted("tune", "SET work_mem = 100"));
            assertThat(primary().server().advice())
                    .singleElement()
                    .asString()
                    .contains("but not a switchover", "database app", "function public.tune");

            session.execute(function.formatted("tenant", "SET my.tenant = 1"));
            assertThat(primary().server().advice())
                    .singleElement()
                    .asString()
                    .contains("A switchover or a failover", "function public.tenant");
        }
    }

    /** The catalog gets another locale and version, as if the library had changed its order. */
    @Test
    void indexOfAnotherCollationVersion_isRebuiltByThePromotion() throws Exception {
        String found =
                "SELECT count(*) FROM public.words a WHERE EXISTS (SELECT FROM public.words WHERE word = a.word || '' OFFSET 0)";
        primary()
                .query(
                        "CREATE DATABASE moved TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'en-u-kn'");
        try {
            inMoved(
                    "CREATE TABLE public.words (word text PRIMARY KEY); INSERT INTO public.words SELECT generate_series(1, 200)");
            String column =
                    primary().instance().installation().version() < 17
                            ? "daticulocale"
                            : "datlocale";
            primary()
                    .query(
                            "UPDATE pg_database SET %s = 'en', datcollversion = '1' WHERE datname = 'moved'"
                                    .formatted(column));
            assertThat(inMoved(found)).isNotEqualTo("200");

            failOver();

            assertThat(inMoved(found)).isEqualTo("200");
            assertThat(primary().server().advice()).noneMatch(each -> each.contains("collation"));
        } finally {
            primary().query("DROP DATABASE moved WITH (FORCE)");
        }
    }

    /** The index's function ends its session, as a crash would, or raises an error. */
    @ParameterizedTest
    @CsvSource({"ended, pg_terminate_backend(pg_backend_pid()), 2", "refused, 1 / (n - n), 0"})
    void indexThatCannotBeRebuilt_isNotTriedInEveryPromotion(
            String database, String fault, int failedPromotions) throws Exception {
        primary()
                .query(
                        "CREATE DATABASE %s TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'en' COLLATION_VERSION '1'"
                                .formatted(database));
        String function =
                "CREATE OR REPLACE FUNCTION public.f(n int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS 'BEGIN PERFORM %s; RETURN n; END'";
        try {
            in(
                    database,
                    function.formatted("1")
                            + "; CREATE TABLE public.t AS SELECT 1 AS n; CREATE INDEX ON public.t (public.f(n))");
            in(database, function.formatted(fault));
            for (int i = 0; i < failedPromotions; i++) {
                assertThatThrownBy(this::restartPrimary)
                        .hasMessageContaining("terminating connection");
            }
            restartPrimary();
            in(database, function.formatted("1"));
            restartPrimary();

            assertThat(primary().server().advice())
                    .anyMatch(each -> each.startsWith("The database " + database + " was indexed"));

            // A repair by hand renews the attempts, once a promotion has visited the databases.
            in(database, "ALTER DATABASE %s REFRESH COLLATION VERSION".formatted(database));
            primary()
                    .query(
                            "CREATE DATABASE other TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'en' COLLATION_VERSION '1'");
            restartPrimary();
            primary()
                    .query(
                            "UPDATE pg_database SET datcollversion = '1' WHERE datname = '%s'"
                                    .formatted(database));
            restartPrimary();
            assertThat(
                            primary()
                                    .query(
                                            "SELECT count(*) FROM pg_database WHERE datcollversion = '1'"))
                    .isEqualTo("0");
        } finally {
            primary().query("DROP DATABASE IF EXISTS other WITH (FORCE)");
            primary().query("DROP DATABASE %s WITH (FORCE)".formatted(database));
        }
    }

    private void restartPrimary() throws Exception {
        primary().server().stop();
        primary().server().promote(epoch, Quorum.NONE, Position.START);
    }

    private void in(String database, String sql) throws IOException {
        try (Session session =
                primary().instance().connect(Session.MONITOR, database, Session.TIMEOUT)) {
            session.execute(sql);
        }
    }

    private String inMoved(String sql) throws IOException {
        try (Session session =
                primary().instance().connect(Session.MONITOR, "moved", Session.TIMEOUT)) {
            session.execute("SET enable_seqscan = off");
            return session.text(sql);
        }
    }

    /** The function isn_weak of the extension isn sets a variable of the server's process. */
    @Test
    void extensionThatMayKeepState_preventsTheMoveOfSessions() throws Exception {
        try (Session session =
                primary().instance().connect(Session.MONITOR, "app", Session.TIMEOUT)) {
            session.execute(
                    "BEGIN; CREATE EXTENSION pgcrypto SCHEMA public; CREATE EXTENSION \"uuid-ossp\" SCHEMA public");
            session.execute(PostgresqlContents.CREATE_CHECK.replace("CREATE", "CREATE OR REPLACE"));
            assertThat(StoredCode.of(session.row(StoredCode.QUERY)::get).hidden()).isEmpty();
            session.execute("CREATE EXTENSION isn SCHEMA public");
            assertThat(StoredCode.of(session.row(StoredCode.QUERY)::get).hidden())
                    .startsWith("public.");
            session.execute("ROLLBACK");
        }
    }

    @Test
    void collationOfAnotherVersion_isNamed_untilTheAdviceIsFollowed() throws Exception {
        primary()
                .query(
                        "CREATE DATABASE sorted TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'en' COLLATION_VERSION '1'");
        try (Session session =
                primary().instance().connect(Session.MONITOR, "sorted", Session.TIMEOUT)) {
            session.execute(
                    "CREATE COLLATION public.used (provider = icu, locale = 'fr', version = '1')");
            session.execute(
                    "CREATE COLLATION public.spare (provider = icu, locale = 'de', version = '1')");
            session.execute(
                    "CREATE TABLE public.names (name text COLLATE public.used PRIMARY KEY)");
            String warning = Collations.warning(session).orElseThrow();
            assertThat(primary().server().advice()).contains(warning);
            assertThat(warning)
                    .contains("ALTER DATABASE sorted", "used REFRESH")
                    .doesNotContain("spare");

            for (String statement : warning.substring(warning.indexOf("REINDEX")).split("; ", -1)) {
                session.execute(statement);
            }

            assertThat(Collations.warning(session)).isEmpty();
        } finally {
            primary().query("DROP DATABASE sorted WITH (FORCE)");
        }
    }

    @Test
    void limitRaisedOnlyOnThePrimary_restartsTheStandby_andIsReported() throws Exception {
        assertThat(differences()).isEmpty();
        raiseOnPrimary("max_locks_per_transaction = 200");
        Polling.await(
                "the replay pauses",
                () -> standby().query("SELECT pg_is_wal_replay_paused()").equals("t"),
                () -> "");
        assertThat(((Observation.Replica) standby().server().observe()).streaming()).isFalse();

        follow();

        assertThat(standby().query("SHOW max_locks_per_transaction")).isEqualTo("200");
        assertThat(differences())
                .singleElement()
                .asString()
                .contains(
                        "max_locks_per_transaction",
                        "'200' on " + primary().name(),
                        "'64' on " + standby().name());
        assertThat(standby().server().needsRestart()).isFalse();
        standby().alterSystem("SET max_locks_per_transaction = 200");
        assertThat(differences()).isEmpty();
    }

    @Test
    void pausedReplay_isReported_andDoesNotPreventAFailover() throws Exception {
        standby().query("SELECT pg_wal_replay_pause()");
        awaitStandby(it ->
                it.streaming()
                        && it.problems().text().contains("paused")
                        && !it.problems().has(Effect.PREVENTS_PROMOTION));

        failOver();

        awaitStandby(it -> it.streaming() && it.problems().text().isEmpty());
    }

    @Test
    void standbyThatHasPausedForALimit_takesOverWithEveryWrite() throws Exception {
        raiseOnPrimary("max_worker_processes = 9");
        primary().query("CREATE TABLE public.marks AS SELECT 7 AS id");
        Lsn end = Lsn.parse(primary().query("SELECT pg_current_wal_flush_lsn()"));
        awaitStandby(it -> it.received().includes(end.toPosition(0)));

        failOver();

        assertThat(primary().query("SELECT id FROM public.marks")).isEqualTo("7");
        assertThat(primary().query("SHOW max_worker_processes")).isEqualTo("9");
        primary().alterSystem("SET max_worker_processes = 9");
    }

    @Test
    void delayedReplay_isReportedAsPreventingAPromotion() throws Exception {
        standby().alterSystem("SET recovery_min_apply_delay = '1h'");
        awaitStandby(it ->
                it.problems().has(Effect.PREVENTS_PROMOTION)
                        && it.problems().text().contains("recovery_min_apply_delay"));

        standby().alterSystem("RESET recovery_min_apply_delay");
        awaitStandby(it ->
                !it.problems().has(Effect.PREVENTS_PROMOTION) && it.problems().text().isEmpty());

        standby().alterSystem("SET recovery_min_apply_delay = '1h'");
        awaitStandby(it -> it.problems().has(Effect.PREVENTS_PROMOTION));
        primary().query("CREATE TABLE public.delayed AS SELECT 1");
        failOver();
        assertThat(primary().query("TABLE public.delayed")).isEqualTo("1");
    }

    @Test
    void replacedAccessRules_areReported_andRestored() throws Exception {
        Node node = primary();
        String own = "host all all 192.0.2.0/24 scram-sha-256\n";
        Path file = node.instance().data().resolve("pg_hba.conf");
        node.query("REVOKE CONNECT ON DATABASE postgres FROM PUBLIC");
        assertThat(node.server().observe()).isInstanceOf(Observation.Primary.class);
        node.instance().installation().account().write(file, own);
        node.instance().reload();
        awaitProblemOfPrimary(problem -> problem.contains("pg_hba.conf"));

        Checked.run(node.server(), ServerCheck.Mode.REPAIR);

        awaitProblemOfPrimary(String::isEmpty);
        assertThat(file).content().contains(own, Session.REPLICATION);
        standby().server().stop();
        follow();
    }

    @Test
    void clientsWithAllConnections_doNotKeepAStandbyFromAttaching() throws Exception {
        String url =
                "jdbc:postgresql://127.0.0.1%s:%d/app"
                        .formatted(primary().name().substring(1), set.settings().port());
        List<Connection> clients = new ArrayList<>();
        try {
            assertThatThrownBy(
                            () -> {
                                for (int i = 0; i < 12; i++) {
                                    clients.add(DriverManager.getConnection(url, "app", "secret"));
                                }
                            })
                    .isInstanceOf(SQLException.class)
                    .hasMessageContaining("connection slots");
            standby().server().stop();

            follow();

            assertThat(probe(primary())).isEqualTo(Health.ALIVE);
        } finally {
            for (Connection each : clients) {
                each.close();
            }
        }
    }

    @Test
    void parameterThatIsResetBeforeARestart_needsNone() throws Exception {
        setAndReset("max_files_per_process", "2000");
        // By default, the server has this one from its command line.
        setAndReset("shared_preload_libraries", "auto_explain");
    }

    private void setAndReset(String name, String other) throws Exception {
        ReplicaSet before = set;
        for (String value : List.of(other, "")) {
            set =
                    before.with(
                            before.settings()
                                    .withParameters(Map.of("max_connections", "12", name, value)));
            primary().server().reconfigure();
            Polling.await(
                    "the reload",
                    () -> primary().server().needsRestart() != value.isEmpty(),
                    () -> value);
        }
        set = before;
    }

    private Node primary() {
        return nodes.getFirst();
    }

    private Node standby() {
        return nodes.getLast();
    }

    private void follow() throws Exception {
        standby()
                .server()
                .follow(new Step.Follow(primary().name(), epoch, false, Member.Request.NONE));
    }

    private void failOver() throws Exception {
        primary().server().stop();
        Collections.reverse(nodes);
        primary().server().promote(++epoch, Quorum.NONE, primary().server().freeze());
        follow();
    }

    private void raiseOnPrimary(String assignment) throws Exception {
        primary().alterSystem("SET " + assignment);
        restartPrimary();
    }

    private static Health probe(Node node) throws InterruptedException {
        return node.server().probe(Polling.LIMIT, Polling.LIMIT);
    }

    private List<String> differences() throws IOException {
        return ParameterDifferences.of(
                Map.of(
                        primary().name(),
                        primary().server().comparableParameters(),
                        standby().name(),
                        standby().server().comparableParameters()));
    }

    private void awaitStandby(Predicate<Observation.Replica> condition) throws Exception {
        DatabaseServer server = standby().server();
        Polling.await(
                "the state of the standby",
                () -> server.observe() instanceof Observation.Replica it && condition.test(it),
                () -> server.observe().toString());
    }

    private void awaitProblemOfPrimary(Predicate<String> condition) throws Exception {
        DatabaseServer server = primary().server();
        Polling.await(
                "the problem of the primary",
                () ->
                        probe(primary()) == Health.ALIVE
                                && server.observe() instanceof Observation.Primary it
                                && condition.test(it.problems().text()),
                () -> server.observe().toString());
    }
}
