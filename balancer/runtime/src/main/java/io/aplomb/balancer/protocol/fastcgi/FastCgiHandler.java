package io.aplomb.balancer.protocol.fastcgi;

import io.aplomb.http.HeadLimits;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Channel handler that translates to and from FastCGI. The next handler writes {@link FastCgiRequest}s and bodies, and reads HTTP/1.1 responses. Confined to the connection's event loop. */
public final class FastCgiHandler extends ChannelDuplexHandler {

    private static final String CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n";
    private static final String LENGTH_REQUIRED =
            "HTTP/1.1 411 Length Required\r\ncontent-length: 0\r\nconnection: close\r\n\r\n";

    private final HeadLimits limits;

    private final Consumer<String> errors;
    private final RecordReader reader = new RecordReader();
    private @Nullable RequestRecords request;
    private @Nullable ResponseText response;

    /** Whether the application is still processing a request. */
    private boolean busy;

    /** Creates a handler. @param errors receives the lines of the application's standard error */
    public FastCgiHandler(HeadLimits limits, Consumer<String> errors) {
        this.limits = limits;

        this.errors = errors;
    }

    // ---- the request

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        RequestRecords records = request;
        if (message instanceof FastCgiRequest begun) {
            begin(ctx, begun);
        } else if (records == null) {
            // A connection preamble, such as a PROXY header, is not wrapped in records.
            ChannelFuture _ = ctx.write(message, promise);
            return;
        } else {
            ByteBuf bytes = (ByteBuf) message;
            boolean fits = records.pass(bytes);
            bytes.release();
            if (!fits) {
                busy = false;
                answer(ctx, LENGTH_REQUIRED);
            }
        }
        boolean _ = promise.trySuccess();
    }

    private void begin(ChannelHandlerContext ctx, FastCgiRequest begun) {
        if (request == null || response == null) {
            request = new RequestRecords(ctx.alloc(), bytes -> send(ctx, bytes));
            response = new ResponseText(ctx.alloc(), limits);
        }
        busy = true;
        boolean keeps = begun.keeps();
        if (ctx.channel() instanceof RequestChannel channel) {
            request.share(channel.number());
            keeps = false;
        }
        response.begin(begun.method(), keeps);
        request.begin(begun);
        if (begun.awaitsLeave()) {
            // FastCGI cannot ask the application whether it wants the body.
            answer(ctx, CONTINUE);
        }
    }

    private static void send(ChannelHandlerContext ctx, ByteBuf bytes) {
        ChannelFuture _ = ctx.write(bytes, ctx.voidPromise());
    }

    /** Responds on behalf of the application, after the next handler's current call has returned. */
    private void answer(ChannelHandlerContext ctx, String text) {
        ctx.executor()
                .execute(
                        () -> {
                            ctx.fireChannelRead(ByteBufUtil.writeAscii(ctx.alloc(), text));
                            ctx.fireChannelReadComplete();
                        });
    }

    // ---- the response

    /** Returns whether this handler, rather than the application, added the current response's length or chunked framing. */
    public boolean hasAddedFraming() {
        return response != null && response.hasAddedFraming();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf in = (ByteBuf) message;
        RequestRecords records = request;
        ResponseText answer = response;
        if (records == null || answer == null) {
            ctx.fireChannelRead(in);
            return;
        }
        boolean ended = false;
        boolean broken = false;
        Piece piece = reader.next(in, records.id());
        while (piece != null && !broken) {
            switch (piece) {
                case Piece.Output(ByteBuf data) -> answer.take(data);
                case Piece.OutputEnd() -> ended = true;
                case Piece.Errors(String text) -> text.lines().forEach(errors);
                case Piece.End(boolean accepted) -> {
                    busy = false;
                    ended = true;
                    broken = !accepted;
                }
                case Piece.Malformed() -> broken = true;
            }
            piece = broken ? null : reader.next(in, records.id());
        }
        in.release();
        if (broken) {
            ChannelFuture _ = ctx.close();
        } else {
            passOn(ctx, answer, ended);
        }
    }

    /** Forwards response data. This may end the exchange and start another on this connection. */
    private void passOn(ChannelHandlerContext ctx, ResponseText answer, boolean ended) {
        ByteBuf out = answer.next(ended);
        boolean over = answer.endsWithConnection();
        if (out != null) {
            ctx.fireChannelRead(out);
        }
        if (over) {
            // Closing would drop data queued for a slow client.
            ctx.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        }
    }

    @Override
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
        if (busy && request != null && response != null && !response.isDone()) {
            if (ctx.channel() instanceof RequestChannel channel) {
                channel.stopWaiting();
            }
            request.abort();
            ctx.flush();
        }
        busy = false;
        ChannelFuture _ = ctx.close(promise);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        if (request != null && response != null) {
            request.release();
            response.release();
        }
    }
}
