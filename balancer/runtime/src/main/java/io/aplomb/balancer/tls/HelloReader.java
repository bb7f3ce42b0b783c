package io.aplomb.balancer.tls;

import io.aplomb.balancer.model.TlsTuning;
import io.aplomb.balancer.netty.HalfClose;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslClientHelloHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/**
 * Waits for the ClientHello, then replaces itself with the TLS handler of the requested site. One
 * instance per connection.
 */
final class HelloReader extends SslClientHelloHandler<ClientHello> {

    /** A record with the fatal alert {@code unrecognized_name} (RFC 6066 section 3). */
    private static final byte[] UNRECOGNIZED_NAME = {21, 3, 3, 0, 2, 2, 112};

    /** Enough bytes to recognize plain HTTP. */
    private static final int HEADER_BYTES = 5;

    private static final Pattern HTTP = Pattern.compile("GET |POST |HEAD |PUT ");

    private final ListenerCertificates sites;
    private final AlpnChallenges challenges;
    private final TlsSessionFacts facts = new TlsSessionFacts();
    private boolean refused;

    HelloReader(ListenerCertificates sites, AlpnChallenges challenges) {
        this.sites = sites;
        this.challenges = challenges;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        facts.attachTo(ctx.channel());
    }

    /**
     * Rejects plain text with OpenSSL's error and without creating an engine; no TLS record starts
     * with a letter.
     */
    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out)
            throws Exception {
        if (refused) {
            in.skipBytes(in.readableBytes());
        } else if (in.readableBytes() < HEADER_BYTES || in.getByte(in.readerIndex()) < ' ') {
            super.decode(ctx, in, out);
        } else {
            boolean http =
                    HTTP.matcher(in.readCharSequence(HEADER_BYTES, StandardCharsets.US_ASCII))
                            .lookingAt();
            refuse(
                    ctx,
                    ClientHello.UNREADABLE,
                    http ? OpenSslError.HTTP_REQUEST : OpenSslError.WRONG_VERSION_NUMBER);
        }
    }

    @Override
    protected Future<ClientHello> lookup(ChannelHandlerContext ctx, @Nullable ByteBuf message) {
        return ctx.executor()
                .newSucceededFuture(
                        message == null ? ClientHello.UNREADABLE : ClientHello.read(message));
    }

    @Override
    protected void onLookupComplete(ChannelHandlerContext ctx, Future<ClientHello> read) {

        ClientHello hello = read.getNow();
        Site challengeSite = challenges.siteFor(hello);
        Site site = challengeSite == null ? sites.choose(hello) : challengeSite;
        if (site == null) {
            ChannelFuture _ = ctx.writeAndFlush(Unpooled.wrappedBuffer(UNRECOGNIZED_NAME));
            refuse(ctx, hello, OpenSslError.CALLBACK_FAILED);
            return;
        }
        if (challengeSite != null) {
            ctx.pipeline().addAfter(ctx.name(), null, new AlpnChallenges.HandshakeOnly());
        }
        SslHandler handler = site.newHandler(ctx.alloc(), hello, facts);
        TlsTuning.SmallRecords small = site.tuning().smallRecords();
        if (small != null) {
            ctx.pipeline()
                    .addAfter(
                            ctx.name(),
                            null,
                            new RecordSizes(
                                    small,
                                    site.tuning().maxRecordBytes(),
                                    handler::setWrapDataSize));
        }
        // With TLS, a failed write raises no exception, so closing the channel must signal it.
        ctx.channel().config().setAutoClose(true);
        HalfClose.allow(ctx, handler);
        facts.accepted(handler, hello, site);
        ctx.pipeline().replace(this, null, handler);
    }

    private void refuse(ChannelHandlerContext ctx, ClientHello hello, OpenSslError reason) {
        refused = true;
        SSLException cause = new SSLHandshakeException(reason.name());
        facts.refused(hello, cause);

        ctx.fireUserEventTriggered(new SslHandshakeCompletionEvent(cause));
        ChannelFuture _ = ctx.close();
    }

    /** Discards writes, so that nothing, such as a timeout error page, is sent unencrypted. */
    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        ReferenceCountUtil.release(message);
        promise.trySuccess();
    }
}
