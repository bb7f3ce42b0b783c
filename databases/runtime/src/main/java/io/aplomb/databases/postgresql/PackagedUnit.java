package io.aplomb.databases.postgresql;

import io.aplomb.host.process.ProcessRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The systemd unit of PostgreSQL's package, which has started a server. When that server exits,
 * systemd runs the unit's {@code ExecStop} (systemd.service(5)), which would stop the next server
 * on the same data. Immutable.
 */
record PackagedUnit(String name) {
    private static final Pattern UNIT =
            Pattern.compile("(?m)/system\\.slice/(?:.*/)?(postgresql[^/\\s]*\\.service)$");
    private static final int STOP_LIMIT_S = 60;

    /** Returns the unit of a process, if it belongs to such a unit. */
    static Optional<PackagedUnit> of(int pid) {
        try {
            return parse(Files.readString(Path.of("/proc/%d/cgroup".formatted(pid))));
        } catch (IOException _) {
            return Optional.empty(); // it has exited
        }
    }

    /** Finds the unit in the text of /proc/PID/cgroup (cgroups(7)). */
    static Optional<PackagedUnit> parse(String groups) {
        return UNIT.matcher(groups)
                .results()
                .map(each -> new PackagedUnit(each.group(1)))
                .findFirst();
    }

    /**
     * Waits until the unit is inactive. Its result does not matter, since the server has exited.
     */
    void stop() throws IOException, InterruptedException {
        var _ =
                new ProcessRunner(List.of("systemctl", "stop", name))
                        .run(STOP_LIMIT_S, TimeUnit.SECONDS);
    }
}
