package io.aplomb.balancer.model;

import io.aplomb.base.SourcePosition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@code ring} section: an in-memory buffer of recent log lines and the TCP servers to which they
 * are forwarded (manual 3.9).
 *
 * @param format the header format, which overrides that of the {@code log} line
 * @param maxLength the length in bytes at which lines are truncated
 * @param sizeBytes the buffer size; the oldest lines are dropped first
 * @param sendTimeoutMs how long a receiver may stall, 0 for no limit
 * @param backingFile a file in which the lines persist after the process exits, or null
 */
public record LogRing(
        String name,
        String description,
        LogTarget.Format format,
        int maxLength,
        int sizeBytes,
        long connectTimeoutMs,
        long sendTimeoutMs,
        List<Receiver> receivers,
        @Nullable String backingFile) {

    /**
     * The ring that exists without a section, and the default destination of the {@code debug}
     * converter.
     */
    public static final LogRing BUILT_IN =
            new LogRing(
                    "buf0",
                    "in-memory ring buffer",
                    LogTarget.Format.TIMED,
                    16_384,
                    1 << 20,
                    0,
                    0,
                    List.of(),
                    null);

    public LogRing {
        receivers = List.copyOf(receivers);
    }

    /**
     * A syslog server.
     *
     * @param lengthPrefixed whether each line is prefixed with its length (RFC 6587 section 3.4.1)
     *     instead of ending in a newline
     * @param tls null for plain TCP, otherwise RFC 5425
     * @param serverName the SNI name, or null
     * @param source the source address, or null to let the system choose
     * @param sendProxy the PROXY header sent on each connection, which carries no client address
     */
    public record Receiver(
            String name,
            EndpointSpec endpoint,
            boolean lengthPrefixed,
            @Nullable TlsClient tls,
            @Nullable String serverName,
            EndpointSpec.@Nullable Inet source,
            SendProxy.Version sendProxy,
            SourcePosition position) {}
}
