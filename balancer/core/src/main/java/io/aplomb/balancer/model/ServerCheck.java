package io.aplomb.balancer.model;

import io.aplomb.balancer.model.Server.Protocol;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The check settings of one server (manual 5.2).
 *
 * @param address where checks go; null for the server's own
 * @param port 0 for the port of {@code address}, or the server's own
 * @param interMs between checks when up
 * @param fastInterMs while changing state, 0 for interMs
 * @param downInterMs when down, 0 for interMs
 * @param rise successes needed to be up again
 * @param fall failures needed to be down
 * @param overTls the check speaks TLS: {@code check-ssl}, or implied by {@code ssl} when neither
 *     address nor port differ
 * @param tls how checks speak TLS where the traffic does not; else null
 * @param protocol {@code check-proto}, or {@code proto}; null for the one TLS agrees on, or HTTP/1
 * @param alpn {@code check-alpn}
 * @param errorLimit observed errors before {@code onError} acts
 * @param failureLimit null where live requests put no server to rest
 */
public record ServerCheck(
        boolean enabled,
        @Nullable EndpointSpec address,
        int port,
        long interMs,
        long fastInterMs,
        long downInterMs,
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
        @Nullable FailureLimit failureLimit) {
    public ServerCheck {
        alpn = List.copyOf(alpn);
    }

    /** {@code init-state}: how a server stands before its first check, and after maintenance. */
    public enum Start {
        /** Up, and down after {@code fall} failures. */
        FULLY_UP,
        /** Up, and down with the first failure. */
        UP,
        /** Down, and up with the first success. */
        DOWN,
        /** Down, and up after {@code rise} successes. */
        FULLY_DOWN
    }

    /**
     * {@code max-fails} and {@code fail-timeout}, nginx's way to notice a server that is down.
     *
     * @param failures of live requests after which it gets no more
     * @param restMs for how long, until it is tried again
     */
    public record FailureLimit(int failures, long restMs) {}

    /** Which live traffic counts as a check. */
    public enum Observe {
        NONE,
        LAYER4,
        LAYER7
    }

    /** What {@code errorLimit} observed errors do. */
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
