package io.aplomb.balancer.observability.stats;

import io.aplomb.balancer.state.Gauge;
import io.aplomb.balancer.state.RateLimit;
import io.aplomb.balancer.transport.Pipes;

/** Test fixture for a process without any load. */
public final class SampleLoad implements ProcessLoad {

    private final Gauge tlsConnections = new Gauge();
    private final RateLimit connectionRate = new RateLimit();
    private final RateLimit sessionRate = new RateLimit();
    private final RateLimit tlsRate = new RateLimit();

    @Override
    public int maxConnections() {
        return 2_000;
    }

    @Override
    public Gauge tlsConnections() {
        return tlsConnections;
    }

    @Override
    public int maxTlsConnections() {
        return 0;
    }

    @Override
    public RateLimit connectionRate() {
        return connectionRate;
    }

    @Override
    public RateLimit sessionRate() {
        return sessionRate;
    }

    @Override
    public RateLimit tlsRate() {
        return tlsRate;
    }

    @Override
    public Pipes pipes() {
        return new Pipes();
    }
}
