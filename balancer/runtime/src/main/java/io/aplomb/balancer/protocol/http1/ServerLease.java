package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.listener.SessionContext;
import io.aplomb.balancer.listener.SessionServices;
import io.aplomb.balancer.listener.SessionView;
import io.aplomb.balancer.model.BackendPart.HttpReuse;
import io.aplomb.balancer.model.FastCgiApp;
import io.aplomb.balancer.protocol.fastcgi.FastCgiHandler;
import io.aplomb.balancer.protocol.fastcgi.FastCgiRequest;
import io.aplomb.balancer.protocol.http2.Http2ServerPool;
import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.Connections;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.upstream.Dialer;
import org.jspecify.annotations.Nullable;

/**
 * A request's hold on a server connection, which it reuses or opens for a request and then
 * releases.
 */
final class ServerLease {

    private final ServerUser user;
    private final SessionContext session;
    private final Loop loop;

    private final Stream stream;
    private @Nullable ServerConnection connection;
    private boolean reused;

    /** Whether the next connection must be new, because a reused one was dead. */
    private boolean requiresNew;

    /** Incremented on every close, so that a pending takeover can detect that it is obsolete. */
    private int epoch;

    ServerLease(ServerUser user, SessionContext session, Stream stream) {
        this.user = user;
        this.session = session;
        this.loop = session.loop();

        this.stream = stream;
    }

    /** Returns the connection, or null. */
    @Nullable ServerConnection connection() {
        return connection;
    }

    /** Returns the server side of a session snapshot. */
    SessionView.Side view(long leftMs) {
        return connection == null ? SessionView.Side.none(leftMs) : connection.view(stream, leftMs);
    }

    /** Returns whether the connection has carried earlier requests. */
    boolean isReused() {
        return reused;
    }

    /** Returns whether the server is known not to have processed the request. */
    boolean isUnprocessed() {
        return connection != null && connection.isUnprocessed();
    }

    /**
     * Returns whether the server may have been closing the connection when the request arrived. A
     * mere stream reset does not count.
     */
    boolean mayBeStale() {
        boolean reset =
                connection != null
                        && connection.isStream()
                        && connection.channel().parent().isActive();
        return reused && (!reset || isUnprocessed());
    }

    /** Makes the next acquisition open a new connection. */
    void requireNewConnection() {
        requiresNew = true;
    }

    void reset() {
        requiresNew = false;
        reused = false;
    }

    /**
     * Reuses an idle connection if the reuse mode allows it, or opens one. May notify the user
     * synchronously.
     */
    void acquire(ServerRuntime target, boolean firstOnConnection) {
        FastCgiApp application = applicationOf(target);
        if (application != null
                && !FastCgiRequest.canForward(application, stream.requestBuffer())) {
            user.refuse(ErrorKind.NO_SCRIPT);
            return;
        }
        ServerPool pool = ServerPool.of(target, loop);
        String key = Dialer.sharingKey(target, stream);
        reused = false;
        ReuseOrder order = ReuseOrder.of(target.backendRuntime().part(), firstOnConnection);
        if (requiresNew) {
            requiresNew = false;
            dial(pool, key, order);
            // Allow only one retry for a stale connection, even if the new one is multiplexed.
            reused = false;
            return;
        }
        ClientConnection client = user.client();
        ServerConnection idle =
                client == null ? null : client.privateConnections().take(target, key);
        if (idle == null) {
            idle = pool.take(key, order);
        }
        if (idle != null) {
            reuse(idle);
        } else {
            takeOverOrDial(pool, key, order);
        }
    }

    private void takeOverOrDial(ServerPool pool, @Nullable String key, ReuseOrder order) {
        ServerPool donor = loop.sockets().sharesIdle() ? pool.donor(key, order) : null;
        if (donor == null) {
            dial(pool, key, order);
            return;
        }
        int requestEpoch = epoch;
        pool.takeOver(
                donor,
                key,
                order,
                moved -> {
                    if (requestEpoch != epoch) {
                        if (moved != null) {
                            moved.enterPool();
                        }
                    } else if (moved == null) {
                        dial(pool, key, order);
                    } else {
                        reuse(moved);
                    }
                });
    }

    private void reuse(ServerConnection idle) {
        reused = true;
        connection = idle;
        idle.borrow(user);
        idle.server().count(loop.index(), Counter.REUSES);
        user.serverEstablished();
    }

    private void dial(ServerPool pool, @Nullable String key, ReuseOrder order) {
        ServerRuntime target = pool.server();
        HttpReuse reuse = target.backendRuntime().part().httpReuse();
        pool.makeRoom();
        ServerConnection fresh = new ServerConnection(pool, key, user);
        if (reuse == HttpReuse.NEVER || target.config().isPlaceholder()) {
            fresh.makePrivate();
        }
        FastCgiApp application = applicationOf(target);
        if (application != null) {
            fresh.useFastCgi(fastCgiHandler(application));
        }
        connection = fresh;
        ClientConnection client = user.client();
        if (application != null && application.multiplexing() != null) {
            String sharing =
                    reuse == HttpReuse.NEVER && client != null
                            ? client.privateConnections()
                                    .ownKey(key, stream.metrics().requestCounter())
                            : key;
            reused =
                    ApplicationPool.of(session)
                            .open(target, sharing, stream, session.dialer(), fresh);
        } else if (Http2ServerPool.mayServe(target, stream)) {
            boolean exclusive = reuse == HttpReuse.NEVER || reuse == HttpReuse.SAFE;
            var claim =
                    new Http2ServerPool.Claim(
                            key,
                            exclusive && client != null
                                    ? Connections.socketOf(client.channel())
                                    : null,
                            order != ReuseOrder.NONE);
            reused = Http2ServerPool.of(session).open(target, claim, stream, session, fresh);
        } else {
            session.dialer().open(target, stream, fresh);
        }
        target.count(loop.index(), reused ? Counter.REUSES : Counter.CONNECTS);
    }

    /** Returns the FastCGI application of a server, or null for an HTTP server. */
    static @Nullable FastCgiApp applicationOf(ServerRuntime server) {
        return server.config().speaksFastCgi() ? server.backendRuntime().part().fastCgi() : null;
    }

    private FastCgiHandler fastCgiHandler(FastCgiApp application) {
        SessionServices services = session.services();
        return new FastCgiHandler(
                session.headLimits(), line -> services.applicationError(application, line));
    }

    /** Drops the connection after a failed connect. */
    void forget() {
        connection = null;
    }

    void close() {
        epoch++;
        ServerConnection closing = connection;
        connection = null;
        if (closing != null) {
            stream.leftServer(closing.server(), closing.isStream());
            closing.close();
        }
    }

    /** Releases the connection, keeping it for another request if it is reusable. */
    void release() {
        ServerConnection used = connection;
        if (used == null) {
            return;
        }
        int maxReuse = used.server().config().maxReuse();
        boolean exhausted = maxReuse >= 0 && used.requests() > maxReuse;
        ClientConnection client = user.client();
        if (!used.isUsable()
                || used.hasUnsent()
                || exhausted
                || (used.isPrivate() && client == null)) {
            close();
            return;
        }
        connection = null;
        used.release();
        stream.leftServer(used.server(), true);
        if (used.isPrivate() && client != null) {
            client.privateConnections()
                    .keep(used, stream.frontendConfig().http().maxPrivateConnections());
        } else {
            used.enterPool();
        }
    }
}
