package io.aplomb.platform.drill.run;

import io.aplomb.base.net.IpAddress;
import io.aplomb.platform.drill.Tenures;
import io.aplomb.platform.drill.WriteLedger;
import io.aplomb.platform.model.Database;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;

/** The table {@code aplomb_drill} in the applications' database. */
final class DrillTable implements DrillData {
    /** Longer than a commit waits for a silent replica. */
    private static final int TIMEOUT_S = 15;

    private static final int CONNECT_TIMEOUT_S = 2;
    private static final long INTERVAL_MS = 50;

    private final WriteLedger ledger = new WriteLedger();
    private final Tenures writers = new Tenures();
    private final Database database;
    private final String password;

    DrillTable(Database database, String password) {
        this.database = database;
        this.password = password;
    }

    @Override
    public String kind() {
        return "database";
    }

    @Override
    public WriteLedger ledger() {
        return ledger;
    }

    /** Returns the periods in which a server acknowledged every write of one connection. */
    Tenures writers() {
        return writers;
    }

    @Override
    public long intervalMs() {
        return INTERVAL_MS;
    }

    @Override
    public boolean isSelfFencing() {
        return true;
    }

    @Override
    public List<String> machines(DrillSite site) {
        return site.platform().database().orElseThrow().on();
    }

    private boolean isPostgresql() {
        return database.engine().isPostgresql();
    }

    private Connection connect(DrillSite site, String server) throws SQLException {
        Properties login = new Properties();
        login.setProperty("user", database.name());
        login.setProperty("password", password);
        int unit = isPostgresql() ? 1 : 1000;
        login.setProperty("connectTimeout", Integer.toString(CONNECT_TIMEOUT_S * unit));
        login.setProperty("socketTimeout", Integer.toString(TIMEOUT_S * unit));
        IpAddress address = site.platform().address(server);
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

    @Override
    public Writer open(DrillSite site, String machine) throws IOException {
        Connection connection = sql(() -> connect(site, machine));
        return new Writer() {
            @Override
            public boolean write(int number) throws IOException {
                long startMs = System.currentTimeMillis();
                boolean written = sql(() -> insert(connection, number));
                if (written) {
                    writers.confirm(machine, startMs, System.currentTimeMillis());
                } else {
                    writers.interrupt(machine);
                }
                return written;
            }

            @Override
            public void close() throws IOException {
                writers.interrupt(machine);
                try {
                    connection.close();
                } catch (SQLException failed) {
                    throw new IOException(failed);
                }
            }
        };
    }

    private boolean insert(Connection connection, int number) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            try (ResultSet readOnly =
                    statement.executeQuery(
                            isPostgresql() ? "SELECT pg_is_in_recovery()" : "SELECT @@read_only")) {
                if (!readOnly.next() || readOnly.getBoolean(1)) {
                    return false;
                }
            }
            return statement.executeUpdate("INSERT INTO aplomb_drill VALUES (" + number + ")") == 1;
        }
    }

    @Override
    public Set<Integer> read(DrillSite site) throws IOException {
        String primary = site.primary();
        return sql(
                () -> {
                    Set<Integer> numbers = new HashSet<>();
                    try (Connection connection = connect(site, primary);
                            Statement statement = connection.createStatement();
                            ResultSet rows =
                                    statement.executeQuery("SELECT id FROM aplomb_drill")) {
                        while (rows.next()) {
                            numbers.add(rows.getInt(1));
                        }
                    }
                    return numbers;
                });
    }

    @Override
    public void create(DrillSite site) throws IOException {
        remove(site);
        execute(site, "CREATE TABLE aplomb_drill (id integer PRIMARY KEY)");
    }

    @Override
    public void remove(DrillSite site) throws IOException {
        execute(site, "DROP TABLE IF EXISTS aplomb_drill");
    }

    private void execute(DrillSite site, String text) throws IOException {
        String primary = site.primary();
        sql(
                () -> {
                    try (Connection connection = connect(site, primary);
                            Statement statement = connection.createStatement()) {
                        return statement.execute(text);
                    }
                });
    }

    private interface Access<T> {
        T run() throws SQLException;
    }

    private static <T> T sql(Access<T> access) throws IOException {
        try {
            return access.run();
        } catch (SQLException failed) {
            throw new IOException("the table aplomb_drill: " + failed.getMessage(), failed);
        }
    }
}
