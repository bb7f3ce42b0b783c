package io.aplomb.monitoring.node;

import io.aplomb.monitoring.model.MonitorSettings.Locations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Search paths for Mon's scripts, and the directories that are passed to them. Relative paths are
 * resolved against the base directory.
 *
 * @param monitors monitor directories in search order
 * @param alerts alert directories in search order
 */
record MonPaths(List<Path> monitors, List<Path> alerts, Path state, Path logs, Path configuration) {

    private static final String BASE = "/usr/lib/mon";
    private static final String CONFIGURATION = "/etc/mon";
    private static final String MONITORS = "/usr/local/lib/mon/mon.d:mon.d:mon-local.d";
    private static final String ALERTS = "/usr/local/lib/mon/alert.d:alert.d";
    private static final String STATE = "/var/lib/mon";
    private static final String AUTH_FILE = "auth.cf";
    private static final String LOGS = "/var/log/mon";

    /** Resolves the configured locations, using Mon's defaults for those not set. */
    static MonPaths of(Locations locations) {
        Path base = Path.of(or(locations.base(), BASE)).toAbsolutePath();
        Path configuration = Path.of(or(locations.configuration(), CONFIGURATION)).toAbsolutePath();
        return new MonPaths(
                directories(base, or(locations.monitors(), MONITORS)),
                directories(base, or(locations.alerts(), ALERTS)),
                base.resolve(or(locations.state(), STATE)),
                base.resolve(or(locations.logs(), LOGS)),
                configuration);
    }

    /** Returns the path of auth.cf, which lists the authorized trap senders. */
    static Path authFile(Locations locations) {
        return of(locations).configuration().resolve(or(locations.authority(), AUTH_FILE));
    }

    private static String or(String named, String defaultValue) {
        return named.isEmpty() ? defaultValue : named;
    }

    private static List<Path> directories(Path base, String text) {
        return Arrays.stream(text.split(":"))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .map(base::resolve)
                .toList();
    }

    /** Returns the first match in the directories. */
    static Optional<Path> find(List<Path> directories, String program) {
        return directories.stream()
                .map(directory -> directory.resolve(program))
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
