package io.aplomb.cluster.join;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/** Rate limiter against token guessing. It counts the failures of the last minute, per address and in total. Not thread-safe. */
final class AttemptLimit {

    private static final int MOST_OF_ONE = 5;
    private static final int MOST_OF_ALL = 20;
    private static final long WINDOW_NS = TimeUnit.MINUTES.toNanos(1);

    private record Failure(String address, long atNs) {}

    private final Deque<Failure> failures = new ArrayDeque<>();

    /** Returns whether an address may make an attempt now. */
    boolean allows(String address, long nowNs) {
        while (!failures.isEmpty() && nowNs - failures.element().atNs() > WINDOW_NS) {
            failures.remove();
        }
        long ofOne = failures.stream().filter(one -> one.address().equals(address)).count();
        return failures.size() < MOST_OF_ALL && ofOne < MOST_OF_ONE;
    }

    /** Records a failed attempt. */
    void failed(String address, long nowNs) {
        failures.add(new Failure(address, nowNs));
    }

    /** Removes the most recent failure of an address, because that attempt succeeded. */
    void forgive(String address) {
        var newestFirst = failures.descendingIterator();
        while (newestFirst.hasNext()) {
            if (newestFirst.next().address().equals(address)) {
                newestFirst.remove();
                return;
            }
        }
    }
}
