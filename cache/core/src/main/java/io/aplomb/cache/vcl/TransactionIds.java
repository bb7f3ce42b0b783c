package io.aplomb.cache.vcl;

import java.util.concurrent.atomic.AtomicLong;

/** The numbers of connections, requests and fetches, as in {@code req.xid}. Thread-safe. */
public final class TransactionIds {
    private static final AtomicLong LAST = new AtomicLong();

    private TransactionIds() {}

    static long next() {
        return LAST.incrementAndGet();
    }

    /** Returns the number that was assigned last. */
    public static long last() {
        return LAST.get();
    }

    /** Continues the numbering after the given number. */
    public static void continueAfter(long number) {
        LAST.set(number);
    }
}
