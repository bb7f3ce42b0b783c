package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.model.NginxScope;
import io.aplomb.balancer.model.Timeouts;
import io.aplomb.balancer.routing.stream.NginxRequest;
import io.aplomb.balancer.routing.stream.Stream;

/**
 * Effective timeouts of an exchange: those of its frontend and backend, unless a rule overrides
 * them.
 */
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

    /**
     * Returns the timeout for a request and its body ({@code option http-buffer-request}); 0 for no
     * limit.
     */
    long wholeRequestMs() {
        return ofBackend().httpRequestMs();
    }

    /**
     * Returns the timeout for receiving from the client, or else for sending to it. Only nginx
     * distinguishes them.
     */
    long clientMs(boolean receiving) {
        NginxRequest nginx = stream.nginx();
        if (nginx == null) {
            return clientMs();
        }
        NginxScope.Client client = nginx.scope().client();
        return receiving ? client.bodyTimeoutMs() : client.sendTimeoutMs();
    }

    /** Returns the timeout for sending to the server, or else for receiving from it. */
    long serverMs(boolean sending) {
        NginxRequest nginx = stream.nginx();
        return nginx != null && sending ? nginx.scope().upstream().sendTimeoutMs() : serverMs();
    }

    long serverMs() {
        long overrideMs = stream.ruleState().serverTimeoutMs();
        return overrideMs >= 0 ? overrideMs : ofBackend().serverMs();
    }

    /** Returns {@code timeout tunnel}, or the fallback if it is not set. */
    long tunnelMs(long fallbackMs) {
        long overrideMs = stream.ruleState().tunnelTimeoutMs();
        long tunnelMs = overrideMs >= 0 ? overrideMs : ofBackend().tunnelMs();
        return tunnelMs > 0 ? tunnelMs : fallbackMs;
    }

    /** Returns the client timeout of a tunnel that the server has half-closed. */
    long clientFinMs() {
        long finMs = ofFrontend().clientFinMs();
        return finMs > 0 ? finMs : tunnelMs(clientMs());
    }

    /** Returns the server timeout of a tunnel that the client has half-closed. */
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
