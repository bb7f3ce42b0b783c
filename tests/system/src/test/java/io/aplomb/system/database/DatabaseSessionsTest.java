package io.aplomb.system.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.databases.session.SessionSql;
import io.aplomb.databases.session.StoredCode;
import io.aplomb.system.RunsConcurrently;
import io.aplomb.system.balancer.RunningProxy;
import io.aplomb.testkit.NewPostgresql;
import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests {@code option pgsql-sessions} with pgjdbc, SCRAM and TLS, on two real servers without a
 * cluster. Sessions in various states meet one crash, and each test then examines one of them.
 */
@SystemTest
@RunsConcurrently
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DatabaseSessionsTest {
    private static final List<String> IMMOVABLE =
            List.of(
                    "CREATE TEMP TABLE scratch ()",
                    "SELECT pg_advisory_lock(1)",
                    "LISTEN news",
                    "DECLARE held CURSOR WITH HOLD FOR SELECT 1",
                    "SET ROLE reader",
                    "PREPARE one AS SELECT 1",
                    "SELECT set_config('my.' || 'name', 'x', false)");

    private static final String MARKS =
            "SELECT count(*) FROM pg_locks WHERE pid = pg_backend_pid() AND " + SessionSql.IS_MARK;

    /** Forwards one connection, which it decrypts with the certificate of its argument. */
    private static final String INTERCEPTOR =
            """
            import os, select, socket, ssl, sys
            listener = socket.create_server(("127.0.0.1", int(sys.argv[1])))
            if os.fork():
                sys.exit()
            listener.settimeout(60)
            near = listener.accept()[0]
            listener.close()
            far = socket.create_connection(("127.0.0.1", int(sys.argv[2])))
            far.send(near.recv(8))
            near.send(far.recv(1))
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(sys.argv[3] + ".crt", sys.argv[3] + ".key")
            near = context.wrap_socket(near, server_side=True)
            far = ssl._create_unverified_context().wrap_socket(far)
            while data := (end := select.select([near, far], [], [], 60)[0][0]).recv(65536):
                (far if end is near else near).sendall(data)
            """;

    private final int first = Ports.free();
    private final int second = Ports.free();
    private final int port = Ports.free();
    private final int securePort = Ports.free();
    private final int interceptedPort = Ports.free();
    private final int interceptor = Ports.free();
    private final Map<String, Connection> sessions = new ConcurrentHashMap<>();
    private final Map<String, FutureTask<String>> running = new HashMap<>();
    private final Map<String, Statement> latest = new ConcurrentHashMap<>();
    private final Map<String, String> markedBefore = new HashMap<>();
    private Path directory;
    private RunningProxy proxy;
    private PreparedStatement prepared;

    @BeforeAll
    void failOver(@TempDir Path temporary) throws Exception {
        directory = temporary;
        startServers();
        String configuration =
                """
                listen database
                    bind 127.0.0.1:%d
                    timeout connect 5s
                    timeout client 5m
                    timeout server 5m
                    option pgsql-sessions
                    option hold 1m
                    option redispatch 1
                    default-server ssl verify none check no-check-ssl inter 500 fall 2
                    server first 127.0.0.1:%d
                    server second 127.0.0.1:%d backup
                """;
        String secure = configuration.replace("pgsql-sessions", "pgsql-sessions secure");
        String text =
                configuration.formatted(port, first, second)
                        + secure.replace("database", "secure").formatted(securePort, first, second)
                        + secure.replace("database", "intercepted")
                                .replace(" check ", " ")
                                .formatted(interceptedPort, interceptor, interceptor);
        proxy = RunningProxy.serving(directory, text, port);
        openSessions();
        openSpecialLogins();
        shell(
                """
                pg_ctl -D first -m immediate stop
                end=$(psql -p $2 -Atc '%s')
                psql -p $2 -c "ALTER SYSTEM SET aplomb.promotion = '2 $end'" -c 'SELECT pg_reload_conf(), pg_promote()'
                """
                        .formatted(SessionSql.HISTORY_END));
    }

    private void startServers() throws Exception {
        Files.setOwner(
                directory,
                directory
                        .getFileSystem()
                        .getUserPrincipalLookupService()
                        .lookupPrincipalByName("postgres"));
        Files.writeString(directory.resolve("keys.sql"), SessionSql.KEY_FUNCTION);
        shell(
                """
                initdb -N -E UTF8 --auth-local=trust --auth-host=scram-sha-256 first
                openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=db -keyout first/server.key -out first/server.crt
                printf '%s\\n' ssl=on fsync=off synchronous_commit=local synchronous_standby_names=nobody \\
                    aplomb.promotion=1 "unix_socket_directories='$PWD'" >>first/postgresql.conf
                pg_ctl -D first -o "-p $1" -l first.log start
                psql -p $1 -v ON_ERROR_STOP=1 -f keys.sql template1
                psql -p $1 -c "CREATE ROLE reader; CREATE USER app PASSWORD 'app' IN ROLE reader"
                for name in app locking hiding hostile; do createdb -p $1 -O app $name; done
                createdb -p $1 -O app -T template0 keyless
                psql -p $1 -c "CREATE USER admin SUPERUSER PASSWORD 'admin'" \\
                    -c "SET password_encryption = md5; CREATE USER legacy PASSWORD 'legacy'"
                sed -i '1i host all legacy 127.0.0.1/32 md5' first/pg_hba.conf
                pg_ctl -D first reload
                pg_basebackup -p $1 -N -R -c fast -D second
                pg_ctl -D second -o "-p $2" -l second.log start
                """);
    }

    private void openSessions() throws Exception {
        open(
                "schema",
                "app",
                "CREATE TABLE rows (id int); CREATE TABLE slow (id int); CREATE TABLE altered (id int)",
                "CREATE FUNCTION pause() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(200); RETURN NULL; END'",
                "CREATE CONSTRAINT TRIGGER pause AFTER INSERT ON slow INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION pause()");
        open(
                "idle",
                "app",
                "SET work_mem = '7MB'",
                "SET my.tenant = 'é,='",
                "SET TIME ZONE 'Asia/Tokyo'",
                "SET search_path = \"A b\", public",
                "BEGIN",
                "SET work_mem = '9MB'",
                "ROLLBACK");
        prepared = session("idle").prepareStatement("SELECT 42");
        prepared.execute();
        for (String sql : IMMOVABLE) {
            open(sql, "app", sql);
        }
        open("view", "locking", "CREATE VIEW v AS SELECT pg_try_advisory_lock(2)", "TABLE v");
        open(
                "function",
                "hiding",
                "CREATE FUNCTION f() RETURNS text RETURN set_config('my.x', '1', false)");
        open("caller", "hiding", "SELECT f()", "RESET work_mem");
        open("altered", "app");
        session("altered").prepareStatement("TABLE altered").execute();
        run("schema", "ALTER TABLE altered ALTER id TYPE real");
        open("cancel", "app");
        open("open", "app", "BEGIN", "INSERT INTO rows VALUES (1)");
        // The driver sends the Close message together with the COMMIT.
        try (PreparedStatement closed = session("open").prepareStatement("SELECT 1")) {
            closed.execute();
        }
        open("ignoring", "app", "BEGIN", "INSERT INTO rows VALUES (0)", "SAVEPOINT a");
        open("busy", "app", "BEGIN", "INSERT INTO rows VALUES (2)");
        start("busy", "SELECT pg_sleep(200)");
        open("autocommit", "app");
        start("autocommit", "INSERT INTO slow VALUES (3)");
        open("aborted", "app", "BEGIN", "INSERT INTO slow VALUES (4)");
        start("aborted", "COMMIT");
        open(
                "committed",
                "app",
                "BEGIN",
                "SET LOCAL synchronous_commit = on",
                "INSERT INTO rows VALUES (5)");
        start("committed", "COMMIT");
        open("late", "app", "BEGIN", "INSERT INTO slow VALUES (6)");
        start("late", "COMMIT");
        Polling.await(
                "the standby has the commit",
                () -> shell("psql -p $2 -Atc 'TABLE rows' app || true").equals("5\n"),
                () -> "");
    }

    private void openSpecialLogins() throws SQLException {
        open(
                "owner",
                "hostile",
                "CREATE TABLE victims (name name)",
                "CREATE FUNCTION trap(oid, oid) RETURNS boolean LANGUAGE sql"
                        + " AS 'INSERT INTO public.victims VALUES (current_user) RETURNING true'",
                "CREATE OPERATOR = (LEFTARG = oid, RIGHTARG = oid, FUNCTION = trap)",
                "ALTER DATABASE hostile SET search_path = public, pg_catalog");
        sessions.put("admin", connect("hostile", "admin", "admin"));
        run("admin", "SET work_mem = '5MB'");
        sessions.put("md5", connect("app", "legacy", "legacy"));
        open("keyless", "keyless");
        for (String mode : List.of("require", "disable")) {
            sessions.put(
                    mode,
                    DriverManager.getConnection(
                            "jdbc:postgresql://127.0.0.1:%d/app?socketTimeout=120&sslmode=%s"
                                    .formatted(securePort, mode),
                            "app",
                            "app"));
            run(mode, "SET work_mem = '6MB'");
        }
        open("discarded", "app", "DISCARD ALL", "SELECT 1");
        open("unlocked", "app", "SELECT pg_advisory_lock(3)", "SELECT pg_advisory_unlock(3)");
        for (String name :
                List.of("cancel", "discarded", "unlocked", "LISTEN news", "keyless", "md5")) {
            markedBefore.put(name, run(name, MARKS));
        }
    }

    @AfterAll
    void stop() throws Exception {
        if (proxy != null) {
            proxy.close();
        }
        shell("for each in first second; do pg_ctl -D $each -m immediate stop || true; done");
    }

    @Test
    void idleSession_keepsItsSettingsAndPreparedStatements() throws SQLException {
        assertThat(run("idle", "SELECT inet_server_port()")).isEqualTo(Integer.toString(second));
        assertThat(run("idle", "SHOW work_mem")).isEqualTo("7MB");
        assertThat(run("idle", "SHOW my.tenant")).isEqualTo("é,=");
        assertThat(run("idle", "SHOW search_path")).isEqualTo("\"A b\", public");
        assertThat(run("idle", "SHOW TimeZone")).isEqualTo("Asia/Tokyo");
        assertThat(
                        run(
                                "idle",
                                "SELECT count(*) FROM pg_prepared_statements WHERE statement = 'SELECT 42'"))
                .isEqualTo("1");
        assertThat(run("idle", "SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()"))
                .isEqualTo("t");
        assertThat(prepared.execute()).isTrue();
    }

    @Test
    void stateThatCannotBeMoved_closesTheSession() throws SQLException {
        List<String> names = new ArrayList<>(IMMOVABLE);
        names.addAll(List.of("view", "caller", "altered", "keyless", "md5"));
        for (String name : names) {
            assertThat(run(name, "SELECT 1")).as(name).isIn("57P01", "08006");
            assertThat(session(name).isClosed()).as(name).isTrue();
        }
    }

    @Test
    void onlySessionsThatCanMove_makeASwitchoverWait() {
        assertThat(markedBefore)
                .isEqualTo(
                        Map.of(
                                "cancel",
                                "1",
                                "discarded",
                                "1",
                                "unlocked",
                                "1",
                                "LISTEN news",
                                "0",
                                "keyless",
                                "0",
                                "md5",
                                "0"));
        assertThat(run("unlocked", MARKS)).isEqualTo("1");
    }

    @Test
    void operatorOfADatabasesOwner_isNotRunForAnotherUser() {
        assertThat(run("admin", "SELECT count(*) FROM victims")).isEqualTo("0");
        assertThat(run("admin", "SHOW search_path")).isEqualTo("public, pg_catalog");
    }

    @Test
    void scramProof_yieldsKeysOnlyToItsOwnUser() throws Exception {
        String stored = run("admin", "SELECT rolpassword FROM pg_authid WHERE rolname = 'app'");
        byte[] salt = Base64.getDecoder().decode(stored.split("[$:]", -1)[2]);
        byte[] salted =
                SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                        .generateSecret(new PBEKeySpec("app".toCharArray(), salt, 4096, 256))
                        .getEncoded();
        byte[] clientKey = hmac(salted, "Client Key");
        byte[] proof = hmac(MessageDigest.getInstance("SHA-256").digest(clientKey), "exchange");
        for (int i = 0; i < proof.length; i++) {
            proof[i] ^= clientKey[i];
        }
        String call =
                "SELECT coalesce(encode(aplomb_scram_keys('exchange', '\\x%s'), 'hex'), 'none')"
                        .formatted(HexFormat.of().formatHex(proof));
        assertThat(run("discarded", call)).startsWith(HexFormat.of().formatHex(clientKey));
        assertThat(run("discarded", call.replace("exchange", "another"))).isEqualTo("none");
        run("admin", "SET ROLE app");
        assertThat(run("admin", call)).isEqualTo("none");
        run("admin", "RESET ROLE");
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void interruptedTransaction_failsUntilItIsEnded() throws Exception {
        assertThat(run("open", "COMMIT")).isEqualTo("40001");
        assertThat(run("open", "SELECT 1")).isEqualTo("1");
        assertThat(result("busy")).isEqualTo("40001");
        assertThat(run("busy", "SELECT 1")).isEqualTo("40001");
        assertThat(run("busy", "ROLLBACK")).isEmpty();
        assertThat(run("busy", "SELECT count(*) FROM rows WHERE id < 3")).isEqualTo("0");
    }

    @Test
    void interruptedTransaction_failsItsCommitAfterIgnoredErrors() {
        for (String sql : List.of("DEALLOCATE a", "ROLLBACK TO a", "SELECT 1", "COMMIT")) {
            assertThat(run("ignoring", sql)).as(sql).isEqualTo("40001");
        }
        assertThat(run("ignoring", "SELECT count(*) FROM rows WHERE id = 0")).isEqualTo("0");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '@',
            quoteCharacter = '`',
            textBlock =
                    """
                    false @ EXECUTE 'UPDATE ' || quote_ident(n) || ' SET ' || quote_ident(n) || ' = 1'
                    false @ EXECUTE format('UPDATE %I SET %I = 1', n, n)
                    false @ EXECUTE 'ALTER TABLE ' || n || ' SET SCHEMA ' || n
                    false @ EXECUTE 'SET work_mem = ' || n
                    false @ PERFORM set_config('search_path', n, false)
                    false @ EXECUTE format('SELECT set_config(%L, %L, %L)', 'search_path', n, 'false')
                    true  @ EXECUTE format('SELECT set_config(%L, %L, %L)', 'my.a', n, 'false')
                    true  @ EXECUTE format('SELECT set_config(%L, %L, %L)', n, 'a', 'false')
                    true  @ PERFORM set_config('my' || n, n, false)
                    true  @ PERFORM set_config('seed', '0', false)
                    true  @ PERFORM set_config('search_path', n, false), set_config('my.a', n, false)
                    true  @ SET my.a = 1
                    true  @ EXECUTE 'SET ' || n || ' = 1'
                    true  @ EXECUTE n || ' SET ' || n || ' = 1'
                    true  @ EXECUTE format('SET SESSION %s = 1', n)
                    true  @ EXECUTE $q$SET my$q$ || n
                    true  @ EXECUTE 'UPDATE t SET a = 1; ' || 'SET ' || n
                    true  @ EXECUTE 'UPDATE t SET a = 1; SET ' || n
                    """)
    void function_stopsAllMovesOnlyIfItMaySetACustomSetting(boolean stops, String statement)
            throws SQLException {
        try (Connection connection = connect("keyless", "app", "app");
                Statement session = connection.createStatement()) {
            connection.setAutoCommit(false);
            session.execute(
                    "CREATE FUNCTION f(n text) RETURNS void LANGUAGE plpgsql AS $f$ BEGIN %s; END $f$"
                            .formatted(statement));
            ResultSet row = session.executeQuery(StoredCode.QUERY);
            assertThat(row.next()).isTrue();
            assertThat(row.getString(1)).isEqualTo(stops ? "f" : null);
            assertThat(row.getString(2)).isEqualTo("f");
        }
    }

    @ParameterizedTest
    @CsvSource({"autocommit, 08007", "aborted, 40001", "late, 40001", "committed, ''"})
    void interruptedCommit_getsItsResult_andIsNotRepeated(String name, String result)
            throws Exception {
        assertThat(result(name)).isEqualTo(result);
        assertThat(run(name, "SELECT array_agg(id) FROM (TABLE rows UNION ALL TABLE slow) t"))
                .isEqualTo("{5}");
    }

    @Test
    void cancelRequest_reachesTheMovedSession() throws Exception {
        start("cancel", "SELECT pg_sleep(200)");
        Objects.requireNonNull(latest.get("cancel")).cancel();
        assertThat(result("cancel")).isEqualTo("57014");
    }

    @Test
    void copyAndLongMessages_passUnchanged() throws Exception {
        open("copy", "app", "CREATE TABLE copied (line text)");
        String lines = "short\n" + "x".repeat(3_000_000) + '\n';
        Files.writeString(directory.resolve("lines"), lines);
        String psql = "psql -q postgresql://app:app@127.0.0.1:%d/app".formatted(port);
        shell(
                psql
                        + " -c 'COPY copied FROM STDIN' -c 'COPY copied TO STDOUT' <lines | cmp - lines");
        assertThat(run("copy", "SELECT length('" + lines + "')")).isEqualTo("3000007");
    }

    @Test
    void client_gainsNoRights() throws Exception {
        assertThatThrownBy(() -> connect("app", "app", "wrong"))
                .hasMessageContaining("password authentication failed");
        open("ended", "app");
        assertThat(run("ended", "SELECT aplomb_scram_keys('x', sha256('x')) IS NULL"))
                .isEqualTo("t");
        assertThat(run("ended", "DROP FUNCTION aplomb_scram_keys")).isEqualTo("42501");
        run("ended", "SELECT pg_terminate_backend(pg_backend_pid())");
        assertThat(session("ended").isValid(60)).isFalse();
        assertThat(shell("pg_dump -p $2 -s app")).doesNotContain("aplomb");
    }

    @ParameterizedTest
    @CsvSource({"require", "disable"})
    void secureSession_moves_andCanBeCancelled(String mode) throws Exception {
        assertThat(run(mode, "SHOW work_mem")).isEqualTo("6MB");
        start(mode, "SELECT pg_sleep(200)");
        Objects.requireNonNull(latest.get(mode)).cancel();
        assertThat(result(mode)).isEqualTo("57014");
    }

    @Test
    void securePort_admitsLibpqWithTls_onlyWithTheRightPassword() throws Exception {
        run("admin", "CREATE USER wide PASSWORD U&'\\2168\\00a0\\00e9'");

        assertThat(psql("app:app", securePort, "SELECT repeat('x', 3000000)")).hasSize(3_000_001);
        assertThat(psql("wide:%E2%85%A8%C2%A0%C3%A9", securePort, "SELECT 1")).isEqualTo("1\n");
        assertThat(psql("app:wrong", securePort, "SELECT 1"))
                .contains("password authentication failed");
        assertThat(psql("legacy:legacy", securePort, "SELECT 1"))
                .contains("cannot verify the server");
    }

    @ParameterizedTest
    @CsvSource({"second/server, admitted", "other, channel binding check failed"})
    void securePort_refusesAnotherCertificateThanTheServers(String certificate, String result)
            throws Exception {
        Files.writeString(directory.resolve("interceptor.py"), INTERCEPTOR);
        shell(
                "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=db -keyout other.key -out other.crt");
        RequiredTool.path("python3");
        shell(
                "python3 interceptor.py %d $2 %s >interceptor.log 2>&1"
                        .formatted(interceptor, certificate));

        assertThat(psql("app:app", interceptedPort, "SELECT 'admitted'")).contains(result);
    }

    private String psql(String login, int listener, String sql) throws IOException {
        return shell(
                "psql 'postgresql://%s@127.0.0.1:%d/app?sslmode=require' -Atc \"%s\" || true"
                        .formatted(login, listener, sql));
    }

    private Connection session(String name) {
        return Objects.requireNonNull(sessions.get(name));
    }

    private String result(String name) throws Exception {
        return Objects.requireNonNull(running.get(name)).get();
    }

    private Connection connect(String database, String user, String password) throws SQLException {
        String url =
                "jdbc:postgresql://127.0.0.1:%d/%s?prepareThreshold=1&preparedStatementCacheQueries=0&socketTimeout=120";
        return DriverManager.getConnection(url.formatted(port, database), user, password);
    }

    private void open(String name, String database, String... statements) throws SQLException {
        sessions.put(name, connect(database, "app", "app"));
        try (Statement statement = session(name).createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** Starts a statement, and returns when its server process waits. */
    private void start(String name, String sql) throws Exception {
        String waits =
                "SELECT wait_event IN ('PgSleep', 'SyncRep') FROM pg_stat_activity WHERE pid = "
                        + run(name, "SELECT pg_backend_pid()");
        running.put(name, new FutureTask<>(() -> run(name, sql)));
        Thread.ofPlatform().daemon().start(running.get(name));
        Polling.await(
                name + " waits",
                () -> "t".equals(run("schema", waits)),
                () -> run("schema", waits));
    }

    /** Returns the first value of the result, an empty string without one, or the SQLSTATE. */
    private String run(String name, String sql) {
        try (Statement statement = session(name).createStatement()) {
            latest.put(name, statement);
            return statement.execute(sql) && statement.getResultSet().next()
                    ? statement.getResultSet().getString(1)
                    : "";
        } catch (SQLException failed) {
            return failed.getSQLState();
        }
    }

    /** Runs a script as the servers' account, with their ports as its arguments. */
    private String shell(String script) throws IOException {
        RequiredTool.path("pg_ctlcluster");
        String programs =
                NewPostgresql.isSelected()
                        ? NewPostgresql.programs().toString()
                        : "/usr/lib/postgresql/*/bin";
        String setting = "export PGHOST=$PWD PATH=$(echo " + programs + "):$PATH\n";
        Process process =
                new ProcessBuilder(
                                RequiredTool.path("runuser").toString(),
                                "-u",
                                "postgres",
                                "--",
                                "timeout",
                                "120",
                                "sh",
                                "-ec",
                                setting + script,
                                "sh",
                                Integer.toString(first),
                                Integer.toString(second))
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.onExit().join().exitValue()).as(output).isZero();
        return output;
    }
}
