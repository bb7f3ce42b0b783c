package io.aplomb.monitoring.node;

import io.aplomb.monitoring.model.MonitorSettings.Places;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Search paths for Mon's scripts, and the directories that are passed to them. Relative paths are resolved against the base directory. @param monitors monitor directories in search order @param alerts alert directories in search order */
record ScriptPlaces(
        List<Path> monitors, List<Path> alerts, Path state, Path logs, Path configuration) {

    private static final String BASE = "/usr/lib/mon";
    private static final String CONFIGURATION = "/etc/mon";
    private static final String MONITORS = "/usr/local/lib/mon/mon.d:mon.d:mon-local.d";
    private static final String ALERTS = "/usr/local/lib/mon/alert.d:alert.d";
    private static final String STATE = "/var/lib/mon";
    private static final String AUTHORITY = "auth.cf";
    private static final String LOGS = "/var/log/mon";

    /** Resolves the configured locations, using Mon's defaults for those not set. */
    static ScriptPlaces of(Places places) {
        Path base = Path.of(or(places.base(), BASE)).toAbsolutePath();
        Path configuration = Path.of(or(places.configuration(), CONFIGURATION)).toAbsolutePath();
        return new ScriptPlaces(
                folders(base, or(places.monitors(), MONITORS)),
                folders(base, or(places.alerts(), ALERTS)),
                base.resolve(or(places.state(), STATE)),
                base.resolve(or(places.logs(), LOGS)),
                configuration);
    }

    /** Returns the path of auth.cf, which lists the authorized trap senders. */
    static Path authority(Places places) {
        return of(places).configuration().resolve(or(places.authority(), AUTHORITY));
    }

    private static String or(String named, String usual) {
        return named.isEmpty() ? usual : named;
    }

    private static List<Path> folders(Path base, String text) {
        return Arrays.stream(text.split(":"))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .map(base::resolve)
                .toList();
    }

    /** Returns the first match in the directories. */
    static Optional<Path> find(List<Path> folders, String program) {
        return folders.stream()
                .map(folder -> folder.resolve(program))
                .filter(Files::isRegularFile)
                .findFirst();
    }

    /** Returns the environment variables that pass the directories to scripts. */
    Map<String, String> variables() {
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("MON_STATEDIR", state.toString());
        variables.put("MON_LOGDIR", logs.toString());
        variables.put("MON_CFBASEDIR", configuration.toString());
        return variables;
    }
}
