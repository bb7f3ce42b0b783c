package io.aplomb.cluster.path;

/**
 * The schedule and the results of one node's connections to a server's TCP port. The server's own
 * node connects too. A port is blocked only if that node succeeds while another fails, so a server
 * that has crashed, hangs or is overloaded is not taken for a fault of the network.
 *
 * <p>Times are positive milliseconds of a monotonic clock. Not thread-safe.
 */
public final class PortChecks {
    /** The time limit of an attempt, which ends before TCP would repeat its first packet. */
    public static final int CONNECT_TIMEOUT_MS = 900;

    private static final long INTERVAL_MS = 950;
    private static final long FAILING_INTERVAL_MS = 200;

    /** With fewer attempts, a full listen queue could fail them all at random. */
    private static final int MIN_FAILURES = 8;

    /**
     * Time after a refusal in which the other nodes may not have noticed that the server is back.
     */
    private static final long AFTER_REFUSAL_MS = 3_000;

    /** Time after a timeout in which the listen queue may overflow again. */
    private static final long AFTER_TIMEOUT_MS = 30_000;

    private final String server;
    private long startedMs;
    private long succeededMs;
    private long failingSinceMs;
    private long failedMs;
    private int failures;
    private long unreliableUntilMs;

    /** The end of one attempt. */
    public enum Outcome {
        CONNECTED,
        REFUSED,
        TIMED_OUT,
        /** This node lacks a descriptor or a local port, which says nothing about the path. */
        NOT_SENT
    }

    /**
     * The conclusion from the recent attempts.
     *
     * @param server the node to which they were made; empty for none
     * @param reliable whether all have succeeded
     * @param failing whether the last has failed
     * @param blocked whether all have failed, for longer than the timeout
     */
    public record Result(String server, boolean reliable, boolean failing, boolean blocked) {
        /** The result of a node that connects to no server. */
        public static final Result NONE = new Result("", false, false, false);
    }

    /** Creates the checks of the server on a node. */
    public PortChecks(String server, long nowMs) {
        this.server = server;
        this.unreliableUntilMs = nowMs + AFTER_REFUSAL_MS;
    }

    /** Returns whether an attempt is due, and if so, records its start. Attempts may overlap. */
    public boolean start(long nowMs) {
        if (nowMs - startedMs < (isFailing() ? FAILING_INTERVAL_MS : INTERVAL_MS)) {
            return false;
        }
        startedMs = nowMs;
        return true;
    }

    /** Records the end of the attempt that was started at a time. */
    public void ended(long startMs, Outcome outcome) {
        if (outcome == Outcome.NOT_SENT) {
            return;
        }
        if (outcome == Outcome.CONNECTED) {
            succeededMs = Math.max(succeededMs, startMs);
            failures = 0;
            return;
        }
        unreliableUntilMs =
                Math.max(
                        unreliableUntilMs,
                        startMs
                                + (outcome == Outcome.REFUSED
                                        ? AFTER_REFUSAL_MS
                                        : AFTER_TIMEOUT_MS));
        if (startMs > succeededMs) {
            failingSinceMs = failures == 0 ? startMs : failingSinceMs;
            failedMs = startMs;
            failures = Math.min(failures + 1, MIN_FAILURES);
        }
    }

    /** Returns whether the last attempt has failed. */
    public boolean isFailing() {
        return failures > 0;
    }

    /** Returns the conclusion, given the time for which a fault must last. */
    public Result result(int timeoutMs, long nowMs) {
        return new Result(
                server,
                nowMs >= unreliableUntilMs && nowMs - succeededMs < 2 * INTERVAL_MS,
                isFailing(),
                failures >= MIN_FAILURES && failedMs - failingSinceMs >= timeoutMs + INTERVAL_MS);
    }
}
