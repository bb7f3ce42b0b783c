package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.EndpointSpec;
import io.aplomb.balancer.model.SocketAccess;
import io.aplomb.balancer.model.StatsSocket;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.ConfigToken;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Mutable state of a {@code bind} line being parsed. One line may open several sockets. */
final class BindDraft {

    final ConfigToken addressAt;
    final List<EndpointSpec> endpoints;
    int id;
    @Nullable String name;
    final TlsServerDraft tls = new TlsServerDraft();
    boolean acceptProxy;
    Bind.@Nullable Protocol protocol;
    int maxConn;
    int backlog;
    boolean transparent;
    boolean v6Only;
    boolean v4v6;
    boolean deferAccept;
    boolean fastOpen;
    int mss;
    @Nullable String networkInterface;
    int userTimeoutMs;
    int shards;
    int nice;
    final Set<Integer> threads = new HashSet<>();
    @Nullable String namespace;
    int netScalerMagic;
    int unixMode;
    int unixUid;
    int unixGid;
    @Nullable String unixUser;
    @Nullable String unixGroup;
    StatsSocket.Level level = StatsSocket.Level.OPERATOR;
    boolean exposesListeners;
    StatsSocket.SeverityOutput severityOutput = StatsSocket.SeverityOutput.NONE;

    BindDraft(ConfigToken addressAt, List<EndpointSpec> endpoints, GlobalDraft global) {
        this.addressAt = addressAt;
        this.endpoints = List.copyOf(endpoints);
        unixMode = global.unixBindMode;
        unixUid = global.unixBindUid;
        unixGid = global.unixBindGid;
        unixUser = global.unixBindUser;
        unixGroup = global.unixBindGroup;
    }

    SourcePosition position() {
        return addressAt.position();
    }

    Bind build(EndpointSpec endpoint, int number, GlobalDraft global) {
        return build(endpoint, number, global, new FrontendDraft());
    }

    /** Builds the listener for one endpoint, with the settings inherited from the frontend. */
    Bind build(EndpointSpec endpoint, int number, GlobalDraft global, FrontendDraft frontend) {
        return new Bind(
                number,
                name,
                endpoint,
                position(),
                tls.build(global.tls()),
                acceptProxy,
                protocol,
                maxConn,
                backlog > 0 ? backlog : frontend.backlog,
                transparent,
                v6Only,
                v4v6,
                deferAccept,
                fastOpen,
                mss,
                networkInterface,
                frontend.sockets.build(this, global.kernel),
                new SocketAccess(unixMode, unixUid, unixGid, unixUser, unixGroup));
    }
}
