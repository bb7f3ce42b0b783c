package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.log.LogFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The effective settings of one {@code server}, {@code location} or {@code if} block of an nginx
 * configuration, as far as the runtime applies them. Times are in milliseconds.
 *
 * @param serverName the first {@code server_name}, or an empty string
 * @param gzip null if responses are not compressed
 * @param charset null for {@code charset off}
 */
public record NginxScope(
        String serverName,
        NginxLog logs,
        Client client,
        Redirects redirects,
        Upstream upstream,
        RequestLimits limits,
        @Nullable NginxGzip gzip,
        @Nullable Charset charset,
        Signature signature) {
    /**
     * The settings of the client's connection.
     *
     * @param lineBytes the maximum length of the request line and of each header line
     * @param keepAliveMs 0 to close after the response
     * @param announcedKeepAliveMs the value for a Keep-Alive header, or 0 for none
     * @param chunks {@code chunked_transfer_encoding}
     */
    public record Client(
            int lineBytes,
            long bodyTimeoutMs,
            long sendTimeoutMs,
            long keepAliveMs,
            long announcedKeepAliveMs,
            int maxRequests,
            long maxAgeMs,
            boolean chunks,
            Closing closing) {}

    /**
     * The settings for closing an HTTP/1 connection.
     *
     * @param lingerMs {@code lingering_time}
     * @param lingerIdleMs {@code lingering_timeout}
     * @param resets {@code reset_timedout_connection}
     * @param afterMsie6 whether {@code keepalive_disable} names msie6
     * @param afterSafari whether it names safari
     */
    public record Closing(
            Linger linger,
            long lingerMs,
            long lingerIdleMs,
            boolean resets,
            boolean afterMsie6,
            boolean afterSafari) {}

    /** The values of {@code lingering_close}. */
    public enum Linger {
        OFF,
        ON,
        ALWAYS
    }

    /**
     * The name by which responses identify the program.
     *
     * @param server the Server header and the last line of built-in pages: {@code server_tokens}
     * @param passesServer whether {@code proxy_pass_header} leaves the header to upstream servers
     * @param padsPages {@code msie_padding}
     */
    public record Signature(String server, boolean passesServer, boolean padsPages) {}

    /** {@code absolute_redirect}, {@code server_name_in_redirect} and {@code port_in_redirect}. */
    public record Redirects(boolean absolute, boolean usesServerName, boolean usesPort) {}

    /**
     * The settings for requests to servers.
     *
     * @param http10 whether requests are sent as HTTP/1.0
     * @param retryWindowMs {@code proxy_next_upstream_timeout}, or 0 for no limit
     * @param obeysBufferingHeader whether X-Accel-Buffering overrides {@code proxy_buffering}
     */
    public record Upstream(
            Buffering requests,
            Buffering responses,
            boolean obeysBufferingHeader,
            boolean http10,
            long sendTimeoutMs,
            long retryWindowMs) {}

    /**
     * The {@code limit_req} lines.
     *
     * @param logLevel the syslog severity of rejections
     */
    public record RequestLimits(List<RequestLimit> all, boolean dryRun, int logLevel) {
        /** The variable that is set if a limit rejects the request. */
        public static final String REJECTED = "txn.limit_rejected";

        public RequestLimits {
            all = List.copyOf(all);
        }
    }

    /**
     * One {@code limit_req} line with its zone.
     *
     * @param key the requests with the same non-empty key share a rate
     * @param milliRate thousandths of a request per second
     * @param undelayed the number of excess requests that pass without a delay
     */
    public record RequestLimit(
            String zone, int maxKeys, LogFormat key, long milliRate, int burst, int undelayed) {}

    /**
     * {@code charset}.
     *
     * @param types the media types to which it is added, or {@code *}
     */
    public record Charset(String name, Set<String> types) {
        public Charset {
            types = Set.copyOf(types);
        }
    }

    /**
     * Returns whether a Content-Type value has one of the media types, or these include {@code *}.
     */
    public static boolean isOfType(String contentType, Set<String> types) {
        int end = contentType.indexOf(';');
        String type = end < 0 ? contentType : contentType.substring(0, end);
        return types.contains("*") || types.contains(type.strip().toLowerCase(Locale.ROOT));
    }
}
