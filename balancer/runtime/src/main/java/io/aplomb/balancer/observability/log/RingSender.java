package io.aplomb.balancer.observability.log;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.aplomb.balancer.model.LogRing;
import io.aplomb.balancer.model.TlsClient;
import io.aplomb.balancer.tls.CheckTls;
import io.aplomb.balancer.upstream.ProxyProtocol;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Sends the lines of a ring to one receiver on a dedicated thread. The ring buffers them while the
 * receiver is unreachable; a batch whose transmission failed is sent again.
 */
final class RingSender implements AutoCloseable {

    private static final long POLL_MS = 200;
    private static final long RETRY_MS = 1_000;
    private static final long DRAIN_MS = 1_000;

    private final LogRing.Receiver receiver;
    private final RingBuffer buffer;
    private final StreamLink link;
    private final Thread thread;
    private volatile long next;
    private final AtomicLong missed = new AtomicLong();
    private volatile boolean closing;

    RingSender(
            LogRing ring,
            LogRing.Receiver receiver,
            RingBuffer buffer,
            long from,
            Rings.Contexts contexts) {
        this.receiver = receiver;
        this.buffer = buffer;
        this.next = from;
        this.link =
                new StreamLink(
                        new StreamLink.Route(
                                receiver.endpoint(),
                                receiver.source(),
                                ProxyProtocol.withoutClient(receiver.sendProxy())),
                        ring.connectTimeoutMs(),
                        ring.sendTimeoutMs(),
                        layer(receiver, contexts));
        this.thread =
                Thread.ofPlatform()
                        .daemon()
                        .name("ring-" + ring.name() + "-" + receiver.name())
                        .unstarted(this::run);
    }

    private static StreamLink.@Nullable TlsLayer layer(
            LogRing.Receiver receiver, Rings.Contexts contexts) {
        TlsClient settings = receiver.tls();
        if (settings == null) {
            return null;
        }
        return socket -> {
            CheckTls tls = contexts.of(settings);
            if (tls == null) {
                throw new IOException("the certificates for " + receiver.name() + " are gone");
            }
            return tls.over(
                    socket, socket.getInetAddress().getHostAddress(), receiver.serverName());
        };
    }

    void start() {
        thread.start();
    }

    boolean isFor(String name) {
        return receiver.name().equals(name);
    }

    /** Returns the sequence number of the next line to send, which is final after closing. */
    long position() {
        return next;
    }

    /** Returns the number of lines evicted before they could be sent. */
    long missed() {
        return missed.get();
    }

    private void run() {
        try (link) {
            connect();
            while (true) {
                RingBuffer.Lines lines = buffer.from(next);
                if (!lines.lines().isEmpty()) {
                    send(lines);
                } else if (closing) {
                    return;
                } else {
                    buffer.await(next, POLL_MS);
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Connects before the first line, as HAProxy does, so that the receiver sees the sender
     * immediately.
     */
    private void connect() {
        try {
            link.send(new byte[0]);
        } catch (IOException unreachable) {
            // Sending the first line retries the connection.
        }
    }

    private void send(RingBuffer.Lines lines) throws InterruptedException {
        try {
            link.send(framed(lines.lines()));
            missed.addAndGet(lines.missed());
            next = lines.next();
        } catch (IOException unreachable) {
            Thread.sleep(RETRY_MS);
        }
    }

    private byte[] framed(List<byte[]> lines) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte[] line : lines) {
            if (receiver.lengthPrefixed()) {
                out.writeBytes((line.length + " ").getBytes(US_ASCII));
            }
            out.writeBytes(line);
            if (!receiver.lengthPrefixed()) {
                out.write('\n');
            }
        }
        return out.toByteArray();
    }

    /** Sends the pending lines, waiting up to a second, and stops the thread. */
    @Override
    public void close() {
        closing = true;
        try {
            thread.join(DRAIN_MS);
            if (thread.isAlive()) {
                thread.interrupt();
                thread.join(DRAIN_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
