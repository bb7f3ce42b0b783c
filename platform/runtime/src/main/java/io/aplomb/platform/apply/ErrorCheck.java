package io.aplomb.platform.apply;

import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.plan.ErrorRate;
import io.aplomb.platform.plan.Health;
import io.aplomb.platform.plan.Step;
import java.io.IOException;
import java.util.List;

/**
 * The comparison of two versions that serve at the same time, so that a fault of the database
 * counts for both.
 */
record ErrorCheck(Cluster cluster, Step.CompareErrors step) {
    private static final long WATCH_MS = 10_000;

    /** An instance without a request in this time would get too few for a verdict. */
    private static final long IDLE_MS = 2_000;

    void run() throws IOException, InterruptedException {
        Instance instance = step.instance();
        try {
            compare();
        } catch (IOException failed) {
            throw new IOException(
                    failed.getMessage()
                            + new LastOutput(cluster, instance.application(), instance.definition())
                                    .on(instance.machine()),
                    failed);
        }
    }

    private void compare() throws IOException, InterruptedException {
        PlatformSnapshot start = cluster.snapshot();
        long startMs = cluster.nowMs();
        for (long limitMs = IDLE_MS; cluster.nowMs() - startMs < limitMs; ) {
            cluster.pause();
            PlatformSnapshot now = cluster.snapshot();
            ErrorRate own = between(start, now, List.of(step.instance()));
            ErrorRate old = between(start, now, step.others());
            if (own.isClearlyAbove(old)) {
                throw new IOException(
                        "the new version has failed %d of %d requests, and the previous one %d of %d; to deploy it regardless, set 'compare-errors: false'"
                                .formatted(
                                        own.errors(),
                                        own.requests(),
                                        old.errors(),
                                        old.requests()));
            }
            requireNoEjection(now);
            limitMs = own.requests() > 0 ? WATCH_MS : IDLE_MS;
        }
    }

    /**
     * An ejected instance gets no requests to compare, as when its run was interrupted. A restart
     * ends an ejection, so this one is due to the new version.
     */
    private void requireNoEjection(PlatformSnapshot now) throws IOException {
        for (Health.Server server : Health.servers(now, step.instance())) {
            if (server.status().isEjected()) {
                throw new IOException(
                        "the new version has failed requests, and the balancer on %s has ejected it: %s"
                                .formatted(server.balancer(), server.status().ejection()));
            }
        }
    }

    private static ErrorRate between(
            PlatformSnapshot start, PlatformSnapshot end, List<Instance> instances) {
        return ErrorRate.of(end, instances).since(ErrorRate.of(start, instances));
    }
}
