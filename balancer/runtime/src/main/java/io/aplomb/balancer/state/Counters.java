package io.aplomb.balancer.state;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * The counters of one object, with one row per event loop to avoid contention.
 *
 * <p>Only the loop that owns a row may call {@link #add}; any thread may call {@link #sum} and
 * {@link #clear}. A concurrent sum lies between the true values before and after the call.
 */
public final class Counters {

    private static final VarHandle CELL = MethodHandles.arrayElementVarHandle(long[].class);

    /** Prevents false sharing between the rows of two loops. */
    private static final int PADDING = 16;

    private static final Counter[] ALL = Counter.values();

    /** Replaced only before any loop sees this object. */
    private long[][] rows;

    private final long[] cleared = new long[ALL.length];

    /**
     * Creates zeroed counters.
     *
     * @param loops the number of event loops; rows are numbered from 0
     */
    public Counters(int loops) {
        rows = new long[loops][ALL.length + PADDING];
    }

    /** Adds to the row of the calling event loop. */
    public void add(int loop, Counter counter, long amount) {
        long[] row = rows[loop];
        int index = counter.ordinal();
        CELL.setOpaque(row, index, row[index] + amount);
    }

    /** Adds one. */
    public void increment(int loop, Counter counter) {
        add(loop, counter, 1);
    }

    /** Returns the total since startup or the last {@link #clear}. */
    public long sum(Counter counter) {
        return total(counter) - (long) CELL.getOpaque(cleared, counter.ordinal());
    }

    /** Returns the total since startup, ignoring {@link #clear}. Rates are computed from it. */
    public long total(Counter counter) {
        int index = counter.ordinal();
        long total = 0;
        for (long[] row : rows) {
            total += (long) CELL.getOpaque(row, index);
        }
        return total;
    }

    /** Resets the sums to zero without writing to the loops' rows. */
    public void clear() {
        for (Counter counter : ALL) {
            CELL.setOpaque(cleared, counter.ordinal(), total(counter));
        }
    }

    /**
     * Shares the rows of the predecessor from before a reload, so that its remaining sessions are
     * still counted. Must be called before any loop uses this object.
     */
    void continueFrom(Counters previous) {
        rows = previous.rows;
        for (Counter counter : ALL) {

            cleared[counter.ordinal()] = (long) CELL.getOpaque(previous.cleared, counter.ordinal());
        }
    }
}
