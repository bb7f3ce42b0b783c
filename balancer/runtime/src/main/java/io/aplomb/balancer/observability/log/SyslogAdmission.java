package io.aplomb.balancer.observability.log;

import io.aplomb.balancer.model.Bind;
import io.aplomb.balancer.model.LogForward;
import io.aplomb.balancer.state.Gauge;
import io.aplomb.balancer.transport.Admission;
import io.aplomb.balancer.transport.Deadline;
import io.aplomb.balancer.transport.Listener;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.transport.PipelineErrors;
import io.aplomb.balancer.transport.TlsContexts;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Admission control for syslog connections to a {@code bind} line of a {@code log-forward} section.
 * Called on event loops.
 */
final class SyslogAdmission implements Admission {

    private static final Logger LOG = LoggerFactory.getLogger(SyslogAdmission.class);

    /** Retry interval at the connection limit; excess clients wait in the kernel's accept queue. */
    private static final long RETRY_INTERVAL_MS = 100;

    private final LogForward section;
    private final Bind bind;
    private final TlsContexts tls;
    private final Gauge senders;
    private final Consumer<String> messages;

    /**
     * Creates the admission control.
     *
     * @param senders the connection count across all bind lines of the section
     * @param messages receives each message and must not block
     */
    SyslogAdmission(
            LogForward section,
            Bind bind,
            TlsContexts tls,
            Gauge senders,
            Consumer<String> messages) {
        this.section = section;
        this.bind = bind;
        this.tls = tls;
        this.senders = senders;
        this.messages = messages;
    }

    @Override
    public long tryEnter() {
        return senders.tryIncrement(section.maxConn()) ? 0 : RETRY_INTERVAL_MS;
    }

    @Override
    public void accepted(Listener listener, Channel connection, Loop loop) {
        if (bind.tls() != null) {
            connection.pipeline().addLast(tls.acceptedOn(bind));
        }
        connection.pipeline().addLast(new Sender(loop));
        loop.adopt(connection);
    }

    /** Deadline that closes an idle connection. */
    private static final class IdleDeadline extends Deadline {
        private final ChannelHandlerContext ctx;

        IdleDeadline(ChannelHandlerContext ctx) {
            this.ctx = ctx;
        }

        @Override
        protected void expired(long nowMs) {
            ChannelFuture _ = ctx.close();
        }
    }

    /** Handler for one connection. */
    private final class Sender extends ChannelInboundHandlerAdapter {

        private final Loop loop;

        /** Holds one partial message plus the data of one read. */
        private final ByteBuf input = Unpooled.buffer(SyslogFrames.MAX_BYTES);

        private @Nullable IdleDeadline idleDeadline;

        Sender(Loop loop) {
            this.loop = loop;
        }

        @Override
        public void channelActive(ChannelHandlerContext ctx) {
            idleDeadline = new IdleDeadline(ctx);
            restartIdleTimeout();
        }

        private void restartIdleTimeout() {
            if (idleDeadline != null && section.clientTimeoutMs() > 0) {
                loop.armIn(idleDeadline, section.clientTimeoutMs());
            }
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object data) {
            ByteBuf bytes = (ByteBuf) data;
            input.discardReadBytes().writeBytes(bytes);
            bytes.release();
            restartIdleTimeout();
            try {
                String message = SyslogFrames.next(input);
                while (message != null) {
                    messages.accept(message);
                    message = SyslogFrames.next(input);
                }
            } catch (SyslogFrames.MalformedException malformed) {
                LOG.debug("{}: {}", section.name(), malformed.getMessage());
                ChannelFuture _ = ctx.close();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            if (idleDeadline != null) {
                loop.forget(idleDeadline);
            }
            input.release();
            senders.decrement();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            PipelineErrors.report(ctx, cause);
            ChannelFuture _ = ctx.close();
        }
    }
}
