package io.aplomb.cluster.watchdog;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A Unix socket that carries length-delimited protobuf messages. It has its own reading and writing
 * threads, so a peer that hangs never blocks a sender. Thread-safe.
 */
final class MessageChannel implements Closeable {

    /** Limit on unwritten messages. A peer that is running never falls this far behind. */
    private static final int CAPACITY = 10_000;

    private final SocketChannel socket;
    private final Deque<MessageLite> unwritten = new ArrayDeque<>();
    private @Nullable MessageLite latest;
    private boolean writing;
    private boolean closed;

    MessageChannel(SocketChannel socket) {
        this.socket = socket;
    }

    /**
     * Starts the threads.
     *
     * @param receiver receives each message on the reading thread
     * @param onEnd runs after the last message, once either side has closed the socket
     */
    <T> void start(ThreadFactory threads, Parser<T> parser, Consumer<T> receiver, Runnable onEnd) {
        threads.newThread(() -> read(parser, receiver, onEnd)).start();
        threads.newThread(this::write).start();
    }

    /** Queues a message. If the queue is full, closes the channel instead. */
    synchronized void send(MessageLite message) {
        if (unwritten.size() >= CAPACITY) {
            close();
        } else if (!closed) {
            unwritten.add(message);
            notifyAll();
        }
    }

    /** Queues a message, and discards the previous one of this method if it is still queued. */
    synchronized void sendLatest(MessageLite message) {
        unwritten.removeIf(queued -> queued == latest);
        latest = message;
        send(message);
    }

    /** Waits until the queued messages are written, or the timeout has passed. */
    synchronized void flush(long timeoutMs) throws InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (!closed && (writing || !unwritten.isEmpty()) && deadlineNs - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadlineNs - System.nanoTime());
        }
    }

    /** Returns whether all queued messages have been written to the socket. */
    synchronized boolean isFlushed() {
        return !writing && unwritten.isEmpty();
    }

    /** Returns whether the socket holds data that the reading thread has not fetched yet. */
    boolean hasUnreadInput() {
        try {
            return Channels.newInputStream(socket).available() > 0;
        } catch (IOException ended) {
            return false;
        }
    }

    private <T> void read(Parser<T> parser, Consumer<T> receiver, Runnable onEnd) {
        try {
            InputStream in = new BufferedInputStream(Channels.newInputStream(socket));
            for (T next = parser.parseDelimitedFrom(in);
                    next != null;
                    next = parser.parseDelimitedFrom(in)) {
                receiver.accept(next);
            }
        } catch (IOException ended) {
            // A broken connection is handled like a closed one.
        } finally {
            close();
            onEnd.run();
        }
    }

    private void write() {
        try {
            OutputStream out = new BufferedOutputStream(Channels.newOutputStream(socket));
            for (List<MessageLite> next = take(); !next.isEmpty(); next = take()) {
                for (MessageLite message : next) {
                    message.writeDelimitedTo(out);
                }
                out.flush();
            }
        } catch (IOException | InterruptedException ended) {
            // The reading thread closes the socket, after it has read the peer's last messages.
        }
    }

    /** Waits for queued messages. Returns none once the channel is closed. */
    private synchronized List<MessageLite> take() throws InterruptedException {
        writing = false;
        notifyAll();
        while (!closed && unwritten.isEmpty()) {
            wait();
        }
        writing = true;
        List<MessageLite> taken = List.copyOf(unwritten);
        unwritten.clear();
        return taken;
    }

    /** Closes the socket and discards the queued messages. */
    @Override
    public synchronized void close() {
        closed = true;
        unwritten.clear();
        notifyAll();
        try {
            socket.close();
        } catch (IOException ignored) {
            // The descriptor is released even if close(2) fails.
        }
    }
}
