package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.model.Timeouts;
import io.aplomb.balancer.routing.stream.Stream;

/** Which timeouts hold for an exchange: those of its frontend and backend, or what rules set. */
final class ExchangeTimeouts {

    private final Stream stream;

    ExchangeTimeouts(Stream stream) {
        this.stream = stream;
    }

    Timeouts ofFrontend() {
        return stream.frontendConfig().timeouts();
    }

    private Timeouts ofBackend() {
        return stream.backendConfig().timeouts();
    }

    long clientMs() {
        return ofFrontend().clientMs();
    }

    /** For a request with its body ({@code option http-buffer-request}); 0 for no limit. */
    long wholeRequestMs() {
        return ofBackend().httpRequestMs();
    }

    long serverMs() {
        long ruled = stream.ruleState().serverTimeoutMs();
        return ruled >= 0 ? ruled : ofBackend().serverMs();
    }

    /** {@code timeout tunnel}, or the fallback where there is none. */
    long tunnelMs(long fallbackMs) {
        long ruled = stream.ruleState().tunnelTimeoutMs();
        long tunnelMs = ruled >= 0 ? ruled : ofBackend().tunnelMs();
        return tunnelMs > 0 ? tunnelMs : fallbackMs;
    }

    /** For the client of a tunnel whose server has finished. */
    long clientFinMs() {
        long finMs = ofFrontend().clientFinMs();
        return finMs > 0 ? finMs : tunnelMs(clientMs());
    }

    /** For the server of a tunnel whose client has finished. */
    long serverFinMs() {
        long finMs = ofBackend().serverFinMs();
        return finMs > 0 ? finMs : tunnelMs(serverMs());
    }

    long tarpitMs() {
        Timeouts timeouts = ofBackend();
        long tarpitMs = timeouts.tarpitMs() > 0 ? timeouts.tarpitMs() : timeouts.connectMs();
        return Math.max(1, tarpitMs);
    }
}
