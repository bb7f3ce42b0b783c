package io.aplomb.balancer.transport;

import io.netty.channel.AbstractChannel;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import java.net.SocketAddress;

/**
 * One of several exchanges on a socket, which its handlers see as a connection of its own. On the
 * socket's loop.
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
     * @param socket becomes its {@link #parent}
     */
    protected VirtualChannel(Channel socket) {
        super(socket, socket.id());
        config.setAllocator(socket.alloc());
        config.setWriteBufferWaterMark(socket.config().getWriteBufferWaterMark());
    }

    /** Its handler has stopped reading, or goes on. Not after the close. */
    protected abstract void onPauseChanged();

    /** Called once. */
    protected abstract void onClosed();

    /** Whether its handler wants no input for now. */
    protected final boolean isPaused() {
        return paused;
    }

    private void pause(boolean wanted) {
        if (open && paused != wanted) {
            paused = wanted;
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
        throw new IllegalStateException("it has the address of its socket");
    }

    @Override
    protected final AbstractUnsafe newUnsafe() {
        return new AbstractUnsafe() {
            @Override
            public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
                promise.tryFailure(new IllegalStateException("connected already"));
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
