package io.aplomb.balancer.transport;

import io.netty.channel.ChannelHandlerContext;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * What one loop has written and not sent yet. It is sent when all events of a round are dealt with:
 * a peer that the first of many answers wakes finds the others too, where it would otherwise be
 * woken for each, at the expense of who sends. A round with one event sends as soon as before.
 *
 * <p>For the loop's own thread.
 */
final class FlushQueue {

    private final Deque<Output> outputs = new ArrayDeque<>();
    private final Deque<ChannelHandlerContext> contexts = new ArrayDeque<>();

    /** Sends what was written there at the end of this round, or now when that is much. */
    void add(ChannelHandlerContext context) {
        if (context.channel().isWritable()) {
            contexts.add(context);
        } else {
            context.flush();
        }
    }

    /** Sends what an output holds at the end of this round. */
    void add(Output output) {
        outputs.add(output);
    }

    /** Sends all that waits, and what that makes others write. */
    void sendAll() {
        while (!outputs.isEmpty() || !contexts.isEmpty()) {
            if (outputs.isEmpty()) {
                contexts.remove().flush();
            } else {
                outputs.remove().send();
            }
        }
    }
}
