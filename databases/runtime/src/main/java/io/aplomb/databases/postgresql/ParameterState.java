package io.aplomb.databases.postgresql;

import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.ServerParameters;
import io.aplomb.databases.server.Environment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The administrator's parameters on the local server. Thread-safe.
 *
 * <p>The configuration files always have the wanted values. A standby does not start with lower
 * {@linkplain ServerParameters#LIMITS limits} than its primary's, so while its files have lower
 * ones, it gets the primary's values on its command line.
 */
record ParameterState(Environment environment, Instance instance) {
    /** The condition that the server is a standby whose replay is paused. */
    static final String IS_PAUSED =
            "CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() ELSE false END";

    /** The server does not clear pending_restart when a line is added and then removed again. */
    private static final String PENDING =
            "pending_restart AND source <> 'command line' AND (source = 'configuration file'"
                    + " OR name IN (SELECT name FROM pg_file_settings))";

    /** The files name other libraries than {@link PostgresqlWorkload#startOptions} has given. */
    private static final String OTHER_LIBRARIES =
            """
            name = 'shared_preload_libraries' AND source = 'command line'
            AND (SELECT f.setting FROM pg_file_settings f WHERE lower(f.name) = 'shared_preload_libraries'
              ORDER BY seqno DESC LIMIT 1) NOT IN ('', setting)
            """;

    /**
     * The values that a client gets. The files have those that the daemon's session or the command
     * line overrides. Paths and names may differ by design, and commands may contain passwords.
     */
    private static final String VALUES =
            """
            WITH files AS (SELECT DISTINCT ON (lower(name)) lower(name) AS key, setting AS value
                           FROM pg_file_settings ORDER BY lower(name), seqno DESC)
            SELECT name, CASE WHEN source IN ('client', 'session', 'command line')
                              THEN coalesce(value, boot_val) ELSE current_setting(name) END
            FROM pg_settings LEFT JOIN files ON key = lower(name)
            WHERE context <> 'internal' AND source <> 'override'
              AND name !~ '_(command|directory|file|filename|name)$|^transaction_(isolation|read_only)'
            """;

    private static final String ASYNCHRONOUS =
            """
            SELECT concat_ws(' in ', 'the role ' || rolname, 'the database ' || datname)
            FROM pg_db_role_setting LEFT JOIN pg_roles r ON r.oid = setrole
                 LEFT JOIN pg_database d ON d.oid = setdatabase, unnest(setconfig) AS setting
            WHERE setting ~* '^synchronous_commit=(?!(on|true|yes|1|remote_apply)$)' ORDER BY 1
            """;

    /** Returns the roles and databases whose own synchronous_commit gives up durability. */
    List<String> asynchronousSessions() throws IOException {
        try (Session session = instance.connect(Session.MONITOR, Session.TIMEOUT)) {
            return session.rows(ASYNCHRONOUS).stream().map(List::getFirst).toList();
        }
    }

    /** With -C, the server checks its options, prints one value and exits. */
    void check(Map<String, String> values) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("-C", "port"));
        values.forEach((name, value) -> arguments.addAll(List.of("-c", name + "=" + value)));
        Installation installation = instance.installation();
        installation
                .account()
                .run(
                        installation
                                .postgres(arguments.toArray(String[]::new))
                                .toArray(String[]::new));
    }

    /** Returns the options with which a standby can start on its data. */
    List<String> startOptions() throws IOException, InterruptedException {
        List<String> options = new ArrayList<>();
        if (instance.data().isStandby()) {
            for (Map.Entry<String, Integer> each : primaryLimits().entrySet()) {
                if (each.getValue()
                        > Integer.parseInt(instance.installation().configured(each.getKey()))) {
                    options.addAll(List.of("-c", each.getKey() + "=" + each.getValue()));
                }
            }
        }
        return options;
    }

    /**
     * Returns the limits that the primary had at the place up to which the standby has replayed.
     */
    private Map<String, Integer> primaryLimits() throws IOException, InterruptedException {
        Installation installation = instance.installation();
        String control =
                installation
                        .account()
                        .run(
                                "env",
                                "LC_ALL=C",
                                installation.program("pg_controldata"),
                                installation.data().toString());
        Map<String, Integer> limits = new TreeMap<>();
        ServerParameters.LIMITS.forEach((name, label) -> {
            Matcher line = Pattern.compile(label + " setting: +(\\d+)").matcher(control);
            if (line.find()) {
                limits.put(name, Integer.valueOf(line.group(1)));
            }
        });
        return limits;
    }

    /**
     * Returns whether the standby has paused its replay because a limit is too low. Only a restart
     * helps: it exits if the replay is resumed.
     */
    boolean isPausedByLimit(Session session) throws IOException, InterruptedException {
        if (!session.holds(IS_PAUSED)) {
            return false;
        }
        for (Map.Entry<String, Integer> each : primaryLimits().entrySet()) {
            if (each.getValue() > Integer.parseInt(session.text("SHOW " + each.getKey()))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether a server that has just been promoted is to be restarted without its {@link
     * #startOptions}. After a failure, it keeps a limit that somebody has raised by hand on the
     * former primary, since the clients may need it. Prepared transactions always need theirs.
     */
    boolean lowersLimits(Session session) throws IOException {
        Set<String> names =
                environment.set().beganWithSwitchover()
                        ? ServerParameters.LIMITS.keySet()
                        : changedLimits();
        return !names.isEmpty()
                && hasSetting(session, raised(names))
                && !(hasSetting(session, raised(Set.of("max_prepared_transactions")))
                        && session.holds("EXISTS (SELECT FROM pg_prepared_xacts)"));
    }

    private Set<String> changedLimits() {
        Set<String> names = new TreeSet<>(environment.settings().parameters().keySet());
        names.retainAll(ServerParameters.LIMITS.keySet());
        return names;
    }

    private static String raised(Set<String> names) {
        return "source = 'command line' AND name IN ('%s')".formatted(String.join("', '", names));
    }

    boolean needsRestart() throws IOException {
        try (Session session = instance.connect(Session.MONITOR, Session.TIMEOUT)) {
            return hasSetting(
                    session,
                    String.join(" OR ", PENDING, OTHER_LIBRARIES, raised(changedLimits())));
        }
    }

    private static boolean hasSetting(Session session, String condition) throws IOException {
        return session.holds("EXISTS (SELECT FROM pg_settings WHERE %s)".formatted(condition));
    }

    /**
     * Implements {@link PostgresqlServer#comparableParameters}. An automatic limit counts as unset.
     */
    Map<String, String> comparable() throws IOException {
        try (Session session = instance.connect(Session.MONITOR, Session.TIMEOUT)) {
            return session.rows(VALUES).stream()
                    .filter(row -> !ServerParameters.isReserved(Engine.POSTGRESQL, row.getFirst()))
                    .collect(
                            Collectors.toMap(
                                    List::getFirst,
                                    row ->
                                            DiskLimits.isAutomatic(row.getFirst(), row.getLast())
                                                    ? "-1"
                                                    : row.getLast()));
        }
    }
}
