package io.aplomb.balancer.netty;

import io.netty.channel.ChannelHandlerContext;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Queue of one loop's pending flushes, which run after all events of a round have been handled. A
 * peer is then woken once for many responses instead of once for each, which would cost the sender
 * CPU time. A round with a single event is not delayed.
 *
 * <p>Confined to one event loop.
 */
public final class FlushQueue {

    private final Deque<Output> outputs = new ArrayDeque<>();
    private final Deque<ChannelHandlerContext> contexts = new ArrayDeque<>();

    /**
     * Flushes the context at the end of this round, or immediately if its channel is not writable.
     */
    public void add(ChannelHandlerContext context) {
        if (context.channel().isWritable()) {
            contexts.add(context);
        } else {
            context.flush();
        }
    }

    /** Sends the output's held buffer at the end of this round. */
    void add(Output output) {
        outputs.add(output);
    }

    /** Runs all pending flushes, including those that they trigger. */
    public void sendAll() {
        while (!outputs.isEmpty() || !contexts.isEmpty()) {
            if (outputs.isEmpty()) {
                contexts.remove().flush();
            } else {
                outputs.remove().send();
            }
        }
    }
}
