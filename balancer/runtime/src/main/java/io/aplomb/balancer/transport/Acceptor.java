package io.aplomb.balancer.transport;

import io.aplomb.balancer.model.ListenOptions;
import io.aplomb.linux.Descriptors;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.unix.UnixChannel;
import io.netty.util.UncheckedBooleanSupplier;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One listening socket on its loop, paused at first. Accepts only while the admission has places,
 * so that what is too much waits in the kernel's queue as HAProxy lets it.
 *
 * <p>A place is taken after {@code accept()}, and another loop may have taken the last one
 * meanwhile: then the connection waits here, the only one, until there is a place.
 */
final class Acceptor extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(Acceptor.class);

    /** How long accepting rests when the process has no descriptor left. */
    private static final long EXHAUSTED_PAUSE_MS = 100;

    /** Connections accepted in one go before other work of the loop gets its turn. */
    private static final int ACCEPTS_PER_TURN = 16;

    private final Listener listener;
    private final ServerChannel channel;
    private final Loop home;
    private final List<Loop> usualTargets;
    private final GatedAccepts accepts = new GatedAccepts();
    private List<Loop> targets;
    private @Nullable Admission followed;
    private int nextTarget;
    private final Deque<Channel> waiting = new ArrayDeque<>();
    private boolean paused = true;
    private volatile boolean listening = true;
    private final Deadline retry =
            new Deadline() {
                @Override
                protected void expired(long nowMs) {
                    proceed();
                }
            };

    /**
     * @param targets the loops that get the accepted connections in turn
     */
    Acceptor(Listener listener, ServerChannel channel, Loop home, List<Loop> targets) {
        this.listener = listener;
        this.channel = channel;
        this.home = home;
        this.targets = targets;
        this.usualTargets = targets;
        channel.config().setRecvByteBufAllocator(accepts);
        channel.config().setAutoRead(false);
    }

    ServerChannel channel() {
        return channel;
    }

    void resume() {
        home.execute(this::proceed);
    }

    void pause() {
        home.execute(
                () -> {
                    paused = true;
                    channel.config().setAutoRead(false);
                });
    }

    /** After a {@link #pause}: clients are refused. From any thread but a loop's. */
    void stopListening() throws IOException {
        if (!listening) {
            return;
        }
        // Left with the loop, it would report its hang-up without end.
        channel.deregister().syncUninterruptibly();
        listening = false;
        Descriptors.stopListening(Addresses.descriptorOf(channel));
    }

    /** Undoes {@link #stopListening}, if that was done. From any thread but a loop's. */
    void listen(int backlog) throws IOException {
        if (!listening) {
            Descriptors.listen(Addresses.descriptorOf(channel), backlog);
            home.executor().register(channel).syncUninterruptibly();
            listening = true;
        }
    }

    void unpause() {
        home.execute(
                () -> {
                    paused = false;
                    follow();
                    proceed();
                });
    }

    /** Takes up what a reload may change of a socket that stays. */
    private void follow() {
        Admission admission = listener.admission();
        if (admission.equals(followed)) {
            return;
        }
        followed = admission;
        ListenOptions options = admission.options();
        accepts.maxMessagesPerRead(
                options.maxAccept() > 0 ? options.maxAccept() : ACCEPTS_PER_TURN);
        List<Loop> allowed = listener.loops(options.threads());
        List<Loop> usual = options.multiQueue() ? listener.loops() : usualTargets;
        targets = allowed.isEmpty() || allowed.containsAll(usual) ? usual : allowed;
        nextTarget = 0;
        if (channel instanceof EpollServerSocketChannel && channel.isOpen()) {
            // Accepted sockets inherit it.
            channel.config().setOption(TcpSockets.TCP_QUICKACK, admission.delaysFirstAck() ? 0 : 1);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        Channel connection = (Channel) message;
        if (!waiting.isEmpty() || !enter()) {
            waiting.add(connection);
            return;
        }
        handOver(connection);
    }

    private boolean enter() {
        long waitMs = listener.admission().tryEnter();
        if (waitMs == 0) {
            return true;
        }
        channel.config().setAutoRead(false);
        if (waitMs > 0) {
            home.armIn(retry, waitMs);
        }
        return false;
    }

    private void handOver(Channel connection) {
        follow();
        Loop target = targets.get(nextTarget);
        nextTarget = nextTarget + 1 == targets.size() ? 0 : nextTarget + 1;
        listener.admission().accepted(listener, connection, target);
    }

    private void proceed() {
        while (!waiting.isEmpty()) {
            if (!enter()) {
                return;
            }
            handOver(waiting.poll());
        }
        if (!paused && channel.isOpen()) {
            channel.config().setAutoRead(true);
        }
    }

    /** Sockets that Netty did not bind never were active, so their end is told by this alone. */
    @Override
    public void channelUnregistered(ChannelHandlerContext ctx) {
        home.forget(retry);
        waiting.forEach(connection -> connection.unsafe().closeForcibly());
        waiting.clear();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException) {
            LOG.warn("accept on {}: {}", Addresses.text(channel), cause.getMessage());
            channel.config().setAutoRead(false);
            home.armIn(retry, EXHAUSTED_PAUSE_MS);
        } else {
            LOG.error("accept on {}", Addresses.text(channel), cause);
        }
    }

    /**
     * Goes on with a turn of accepts until the kernel has no more, or the admission is found full.
     * Netty's own judgement is by bytes, and would end each turn after one connection: the last of
     * a burst would wait for as many rounds of a busy loop as there are before it.
     *
     * <p>NIO stays at one: it accepts a whole turn before the admission hears of the first.
     */
    private final class GatedAccepts extends DefaultMaxMessagesRecvByteBufAllocator {

        GatedAccepts() {
            super(ACCEPTS_PER_TURN);
        }

        @Override
        public RecvByteBufAllocator.ExtendedHandle newHandle() {
            return new MaxMessageHandle() {
                private int accepted;

                @Override
                public void reset(ChannelConfig config) {
                    accepted = 0;
                }

                @Override
                public int guess() {
                    return 128;
                }

                @Override
                public boolean continueReading() {
                    return channel instanceof UnixChannel
                            && channel.config().isAutoRead()
                            && ++accepted < maxMessagesPerRead();
                }

                @Override
                public boolean continueReading(UncheckedBooleanSupplier maybeMoreData) {
                    return continueReading();
                }
            };
        }
    }
}
