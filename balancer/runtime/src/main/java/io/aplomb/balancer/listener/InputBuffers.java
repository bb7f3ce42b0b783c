package io.aplomb.balancer.listener;

import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * Accumulation of a connection's unprocessed input in a single buffer, which is null while there is
 * none.
 */
public final class InputBuffers {

    private InputBuffers() {}

    /**
     * Appends bytes to the pending input and takes ownership of them.
     *
     * @param waiting the pending input, or null
     */
    public static ByteBuf append(@Nullable ByteBuf waiting, ByteBuf added) {
        if (waiting == null) {
            return added;
        }
        if (!waiting.isReadable()) {
            waiting.release();
            return added;
        }
        int count = added.readableBytes();
        if (waiting.refCnt() == 1 && waiting.maxFastWritableBytes() >= count) {
            waiting.writeBytes(added);
            added.release();
            return waiting;
        }
        ByteBuf joined = added.alloc().ioBuffer(waiting.readableBytes() + count);
        joined.writeBytes(waiting).writeBytes(added);
        waiting.release();
        added.release();
        return joined;
    }
}
