package io.aplomb.databases.mysql;

import io.aplomb.databases.server.UnixSocketFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.util.ConfigurableSocketFactory;

/**
 * A connection to a server. No exception contains the text of a statement, which may have a
 * password. Not thread-safe.
 */
public final class Session implements AutoCloseable {
    /** The default value of sql_select_limit. */
    static final String NO_ROW_LIMIT = "18446744073709551615";

    /** The time within which a server must answer an ordinary statement. */
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final String SOCKET_PROPERTY = "aplombSocket";

    /**
     * The variables on which the daemon's statements depend, and whose global values an
     * administrator may have changed. The driver itself sets the character sets.
     */
    private static final String VARIABLES =
            String.join(
                    ",",
                    "autocommit=1",
                    "completion_type=0",
                    "innodb_lock_wait_timeout=2",
                    "lock_wait_timeout=2",
                    "sql_big_selects=1",
                    "sql_mode='NO_BACKSLASH_ESCAPES'",
                    "sql_safe_updates=0",
                    "sql_select_limit=" + NO_ROW_LIMIT,
                    "wait_timeout=604800");

    /** Only MariaDB executes the first comment, and only MySQL the second. */
    private static final String NO_TIME_LIMIT =
            "SET /*M! max_statement_time = 0 */ /*!80000 max_execution_time = 0 */";

    private final Connection connection;

    /**
     * The driver's sockets: a Unix socket, or a TCP socket that an interrupt closes. An election
     * would otherwise wait for a replica that is connecting to the lost primary. The driver creates
     * this factory by reflection, and connects each socket itself.
     */
    public static final class Sockets extends ConfigurableSocketFactory {
        private @Nullable String path;

        @Override
        public void setConfiguration(Configuration configuration, String host) {
            path = configuration.nonMappedOptions().getProperty(SOCKET_PROPERTY);
        }

        @Override
        public Socket createSocket() throws IOException {
            return path == null
                    ? SocketChannel.open().socket()
                    : new UnixSocketFactory(path).createSocket();
        }

        @Override
        public Socket createSocket(String host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress local, int localPort) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
            throw new UnsupportedOperationException();
        }
    }

    /** One row of a result. A column that is null or absent is empty. */
    public record Row(Map<String, String> columns) {
        public String get(String column) {
            return columns.getOrDefault(column, "");
        }

        public long number(String column) {
            return get(column).isEmpty() ? 0 : Long.parseLong(get(column));
        }
    }

    private Session(Connection connection) {
        this.connection = connection;
    }

    /**
     * Connects to a local server, which identifies the user by the ID of this process.
     *
     * @param limit the time for each answer; zero for no limit
     */
    static Session local(Path socket, String user, Duration limit) throws IOException {
        Properties properties = new Properties();
        properties.setProperty(SOCKET_PROPERTY, socket.toString());
        properties.setProperty("sslMode", "disable");
        return open("127.0.0.1", user, properties, limit);
    }

    /** Connects to this machine's own server as a client would, with TLS. */
    static Session remote(String address, int port, String user, String password)
            throws IOException {
        return remote(address, port, user, password, Optional.empty());
    }

    /**
     * Connects to a server with TLS.
     *
     * @param certificate the one that it must present and its issuers, as PEM; empty to accept any
     */
    static Session remote(
            String address, int port, String user, String password, Optional<String> certificate)
            throws IOException {
        Properties properties = new Properties();
        properties.setProperty("password", password);
        properties.setProperty("sslMode", certificate.isPresent() ? "verify-ca" : "trust");
        certificate.ifPresent(text -> properties.setProperty("serverSslCert", text));
        String host = address.contains(":") ? "[" + address + "]" : address;
        return open(host + ":" + port, user, properties, TIMEOUT);
    }

    private static Session open(String host, String user, Properties properties, Duration limit)
            throws IOException {
        properties.setProperty("user", user);
        properties.setProperty("socketFactory", Sockets.class.getName());
        properties.setProperty(
                "connectTimeout", Long.toString((limit.isZero() ? TIMEOUT : limit).toMillis()));
        properties.setProperty("socketTimeout", Long.toString(limit.toMillis()));
        properties.setProperty("allowLocalInfile", "false");
        properties.setProperty("sessionVariables", VARIABLES);
        Session session;
        try {
            session =
                    new Session(
                            org.mariadb.jdbc.Driver.connect(
                                    Configuration.parse(
                                            "jdbc:mariadb://" + host + "/", properties)));
        } catch (SQLException failed) {
            throw failure(failed);
        }
        try {
            session.execute(
                    NO_TIME_LIMIT,
                    "SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ WRITE");
            return session;
        } catch (IOException failed) {
            session.close();
            throw failed;
        }
    }

    /** Returns a string as an SQL literal. */
    public static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /** Returns whether a failure was caused by a server that did not answer in time. */
    public static boolean isTimeout(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof SocketTimeoutException || (cause != null && isTimeout(cause));
    }

    /** Returns the server's error number for a failure, or a number below 1 if there is none. */
    public static int errorNumber(IOException failure) {
        return failure.getCause() instanceof SQLException cause ? cause.getErrorCode() : 0;
    }

    public void execute(String... statements) throws IOException {
        for (String each : statements) {
            rows(each);
        }
    }

    /** Executes statements that must not reach the replicas. */
    public void executeUnlogged(String... statements) throws IOException {
        execute("SET sql_log_bin = 0");
        try {
            execute(statements);
        } finally {
            execute("SET sql_log_bin = 1");
        }
    }

    List<Row> rows(String query) throws IOException {
        List<Row> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            if (statement.execute(query)) {
                ResultSet result = statement.getResultSet();
                while (result.next()) {
                    rows.add(row(result));
                }
            }
            return rows;
        } catch (SQLException failed) {
            throw failure(failed);
        }
    }

    /** Returns the first row, which has no columns if there is none. */
    public Row row(String query) throws IOException {
        return rows(query).stream().findFirst().orElse(new Row(Map.of()));
    }

    /** Returns the values of a query with one column. */
    public List<String> column(String query) throws IOException {
        return rows(query).stream().flatMap(row -> row.columns().values().stream()).toList();
    }

    public String text(String expression) throws IOException {
        return row("SELECT (" + expression + ") AS v").get("v");
    }

    public boolean holds(String condition) throws IOException {
        return text(condition).equals("1");
    }

    /** Returns the value of a global status variable. */
    String status(String name) throws IOException {
        return row("SHOW GLOBAL STATUS LIKE " + literal(name)).get("Value");
    }

    /** Returns false if the server has closed the connection, or has exited. */
    boolean answers() {
        try {
            return holds("1");
        } catch (IOException _) {
            close();
            return false;
        }
    }

    boolean isClosed() {
        try {
            return connection.isClosed();
        } catch (SQLException _) {
            return true;
        }
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException _) {
            // The server has closed it already.
        }
    }

    private static Row row(ResultSet result) throws SQLException {
        Map<String, String> columns = new HashMap<>();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
            columns.put(
                    result.getMetaData().getColumnLabel(i),
                    Objects.requireNonNullElse(result.getString(i), ""));
        }
        return new Row(columns);
    }

    /** Removes the connection's number, which varies, and the excerpt of a syntax error. */
    private static IOException failure(SQLException cause) {
        String message = String.valueOf(cause.getMessage());
        return new IOException(message.replaceAll("(?s)\\(conn=-?\\d+\\) | near '.*", ""), cause);
    }
}
