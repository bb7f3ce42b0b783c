package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.base.SourcePosition;
import org.jspecify.annotations.Nullable;

/**
 * A {@code server} line with {@code default-server} applied (manual 5.2).
 *
 * @param id unique positive number in the backend, shown as {@code sid}
 * @param idForced whether the configuration chose the id
 * @param portOffset added to the client's destination port when the address has no fixed port
 * @param weight 0..256
 * @param maxConn concurrent requests, 0 for no limit
 * @param minConn see {@code fullconn}, 0 for none
 * @param maxQueue waiting requests, 0 for no limit
 * @param saysNoTls {@code no-ssl}, which state files tell from a line that is silent on TLS
 * @param protocol {@code proto}: how it is asked where TLS does not agree on something else
 * @param naming how its name becomes an address, null for one with an address and no {@code
 *     resolvers}
 * @param staysOutOfTables {@code non-stick}: no stick table remembers it
 * @param poolName idle connections serve only requests for which this is the same; null for the
 *     name sent in TLS
 * @param webSocket {@code ws}: what WebSockets are carried by, null for the same as other requests
 * @param poolMaxConn idle connections kept, -1 for no limit
 * @param poolLowConn idle connections kept beyond the need; with fewer, none changes its loop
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
        boolean saysNoTls,
        ServerCheck check,
        SendProxy sendProxy,
        Protocol protocol,
        ConnectOptions connect,
        @Nullable ServerName naming,
        boolean staysOutOfTables,
        HashKey hashKey,
        @Nullable SampleExpression poolName,
        @Nullable Protocol webSocket) {

    /** The name of {@link #isNobody}; it is HAProxy's word in log lines. */
    public static final String NOBODY = "<NOSRV>";

    /** Whether it is where {@code dispatch} leads: to persistence and statistics no server. */
    public boolean isNobody() {
        return name.equals(NOBODY);
    }

    /** The settings of TLS for its traffic, else those for its checks alone. */
    public @Nullable TlsClient anyTls() {
        return tls == null ? check.tls() : tls;
    }

    public boolean speaksHttp2() {
        return protocol == Protocol.HTTP_2;
    }

    public boolean speaksFastCgi() {
        return protocol == Protocol.FAST_CGI;
    }

    /** How requests are put to a server. */
    public enum Protocol {
        HTTP_1,
        HTTP_2,
        FAST_CGI
    }

    /** What a server's places on the ring of consistent hashing are made of. */
    public enum HashKey {
        ID,
        ADDRESS,
        ADDRESS_AND_PORT
    }
}
