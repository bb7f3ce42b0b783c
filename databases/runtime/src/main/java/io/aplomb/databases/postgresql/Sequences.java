package io.aplomb.databases.postgresql;

import io.aplomb.api.admin.Counters;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The sequences of a server. They are named by their OIDs in each statement, so the superuser runs
 * no code of a database's owner.
 *
 * @param server opens a session in a database
 */
record Sequences(Connector server) {
    /** The last value is unknown until a sequence has been used since its last restart. */
    private static final String ALL =
            """
            SELECT seqrelid::regclass AS name, seqincrement AS step,
                   coalesce(pg_sequence_last_value(seqrelid), seqstart::numeric - seqincrement) AS last,
                   CASE WHEN seqincrement > 0 THEN seqmax ELSE seqmin END AS bound
            FROM pg_sequence JOIN pg_class c ON c.oid = seqrelid WHERE NOT seqcycle AND relpersistence <> 't'
            """;

    private static final Duration LIMIT = Duration.ofMinutes(5);

    /** The source of the sessions. */
    interface Connector {
        Session connect(String database, Duration timeout) throws IOException;
    }

    /** Returns the sequences of some databases, or of all if the list is empty. */
    Counters read(List<String> wanted) throws IOException {
        List<Counters.Counter> all = new ArrayList<>();
        for (String database : databases(wanted)) {
            try (Session session = connect(database)) {
                all.addAll(read(session, database).all());
            }
        }
        return new Counters(all);
    }

    /** Advances the sequences that are behind others, and returns their number. */
    int advance(Counters issued) throws IOException {
        List<String> names = issued.all().stream().map(Counters.Counter::database).toList();
        int count = 0;
        for (String database : names.isEmpty() ? names : databases(names)) {
            try (Session session = connect(database)) {
                for (Counters.Counter counter : read(session, database).advancedTo(issued)) {
                    session.execute(
                            "SELECT setval(%1$s::regclass, %2$s(nextval(%1$s::regclass), %3$s))"
                                    .formatted(
                                            Session.literal(counter.name()),
                                            counter.step().signum() > 0 ? "greatest" : "least",
                                            counter.last()));
                    count++;
                }
            }
        }
        return count;
    }

    private Session connect(String database) throws IOException {
        Session session = server.connect(database, LIMIT);
        try {
            session.execute("SET synchronous_commit = on; SET lock_timeout = '1min'");
            return session;
        } catch (IOException failed) {
            session.close();
            throw failed;
        }
    }

    private List<String> databases(List<String> wanted) throws IOException {
        try (Session session = server.connect("postgres", LIMIT)) {
            return session
                    .query(
                            "SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2 AND NOT datistemplate")
                    .stream()
                    .map(row -> row.get("datname"))
                    .filter(name -> wanted.isEmpty() || wanted.contains(name))
                    .toList();
        }
    }

    private static Counters read(Session session, String database) throws IOException {
        return new Counters(
                session.query(ALL).stream()
                        .map(row ->
                                new Counters.Counter(
                                        database,
                                        row.get("name"),
                                        new BigInteger(row.get("last")),
                                        new BigInteger(row.get("step")),
                                        new BigInteger(row.get("bound"))))
                        .toList());
    }
}
