package io.aplomb.balancer.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.DefaultMaxMessagesRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;

/**
 * Read buffer sizing policy. It starts at {@code tune.bufsize} and grows up to four times that
 * while reads fill the buffer, which saves system calls for a long body on a fast link.
 */
public final class ReadBufferSizePolicy extends DefaultMaxMessagesRecvByteBufAllocator {

    private static final int MAX_GROWTH = 4;

    /** Number of reads from one connection before yielding to the loop's other connections. */
    private static final int READS_PER_TURN = 4;

    private final int bufferBytes;

    public ReadBufferSizePolicy(int bufferBytes) {
        super(READS_PER_TURN);
        this.bufferBytes = bufferBytes;
    }

    int bufferBytes() {
        return bufferBytes;
    }

    @Override
    public RecvByteBufAllocator.ExtendedHandle newHandle() {
        return new Growing();
    }

    private final class Growing extends MaxMessageHandle {
        private int nextBytes = bufferBytes;

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            return SpareBuffers.current().forRead(allocator, nextBytes);
        }

        @Override
        public int guess() {
            return nextBytes;
        }

        @Override
        public void lastBytesRead(int bytes) {
            super.lastBytesRead(bytes);
            if (bytes == attemptedBytesRead()) {
                nextBytes = Math.min(nextBytes * 2, bufferBytes * MAX_GROWTH);
            } else {
                nextBytes = bufferBytes;
            }
        }
    }
}
