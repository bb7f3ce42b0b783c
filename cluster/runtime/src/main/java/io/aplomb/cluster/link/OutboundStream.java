package io.aplomb.cluster.link;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Queue of the messages to one node, split into chunks that are kept until the peer acknowledges
 * them. When the carrying connection changes, {@link #rewind} makes all unacknowledged chunks be
 * sent again. Does no I/O. Not thread-safe.
 */
final class OutboundStream {

    /** Per-message overhead, so that short messages also count against the limit. */
    private static final int OVERHEAD_BYTES = 64;

    private final Deque<LinkFrame.Chunk> waiting = new ArrayDeque<>();
    private final Deque<LinkFrame.Chunk> sent = new ArrayDeque<>();
    private long nextNumber;
    private long sentUpTo;
    private long heldBytes;

    /** Returns the size that a message counts for against the queue limit. */
    static int weight(byte[] message) {
        return message.length + OVERHEAD_BYTES;
    }

    /** Appends a message. */
    void offer(byte[] message) {
        heldBytes += weight(message);
        int from = 0;
        do {
            int length = Math.min(LinkFrame.Chunk.MAX_BYTES, message.length - from);
            boolean last = from + length == message.length;
            waiting.add(new LinkFrame.Chunk(nextNumber, last, message, from, length));
            nextNumber++;
            from += length;
        } while (from < message.length);
    }

    /** Returns the next chunk to send, or null if there is none. */
    LinkFrame.@Nullable Chunk take() {
        LinkFrame.Chunk next = waiting.poll();
        if (next != null) {
            sent.add(next);
            sentUpTo = Math.max(sentUpTo, next.number() + 1);
        }
        return next;
    }

    /** Returns whether there are chunks to send. */
    boolean isWaiting() {
        return !waiting.isEmpty();
    }

    /**
     * Discards the chunks before the given number, which the peer has acknowledged.
     *
     * @return the total weight of the messages that are now fully acknowledged
     * @throws LinkProtocolException if those chunks were never sent
     */
    long confirmed(long expected) throws LinkProtocolException {
        if (expected > sentUpTo) {
            throw new LinkProtocolException("acknowledgement of chunks that were not sent");
        }
        // Chunks that are queued for resending may have arrived over the previous connection after
        // all.
        long bytes = discardBefore(sent, expected) + discardBefore(waiting, expected);
        heldBytes -= bytes;
        return bytes;
    }

    private static long discardBefore(Deque<LinkFrame.Chunk> chunks, long expected) {
        long bytes = 0;
        while (!chunks.isEmpty() && chunks.element().number() < expected) {
            LinkFrame.Chunk chunk = chunks.remove();
            bytes += chunk.last() ? weight(chunk.bytes()) : 0;
        }
        return bytes;
    }

    /** Returns the total weight of the messages that are not fully acknowledged. */
    long heldBytes() {
        return heldBytes;
    }

    /** Queues all unacknowledged chunks to be sent again over another connection. */
    void rewind() {
        while (!sent.isEmpty()) {
            waiting.addFirst(sent.removeLast());
        }
    }

    /**
     * Resets the stream and discards all queued data.
     *
     * @return the number of messages discarded
     */
    int clear() {
        rewind();
        int lost = (int) waiting.stream().filter(LinkFrame.Chunk::last).count();
        waiting.clear();
        nextNumber = 0;
        sentUpTo = 0;
        heldBytes = 0;
        return lost;
    }
}
