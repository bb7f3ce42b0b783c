package io.aplomb.balancer.listener;

import io.aplomb.balancer.routing.rules.TcpRules;
import io.aplomb.balancer.routing.rules.TcpVerdict;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.Termination;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.tls.TlsSessionFacts;
import io.aplomb.balancer.transport.Connections;
import io.aplomb.balancer.transport.SilentDrop;
import io.aplomb.balancer.transport.Tracer;
import io.netty.channel.ChannelHandlerContext;
import org.jspecify.annotations.Nullable;

/**
 * Setup of a connection between accept and its first application bytes: connection rules, PROXY
 * protocol, TLS and session rules, in that order (manual 4.1).
 */
public final class ConnectionSetup {

    private ConnectionSetup() {}

    /** Way in which a connection ended before its session started. */
    public enum Failure {
        /** The client closed it, or a handler closed it after reporting the reason. */
        CLOSED,
        /** An I/O error occurred. */
        BROKEN,
        /** The client timed out. */
        TIMEOUT
    }

    /**
     * Initializes the stream after accept and runs the connection rules.
     *
     * @return whether the connection is accepted
     */
    public static boolean start(ChannelHandlerContext ctx, EntryPoint entryPoint, Stream stream) {
        entryPoint.describe(ctx.channel(), stream.client());
        stream.open(entryPoint.listener());
        Tracer.install(stream.frontendConfig(), ctx.pipeline(), ctx.handler());
        TcpVerdict verdict = TcpRules.connection(stream);
        return switch (verdict) {
            case ACCEPT,
                    SWITCH_TO_HTTP,
                    SWITCH_TO_HTTP1,
                    SWITCH_TO_HTTP2,
                    MORE_INPUT,
                    PAUSE,
                    FAILED ->
                    accepted(stream);
            case EXPECT_PROXY -> {
                if (ctx.pipeline().get(ProxyHeaderReader.class) == null) {
                    ctx.pipeline().addFirst(new ProxyHeaderReader());
                }
                yield accepted(stream);
            }
            case EXPECT_NETSCALER -> {
                if (ctx.pipeline().get(NetScalerHeaderReader.class) == null) {
                    // Only a bind line can set the magic number; the default is 0, as in HAProxy.
                    ctx.pipeline().addFirst(new NetScalerHeaderReader(0));
                }
                yield accepted(stream);
            }
            case SILENT_DROP -> {
                SilentDrop.onClose(ctx.channel());
                yield rejected(stream);
            }
            case REJECT, CLOSE -> {
                // A reset avoids leaving a rejected client's socket in TIME_WAIT.
                Connections.resetOnClose(ctx.channel());
                yield rejected(stream);
            }
        };
    }

    private static boolean rejected(Stream stream) {
        stream.frontendRuntime().cancelSession();
        return false;
    }

    /** Counts the connection as a session. Rejected connections are never counted. */
    private static boolean accepted(Stream stream) {
        stream.countFrontend(Counter.SESSIONS);
        return true;
    }

    /**
     * Records the TLS details after the handshakes and runs the session rules.
     *
     * @return whether the connection is accepted
     */
    public static boolean complete(ChannelHandlerContext ctx, Stream stream) {
        TlsSessionFacts tls = TlsSessionFacts.of(ctx.channel());
        if (tls != null) {
            stream.client().tls(tls);
            stream.countFrontend(Counter.ofHandshake(tls));
            if (tls.cacheLookup()) {
                stream.countFrontend(Counter.TLS_CACHE_LOOKUPS);
                if (!tls.resumed()) {
                    stream.countFrontend(Counter.TLS_CACHE_MISSES);
                }
            }
            stream.timers().handshakeDone(stream.monotonicNs());
        }
        return switch (TcpRules.session(stream)) {
            case SILENT_DROP -> {
                SilentDrop.onClose(ctx.channel());
                yield false;
            }
            case REJECT, CLOSE -> false;
            case ACCEPT,
                    SWITCH_TO_HTTP,
                    SWITCH_TO_HTTP1,
                    SWITCH_TO_HTTP2,
                    MORE_INPUT,
                    PAUSE,
                    FAILED,
                    EXPECT_PROXY,
                    EXPECT_NETSCALER ->
                    true;
        };
    }

    /** Logs a failed handshake (manual 8.2.5). */
    public static void failed(
            ChannelHandlerContext ctx, EntryPoint entryPoint, Stream stream, Failure failure) {
        ProxyHeaderReader reader = ctx.pipeline().get(ProxyHeaderReader.class);
        boolean tls = ctx.pipeline().get(TlsGate.class) != null;
        boolean netScaler = ctx.pipeline().get(NetScalerHeaderReader.class) != null;
        if (reader == null && !tls && !netScaler) {
            return;
        }
        HandshakeError reported = reportedError(stream);
        if (reported == null && netScaler) {
            reported = NetScalerHeaderReader.errorAt(failure);
        }
        HandshakeError error =
                reported != null
                        ? reported
                        : reader != null ? inHeader(reader, failure) : inTls(failure);
        stream.client().error(error.code(), error.text());
        stream.client().tls(TlsSessionFacts.of(ctx.channel()));
        if (reader == null) {
            stream.countFrontend(Counter.TLS_FAILURES);
        }
        stream.metrics().status(0);
        stream.termination().end(Termination.Cause.PROXY, Termination.Phase.REQUEST);
        entryPoint.session().services().connectionFailed(stream, error.isNoData());
    }

    private static @Nullable HandshakeError reportedError(Stream stream) {
        for (HandshakeError error : HandshakeError.values()) {
            if (error.code() == stream.client().errorCode()) {
                return error;
            }
        }
        return null;
    }

    private static HandshakeError inHeader(ProxyHeaderReader reader, Failure failure) {
        return switch (failure) {
            case CLOSED ->
                    reader.hasStarted()
                            ? HandshakeError.PROXY_TRUNCATED
                            : HandshakeError.PROXY_EMPTY;
            case BROKEN -> HandshakeError.PROXY_ABORTED;
            case TIMEOUT -> HandshakeError.PROXY_TIMEOUT;
        };
    }

    private static HandshakeError inTls(Failure failure) {
        return switch (failure) {
            case CLOSED -> HandshakeError.TLS_EMPTY;
            case BROKEN -> HandshakeError.TLS_FAILED;
            case TIMEOUT -> HandshakeError.TLS_TIMEOUT;
        };
    }
}
