package io.aplomb.monitoring.probe;

import io.aplomb.monitoring.probe.EachHost.WrongAnswerException;
import io.aplomb.monitoring.probe.Probe.WordsException;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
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
 * A query by JDBC. The driver is the machine's own, where its distribution puts it.
 *
 * @param kind as addresses of JDBC name it
 * @param query that must not fail
 */
record Drivers(
        Driver driver, String kind, int port, String database, Properties login, String query) {

    private static final Path FOLDER = Path.of("/usr/share/java");
    private static final int SECOND_MS = 1000;

    /** Of Debian and its kin, and of Red Hat and its kin. */
    private static final Map<String, List<String>> FILES =
            Map.of(
                    "mariadb", List.of("mariadb-java-client.jar"),
                    "postgresql", List.of("postgresql.jar", "postgresql-jdbc.jar"));

    private static final Map<String, String> PACKAGES =
            Map.of(
                    "mariadb", "libmariadb-java or mariadb-java-client",
                    "postgresql", "libpostgresql-jdbc-java or postgresql-jdbc");

    /** Empty where nobody is to log in. */
    static Optional<Drivers> of(String kind, Words words, int port, int timeoutMs)
            throws WordsException {
        Optional<String> user = words.text("username");
        if (user.isEmpty()) {
            return Optional.empty();
        }
        Properties login = new Properties();
        login.setProperty("user", user.get());
        login.setProperty("password", password(words.text("password").orElse("")));
        boolean seconds = kind.equals("postgresql");
        String timeout = Integer.toString(seconds ? timeoutMs / SECOND_MS : timeoutMs);
        login.setProperty("connectTimeout", timeout);
        login.setProperty("socketTimeout", timeout);
        return Optional.of(
                new Drivers(
                        driver(kind),
                        kind,
                        port,
                        words.text("database").orElse(""),
                        login,
                        words.text("query").orElse("SELECT 1")));
    }

    /** One that begins with a slash is the name of a file. */
    private static String password(String text) throws WordsException {
        if (!text.startsWith("/")) {
            return text;
        }
        try {
            return Files.readString(Path.of(text)).lines().findFirst().orElse("");
        } catch (IOException unreadable) {
            throw new WordsException("--password: cannot read " + unreadable.getMessage());
        }
    }

    private static Driver driver(String kind) throws WordsException {
        try {
            for (String name : FILES.getOrDefault(kind, List.of())) {
                Path file = FOLDER.resolve(name);
                if (Files.exists(file)) {
                    URL[] urls = {file.toUri().toURL()};
                    // it stays open for as long as the driver is used
                    URLClassLoader loader =
                            new URLClassLoader(urls, Drivers.class.getClassLoader());
                    return ServiceLoader.load(Driver.class, loader).findFirst().orElseThrow();
                }
            }
        } catch (MalformedURLException impossible) {
            throw new IllegalStateException(impossible);
        }
        throw new WordsException(
                "to log in it needs a driver: install %s, or leave --username away"
                        .formatted(PACKAGES.get(kind)));
    }

    String ask(String host) throws IOException {
        String address = host.indexOf(':') < 0 ? host : "[" + host + "]";
        String url = "jdbc:%s://%s:%d/%s".formatted(kind, address, port, database);
        try (Connection connection = driver.connect(url, login);
                Statement statement = connection.createStatement()) {
            boolean _ = statement.execute(query);
            return "'%s' was answered".formatted(query);
        } catch (SQLException failure) {
            throw new WrongAnswerException(String.valueOf(failure.getMessage()));
        }
    }
}
