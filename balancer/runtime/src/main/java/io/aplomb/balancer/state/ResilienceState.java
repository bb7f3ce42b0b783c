package io.aplomb.balancer.state;

import io.aplomb.balancer.model.BackendPart;
import io.aplomb.balancer.model.Resilience;
import io.aplomb.balancer.upstream.resilience.CircuitBreaker;
import io.aplomb.balancer.upstream.resilience.OutcomeCounts;
import io.aplomb.balancer.upstream.resilience.PeerComparison;
import io.aplomb.balancer.upstream.resilience.RequestClassifier;
import io.aplomb.balancer.upstream.resilience.RetryBudget;
import java.util.List;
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
        @Nullable RelativeEjections relative,
        @Nullable CircuitBreaker breaker,
        @Nullable RetryBudget budget,
        @Nullable Classification classification,
        Gauge copies) {

    /**
     * The classification of the requests, which outlives reloads. It takes time for each request,
     * so a backend has it only with relative ejection, or in HTTP mode with {@code option hold}.
     */
    public record Classification(RequestClassifier classifier, OutcomeCounts counts) {}

    static ResilienceState of(BackendRuntime backend, BackendPart part) {
        Resilience settings =
                Objects.requireNonNullElse(
                        part.resilience(), new Resilience(null, null, null, false));
        Classification classification =
                settings.relativeEjection() || (part.hold() != null && backend.isHttp())
                        ? new Classification(new RequestClassifier(), new OutcomeCounts())
                        : null;
        return new ResilienceState(
                settings.ejection() == null ? null : new Ejections(backend, settings.ejection()),
                settings.relativeEjection()
                        ? new RelativeEjections(backend, new PeerComparison<>())
                        : null,
                settings.breaker() == null ? null : new CircuitBreaker(settings.breaker()),
                settings.budget() == null ? null : new RetryBudget(settings.budget()),
                classification,
                new Gauge());
    }

    /**
     * Returns the state after a reload. If the settings are unchanged, the circuit breaker and
     * retry budget keep their state.
     */
    ResilienceState continuing(BackendRuntime previous, @Nullable Resilience settings) {
        ResilienceState old = previous.safeguards();
        ResilienceState kept = Objects.equals(settings, previous.part().resilience()) ? old : this;
        RelativeEjections continued =
                relative == null || old.relative == null
                        ? relative
                        : new RelativeEjections(relative.backend(), old.relative.comparison());
        return new ResilienceState(
                ejections,
                continued,
                kept.breaker,
                kept.budget,
                classification == null || old.classification == null
                        ? classification
                        : old.classification,
                old.copies);
    }

    /** Returns whether the backend has either form of {@code option outlier-ejection}. */
    public boolean ejects() {
        return ejections != null || relative != null;
    }

    /**
     * Returns whether the timeout of a connection shows only an overload or a short loss of
     * packets, because the server has answered a request in the last {@code waitedMs}. Always false
     * without relative ejection.
     */
    public boolean excusesTimeout(ServerRuntime server, long waitedMs) {
        return relative != null
                && relative.comparison()
                        .hasSucceededAfter(
                                server.feedback(), relative.backend().nowMs() - waitedMs);
    }

    /** Like {@link #excusesTimeout}, for a health check that got no response. */
    public boolean excusesCheck(ServerRuntime server, long waitedMs) {
        return relative != null
                && relative.comparison()
                        .excusesCheck(server.feedback(), relative.backend().nowMs() - waitedMs);
    }

    /**
     * Returns whether a backend with relative ejection has no clients, as on a standby balancer.
     */
    public boolean isIdle() {
        return relative != null
                && relative.comparison().isIdle(relative.backend().nowMs())
                && relative.backend().servers().stream()
                        .allMatch(server -> server.activeConnections() == 0);
    }

    /** Restores the ejected servers that are due, at a monotonic time. */
    public void restoreExpired(long nowMs, BackendLog log) {
        if (ejections != null) {
            ejections.restoreExpired(nowMs, log);
        }
        if (relative != null && relative.comparison().restore(nowMs)) {
            relative.publish(log);
        }
    }

    /** Updates the ejections after a change of the servers. Requires the backend's lock. */
    void refresh(List<ServerRuntime> servers, long nowMs) {
        if (relative != null) {
            relative.refresh(nowMs);
        }
        if (servers.stream().noneMatch(Ejections::serves)) {
            // A server that often fails is better than none.
            servers.forEach(server -> server.eject(null));
        }
    }
}
