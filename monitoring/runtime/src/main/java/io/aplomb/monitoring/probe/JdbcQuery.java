package io.aplomb.monitoring.probe;

import io.aplomb.host.file.NamedFiles;
import io.aplomb.monitoring.probe.ParallelHostCheck.UnexpectedResponseException;
import io.aplomb.monitoring.probe.Probe.InvalidArgumentsException;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.ServiceLoader;

/**
 * JDBC query that uses the driver installed by the distribution.
 *
 * @param kind the JDBC subprotocol
 * @param query the query that must succeed
 */
record JdbcQuery(
        Driver driver, String kind, int port, String database, Properties login, String query) {

    private static final Path DIRECTORY = Path.of("/usr/share/java");
    private static final int SECOND_MS = 1000;

    /** Driver file names in Debian-based and Red Hat-based distributions. */
    private static final Map<String, List<String>> FILES =
            Map.of(
                    "mariadb", List.of("mariadb-java-client.jar"),
                    "postgresql", List.of("postgresql.jar", "postgresql-jdbc.jar"));

    private static final Map<String, String> PACKAGES =
            Map.of(
                    "mariadb", "libmariadb-java or mariadb-java-client",
                    "postgresql", "libpostgresql-jdbc-java or postgresql-jdbc");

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
            for (String name : FILES.getOrDefault(kind, List.of())) {
                Path file = DIRECTORY.resolve(name);
                if (Files.exists(file)) {
                    URL[] urls = {file.toUri().toURL()};
                    // The class loader stays open for as long as the driver is in use.
                    URLClassLoader loader =
                            new URLClassLoader(urls, JdbcQuery.class.getClassLoader());
                    return ServiceLoader.load(Driver.class, loader).findFirst().orElseThrow();
                }
            }
        } catch (MalformedURLException impossible) {
            throw new IllegalStateException(impossible);
        }
        throw new InvalidArgumentsException(
                "logging in requires a JDBC driver: install %s, or omit --username"
                        .formatted(PACKAGES.get(kind)));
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
