package io.aplomb.platform.rehearsal;

/**
 * The result of several requests for one page.
 *
 * @param status that of the first request that failed, or else of the last; 0 without a response
 * @param error why there was no response, or empty
 * @param fastestMs the shortest time of a request, which other work on the computer affects least
 */
public record Answer(int status, String error, long fastestMs) {
    private static final int SLOWER_FACTOR = 3;
    private static final long SLOWER_MS = 100;

    /** Returns whether the status is from 200 to 399. */
    public boolean works() {
        return status >= 200 && status < 400;
    }

    /** Returns whether another has worked, and this fails, or redirects although that has not. */
    boolean isBrokenSince(Answer earlier) {
        return earlier.works() && (!works() || (redirects() && !earlier.redirects()));
    }

    boolean redirects() {
        return works() && status >= 300;
    }

    /** Returns whether this takes three times as long as another, and at least 100 ms longer. */
    public boolean isMuchSlowerThan(Answer earlier) {
        return works()
                && earlier.works()
                && fastestMs >= SLOWER_FACTOR * earlier.fastestMs
                && fastestMs >= earlier.fastestMs + SLOWER_MS;
    }

    /** Returns the result of these requests, followed by others. */
    public Answer then(Answer next) {
        return works()
                ? new Answer(next.status, next.error, Math.min(fastestMs, next.fastestMs))
                : this;
    }

    String text() {
        return status == 0 ? error : "status " + status;
    }
}
