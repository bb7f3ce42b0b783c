package io.aplomb.console.live;

import io.aplomb.console.http.Gzip;
import io.aplomb.console.http.Reply.Sink;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32;

/**
 * One event stream client, with a bounded queue between the sampler, which never blocks, and the
 * connection. A client that falls behind is disconnected; its browser reconnects and receives a
 * full snapshot.
 */
final class Viewer {

    /** About half a minute of patches. */
    static final int MAX_WAITING = 32;

    private static final long HEARTBEAT_S = 15;

    /** An SSE comment, which keeps intermediate proxies from timing the stream out. */
    private static final byte[] HEARTBEAT = ":\n\n".getBytes(StandardCharsets.UTF_8);

    /** An event as text, and as it is sent. */
    @SuppressWarnings("ArrayRecordComponent") // Chunks are never compared.
    private record Chunk(byte[] plain, byte[] encoded) {}

    private final BlockingQueue<Chunk> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
    private final BooleanSupplier allowed;
    private final boolean gzip;
    private final Chunk heartbeat;
    private final CRC32 checksum = new CRC32();
    private long sentBytes;
    private volatile boolean closed;

    /** Whether a full snapshot has been queued. Guarded by the lock of {@link Viewers}. */
    private boolean hasSnapshot;

    /**
     * @param allowed whether the client is still authorized
     * @param gzip whether to compress the stream
     */
    Viewer(BooleanSupplier allowed, boolean gzip) {
        this.allowed = allowed;
        this.gzip = gzip;
        this.heartbeat = new Chunk(HEARTBEAT, gzip ? Gzip.compressChunk(HEARTBEAT) : HEARTBEAT);
    }

    boolean hasSnapshot() {
        return hasSnapshot;
    }

    void offerSnapshot(ServerSentEvent snapshot) {
        hasSnapshot = true;
        offer(snapshot);
    }

    /** Queues an event without blocking, and ends the stream if the queue is full. */
    void offer(ServerSentEvent event) {
        if (!waiting.offer(new Chunk(event.bytes(false), event.bytes(gzip)))) {
            closed = true;
        }
    }

    /** Ends the stream. */
    void end() {
        closed = true;
        waiting.offer(heartbeat); // Wake the connection's thread.
    }

    /**
     * Sends events until the client falls behind or loses its authorization.
     *
     * @throws IOException if the client disconnects
     */
    void serve(Sink sink) throws IOException, InterruptedException {
        if (gzip) {
            sink.send(Gzip.header());
        }
        send(heartbeat, sink);
        while (!closed) {
            Chunk event = waiting.poll(HEARTBEAT_S, TimeUnit.SECONDS);
            if (closed || !allowed.getAsBoolean()) {
                break;
            }
            send(event == null ? heartbeat : event, sink);
        }
        if (gzip) {
            sink.send(Gzip.trailer(checksum.getValue(), sentBytes));
        }
    }

    private void send(Chunk chunk, Sink sink) throws IOException {
        sink.send(chunk.encoded());
        checksum.update(chunk.plain());
        sentBytes += chunk.plain().length;
    }
}
