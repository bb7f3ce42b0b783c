package io.aplomb.progres.load;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The comparison of one run's acknowledged registrations with the database.
 *
 * @param kept the number of stored registrations
 * @param lost acknowledged numbers that are missing, or belong to another student
 * @param twice students who are stored more than once
 */
record DatabaseCheck(int kept, List<Long> lost, List<String> twice) {

    private static final long DATABASE_LIMIT_MS = 60_000;
    private static final long PAUSE_MS = 250;

    boolean isGood() {
        return lost.isEmpty() && twice.isEmpty();
    }

    /**
     * Queries the database directly, bypassing the application.
     *
     * @param domain the e-mail domain of this run
     * @throws SQLException if the database is unavailable for a minute
     */
    static DatabaseCheck of(String database, String domain, Collection<Acknowledged> acknowledged)
            throws SQLException, InterruptedException {
        Map<String, List<Long>> stored = read(database, domain);
        List<Long> lost = new ArrayList<>();
        for (Acknowledged one : acknowledged) {
            if (!stored.getOrDefault(one.email(), List.of()).contains(one.number())) {
                lost.add(one.number());
            }
        }
        List<String> twice = new ArrayList<>();
        int kept = 0;
        for (var student : stored.entrySet()) {
            kept += student.getValue().size();
            if (student.getValue().size() > 1) {
                twice.add(student.getKey());
            }
        }
        return new DatabaseCheck(kept, lost, twice);
    }

    private static Map<String, List<Long>> read(String database, String domain)
            throws SQLException, InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(DATABASE_LIMIT_MS);
        while (true) {
            try (Connection connection = DriverManager.getConnection(database);
                    PreparedStatement select =
                            connection.prepareStatement(
                                    "SELECT email, number FROM registration"
                                            + " WHERE email LIKE ?")) {
                select.setString(1, "%@" + domain);
                Map<String, List<Long>> stored = new HashMap<>();
                try (ResultSet rows = select.executeQuery()) {
                    while (rows.next()) {
                        stored.computeIfAbsent(rows.getString(1), _ -> new ArrayList<>())
                                .add(rows.getLong(2));
                    }
                }
                return stored;
            } catch (SQLException failure) {
                if (System.nanoTime() - deadlineNs > 0) {
                    throw failure;
                }
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
            }
        }
    }
}
