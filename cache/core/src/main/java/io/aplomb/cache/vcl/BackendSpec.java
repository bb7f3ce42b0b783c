package io.aplomb.cache.vcl;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A backend as declared in VCL; see vcl-backend(7). A timeout of -1 means that of the parameter
 * with the same name.
 *
 * @param host a name, an address, or the absolute path of a Unix socket; null for {@code none}
 * @param port 0 for a Unix socket
 * @param hostHeader the Host field of probes, and of requests that have none
 * @param maxConnections 0 for no limit
 * @param proxyVersion the version of the PROXY protocol, or 0
 */
public record BackendSpec(
        String name,
        @Nullable String host,
        int port,
        String hostHeader,
        Timeouts timeouts,
        int maxConnections,
        int proxyVersion,
        @Nullable Probe probe) {
    /** The timeouts of a backend. */
    public record Timeouts(long connectMs, long firstByteMs, long betweenBytesMs) {
        static final Timeouts DEFAULT = new Timeouts(-1, -1, -1);
    }

    /**
     * A health probe; see vcl-probe(7).
     *
     * @param request the lines of {@code .request}, or an empty list to request {@code url}
     */
    public record Probe(
            String url,
            List<String> request,
            int expectedStatus,
            long timeoutMs,
            long intervalMs,
            int window,
            int threshold,
            int initial) {}
}
