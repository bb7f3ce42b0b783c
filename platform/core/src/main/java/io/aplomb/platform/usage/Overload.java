package io.aplomb.platform.usage;

import io.aplomb.base.text.Amounts;
import java.time.Duration;
import java.util.Optional;

/** The judgment of whether a machine has been overloaded for long. Not thread-safe. */
public final class Overload {
    /** At this load for each processor, a process waits for at least as long as it runs. */
    private static final double LOAD_PER_PROCESSOR = 2;

    /** A build, a backup or a restore has usually ended by then. */
    private static final long LASTING_MS = Duration.ofMinutes(30).toMillis();

    private boolean isHigh;
    private long sinceMs;

    /**
     * Takes a measurement, and returns the warning if one is due.
     *
     * @param load the load average of five minutes, which a short pause does not lower much
     * @param nowMs the monotonic time
     */
    public Optional<String> update(double load, int processors, long nowMs) {
        if (!isHigh) {
            sinceMs = nowMs;
        }
        isHigh = load >= LOAD_PER_PROCESSOR * processors;
        return isHigh && nowMs - sinceMs >= LASTING_MS
                ? Optional.of(
                        "it has been overloaded for %s, and has a load of %d on %d processor(s); to see the cause, run: aplomb history"
                                .formatted(
                                        Amounts.time((nowMs - sinceMs) / 1_000),
                                        Math.round(load),
                                        processors))
                : Optional.empty();
    }
}
