package io.aplomb.platform.trial;

import io.aplomb.base.net.IpAddress;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Platform;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The table {@code aplomb_drill} in the applications' database, with the rows that the servers have
 * acknowledged. Thread-safe.
 */
final class DrillTable {
    /** Longer than a commit waits for a silent replica. */
    private static final int TIMEOUT_S = 15;

    private static final int CONNECT_TIMEOUT_S = 2;

    private final Platform platform;
    private final Database database;
    private final String password;
    private final AtomicInteger ids = new AtomicInteger();
    private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();

    DrillTable(Platform platform, String password) {
        this.platform = platform;
        this.database = platform.database().orElseThrow();
        this.password = password;
    }

    List<String> servers() {
        return database.on();
    }

    private boolean isPostgresql() {
        return database.scheme().equals("postgresql");
    }

    Connection connect(String server) throws SQLException {
        Properties login = new Properties();
        login.setProperty("user", database.name());
        login.setProperty("password", password);
        int unit = isPostgresql() ? 1 : 1000;
        login.setProperty("connectTimeout", Integer.toString(CONNECT_TIMEOUT_S * unit));
        login.setProperty("socketTimeout", Integer.toString(TIMEOUT_S * unit));
        IpAddress address = platform.address(server);
        String place =
                "//%s:%d/%s"
                        .formatted(
                                address.v6() ? "[" + address + "]" : address,
                                database.port(),
                                database.name());
        return Objects.requireNonNull(
                isPostgresql()
                        ? new org.postgresql.Driver().connect("jdbc:postgresql:" + place, login)
                        : new org.mariadb.jdbc.Driver()
                                .connect("jdbc:mariadb:" + place + "?sslMode=trust", login));
    }

    void create(String primary) throws SQLException {
        drop(primary);
        execute(primary, "CREATE TABLE aplomb_drill (id integer PRIMARY KEY)");
    }

    void drop(String primary) throws SQLException {
        execute(primary, "DROP TABLE IF EXISTS aplomb_drill");
    }

    private void execute(String server, String sql) throws SQLException {
        try (Connection connection = connect(server);
                Statement statement = connection.createStatement()) {
            boolean _ = statement.execute(sql);
        }
    }

    /** Inserts a new row unless the server is read-only, and returns whether it has. */
    boolean write(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            try (ResultSet readOnly =
                    statement.executeQuery(
                            isPostgresql() ? "SELECT pg_is_in_recovery()" : "SELECT @@read_only")) {
                if (!readOnly.next() || readOnly.getBoolean(1)) {
                    return false;
                }
            }
            int id = ids.incrementAndGet();
            int _ = statement.executeUpdate("INSERT INTO aplomb_drill VALUES (" + id + ")");
            return acknowledged.add(id);
        }
    }

    /**
     * Counts the acknowledged rows that the primary lacks, and that no earlier call has counted.
     */
    int countLost(String primary) throws SQLException {
        Set<Integer> lost = new HashSet<>(acknowledged);
        try (Connection connection = connect(primary);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT id FROM aplomb_drill")) {
            while (rows.next()) {
                lost.remove(rows.getInt(1));
            }
        }
        acknowledged.removeAll(lost);
        return lost.size();
    }
}
