package io.aplomb.progres.web;

import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.tomcat.jdbc.pool.DataSource;
import org.apache.tomcat.jdbc.pool.PoolProperties;
import org.jspecify.annotations.Nullable;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Creates the registry and its connection pool when the application starts. The JDBC URL comes from
 * the system property {@value #PROPERTY} or the environment variable {@value #VARIABLE}, or else
 * from the variable that a platform file sets. The database need not be available at startup.
 */
public final class Site implements ServletContextListener {

    static final String PROPERTY = "progres.database";
    static final String VARIABLE = "PROGRES_DATABASE";

    private static final String DEFAULT_URL =
            "jdbc:postgresql://127.0.0.1:5432/postgres?user=postgres";
    private static final String REGISTRY = Registry.class.getName();

    /** Transactions are short, so a server's threads can share a few connections. */
    private static final int CONNECTIONS = 8;

    /**
     * Short timeouts give the visitor a response, even if only an error, before the visitor
     * retries.
     */
    private static final int CONNECT_TIMEOUT_S = 1;

    private static final int SOCKET_TIMEOUT_S = 5;
    private static final int BORROW_TIMEOUT_MS = 2_000;

    private @Nullable DataSource pool;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        pool = new DataSource(settings(address()));
        event.getServletContext().setAttribute(REGISTRY, new Registry(pool, documents()));
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        if (pool != null) {
            pool.close(true);
        }
    }

    static Registry registry(ServletContext context) {
        return (Registry) context.getAttribute(REGISTRY);
    }

    /** Returns the directory on the shared volume, or null if none is configured. */
    private static @Nullable DocumentDirectory documents() {
        String path =
                System.getProperty(
                        "progres.documents",
                        System.getenv().getOrDefault("PROGRES_DOCUMENTS", System.getenv("FILES")));
        return path == null || path.isEmpty() ? null : new DocumentDirectory(Path.of(path));
    }

    private static String address() {
        return Optional.ofNullable(System.getProperty(PROPERTY))
                .or(() -> Optional.ofNullable(System.getenv(VARIABLE)))
                .or(() -> Optional.ofNullable(System.getenv("DATABASE_JDBC_URL")))
                .orElse(DEFAULT_URL);
    }

    private static PGSimpleDataSource postgresql(String address) {
        PGSimpleDataSource database = new PGSimpleDataSource();
        database.setUrl(address);
        database.setConnectTimeout(CONNECT_TIMEOUT_S);
        database.setSocketTimeout(SOCKET_TIMEOUT_S);
        database.setTcpKeepAlive(true);
        database.setApplicationName("progres");
        return database;
    }

    private static MariaDbDataSource mariadb(String address) {
        try {
            return new MariaDbDataSource(
                    "%s%sconnectTimeout=%d&socketTimeout=%d"
                            .formatted(
                                    address,
                                    address.contains("?") ? "&" : "?",
                                    TimeUnit.SECONDS.toMillis(CONNECT_TIMEOUT_S),
                                    TimeUnit.SECONDS.toMillis(SOCKET_TIMEOUT_S)));
        } catch (SQLException invalid) {
            throw new IllegalArgumentException("the database's URL is invalid", invalid);
        }
    }

    private static PoolProperties settings(String address) {
        PoolProperties settings = new PoolProperties();
        settings.setDataSource(
                address.startsWith("jdbc:mariadb:") ? mariadb(address) : postgresql(address));
        settings.setInitialSize(0);
        settings.setMinIdle(0);
        settings.setMaxIdle(CONNECTIONS);
        settings.setMaxActive(CONNECTIONS);
        settings.setMaxWait(BORROW_TIMEOUT_MS);
        // Replace connections to a failed database before handing them out.
        settings.setTestOnBorrow(true);
        settings.setValidationInterval(0);
        settings.setValidationQueryTimeout(CONNECT_TIMEOUT_S);
        settings.setLogValidationErrors(false);
        return settings;
    }
}
