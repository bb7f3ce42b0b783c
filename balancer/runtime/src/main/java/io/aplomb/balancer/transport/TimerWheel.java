package io.aplomb.balancer.transport;

import org.jspecify.annotations.Nullable;

/**
 * Hashed timing wheel for the deadlines of one event loop (Varghese and Lauck, "Hashed and
 * Hierarchical Timing Wheels", scheme 6), optimized for deadlines that almost always move before
 * they expire.
 *
 * <p><b>Laziness.</b> Postponing or disarming a deadline only writes its due time. The wheel
 * corrects its slot on reaching it, so a busy connection costs one visit per revolution rather than
 * one per request. Only a move to an earlier slot relinks it.
 *
 * <p><b>Precision.</b> A deadline expires at most {@value #TICK_MS} ms late, and never early.
 *
 * <p>Not thread-safe. It has no clock; the caller passes monotonic milliseconds.
 */
final class TimerWheel {

    static final int TICK_MS = 8;

    /** One revolution is about eight seconds; later deadlines are revisited once per revolution. */
    private static final int SLOTS = 1024;

    private static final int WORD_BITS = 64;

    private final @Nullable Deadline[] slots = new Deadline[SLOTS];
    private final long[] occupied = new long[SLOTS / WORD_BITS];

    /** The last tick whose slot was processed. */
    private long tick;

    private int size;
    private int expiries;

    /**
     * Creates a wheel.
     *
     * @param nowMs the current time
     */
    TimerWheel(long nowMs) {
        tick = tickAtOrBefore(nowMs);
    }

    /**
     * Arms or moves a deadline.
     *
     * @param dueMs the expiry time; a past time expires at the next tick
     */
    public void set(Deadline deadline, long dueMs) {
        deadline.dueMs = dueMs;
        if (deadline.slot >= 0) {
            if (deadline.scheduledMs <= dueMs) {
                return;
            }
            unlink(deadline);
        }
        link(deadline);
    }

    /** Disarms a deadline. It may stay linked for up to one revolution. */
    public void disarm(Deadline deadline) {
        deadline.dueMs = Deadline.NEVER;
    }

    /** Disarms a deadline and unlinks it immediately. */
    public void remove(Deadline deadline) {
        deadline.dueMs = Deadline.NEVER;
        if (deadline.slot >= 0) {
            unlink(deadline);
        }
    }

    /** Expires all deadlines that are due. */
    public void advance(long nowMs) {
        long target = tickAtOrBefore(nowMs);
        if (target - tick > SLOTS) {
            // The loop stalled for more than one revolution, so process every slot once.
            tick = target - SLOTS;
        }
        while (tick < target) {
            tick++;
            expireSlot((int) (tick & (SLOTS - 1)), nowMs);
        }
    }

    /**
     * Returns when {@link #advance} next has work, or {@link Long#MAX_VALUE} if the wheel is empty.
     */
    public long nextWakeMs() {
        int start = (int) ((tick + 1) & (SLOTS - 1));
        int word = start / WORD_BITS;
        long bits = occupied[word] & (-1L << (start % WORD_BITS));
        for (int scanned = 0; scanned <= occupied.length; scanned++) {
            if (bits != 0) {
                int slot = word * WORD_BITS + Long.numberOfTrailingZeros(bits);
                int ahead = (slot - start) & (SLOTS - 1);
                return (tick + 1 + ahead) * TICK_MS;
            }
            word = (word + 1) % occupied.length;
            bits = occupied[word];
        }
        return Long.MAX_VALUE;
    }

    /** Returns the number of linked deadlines, including disarmed ones. */
    int size() {
        return size;
    }

    /** Returns the number of deadlines that have expired, which may overflow. */
    int expiries() {
        return expiries;
    }

    private void expireSlot(int slot, long nowMs) {
        Deadline head = slots[slot];
        slots[slot] = null;
        occupied[slot / WORD_BITS] &= ~(1L << (slot % WORD_BITS));
        // Detached first: an expiry may arm, move or remove any other deadline.
        for (Deadline each = head; each != null; each = each.next) {
            each.slot = SLOTS;
        }
        detached = head;
        while (detached != null) {
            Deadline current = detached;
            detached = current.next;
            if (detached != null) {
                detached.previous = null;
            }
            current.next = null;
            current.slot = -1;
            size--;
            revisit(current, nowMs);
        }
    }

    private @Nullable Deadline detached;

    private void revisit(Deadline deadline, long nowMs) {
        if (deadline.dueMs == Deadline.NEVER) {
            return;
        }
        if (deadline.dueMs > nowMs) {
            link(deadline);
            return;
        }
        deadline.dueMs = Deadline.NEVER;
        expiries++;
        try {
            deadline.expired(nowMs);
        } catch (RuntimeException | Error bug) { // must not stop the other deadlines
            deadline.failed(bug);
        }
    }

    private void link(Deadline deadline) {
        long dueTick = Math.max(tick + 1, (deadline.dueMs + TICK_MS - 1) / TICK_MS);
        long placedTick = Math.min(dueTick, tick + SLOTS - 1);
        int slot = (int) (placedTick & (SLOTS - 1));
        deadline.scheduledMs = placedTick * TICK_MS;
        deadline.slot = slot;
        size++;
        deadline.previous = null;
        Deadline head = slots[slot];
        deadline.next = head;
        if (head != null) {
            head.previous = deadline;
        }
        slots[slot] = deadline;
        occupied[slot / WORD_BITS] |= 1L << (slot % WORD_BITS);
    }

    private void unlink(Deadline deadline) {
        Deadline before = deadline.previous;
        Deadline after = deadline.next;
        if (after != null) {
            after.previous = before;
        }
        if (before != null) {
            before.next = after;
        } else if (deadline.slot == SLOTS) {
            detached = after;
        } else {
            slots[deadline.slot] = after;
            if (after == null) {
                occupied[deadline.slot / WORD_BITS] &= ~(1L << (deadline.slot % WORD_BITS));
            }
        }
        deadline.slot = -1;
        size--;
        deadline.previous = null;
        deadline.next = null;
    }

    private static long tickAtOrBefore(long nowMs) {
        return Math.floorDiv(nowMs, (long) TICK_MS);
    }
}
