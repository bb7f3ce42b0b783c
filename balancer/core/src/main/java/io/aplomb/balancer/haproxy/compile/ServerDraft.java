package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.GlobalSettings.TlsDefaults;
import io.aplomb.balancer.model.SendProxy;
import io.aplomb.balancer.model.Server;
import io.aplomb.balancer.model.ServerName;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.ConfigToken;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Mutable state of a {@code server} or {@code default-server} line being parsed, initialized to the
 * defaults of HAProxy 2.6.
 */
final class ServerDraft {

    String name = "";

    /** The token that names the server. Unused for {@code default-server}. */
    @Nullable ConfigToken nameAt;

    SourcePosition position = SourcePosition.ofFile("");
    EndpointSpec endpoint = new EndpointSpec.Inet(null, 0);
    @Nullable ConfigToken addressAt;
    boolean usesClientPort;
    int portOffset;

    int id;
    boolean idForced;
    int weight = 1;
    boolean backup;
    boolean disabled;
    int maxConn;
    int minConn;
    int maxQueue;
    int maxReuse = -1;
    int poolMaxConn = -1;
    int poolLowConn;
    long poolPurgeDelayMs = 5_000;
    long slowStartMs;
    @Nullable String cookie;
    @Nullable String redirectPrefix;
    @Nullable String track;
    @Nullable ConfigToken trackAt;
    final SendProxyDraft sendProxy;
    boolean nonStick;
    boolean explicitNoTls;

    /**
     * Whether checks inherit TLS and the PROXY header from the traffic settings. False for "add
     * server".
     */
    boolean checkedLikeTraffic = true;

    Server.HashKey hashKey = Server.HashKey.ID;
    @Nullable SampleExpression poolName;

    /** Null for {@code ws auto}. */
    Server.@Nullable Protocol webSocket;

    Server.Protocol protocol = Server.Protocol.HTTP_1;

    /** The token that selected FastCGI. */
    @Nullable ConfigToken fastCgiAt;

    ConnectDraft connect = new ConnectDraft();
    final ServerDnsDraft naming;
    final TlsClientDraft tls;
    final ServerCheckDraft check;

    ServerDraft() {
        sendProxy = new SendProxyDraft();
        naming = new ServerDnsDraft();
        tls = new TlsClientDraft();
        check = new ServerCheckDraft();
    }

    private ServerDraft(ServerDraft defaults) {
        naming = defaults.naming.copy();
        tls = defaults.tls.copy();
        check = defaults.check.copy();
        explicitNoTls = defaults.explicitNoTls;
        checkedLikeTraffic = defaults.checkedLikeTraffic;
        id = defaults.id;
        weight = defaults.weight;
        backup = defaults.backup;
        disabled = defaults.disabled;
        maxConn = defaults.maxConn;
        minConn = defaults.minConn;
        maxQueue = defaults.maxQueue;
        maxReuse = defaults.maxReuse;
        poolMaxConn = defaults.poolMaxConn;
        poolLowConn = defaults.poolLowConn;
        poolPurgeDelayMs = defaults.poolPurgeDelayMs;
        slowStartMs = defaults.slowStartMs;
        cookie = defaults.cookie;
        redirectPrefix = defaults.redirectPrefix;
        track = defaults.track;
        trackAt = defaults.trackAt;
        sendProxy = defaults.sendProxy.copy();
        nonStick = defaults.nonStick;
        hashKey = defaults.hashKey;
        poolName = defaults.poolName;
        webSocket = defaults.webSocket;
        protocol = defaults.protocol;
        fastCgiAt = defaults.fastCgiAt;
        connect = defaults.connect.copy();
    }

    /** Returns a copy of the parameters, without the name and address. */
    ServerDraft copy() {
        return new ServerDraft(this);
    }

    Server build(BackendContext backend) {
        boolean likeTraffic = checkedLikeTraffic && check.address == null && check.port == 0;
        boolean overTls = check.overTls == null ? tls.enabled && likeTraffic : check.overTls;
        // A "connect ssl" step also uses the TLS files of the server line.
        boolean checksMayUseTls =
                check.enabled
                        && (overTls
                                || tls.caFile != null
                                || (backend.section().check.connectsWithTls()
                                        && !tls.verifies(backend.tls())));
        boolean proxied = sendProxy.build().version() != SendProxy.Version.NONE;
        return new Server(
                id,
                idForced,
                name,
                endpoint,
                position,
                usesClientPort && !isService(),
                portOffset,
                weight,
                backup,
                disabled,
                // Manual 5.2 "minconn": if it is set alone or exceeds maxconn, it is the limit.
                Math.max(maxConn, minConn),
                minConn,
                maxQueue,
                maxReuse,
                poolMaxConn,
                poolLowConn,
                poolPurgeDelayMs,
                slowStartMs,
                cookie,
                redirectPrefix,
                track,
                tls.enabled ? tls.build(backend.tls()) : null,
                explicitNoTls && !tls.enabled,
                check.build(
                        overTls,
                        !tls.enabled && checksMayUseTls ? tls.build(backend.tls()) : null,
                        proxied && likeTraffic,
                        protocol),
                sendProxy.build(),
                protocol,
                connect.build(backend.section(), backend.kernel()),
                naming(),
                nonStick,
                hashKey,
                poolName,
                webSocket());
    }

    private @Nullable ServerName naming() {
        if (endpoint instanceof EndpointSpec.Host(String host, int _)) {
            return naming.build(host);
        }
        // "set server fqdn" may assign a name later.
        return naming.resolvers != null && endpoint instanceof EndpointSpec.Inet
                ? naming.build("")
                : null;
    }

    /**
     * Returns the WebSocket protocol. Prefers HTTP/1.1 if TLS could negotiate either, because few
     * servers support RFC 8441.
     */
    private Server.@Nullable Protocol webSocket() {
        boolean either =
                tls.enabled
                        && protocol == Server.Protocol.HTTP_1
                        && tls.alpn.containsAll(List.of("h2", "http/1.1"));
        return webSocket == null && either ? Server.Protocol.HTTP_1 : webSocket;
    }

    /** Returns whether the address comes from SRV records. */
    boolean isService() {
        return endpoint instanceof EndpointSpec.Host(String host, int _)
                && ServerName.isService(host);
    }

    /** Settings that a server inherits from its section and from {@code global}. */
    record BackendContext(TlsDefaults tls, KernelDraft kernel, BackendDraft section) {}
}
