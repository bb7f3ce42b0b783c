package io.aplomb.storage.backup;

/**
 * The outcome of the latest attempts at a repeated task. Immutable.
 *
 * @param lastAtMs when the last one ended; 0 if there has been none
 * @param failures the number of failures since the last success
 * @param problem the reason for the last failure; empty after a success
 */
public record Attempts(long lastAtMs, int failures, String problem) {
    /** No attempt has been made. */
    public static final Attempts NONE = new Attempts(0, 0, "");

    private static final long FIRST_DELAY_MS = 15_000;

    /** The delay grows to about an hour. */
    private static final int MAX_DOUBLINGS = 8;

    /** Returns the outcome after one more attempt, which has succeeded if the problem is empty. */
    Attempts after(long nowMs, String latestProblem) {
        return new Attempts(nowMs, latestProblem.isEmpty() ? 0 : failures + 1, latestProblem);
    }

    /** Returns whether the delay after a failure has passed. It doubles, up to a limit. */
    boolean allowRetry(long nowMs, long maxDelayMs) {
        long delayMs = FIRST_DELAY_MS << Math.clamp(failures - 1L, 0, MAX_DOUBLINGS);
        return failures == 0
                || nowMs < lastAtMs
                || nowMs - lastAtMs >= Math.min(delayMs, maxDelayMs);
    }
}
