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
public record ResilienceState(
        @Nullable Ejections ejections,
        @Nullable CircuitBreaker breaker,
        @Nullable RetryBudget budget,
        Gauge copies) {

    static ResilienceState of(BackendRuntime backend, @Nullable Resilience settings) {
        if (settings == null) {
            return new ResilienceState(null, null, null, new Gauge());
        }
        return new ResilienceState(
                settings.ejection() == null ? null : new Ejections(backend, settings.ejection()),
                settings.breaker() == null ? null : new CircuitBreaker(settings.breaker()),
                settings.budget() == null ? null : new RetryBudget(settings.budget()),
                new Gauge());
    }

    /**
     * Returns the state after a reload. If the settings are unchanged, the circuit breaker and
     * retry budget keep their state.
     */
    ResilienceState continuing(BackendRuntime previous, @Nullable Resilience settings) {
        ResilienceState old = previous.safeguards();
        ResilienceState kept = Objects.equals(settings, previous.part().resilience()) ? old : this;
        return new ResilienceState(ejections, kept.breaker, kept.budget, old.copies);
    }
}
