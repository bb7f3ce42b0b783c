package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.upstream.mirror.RequestCopy;
import io.aplomb.http.BodyKind;
import io.aplomb.http.BodyReader;
import io.aplomb.http.Compliance;
import io.aplomb.http.Dialect;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Forwarder of a request body from client to server. While a retry is possible, it retains the sent
 * data, up to one buffer.
 */
final class RequestUpload implements SplicedBody.Source {

    private final int replayLimitBytes;
    private final BodyReader body = new BodyReader();
    private final List<ByteBuf> sent = new ArrayList<>();

    /** The whole payload, if it is buffered before it is sent. */
    private @Nullable Spool spool;

    /** Whether the spool has only the start of the payload. */
    private boolean partlySpooled;

    private int sentBytes;
    private boolean recording;
    private boolean refused;

    /** Whether the unread rest of the body is not forwarded. */
    private boolean abandoned;

    private long countedBytes;
    private long maxPayloadBytes;
    private List<RequestCopy> copies = List.of();

    RequestUpload(int replayLimitBytes) {
        this.replayLimitBytes = replayLimitBytes;
    }

    /**
     * Starts the body of a request and validates the part that arrived with the head.
     *
     * @return the status with which to reject the request before any rule runs, or 0 to accept it
     */
    int admit(HttpHead request, ByteBuf rest, Stream stream) {
        int refusal = MessageHeads.refusal(request, stream);
        if (refusal != 0) {
            return refusal;
        }
        start(Framing.ofRequest(request), request.contentLength(), MessageHeads.compliance(stream));
        if (request.majorVersion() == 1 && !hasValidStart(rest)) {
            start(BodyKind.NONE, 0, Compliance.STRICT);
            return ErrorKind.BAD_REQUEST.status();
        }
        return 0;
    }

    void start(BodyKind kind, long length, Compliance compliance) {
        body.start(kind, length, compliance);
        countedBytes = 0;
        maxPayloadBytes = 0;
        refused = false;
        abandoned = false;
        recording = true;
    }

    /**
     * Returns whether the buffered start of the body is well-formed. Call before forwarding any of
     * it.
     */
    boolean hasValidStart(@Nullable ByteBuf in) {
        return in == null || body.lookAhead(in);
    }

    /**
     * Sets the payload limit, 0 for none. Returns false if the declared length already exceeds it.
     */
    boolean limit(long maxBytes) {
        maxPayloadBytes = maxBytes;
        return !isTooLarge();
    }

    private boolean isTooLarge() {
        return !abandoned && maxPayloadBytes > 0 && body.knownPayloadBytes() > maxPayloadBytes;
    }

    /** Returns the reason why {@link #pump} failed. */
    ErrorKind failure() {
        return isTooLarge() ? ErrorKind.BODY_TOO_LARGE : ErrorKind.BAD_REQUEST_BODY;
    }

    /** Sets the request copies that also receive the body. Call before forwarding any of it. */
    void copyTo(List<RequestCopy> started) {
        copies = started;
        copy(Unpooled.EMPTY_BUFFER);
    }

    private void copy(ByteBuf piece) {
        for (int i = copies.size() - 1; i >= 0; i--) {
            if (!copies.get(i).add(piece)) {
                copies.remove(i).drop();
            } else if (isFinished()) {
                copies.remove(i).send();
            }
        }
    }

    private void dropCopies() {
        while (!copies.isEmpty()) {
            copies.removeLast().drop();
        }
    }

    /** Releases retained data when the exchange ends. */
    void end() {
        stopRecording();
        dropCopies();
        closeSpool();
    }

    /** Returns whether the body has been received and passed on. */
    boolean isFinished() {
        return isReceived() && (spool == null || spool.isRead());
    }

    boolean isReceived() {
        return body.isFinished() && !refused;
    }

    /** Returns whether part of the body has been taken from the client's input. */
    boolean hasStarted() {
        return body.countedBytes(Dialect.RFC, 1) > 0;
    }

    /**
     * Takes ownership of a queue that gets the whole payload, and that {@link #pump} then sends.
     */
    void sendFrom(Spool payload) {
        spool = payload;
        partlySpooled = false;
    }

    /** Makes {@link #pump} send the rest of the body as it arrives, after the queue. */
    void streamRest() {
        partlySpooled = true;
        stopRecording();
    }

    private void closeSpool() {
        if (spool != null) {
            spool.close();
            spool = null;
        }
    }

    private boolean pumpSpool(Spool payload, ClientConnection client, ServerConnection server) {
        boolean chunked = partlySpooled && body.kind() == BodyKind.CHUNKED;
        while (server.isWritable()) {
            ByteBuf piece = partlySpooled && payload.isRead() ? read(client) : payload.read();
            if (piece == null) {
                break;
            }
            if (chunked) {
                Chunks.write(piece, server::write);
            } else {
                copy(piece);
                server.write(piece);
            }
        }
        if (chunked && isFinished()) {
            server.write(Chunks.last(""));
        }
        if (partlySpooled && payload.isRead() && server.isWritable()) {
            client.resumeReading();
        }
        return !payload.isUnreadable() && !refused;
    }

    /** Returns whether the client stopped sending before the end of the body. */
    boolean isTruncated(ClientConnection client) {
        return client.inputEnded()
                && !body.isFinished()
                && !isTunnel()
                && client.bufferedBytes() < Math.max(1, body.remainingBytes());
    }

    boolean hasBody() {
        return body.kind() != BodyKind.NONE && !abandoned;
    }

    boolean isTunnel() {
        return body.kind() == BodyKind.TUNNEL;
    }

    /** Adds the body bytes consumed since the last call to the stream's metrics. */
    void count(Stream stream) {
        HttpHead head = stream.requestBuffer();
        long all = body.countedBytes(head.dialect(), head.majorVersion());
        stream.metrics().addFromClient(all - countedBytes);
        countedBytes = all;
    }

    /** Returns whether everything sent to the server can be sent again. */
    boolean isReplayable() {
        return recording;
    }

    /**
     * Returns the maximum memory that the request may hold while waiting for a server: its head,
     * the data retained for replay, and the input buffered until reading pauses.
     */
    long waitingBytes(HttpHead head) {
        long room = 2L * replayLimitBytes;
        long length = head.contentLength();
        return head.encodedBytes() + (!hasBody() ? 0 : length < 0 ? room : Math.min(length, room));
    }

    /** Releases the replay data once no retry is possible. */
    void stopRecording() {
        recording = false;
        if (!sent.isEmpty()) {
            sent.forEach(ByteBuf::release);
            sent.clear();
        }
        sentBytes = 0;
    }

    /** Resends the data already sent on an earlier connection. */
    void replay(ServerConnection server) {
        if (spool != null && spool.rewind()) {
            dropCopies();
        }
        for (ByteBuf piece : sent) {
            server.write(piece.retainedDuplicate());
        }
    }

    /**
     * Forwards buffered data while the server's channel is writable.
     *
     * @return false if the body is malformed or too large
     */
    boolean pump(ClientConnection client, ServerConnection server) {
        if (abandoned) {
            return true;
        }
        if (spool != null) {
            return pumpSpool(spool, client, server);
        }
        ByteBuf in = client.input();
        // A tunnel's last bytes must be queued before its output is shut down.
        boolean last = isTunnel() && client.inputEnded();
        while (in != null && in.isReadable() && !body.isFinished()) {
            if (!server.isWritable() && !last) {
                client.pauseReading();
                return true;
            }
            int count = body.scan(in);
            if (count == BodyReader.ERROR || isTooLarge()) {
                refused = true;
                return false;
            }
            if (count == 0) {
                break;
            }

            ByteBuf piece = in.readRetainedSlice(count);
            record(piece);
            copy(piece);
            server.write(piece);
        }
        client.releaseConsumedInput();
        if (client.input() == null) {
            // Reading may have paused before a server was connected, and a server channel that
            // never fills fires no writability event to resume it.
            client.resumeReading();
        }
        return true;
    }

    /**
     * Takes the next part of the payload from the client's input, without its framing.
     *
     * @return null if there is none yet, or if {@link #isRefused} has become true
     */
    @Nullable ByteBuf read(ClientConnection client) {
        ByteBuf in = client.input();
        int count = in == null || refused ? 0 : body.nextData(in);
        refused |= count == BodyReader.ERROR || isTooLarge();
        ByteBuf piece = in == null || count == 0 || refused ? null : in.readRetainedSlice(count);
        client.releaseConsumedInput();
        return piece;
    }

    /** Returns whether the body is malformed or too large. */
    boolean isRefused() {
        return refused;
    }

    /** Returns whether enough data remains to make splicing worthwhile. */
    boolean isBulk() {
        return body.opaqueBytes() > replayLimitBytes;
    }

    @Override
    public long opaqueBytes() {
        return recording || spool != null || !copies.isEmpty() ? 0 : body.opaqueBytes();
    }

    @Override
    public void skip(int bytes) {
        body.skip(bytes);
    }

    private void record(ByteBuf piece) {
        if (!recording) {
            return;
        }
        if (sentBytes + piece.readableBytes() > replayLimitBytes) {
            stopRecording();
            return;
        }
        sentBytes += piece.readableBytes();
        sent.add(piece.retainedDuplicate());
    }

    /**
     * Discards the buffered part of the body. If that was all of it, the connection stays reusable.
     */
    void discard(ClientConnection client) {
        closeSpool();
        if (refused) {
            // The end of such a body is unknown, so nothing after it is ever read.
            return;
        }
        ByteBuf in = client.input();
        if (in == null || body.isFinished() || isTunnel()) {
            return;
        }
        int count = body.scan(in);
        if (count > 0) {
            in.skipBytes(count);
            client.releaseConsumedInput();
        }
    }

    /** Makes this a request without a body. If more of it is to come, the connection must close. */
    void abandon(ClientConnection client, Stream stream) {
        discard(client);
        count(stream);
        end();
        if (isFinished()) {
            start(BodyKind.NONE, 0, Compliance.STRICT);
        } else {
            abandoned = true;
        }
    }

    /** Returns whether the body can go to another backend, and adjusts the original head to it. */
    boolean prepareReplay(HttpHead request) {
        if (spool != null) {
            Framing.declare(request, spool.size());
        }
        return recording;
    }
}
