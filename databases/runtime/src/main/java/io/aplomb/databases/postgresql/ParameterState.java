package io.aplomb.databases.postgresql;

import io.aplomb.databases.model.ServerParameters;
import io.aplomb.databases.server.Environment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The administrator's parameters on the local server. Thread-safe.
 *
 * <p>The configuration files always have the wanted values. A standby does not start with lower
 * {@linkplain ServerParameters#LIMITS limits} than its primary's, so until the primary has lowered
 * them, the standby gets the former values on its command line.
 */
record ParameterState(Environment environment, Instance instance) {
    private static final String RAISED =
            "source = 'command line' AND name IN ('%s')"
                    .formatted(String.join("', '", ServerParameters.LIMITS.keySet()));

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

    /** Returns the options with which the server can start on its data. */
    List<String> startOptions() throws IOException, InterruptedException {
        List<String> names = changedLimits();
        if (names.isEmpty() || !instance.data().isStandby()) {
            return List.of();
        }
        Installation installation = instance.installation();
        String control =
                installation
                        .account()
                        .run(
                                "env",
                                "LC_ALL=C",
                                installation.program("pg_controldata"),
                                installation.data().toString());
        List<String> options = new ArrayList<>();
        for (String name : names) {
            Matcher line =
                    Pattern.compile(ServerParameters.LIMITS.get(name) + " setting: +(\\d+)")
                            .matcher(control);
            if (line.find()
                    && Integer.parseInt(line.group(1))
                            > Integer.parseInt(installation.configured(name))) {
                options.addAll(List.of("-c", name + "=" + line.group(1)));
            }
        }
        return options;
    }

    private List<String> changedLimits() {
        return environment.settings().parameters().keySet().stream()
                .filter(ServerParameters.LIMITS::containsKey)
                .toList();
    }

    /** Returns whether the server is running with {@link #startOptions}. */
    boolean hasRaisedLimits() throws IOException {
        return !changedLimits().isEmpty() && hasSetting(RAISED);
    }

    boolean needsRestart() throws IOException {
        return hasSetting("pending_restart OR " + RAISED);
    }

    private boolean hasSetting(String condition) throws IOException {
        try (Session session = instance.connect(Session.MONITOR, Session.TIMEOUT)) {
            return session.holds("EXISTS (SELECT FROM pg_settings WHERE %s)".formatted(condition));
        }
    }
}
