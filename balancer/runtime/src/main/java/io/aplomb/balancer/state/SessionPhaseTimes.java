package io.aplomb.balancer.state;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Arrays;

/**
 * Durations of session phases: an average over about the last {@value #WINDOW} sessions, and the
 * maximum (management guide 9.1, {@code qtime} to {@code ttime_max}).
 *
 * <p>{@link #record} only adds to the calling event loop's row. Readers, and the housekeeping
 * thread once a second, fold the new samples into the sliding average. If a second has more
 * sessions than the window, the average covers that second.
 */
public final class SessionPhaseTimes {

    /** Number of sessions that an average covers. */
    static final int WINDOW = 1_024;

    private static final VarHandle CELL = MethodHandles.arrayElementVarHandle(long[].class);
    private static final int STEPS = Step.values().length;

    // Row layout: sum per step, maximum per step, session count, generation of the maxima.
    private static final int MAXIMA = STEPS;
    private static final int COUNT = 2 * STEPS;
    private static final int MAXIMA_GENERATION = COUNT + 1;

    /** Prevents false sharing between the rows of two loops. */
    private static final int PADDING = 16;

    private final long[][] rows;

    /** Incremented when the maxima are cleared; maxima of earlier generations are ignored. */
    private volatile long generation;

    // Guarded by the monitor: the totals already folded in, and the sums behind the averages.
    private final long[] seen = new long[COUNT + 1];
    private final long[] sums = new long[STEPS];
    private long samples;

    /** A phase of a session. */
    public enum Step {
        /** Waiting in queues. */
        QUEUE,
        /** Connecting to the server. */
        CONNECT,
        /** Waiting for the response head; 0 in TCP mode. */
        RESPONSE,
        /** From the accept, or the end of the previous request, until the end. */
        TOTAL
    }

    /**
     * Creates empty statistics.
     *
     * @param loops the number of event loops; rows are numbered from 0
     */
    public SessionPhaseTimes(int loops) {
        rows = new long[loops][MAXIMA_GENERATION + 1 + PADDING];
    }

    /** Records a finished session. Must run on the given loop. */
    public void record(int loop, long queueMs, long connectMs, long responseMs, long totalMs) {
        long[] row = rows[loop];
        long now = generation;
        if (row[MAXIMA_GENERATION] != now) {
            for (int step = 0; step < STEPS; step++) {
                CELL.setOpaque(row, MAXIMA + step, 0L);
            }
            CELL.setOpaque(row, MAXIMA_GENERATION, now);
        }
        add(row, Step.QUEUE, queueMs);
        add(row, Step.CONNECT, connectMs);
        add(row, Step.RESPONSE, responseMs);
        add(row, Step.TOTAL, totalMs);
        CELL.setOpaque(row, COUNT, row[COUNT] + 1);
    }

    private static void add(long[] row, Step step, long durationMs) {
        int index = step.ordinal();
        CELL.setOpaque(row, index, row[index] + durationMs);
        if (durationMs > row[MAXIMA + index]) {
            CELL.setOpaque(row, MAXIMA + index, durationMs);
        }
    }

    /** Folds new samples into the averages. Callable from any thread. */
    public synchronized void tick() {
        long count = total(COUNT) - seen[COUNT];
        if (count == 0) {
            return;
        }
        long kept = Math.max(0, Math.min(samples, WINDOW - count));
        long taken = Math.min(count, WINDOW);
        for (int step = 0; step < STEPS; step++) {
            long added = total(step) - seen[step];
            long retained = samples == 0 ? 0 : sums[step] * kept / samples;
            sums[step] = retained + added * taken / count;
            seen[step] += added;
        }
        seen[COUNT] += count;
        samples = kept + taken;
    }

    /** Returns the average, rounded up as in HAProxy, or 0 before the first session. */
    public synchronized long averageMs(Step step) {
        tick();
        return samples == 0 ? 0 : Math.ceilDiv(sums[step.ordinal()], samples);
    }

    /** Returns the maximum since startup or {@link #clearMaxima}. */
    public long maximumMs(Step step) {
        long maximum = 0;
        for (long[] row : rows) {
            if ((long) CELL.getOpaque(row, MAXIMA_GENERATION) == generation) {
                maximum = Math.max(maximum, (long) CELL.getOpaque(row, MAXIMA + step.ordinal()));
            }
        }
        return maximum;
    }

    /** Resets the maxima to zero without writing to the loops' rows. */
    public synchronized void clearMaxima() {
        generation++;
    }

    /** Resets the maxima and the averages. */
    public synchronized void clear() {
        tick();
        clearMaxima();
        samples = 0;
        Arrays.fill(sums, 0);
    }

    private long total(int index) {
        long total = 0;
        for (long[] row : rows) {
            total += (long) CELL.getOpaque(row, index);
        }
        return total;
    }

    /**
     * Takes over the statistics from before a reload. Sessions that finish later on the predecessor
     * are not included.
     */
    void continueFrom(SessionPhaseTimes previous) {
        synchronized (previous) {
            previous.tick();
            System.arraycopy(previous.sums, 0, sums, 0, STEPS);
            samples = previous.samples;
            for (Step step : Step.values()) {
                rows[0][MAXIMA + step.ordinal()] = previous.maximumMs(step);
            }
        }
    }
}
