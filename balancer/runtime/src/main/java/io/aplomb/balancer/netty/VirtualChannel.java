package io.aplomb.balancer.netty;

import io.netty.channel.AbstractChannel;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import java.net.SocketAddress;

/**
 * Channel for one of several exchanges multiplexed on a socket, which its handlers see as a
 * separate connection. Confined to the socket's event loop.
 */
public abstract class VirtualChannel extends AbstractChannel {
    private static final ChannelMetadata METADATA = new ChannelMetadata(false);

    private final ChannelConfig config =
            new DefaultChannelConfig(this) {
                @Override
                protected void autoReadCleared() {
                    pause(true);
                }
            };
    private boolean open = true;
    private boolean paused;

    /**
     * Creates the channel.
     *
     * @param socket its {@link #parent}
     */
    protected VirtualChannel(Channel socket) {
        super(socket, socket.id());
        config.setAllocator(socket.alloc());
        config.setWriteBufferWaterMark(socket.config().getWriteBufferWaterMark());
    }

    /**
     * Called when the handler pauses or resumes reading. Not called after the channel has closed.
     */
    protected abstract void onPauseChanged();

    /** Called once, when the channel closes. */
    protected abstract void onClosed();

    /** Returns whether the handler has paused reading. */
    protected final boolean isPaused() {
        return paused;
    }

    /** Retries the queued writes, without passing a flush through the pipeline. */
    protected final void flushQueued() {
        unsafe().flush();
    }

    private void pause(boolean newPaused) {
        if (open && paused != newPaused) {
            paused = newPaused;
            onPauseChanged();
        }
    }

    @Override
    protected final void doBeginRead() {
        pause(false);
    }

    @Override
    protected final void doClose() {
        if (open) {
            open = false;
            onClosed();
        }
    }

    @Override
    protected final void doDisconnect() {
        doClose();
    }

    @Override
    protected final void doBind(SocketAddress address) {
        throw new IllegalStateException("a virtual channel cannot be bound");
    }

    @Override
    protected final AbstractUnsafe newUnsafe() {
        return new AbstractUnsafe() {
            @Override
            public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
                promise.tryFailure(new IllegalStateException("already connected"));
            }
        };
    }

    @Override
    protected final boolean isCompatible(EventLoop loop) {
        return loop == parent().eventLoop();
    }

    @Override
    protected final SocketAddress localAddress0() {
        return parent().localAddress();
    }

    @Override
    protected final SocketAddress remoteAddress0() {
        return parent().remoteAddress();
    }

    @Override
    public final ChannelConfig config() {
        return config;
    }

    @Override
    public final boolean isOpen() {
        return open;
    }

    @Override
    public final boolean isActive() {
        return open;
    }

    @Override
    public final ChannelMetadata metadata() {
        return METADATA;
    }
}
