package io.aplomb.cluster.controller;

import java.util.Comparator;
import java.util.PriorityQueue;

/** Event queue on a virtual clock, with a deterministic order. */
final class EventQueue {
    static final long MS = 1_000_000;

    private record Entry(long atNs, long number, Runnable action) {}

    private final PriorityQueue<Entry> entries =
            new PriorityQueue<>(
                    Comparator.comparingLong(Entry::atNs).thenComparingLong(Entry::number));
    private long number;
    private long nowNs = 1_000 * MS;

    long nowNs() {
        return nowNs;
    }

    void after(long delayNs, Runnable action) {
        entries.add(new Entry(nowNs + Math.max(0, delayNs), number++, action));
    }

    /** Runs all events that are due up to the given time. */
    void runUntil(long untilNs) {
        while (!entries.isEmpty() && entries.peek().atNs() <= untilNs) {
            Entry next = entries.remove();
            nowNs = Math.max(nowNs, next.atNs());
            next.action().run();
        }
        nowNs = Math.max(nowNs, untilNs);
    }
}
