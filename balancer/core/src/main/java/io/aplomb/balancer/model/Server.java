package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.base.SourcePosition;
import org.jspecify.annotations.Nullable;

/**
 * A {@code server} line with {@code default-server} applied (manual 5.2).
 *
 * @param id a positive number, unique within the backend, shown as {@code sid}
 * @param idForced whether the ID is set explicitly
 * @param portOffset added to the client's destination port if the address has no fixed port
 * @param weight 0..256
 * @param maxConn concurrent requests, 0 for no limit
 * @param minConn see {@code fullconn}, 0 for none
 * @param maxQueue queued requests, 0 for no limit
 * @param explicitNoTls explicit {@code no-ssl}, which state files distinguish from no TLS setting
 * @param protocol {@code proto}: the protocol to use unless TLS negotiates another
 * @param naming the DNS resolution settings; null for a server with an address and no {@code
 *     resolvers}
 * @param nonStick {@code non-stick}: never stored in a stick table
 * @param poolName the key that a request must match to reuse an idle connection; null for the SNI
 *     name
 * @param webSocket {@code ws}: the protocol for WebSockets, or null for that of other requests
 * @param poolMaxConn the maximum number of idle connections, -1 for no limit
 * @param poolLowConn the number of spare idle connections to keep; below it, none moves to another
 *     event loop
 */
public record Server(
        int id,
        boolean idForced,
        String name,
        EndpointSpec endpoint,
        SourcePosition position,
        boolean usesClientPort,
        int portOffset,
        int weight,
        boolean backup,
        boolean disabled,
        int maxConn,
        int minConn,
        int maxQueue,
        int maxReuse,
        int poolMaxConn,
        int poolLowConn,
        long poolPurgeDelayMs,
        long slowStartMs,
        @Nullable String cookie,
        @Nullable String redirectPrefix,
        @Nullable String track,
        @Nullable TlsClient tls,
        boolean explicitNoTls,
        ServerCheck check,
        SendProxy sendProxy,
        Protocol protocol,
        ConnectOptions connect,
        @Nullable ServerName naming,
        boolean nonStick,
        HashKey hashKey,
        @Nullable SampleExpression poolName,
        @Nullable Protocol webSocket) {

    /**
     * Name of the placeholder server (see {@link #isPlaceholder}), which HAProxy logs when there is
     * no server.
     */
    public static final String PLACEHOLDER_NAME = "<NOSRV>";

    /**
     * Returns whether this is the placeholder for the {@code dispatch} target, which persistence
     * and statistics ignore.
     */
    public boolean isPlaceholder() {
        return name.equals(PLACEHOLDER_NAME);
    }

    /** Returns the TLS settings for traffic or, if there are none, those for health checks. */
    public @Nullable TlsClient anyTls() {
        return tls == null ? check.tls() : tls;
    }

    public boolean speaksHttp2() {
        return protocol == Protocol.HTTP_2;
    }

    public boolean speaksFastCgi() {
        return protocol == Protocol.FAST_CGI;
    }

    /** Protocol for requests to a server. */
    public enum Protocol {
        HTTP_1,
        HTTP_2,
        FAST_CGI
    }

    /** Source of a server's positions on the consistent hashing ring. */
    public enum HashKey {
        ID,
        ADDRESS,
        ADDRESS_AND_PORT
    }
}
