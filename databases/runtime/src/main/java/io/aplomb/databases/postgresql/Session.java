package io.aplomb.databases.postgresql;

import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.databases.server.UnixSocketFactory;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.postgresql.PGStatement;

/**
 * A connection to a PostgreSQL server, whose failures are {@link IOException}s. Not thread-safe.
 */
final class Session implements AutoCloseable {
    /** The superuser as which the daemon connects through the Unix socket. */
    static final String MONITOR = "aplomb_monitor";

    /** The user as which replicas connect to the primary. */
    static final String REPLICATION = "aplomb_replication";

    /** The role whose members may connect from any host to the database that has their name. */
    static final String OWNERS = "aplomb_owners";

    /** The {@code application_name} of all these sessions. */
    static final String APPLICATION = "aplomb";

    /** The limit of a statement that does little work. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    /**
     * The parameters on which the daemon's statements depend. Those of a login take precedence over
     * the configuration files, and over ALTER ROLE and ALTER DATABASE. The driver itself sets
     * client_encoding, DateStyle and TimeZone in this way.
     */
    private static final String OPTIONS =
            Stream.of(
                            "client_min_messages=error",
                            "default_transaction_isolation=read\\ committed",
                            "default_transaction_read_only=off",
                            "exit_on_error=off",
                            "idle_in_transaction_session_timeout=0",
                            "jit=off",
                            "local_preload_libraries=",
                            "lock_timeout=1s",
                            "role=none",
                            "search_path=pg_catalog",
                            "standard_conforming_strings=on",
                            "statement_timeout=0",
                            "synchronous_commit=local")
                    .map(each -> "-c " + each)
                    .collect(Collectors.joining(" "));

    private static final String TOO_MANY_CONNECTIONS = "53300";

    private static final Driver DRIVER = new org.postgresql.Driver();

    private final Connection connection;

    private Session(Connection connection) {
        this.connection = connection;
    }

    /** Connects through a Unix socket. Commits of the session wait for no replica. */
    static Session local(Path socket, String user, Duration timeout) throws IOException {
        return local(socket, user, "postgres", timeout);
    }

    /** Connects to a database, whose owner cannot override the options of the session. */
    static Session local(Path socket, String user, String database, Duration timeout)
            throws IOException {
        Properties properties = properties(user, timeout);
        properties.setProperty("socketFactory", UnixSocketFactory.class.getName());
        properties.setProperty("socketFactoryArg", socket.toString());
        properties.setProperty("sslmode", "disable");
        return open("127.0.0.1", database, properties);
    }

    /** Connects to another node. Channel binding authenticates the server by the password. */
    static Session remote(Upstream upstream) throws IOException {
        Properties properties = properties(REPLICATION, TIMEOUT);
        properties.setProperty("password", upstream.password());
        properties.setProperty("sslmode", "require");
        properties.setProperty("channelBinding", "require");
        properties.setProperty("connectTimeout", "2");
        String host = upstream.address();
        String server = (host.contains(":") ? '[' + host + ']' : host) + ':' + upstream.port();
        try {
            return open(server, "postgres", properties);
        } catch (IOException refused) {
            if (!sqlState(refused).equals(TOO_MANY_CONNECTIONS)) {
                throw refused;
            }
            // A WAL sender does not count against max_connections, and runs simple queries too.
            properties.setProperty("replication", "database");
            properties.setProperty("preferQueryMode", "simple");
            return open(server, "postgres", properties);
        }
    }

    /** Fails unless an application could log in over the network. */
    static void checkLogin(String address, int port, String database, String user, String password)
            throws IOException {
        Properties properties = properties(user, TIMEOUT);
        properties.setProperty("password", password);
        String host = address.contains(":") ? '[' + address + ']' : address;
        open(host + ':' + port, database, properties).close();
    }

    /** Connects over TCP, with the parameters that the server gives to an application's session. */
    static Session asApplication(String address, int port, OwnedDatabase database, String password)
            throws IOException {
        Properties properties = properties(database.user(), TIMEOUT);
        properties.remove("options");
        properties.setProperty("password", password);
        String host = address.contains(":") ? '[' + address + ']' : address;
        return open(host + ':' + port, database.name(), properties);
    }

    private static Properties properties(String user, Duration timeout) {
        Properties properties = new Properties();
        properties.setProperty("user", user);
        properties.setProperty("ApplicationName", APPLICATION);
        properties.setProperty("assumeMinServerVersion", "13");
        properties.setProperty("gssEncMode", "disable");
        properties.setProperty("options", OPTIONS);
        properties.setProperty("socketTimeout", Long.toString(Math.max(1, timeout.toSeconds())));
        return properties;
    }

    private static Session open(String host, String database, Properties properties)
            throws IOException {
        try {
            return withoutTimeouts(
                    DRIVER.connect(
                            "jdbc:postgresql://"
                                    + host
                                    + "/"
                                    + URLEncoder.encode(database, StandardCharsets.UTF_8),
                            properties));
        } catch (SQLException failed) {
            throw converted(failed);
        }
    }

    /** Switches off the timeouts whose names an older server would refuse at the login. */
    private static Session withoutTimeouts(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            int version = connection.getMetaData().getDatabaseMajorVersion();
            if (version >= 17) {
                statement.execute("SET transaction_timeout = 0");
            }
            if (version >= 14) {
                statement.execute("SET idle_session_timeout = 0");
            }
            return new Session(connection);
        } catch (SQLException failed) {
            connection.close();
            throw failed;
        }
    }

    /** Returns the SQLSTATE of a failure, or an empty text if it has none. */
    static String sqlState(IOException failure) {
        return failure.getCause() instanceof SQLException cause
                ? Objects.requireNonNullElse(cause.getSQLState(), "")
                : "";
    }

    /** Returns whether a failure means that the server has not answered in time. */
    static boolean isTimeout(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(SocketTimeoutException.class::isInstance);
    }

    /** Returns a string constant of SQL. */
    static String literal(String text) {
        return "E'" + text.replace("\\", "\\\\").replace("'", "''") + "'";
    }

    /** A row whose values are read by the names of their columns. A null value is empty. */
    record Row(List<String> names, List<String> values) {
        String get(String column) {
            return values.get(names.indexOf(column));
        }

        long number(String column) {
            return Long.parseLong(get(column));
        }

        boolean is(String column) {
            return get(column).equals("t");
        }
    }

    /** Returns the rows of a statement, or of the first of several statements that has rows. */
    List<Row> query(String sql) throws IOException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            boolean hasRows = statement.execute(sql);
            while (!hasRows && statement.getUpdateCount() != -1) {
                hasRows = statement.getMoreResults();
            }
            return hasRows ? read(statement.getResultSet()) : List.of();
        } catch (SQLException failed) {
            throw converted(failed);
        }
    }

    private static List<Row> read(ResultSet result) throws SQLException {
        List<String> names = new ArrayList<>();
        for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
            names.add(result.getMetaData().getColumnLabel(i));
        }
        List<Row> rows = new ArrayList<>();
        while (result.next()) {
            List<String> values = new ArrayList<>();
            for (int i = 1; i <= names.size(); i++) {
                values.add(Objects.requireNonNullElse(result.getString(i), ""));
            }
            rows.add(new Row(names, values));
        }
        return rows;
    }

    /** Returns the row of a query that has exactly one. */
    Row row(String sql) throws IOException {
        return query(sql).getFirst();
    }

    /** Returns the rows of a statement, for values that need no names. */
    List<List<String>> rows(String sql) throws IOException {
        return query(sql).stream().map(Row::values).toList();
    }

    /** Returns the first value of a query, which is empty if there is none. */
    String text(String sql) throws IOException {
        List<List<String>> rows = rows(sql);
        return rows.isEmpty() ? "" : rows.getFirst().getFirst();
    }

    /** Evaluates a Boolean expression. */
    boolean holds(String expression) throws IOException {
        return text("SELECT " + expression).equals("t");
    }

    /** Returns the value of a query of type bytea, or empty if it is null. */
    Optional<byte[]> bytes(String sql) throws IOException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            // Selects the binary format, which has half the size of the text.
            statement.unwrap(PGStatement.class).setPrepareThreshold(-1);
            try (ResultSet result = statement.executeQuery()) {
                return result.next() ? Optional.ofNullable(result.getBytes(1)) : Optional.empty();
            }
        } catch (SQLException failed) {
            throw converted(failed);
        }
    }

    void execute(String sql) throws IOException {
        var _ = rows(sql);
    }

    /** Runs a statement that may take as long as the disk needs, such as a checkpoint. */
    List<Row> rowsWithin(Duration limit, String sql) throws IOException {
        try {
            int usualMs = connection.getNetworkTimeout();
            connection.setNetworkTimeout(Runnable::run, (int) limit.toMillis());
            List<Row> rows = query(sql);
            connection.setNetworkTimeout(Runnable::run, usualMs);
            return rows;
        } catch (SQLException failed) {
            throw converted(failed);
        }
    }

    boolean isOpen() {
        try {
            return !connection.isClosed();
        } catch (SQLException _) {
            return false;
        }
    }

    private static IOException converted(SQLException failed) {
        String message =
                isTimeout(failed)
                        ? "the server does not answer in time"
                        : String.valueOf(failed.getMessage()).lines().findFirst().orElse("");
        return new IOException(message, failed);
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException _) {
            // The connection is gone either way.
        }
    }
}
