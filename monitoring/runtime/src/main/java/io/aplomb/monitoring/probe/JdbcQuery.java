package io.aplomb.monitoring.probe;

import io.aplomb.host.file.NamedFiles;
import io.aplomb.monitoring.probe.ParallelHostCheck.UnexpectedResponseException;
import io.aplomb.monitoring.probe.Probe.InvalidArgumentsException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.Properties;

/**
 * JDBC query that uses one of the drivers on Aplomb's class path.
 *
 * @param kind the JDBC subprotocol
 * @param query the query that must succeed
 */
record JdbcQuery(
        Driver driver, String kind, int port, String database, Properties login, String query) {

    private static final int SECOND_MS = 1000;

    /** Returns the query, or empty if no user is configured. */
    static Optional<JdbcQuery> of(String kind, ProbeArguments options, int port, int timeoutMs)
            throws InvalidArgumentsException {
        Optional<String> user = options.text("username");
        if (user.isEmpty()) {
            return Optional.empty();
        }
        Properties login = new Properties();
        login.setProperty("user", user.get());
        login.setProperty("password", password(options.text("password").orElse("")));
        boolean seconds = kind.equals("postgresql");
        String timeout = Integer.toString(seconds ? timeoutMs / SECOND_MS : timeoutMs);
        login.setProperty("connectTimeout", timeout);
        login.setProperty("socketTimeout", timeout);
        return Optional.of(
                new JdbcQuery(
                        driver(kind),
                        kind,
                        port,
                        options.text("database").orElse(""),
                        login,
                        options.text("query").orElse("SELECT 1")));
    }

    /** Returns the password. A value that starts with a slash names a file that contains it. */
    private static String password(String text) throws InvalidArgumentsException {
        if (!text.startsWith("/")) {
            return text;
        }
        try {
            return new String(NamedFiles.read(Path.of(text)), StandardCharsets.UTF_8)
                    .lines()
                    .findFirst()
                    .orElse("");
        } catch (IOException unreadable) {
            throw new InvalidArgumentsException(
                    "--password: cannot read " + unreadable.getMessage());
        }
    }

    private static Driver driver(String kind) throws InvalidArgumentsException {
        try {
            return DriverManager.getDriver("jdbc:%s://localhost/".formatted(kind));
        } catch (SQLException missing) {
            throw new InvalidArgumentsException(
                    "the JDBC driver for %s is missing: install Aplomb again, or omit --username"
                            .formatted(kind));
        }
    }

    String run(String host) throws IOException {
        String address = host.indexOf(':') < 0 ? host : "[" + host + "]";
        String url = "jdbc:%s://%s:%d/%s".formatted(kind, address, port, database);
        try (Connection connection = driver.connect(url, login);
                Statement statement = connection.createStatement()) {
            statement.execute(query);
            return "'%s' succeeded".formatted(query);
        } catch (SQLException failure) {
            throw new UnexpectedResponseException(String.valueOf(failure.getMessage()));
        }
    }
}
