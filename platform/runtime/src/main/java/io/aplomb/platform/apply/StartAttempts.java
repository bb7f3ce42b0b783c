package io.aplomb.platform.apply;

import io.aplomb.platform.plan.ClusterChange;
import java.io.IOException;

/**
 * The immediate repetition of a start that fails at once. The cluster would wait between its own
 * attempts, during which a mistyped command keeps an instance out of service. Not thread-safe.
 */
final class StartAttempts {
    private static final int MAX_FAILURES = 3;

    /** A program that runs for longer may be waiting for something, and gets its start timeout. */
    private static final long AT_ONCE_MS = 5_000;

    private final Cluster cluster;
    private final String resource;
    private boolean enabled;
    private long failureMs;
    private int failures;

    /**
     * Creates the counter for a resource that has no failures.
     *
     * @param enabled false to leave all attempts to the cluster
     */
    StartAttempts(Cluster cluster, String resource, boolean enabled) {
        this.cluster = cluster;
        this.resource = resource;
        this.enabled = enabled;
    }

    /**
     * Begins another attempt if the last one has failed, unless one has lasted for a while.
     *
     * @throws IOException if too many have failed
     */
    void retry() throws IOException {
        enabled &= failures == 0 || cluster.nowMs() - failureMs <= AT_ONCE_MS;
        int added = enabled ? cluster.local().failures(resource) : 0;
        if (added == 0) {
            return;
        }
        failures += added;
        if (failures >= MAX_FAILURES) {
            throw new IOException(
                    "%s cannot start: it has failed at once, %d times"
                            .formatted(resource, failures));
        }
        cluster.change(new ClusterChange.CleanUp(resource));
        failureMs = cluster.nowMs();
    }
}
