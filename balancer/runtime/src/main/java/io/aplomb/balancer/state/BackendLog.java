package io.aplomb.balancer.state;

/** Takes lines about what live traffic does to a backend. Called on event loops; must not block. */
public interface BackendLog {
    /** Writes a warning to the log targets of the backend. */
    void warn(BackendRuntime backend, String line);
}
