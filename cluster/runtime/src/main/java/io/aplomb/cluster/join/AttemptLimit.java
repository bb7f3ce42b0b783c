package io.aplomb.cluster.join;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Rate limiter against token guessing. It counts the failures of the last minute, per address and
 * in total. Not thread-safe.
 */
final class AttemptLimit {

    private static final int MAX_FAILURES_PER_ADDRESS = 5;
    private static final int MAX_FAILURES_TOTAL = 20;
    private static final long WINDOW_NS = TimeUnit.MINUTES.toNanos(1);

    private record Failure(String address, long atNs) {}

    private final Deque<Failure> failures = new ArrayDeque<>();

    /** Returns whether an address may make an attempt now. */
    boolean allows(String address, long nowNs) {
        while (!failures.isEmpty() && nowNs - failures.element().atNs() > WINDOW_NS) {
            failures.remove();
        }
        long ofAddress = failures.stream().filter(one -> one.address().equals(address)).count();
        return failures.size() < MAX_FAILURES_TOTAL && ofAddress < MAX_FAILURES_PER_ADDRESS;
    }

    /** Records a failed attempt. */
    void failed(String address, long nowNs) {
        failures.add(new Failure(address, nowNs));
    }

    /** Removes the most recent failure of an address, because that attempt succeeded. */
    void removeLastFailure(String address) {
        var newestFirst = failures.descendingIterator();
        while (newestFirst.hasNext()) {
            if (newestFirst.next().address().equals(address)) {
                newestFirst.remove();
                return;
            }
        }
    }
}
