package io.aplomb.balancer.model;

import io.aplomb.base.SourcePosition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@code ring} section: the last lines in memory, and who is sent them over TCP (manual 3.9).
 *
 * @param format header of its lines, whatever the {@code log} line that names it says
 * @param maxLength octets of a line, cut beyond
 * @param sizeBytes how much is kept; the oldest go first
 * @param sendTimeoutMs how long a receiver may take nothing; 0 for no limit
 * @param backingFile where a copy of the lines outlives the process, null for nowhere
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

    /** There without a section, and where the {@code debug} converter writes unless told. */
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
     * @param octetCounting whether each line has its length in front (RFC 6587 section 3.4.1)
     *     instead of a line end
     * @param tls null for plain TCP; else RFC 5425
     * @param serverName for the SNI extension, null for none
     * @param source where its connections come from, null for the system's choice
     * @param sendProxy the PROXY header that begins them, which names no client
     */
    public record Receiver(
            String name,
            EndpointSpec endpoint,
            boolean octetCounting,
            @Nullable TlsClient tls,
            @Nullable String serverName,
            EndpointSpec.@Nullable Inet source,
            SendProxy.Version sendProxy,
            SourcePosition position) {}
}
