package io.aplomb.platform.plan;

import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.platform.compile.Instance;
import java.util.List;

/**
 * The requests of some instances, and the errors among them. If a balancer classifies its requests,
 * the errors that a client can provoke are left out. Immutable.
 */
public record ErrorRate(long requests, long errors) {
    private static final int MIN_ERRORS = 5;
    private static final double MIN_DIFFERENCE = 0.02;

    /** Equal versions differ by this many standard errors in about one comparison of 700. */
    private static final double MIN_Z = 3;

    /** Returns the totals of all balancers. */
    public static ErrorRate of(PlatformSnapshot snapshot, List<Instance> instances) {
        long requests = 0;
        long errors = 0;
        for (Instance instance : instances) {
            for (Health.Server server : Health.servers(snapshot, instance)) {
                ProxyStatus.Outcomes outcomes = server.status().outcomes();
                ProxyStatus.Traffic all = server.status().traffic();
                requests +=
                        outcomes == null
                                ? all.requests()
                                : outcomes.succeeded() + outcomes.failed();
                errors += outcomes == null ? all.serverErrors() : outcomes.failed();
            }
        }
        return new ErrorRate(requests, errors);
    }

    /** Returns the increase since earlier totals. */
    public ErrorRate since(ErrorRate earlier) {
        return new ErrorRate(requests - earlier.requests, errors - earlier.errors);
    }

    /**
     * Returns whether this rate is higher than another by more than chance explains (two-proportion
     * z-test).
     */
    public boolean isClearlyAbove(ErrorRate other) {
        if (errors < MIN_ERRORS || requests <= 0 || other.requests <= 0) {
            return false;
        }
        double difference = (double) errors / requests - (double) other.errors / other.requests;
        double pooled = (double) (errors + other.errors) / (requests + other.requests);
        return difference >= MIN_DIFFERENCE
                && difference
                        > MIN_Z
                                * Math.sqrt(
                                        pooled
                                                * (1 - pooled)
                                                * (1.0 / requests + 1.0 / other.requests));
    }
}
