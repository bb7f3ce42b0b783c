package io.aplomb.balancer.model;

import io.aplomb.balancer.model.Server.Protocol;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Health check settings of one server (manual 5.2).
 *
 * @param address the address to check; null for the server's own
 * @param port 0 for the port of {@code address}, or else the server's own
 * @param interMs the check interval while the server is up
 * @param fastInterMs the interval during a state transition, 0 for interMs
 * @param downInterMs the interval while the server is down, 0 for interMs
 * @param maxInterMs the interval to which slow checks can raise interMs, 0 if they do not
 * @param rise the successes needed to mark it up
 * @param fall the failures needed to mark it down
 * @param overTls whether the check uses TLS: {@code check-ssl}, or implied by {@code ssl} if
 *     neither address nor port differs
 * @param tls the TLS settings if only checks use TLS, otherwise null
 * @param protocol {@code check-proto} or {@code proto}; null for the protocol negotiated by TLS, or
 *     else HTTP/1
 * @param alpn {@code check-alpn}
 * @param errorLimit the number of observed errors that triggers {@code onError}
 * @param failureLimit null if failed requests never suspend the server
 * @param window null if {@code rise} and {@code fall} count consecutive results
 */
public record ServerCheck(
        boolean enabled,
        @Nullable EndpointSpec address,
        int port,
        long interMs,
        long fastInterMs,
        long downInterMs,
        long maxInterMs,
        int rise,
        int fall,
        boolean overTls,
        @Nullable TlsClient tls,
        @Nullable String sni,
        boolean sendProxy,
        @Nullable Protocol protocol,
        List<String> alpn,
        Observe observe,
        OnError onError,
        int errorLimit,
        boolean shutdownSessionsOnDown,
        boolean shutdownBackupSessionsOnUp,
        @Nullable Agent agent,
        Start start,
        @Nullable FailureLimit failureLimit,
        @Nullable Window window) {
    public ServerCheck {
        alpn = List.copyOf(alpn);
    }

    /** {@code init-state}: a server's state before its first check and after maintenance. */
    public enum Start {
        /** Up until {@code fall} checks fail. */
        FULLY_UP,
        /** Up until the first check fails. */
        UP,
        /** Down until the first check succeeds. */
        DOWN,
        /** Down until {@code rise} checks succeed. */
        FULLY_DOWN
    }

    /**
     * {@code max-fails} and {@code fail-timeout}: nginx's passive health check.
     *
     * @param failures the number of failed requests after which the server is suspended
     * @param suspendMs how long it is suspended before it is tried again
     */
    public record FailureLimit(int failures, long suspendMs) {}

    /**
     * {@code check-window}: the server is up while at least {@code rise} of the latest checks
     * succeeded.
     *
     * @param size the number of checks that count, up to 64
     * @param initialSuccesses the number of successes that are assumed before the first check
     */
    public record Window(int size, int initialSuccesses) {}

    /** Layer at which live traffic is observed as a health check. */
    public enum Observe {
        NONE,
        LAYER4,
        LAYER7
    }

    /** Action taken after {@code errorLimit} observed errors. */
    public enum OnError {
        FASTINTER,
        FAIL_CHECK,
        SUDDEN_DEATH,
        MARK_DOWN
    }

    /** {@code agent-check} settings. */
    public record Agent(
            @Nullable EndpointSpec address, int port, long interMs, @Nullable String send) {}
}
