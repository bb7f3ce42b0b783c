package io.aplomb.monitoring.node;

import io.aplomb.monitoring.model.MonitorSettings.Locations;
import io.aplomb.monitoring.watch.Effect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writer for Mon's downtime log. Each line holds the end time, group, service, start time,
 * duration, check interval and summary, with times in seconds.
 */
final class DowntimeLog {

    private static final Logger LOG = LoggerFactory.getLogger("aplomb.mon");
    private static final long SECOND_MS = 1000;

    private DowntimeLog() {}

    /** Appends a line if the log is enabled. */
    static void write(Locations locations, Effect.Recovered recovery, long nowMs) {
        if (locations.downtimeLog().isEmpty()) {
            return;
        }
        long startS = recovery.firstFailureMs() / SECOND_MS;
        long nowS = nowMs / SECOND_MS;
        String line =
                "%d %s %s %d %d %d %s\n"
                        .formatted(
                                nowS,
                                recovery.service().group(),
                                recovery.service().service(),
                                startS,
                                nowS - startS,
                                recovery.intervalMs() / SECOND_MS,
                                recovery.summary());
        Path file = MonPaths.of(locations).logs().resolve(locations.downtimeLog());
        try {
            Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            LOG.error("cannot write to {}: {}", file, e.toString());
        }
    }
}
