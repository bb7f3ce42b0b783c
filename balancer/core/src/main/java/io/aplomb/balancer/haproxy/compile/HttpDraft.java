package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.HttpSettings;
import io.aplomb.balancer.model.HttpSettings.AddressHeader;
import io.aplomb.balancer.model.HttpSettings.ConnectionMode;
import io.aplomb.balancer.model.HttpSettings.HeaderNames;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** How a section being read treats HTTP messages. */
final class HttpDraft {

    ConnectionMode connectionMode = ConnectionMode.KEEP_ALIVE;
    @Nullable AddressHeader forwardFor;
    @Nullable AddressHeader originalTo;

    /** Null until a line speaks of it. */
    @Nullable HeaderNames headerNames;

    @Nullable String serverNameHeader;
    @Nullable Integer maxKeepAliveQueue;
    @Nullable Integer maxPrivateConnections;

    /** Null until a line speaks of compression. */
    @Nullable CompressionDraft compression;

    /** The caches that {@code filter} lines name; not inherited. */
    final Set<String> cacheFilters = new HashSet<>();

    HttpDraft copy() {
        HttpDraft copy = new HttpDraft();
        copy.connectionMode = connectionMode;
        copy.forwardFor = forwardFor;
        copy.originalTo = originalTo;
        copy.headerNames = headerNames;
        copy.serverNameHeader = serverNameHeader;
        copy.compression = compression == null ? null : compression.inherited();
        copy.maxKeepAliveQueue = maxKeepAliveQueue;
        copy.maxPrivateConnections = maxPrivateConnections;
        return copy;
    }

    /**
     * @param forFastCgi whether an application is behind it, to which {@code a-b} and {@code a_b}
     *     are the same name (manual 4.2 "option http-restrict-req-hdr-names")
     */
    HttpSettings build(Set<Flag> flags, boolean forFastCgi) {
        HeaderNames usual = forFastCgi ? HeaderNames.DELETE : HeaderNames.PRESERVE;
        return new HttpSettings(
                connectionMode,
                forwardFor,
                originalTo,
                flags.contains(Flag.ACCEPT_INVALID_REQUEST),
                flags.contains(Flag.ACCEPT_INVALID_RESPONSE),
                flags.contains(Flag.HTTP_BUFFER_REQUEST),
                flags.contains(Flag.HTTP_IGNORE_PROBES),
                flags.contains(Flag.IDLE_CLOSE_ON_RESPONSE),
                flags.contains(Flag.HTTP_USE_PROXY_HEADER),
                flags.contains(Flag.HTTP_NO_DELAY),
                flags.contains(Flag.ABORT_ON_CLOSE),
                !flags.contains(Flag.DISABLE_H2_UPGRADE),
                flags.contains(Flag.HTTP_PRETEND_KEEPALIVE),
                flags.contains(Flag.ADJUST_CASE_FOR_CLIENT),
                flags.contains(Flag.ADJUST_CASE_FOR_SERVER),
                flags.contains(Flag.CONTINUOUS_STATS),
                flags.contains(Flag.INDEPENDENT_STREAMS),
                maxKeepAliveQueue,
                maxPrivateConnections,
                headerNames == null ? usual : headerNames,
                serverNameHeader,
                compression == null ? null : compression.build());
    }
}
