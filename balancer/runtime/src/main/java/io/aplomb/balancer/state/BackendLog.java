package io.aplomb.balancer.state;

/**
 * Sink for log lines about the effects of live traffic on a backend. Called on event loops; must
 * not block.
 */
public interface BackendLog {
    /** Writes a warning to the log targets of the backend. */
    void warn(BackendRuntime backend, String line);
}
