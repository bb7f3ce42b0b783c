package io.aplomb.balancer.transport;

import io.aplomb.linux.SplicePipe;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;

/**
 * Outbound message for the bytes in a pipe. Queuing it keeps them in order with copied bytes, and
 * ahead of a shutdown or close. Releasing it returns the pipe to the pool.
 */
final class PipedBytes extends DescriptorRegion {

    private final Pipes.Pool pool;
    private final SplicePipe pipe;
    private final int socket;

    /**
     * Creates the message.
     *
     * @param socket the descriptor of the destination channel
     */
    PipedBytes(Pipes.Pool pool, SplicePipe pipe, int socket) {
        super(pipe.bufferedBytes());
        this.pool = pool;
        this.pipe = pipe;
        this.socket = socket;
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
    public long transferred() {
        return count() - pipe.bufferedBytes();
    }
}
