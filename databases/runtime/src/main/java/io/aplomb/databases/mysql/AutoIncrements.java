package io.aplomb.databases.mysql;

import io.aplomb.api.admin.Counters;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The {@code AUTO_INCREMENT} counters of a server, and MariaDB's sequences. */
public record AutoIncrements(Session session) {
    private static final String OWN =
            "table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema', 'aplomb')";

    /** The bits of each integer type. Other types count as the largest. */
    private static final Map<String, Integer> BITS =
            Map.of("tinyint", 8, "smallint", 16, "mediumint", 24, "int", 32);

    /**
     * MySQL would report the counters of up to a day ago. MariaDB would refuse any change of a
     * table that has a history.
     */
    private static final String SETTINGS =
            "SET lock_wait_timeout = 60 /*M! , system_versioning_alter_history = KEEP */ /*!80000 , information_schema_stats_expiry = 0 */";

    /** The beginning of the name of a sequence, which no quoted table has. */
    private static final String SEQUENCE = "SEQUENCE ";

    /** Returns the counters of some databases, or of all if the list is empty. */
    public Counters read(List<String> databases) throws IOException {
        session.execute(SETTINGS);
        String scope =
                databases.isEmpty()
                        ? OWN
                        : databases.stream()
                                .map(Session::literal)
                                .collect(Collectors.joining(", ", "table_schema IN (", ")"));
        Map<String, BigInteger> limits = limits(scope);
        List<Counters.Counter> all = new ArrayList<>();
        for (Session.Row table :
                session.rows(
                        "SELECT table_schema AS db, table_name AS name, table_type AS kind, auto_increment AS next FROM information_schema.tables WHERE "
                                + scope)) {
            BigInteger limit = limits.get(quoted(table));
            if (table.get("kind").equals("SEQUENCE")) {
                sequence(table).ifPresent(all::add);
            } else if (limit != null) {
                BigInteger next =
                        new BigInteger(table.get("next").isEmpty() ? "1" : table.get("next"));
                all.add(
                        new Counters.Counter(
                                table.get("db"),
                                quoted(table),
                                next.subtract(BigInteger.ONE),
                                BigInteger.ONE,
                                limit));
            }
        }
        return new Counters(all);
    }

    /** Advances the counters that are behind others, and returns their number. */
    public int advance(Counters issued) throws IOException {
        List<String> databases =
                issued.all().stream().map(Counters.Counter::database).distinct().toList();
        List<Counters.Counter> behind =
                databases.isEmpty() ? List.of() : read(databases).advancedTo(issued);
        for (Counters.Counter counter : behind) {
            MysqlServer.requireWritable(session);
            session.execute(
                    counter.name().startsWith(SEQUENCE)
                            ? "SELECT SETVAL(%s, %s)"
                                    .formatted(
                                            counter.name().substring(SEQUENCE.length()),
                                            counter.last())
                            : "ALTER TABLE %s AUTO_INCREMENT = %s"
                                    .formatted(
                                            counter.name(),
                                            counter.last()
                                                    .add(BigInteger.ONE)
                                                    .min(counter.limit())));
        }
        return behind.size();
    }

    private static String quoted(Session.Row table) {
        return new Tables.Table(table.get("db"), table.get("name"), "").quoted();
    }

    /** Returns the greatest value of each table's counter. */
    private Map<String, BigInteger> limits(String scope) throws IOException {
        Map<String, BigInteger> limits = new HashMap<>();
        for (Session.Row column :
                session.rows(
                        "SELECT table_schema AS db, table_name AS name, data_type AS type, column_type LIKE '%unsigned%' AS is_unsigned FROM information_schema.columns WHERE extra LIKE '%auto_increment%' AND "
                                + scope)) {
            int bits = BITS.getOrDefault(column.get("type"), Long.SIZE);
            limits.put(
                    quoted(column),
                    BigInteger.TWO
                            .pow(column.number("is_unsigned") == 1 ? bits : bits - 1)
                            .subtract(BigInteger.ONE));
        }
        return limits;
    }

    /** The increment 0 stands for the server's {@code auto_increment_increment}. */
    private Optional<Counters.Counter> sequence(Session.Row table) throws IOException {
        Session.Row state =
                session.row(
                        "SELECT next_not_cached_value AS next, IF(increment = 0, 1, increment) AS step, IF(increment < 0, minimum_value, maximum_value) AS bound FROM %s WHERE NOT cycle_option"
                                .formatted(quoted(table)));
        if (state.columns().isEmpty()) {
            return Optional.empty();
        }
        BigInteger step = new BigInteger(state.get("step"));
        return Optional.of(
                new Counters.Counter(
                        table.get("db"),
                        SEQUENCE + quoted(table),
                        new BigInteger(state.get("next")).subtract(step),
                        step,
                        new BigInteger(state.get("bound"))));
    }
}
