package io.aplomb.balancer.transport;

import io.aplomb.linux.SplicePipe;
import io.netty.channel.FileRegion;
import io.netty.util.AbstractReferenceCounted;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;

/**
 * Outbound message for the bytes in a pipe. Queuing it keeps them in order with copied bytes, and
 * ahead of a shutdown or close. Releasing it returns the pipe to the pool.
 */
final class PipedBytes extends AbstractReferenceCounted implements FileRegion {

    private final Pipes.Pool pool;
    private final SplicePipe pipe;
    private final int socket;
    private final long countBytes;

    /**
     * Creates the message.
     *
     * @param socket the descriptor of the destination channel
     */
    PipedBytes(Pipes.Pool pool, SplicePipe pipe, int socket) {
        this.pool = pool;
        this.pipe = pipe;
        this.socket = socket;
        this.countBytes = pipe.bufferedBytes();
    }

    @Override
    public long transferTo(WritableByteChannel unused, long position) throws IOException {
        int sent = pipe.drain(socket);
        pool.count(sent);
        return sent;
    }

    @Override
    protected void deallocate() {
        pool.release(pipe);
    }

    @Override
    public long position() {
        return 0;
    }

    @Override
    public long count() {
        return countBytes;
    }

    @Override
    public long transferred() {
        return countBytes - pipe.bufferedBytes();
    }

    @Override
    @SuppressWarnings("deprecation") // Netty's old spelling, which is still abstract
    public long transfered() {
        return transferred();
    }

    @Override
    public FileRegion retain() {
        return retain(1);
    }

    @Override
    public FileRegion retain(int increment) {
        super.retain(increment);
        return this;
    }

    @Override
    public FileRegion touch() {
        return this;
    }

    @Override
    public FileRegion touch(Object hint) {
        return this;
    }
}
