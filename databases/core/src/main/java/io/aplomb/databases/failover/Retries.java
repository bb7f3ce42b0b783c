package io.aplomb.databases.failover;

/** The growing delay before a step that has failed is tried again. Not thread-safe. */
final class Retries {
    private static final long FIRST_DELAY_MS = 250;
    private static final long MAX_DELAY_MS = 30_000;

    private String failure = "";
    private int failures;
    private long dueAtMs;

    void failed(String reason, long nowMs) {
        failure = reason;
        dueAtMs = nowMs + Math.min(FIRST_DELAY_MS << Math.min(failures++, Byte.SIZE), MAX_DELAY_MS);
    }

    void reset() {
        failure = "";
        failures = 0;
    }

    boolean isDue(long nowMs) {
        return failures == 0 || nowMs >= dueAtMs;
    }

    /** Returns the reason of the last failure, or an empty string. */
    String failure() {
        return failure;
    }
}
