package io.aplomb.platform.warning;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The time until a file system is full, from its free space over the last day. Not thread-safe.
 *
 * <p>The period is divided into three, and the least free space in each is compared. The slower of
 * the two declines counts, so neither one large file nor temporary files cause a warning.
 */
public final class DiskForecast {
    private static final long HOUR_MS = 3_600_000;
    private static final long SAMPLE_INTERVAL_MS = HOUR_MS / 6;
    private static final long PERIOD_MS = 24 * HOUR_MS;
    private static final long MIN_PERIOD_MS = 3 * HOUR_MS;
    private static final int PARTS = 3;
    private static final long WARNING_HOURS = 3 * 24;

    /** Well above the warning's, so that a varying rate does not repeat the alert. */
    private static final long SAFE_HOURS = 14 * 24;

    /** The present rate is that of these samples, which span 80 minutes. */
    private static final int RECENT_SAMPLES = 9;

    private final List<Sample> samples = new ArrayList<>();

    private record Sample(long atMs, long freeBytes) {}

    /**
     * Adds a measurement, with its time on a monotonic clock. Those that follow closely are
     * ignored.
     */
    public void add(long nowMs, long freeBytes) {
        if (samples.isEmpty() || nowMs - samples.getLast().atMs >= SAMPLE_INTERVAL_MS) {
            samples.add(new Sample(nowMs, freeBytes));
            samples.removeIf(each -> nowMs - each.atMs > PERIOD_MS);
        }
    }

    /** Returns the hours that are left, if they are few enough for a warning. */
    Optional<Long> warningHours() {
        return hoursLeft().filter(hours -> hours <= WARNING_HOURS);
    }

    /** Returns whether it is known that much time is left. */
    boolean isSafe() {
        return hoursLeft().filter(hours -> hours > SAFE_HOURS).isPresent();
    }

    /** Returns the hours that are left at the present rate, once that is known. */
    Optional<Long> presentHours() {
        return samples.size() < RECENT_SAMPLES
                ? Optional.empty()
                : Optional.of(
                        hoursLeft(
                                samples.subList(samples.size() - RECENT_SAMPLES, samples.size())));
    }

    private Optional<Long> hoursLeft() {
        return samples.size() < PARTS
                        || samples.getLast().atMs - samples.getFirst().atMs < MIN_PERIOD_MS
                ? Optional.empty()
                : Optional.of(hoursLeft(samples));
    }

    private static long hoursLeft(List<Sample> samples) {
        int size = samples.size() / PARTS;
        long[] least = new long[PARTS];
        int first = samples.size() - PARTS * size;
        Arrays.setAll(
                least,
                part ->
                        samples.subList(first + part * size, first + (part + 1) * size).stream()
                                .mapToLong(Sample::freeBytes)
                                .min()
                                .orElseThrow());
        long declineBytes = Math.min(least[0] - least[1], least[1] - least[2]);
        double partHours =
                (double) (samples.get(first + size).atMs - samples.get(first).atMs) / HOUR_MS;
        if (samples.getLast().freeBytes == 0) {
            return 0;
        }
        return declineBytes <= 0 ? Long.MAX_VALUE : Math.round(partHours * least[2] / declineBytes);
    }
}
