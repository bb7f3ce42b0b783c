package io.aplomb.balancer.upstream.mirror;

import io.aplomb.balancer.listener.InputBuffers;
import io.aplomb.balancer.listener.SessionContext;
import io.aplomb.balancer.protocol.http2.Http2ServerPool;
import io.aplomb.balancer.protocol.http2.StreamRequest;
import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.state.ServerRequest;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.balancer.transport.Deadline;
import io.aplomb.balancer.transport.PipelineErrors;
import io.aplomb.balancer.upstream.BalancingKey;
import io.aplomb.balancer.upstream.Dialer;
import io.aplomb.balancer.upstream.Dispatch;
import io.aplomb.balancer.upstream.ServerHandler;
import io.aplomb.base.Check;
import io.aplomb.http.BodyReader;
import io.aplomb.http.Compliance;
import io.aplomb.http.Framing;
import io.aplomb.http.HeadParser;
import io.aplomb.http.HttpHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;

/**
 * Sends one mirrored request to a server of the target backend and discards the response. Confined
 * to one event loop.
 */
final class MirrorDelivery implements Dispatch.Owner {
    /**
     * Used if the backend has no {@code timeout server}, since there is no client to end the wait.
     */
    private static final long DEFAULT_TIMEOUT_MS = 60_000;

    private final SessionContext session;
    private final BackendRuntime target;
    private final Stream stream;
    private final HttpHead request;
    private final byte[] body;
    private final Dispatch dispatch;
    private final Deadline deadline =
            new Deadline() {
                @Override
                protected void expired(long nowMs) {
                    fail(ErrorKind.RESPONSE_TIMEOUT);
                }
            };
    private @Nullable Connection connection;

    MirrorDelivery(SessionContext session, BackendRuntime target, Stream stream, byte[] body) {
        this.session = session;
        this.target = target;
        this.stream = stream;
        this.request = Check.present(stream.requestHead(), "head of a copy");
        this.body = body;
        this.dispatch =
                new Dispatch(
                        session.loop(),
                        stream,
                        session.newServerRequest(),
                        session.services(),
                        this);
    }

    void start() {
        target.sessions().increment();
        stream.countBackend(Counter.SESSIONS);
        stream.countBackend(Counter.REQUESTS);
        long timeoutMs = target.config().timeouts().serverMs();
        session.loop().armIn(deadline, timeoutMs > 0 ? timeoutMs : DEFAULT_TIMEOUT_MS);
        dispatch.start(target);
    }

    @Override
    public void dial(ServerRuntime server) {
        Connection fresh = new Connection();
        connection = fresh;
        if (Http2ServerPool.mayServe(server, stream)) {
            Http2ServerPool.of(session)
                    .open(
                            server,
                            new Http2ServerPool.Claim(
                                    Dialer.sharingKey(server, stream), null, true),
                            stream,
                            session,
                            fresh);
        } else {
            session.dialer().open(server, stream, fresh);
        }
    }

    @Override
    public void abandonDial() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }

    @Override
    public void unreachable(ErrorKind failure) {
        fail(failure);
    }

    @Override
    public long waitingBytes() {
        return (long) request.encodedBytes() + body.length;
    }

    @Override
    public void fillKey(BackendRuntime backend, ServerRequest wish) {
        BalancingKey.fill(backend.part().balance(), stream, wish);
    }

    private void fail(ErrorKind failure) {
        dispatch.noResponse();
        failure.record(stream);
        end();
    }

    private void end() {
        abandonDial();
        session.loop().forget(deadline);
        dispatch.close();
        stream.recordTimes();
        stream.close();
        target.sessions().decrement();
        target.safeguards().copies().decrement();
    }

    /** One connection attempt, which reports no events after it is closed. */
    private final class Connection extends ServerHandler {
        private final HeadParser parser =
                HeadParser.ofResponses(session.headLimits(), Compliance.RELAXED);
        private final HttpHead response = new HttpHead(session.headLimits());
        private final BodyReader responseBody = new BodyReader();
        private @Nullable Channel channel;
        private @Nullable ByteBuf input;
        private boolean sent;
        private boolean headReceived;
        private boolean closed;

        @Override
        public void handlerAdded(ChannelHandlerContext ctx) {
            channel = ctx.channel();
        }

        @Override
        public boolean isWanted() {
            return !closed;
        }

        @Override
        public void established() {
            Channel open = Check.present(channel, "channel to a mirror");
            if (closed) {
                ChannelFuture _ = open.close();
                return;
            }
            sent = true;
            dispatch.connected();
            if (open.parent() == null) {
                ByteBuf head = open.alloc().ioBuffer(request.encodedBytes());
                request.encodeTo(head);
                ChannelFuture _ = open.write(head);
            } else {
                ChannelFuture _ =
                        open.write(
                                new StreamRequest(
                                        request,
                                        Framing.ofRequest(request),
                                        request.contentLength()));
            }
            ChannelFuture _ = open.writeAndFlush(Unpooled.wrappedBuffer(body));
        }

        @Override
        public void failed(Throwable cause) {
            if (!closed) {
                close();
                dispatch.connectFailed(ErrorKind.CONNECT_FAILED);
            }
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            if (closed) {
                ReferenceCountUtil.release(message);
                return;
            }
            ByteBuf in = InputBuffers.append(input, (ByteBuf) message);
            input = in;
            while (!headReceived) {
                switch (parser.parse(in, response)) {
                    case NEED_MORE -> {
                        return;
                    }
                    case ERROR -> {
                        fail(ErrorKind.BAD_RESPONSE);
                        return;
                    }
                    case COMPLETE -> headComplete();
                }
            }
            int count = responseBody.scan(in);
            if (count == BodyReader.ERROR) {
                fail(ErrorKind.BAD_RESPONSE_BODY);
            } else if (responseBody.isFinished()) {
                end();
            } else {
                in.skipBytes(count);
            }
        }

        private void headComplete() {
            if (response.status() < 200) {
                return;
            }
            headReceived = true;
            dispatch.responseReceived(response);
            stream.timers().responseDone(session.loop().nowNs());
            stream.countServer(Counter.REQUESTS);
            stream.countServer(Counter.ofStatus(response.status()));
            stream.countBackend(Counter.ofStatus(response.status()));
            responseBody.start(
                    Framing.ofResponse(response, request.methodToken()),
                    response.contentLength(),
                    Compliance.RELAXED);
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                ended();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            ended();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            PipelineErrors.report(ctx, cause);
            ended();
        }

        private void ended() {
            if (closed || !sent) {
                return;
            }
            if (headReceived && responseBody.isCompleteAtClose()) {
                end();
            } else {
                fail(ErrorKind.EMPTY_RESPONSE);
            }
        }

        void close() {
            closed = true;
            if (input != null) {
                input.release();
                input = null;
            }
            if (channel != null) {
                ChannelFuture _ = channel.close();
            }
        }
    }
}
