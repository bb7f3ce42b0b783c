package io.aplomb.balancer.state;

import io.aplomb.balancer.model.Resilience;
import io.aplomb.balancer.upstream.resilience.CircuitBreaker;
import io.aplomb.balancer.upstream.resilience.RetryBudget;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runtime state of a backend's {@link Resilience} settings. Components that are not configured are
 * null. Thread-safe.
 *
 * @param copies the mirrored requests in flight to the backend
 */
public record Safeguards(
        @Nullable Ejections ejections,
        @Nullable CircuitBreaker breaker,
        @Nullable RetryBudget budget,
        Gauge copies) {

    static Safeguards of(BackendRuntime backend, @Nullable Resilience settings) {
        if (settings == null) {
            return new Safeguards(null, null, null, new Gauge());
        }
        return new Safeguards(
                settings.ejection() == null ? null : new Ejections(backend, settings.ejection()),
                settings.breaker() == null ? null : new CircuitBreaker(settings.breaker()),
                settings.budget() == null ? null : new RetryBudget(settings.budget()),
                new Gauge());
    }

    /**
     * Returns the state after a reload. If the settings are unchanged, the circuit breaker and
     * retry budget keep their state.
     */
    Safeguards continuing(BackendRuntime previous, @Nullable Resilience settings) {
        Safeguards old = previous.safeguards();
        Safeguards kept = Objects.equals(settings, previous.part().resilience()) ? old : this;
        return new Safeguards(ejections, kept.breaker, kept.budget, old.copies);
    }
}
