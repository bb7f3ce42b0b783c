package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.upstream.mirror.RequestCopy;
import io.aplomb.http.BodyKind;
import io.aplomb.http.BodyReader;
import io.aplomb.http.Compliance;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passes the body of a request from its client on to the server. While the request may have to be
 * sent once more, what was sent is kept, up to one buffer.
 */
final class RequestUpload implements SplicedBody.Source {

    private final int replayLimitBytes;
    private final BodyReader body = new BodyReader();
    private final List<ByteBuf> sent = new ArrayList<>();
    private int sentBytes;
    private boolean recording;
    private boolean refused;
    private long countedBytes;
    private long maxPayloadBytes;
    private List<RequestCopy> copies = List.of();

    RequestUpload(int replayLimitBytes) {
        this.replayLimitBytes = replayLimitBytes;
    }

    /**
     * Begins the body of a request, with what came of it with the head.
     *
     * @return the status by which the request is refused before any rule, 0 for none
     */
    int admit(HttpHead request, ByteBuf rest, Stream stream) {
        int refusal = MessageHeads.refusal(request, stream);
        if (refusal != 0) {
            return refusal;
        }
        begin(Framing.ofRequest(request), request.contentLength(), MessageHeads.compliance(stream));
        if (request.majorVersion() == 1 && !beginsWell(rest)) {
            begin(BodyKind.NONE, 0, Compliance.STRICT);
            return ErrorKind.BAD_REQUEST.status();
        }
        return 0;
    }

    void begin(BodyKind kind, long length, Compliance compliance) {
        body.begin(kind, length, compliance);
        countedBytes = 0;
        maxPayloadBytes = 0;
        refused = false;
        recording = true;
    }

    /** Whether what has come is well-formed; before any of it is passed on. */
    boolean beginsWell(@Nullable ByteBuf in) {
        return in == null || body.lookAhead(in);
    }

    /** Bounds the payload, with 0 not at all; false when it is announced to be longer. */
    boolean limit(long maxBytes) {
        maxPayloadBytes = maxBytes;
        return !isTooLarge();
    }

    private boolean isTooLarge() {
        return maxPayloadBytes > 0 && body.knownPayloadBytes() > maxPayloadBytes;
    }

    /** Why {@link #pump} gave up. */
    ErrorKind failure() {
        return isTooLarge() ? ErrorKind.BODY_TOO_LARGE : ErrorKind.BAD_REQUEST_BODY;
    }

    /** Before the first byte is passed on: who gets the body too. */
    void copyTo(List<RequestCopy> begun) {
        copies = begun;
        copy(Unpooled.EMPTY_BUFFER);
    }

    private void copy(ByteBuf piece) {
        for (int i = copies.size() - 1; i >= 0; i--) {
            if (!copies.get(i).add(piece)) {
                copies.remove(i).drop();
            } else if (body.isFinished()) {
                copies.remove(i).send();
            }
        }
    }

    private void dropCopies() {
        while (!copies.isEmpty()) {
            copies.removeLast().drop();
        }
    }

    /** The exchange is over. */
    void end() {
        stopRecording();
        dropCopies();
    }

    boolean isFinished() {
        return body.isFinished() && !refused;
    }

    /** Whether the body is known to lack its end: the client sends no more. */
    boolean isCut(ClientConnection client) {
        return client.inputEnded()
                && !body.isFinished()
                && !isTunnel()
                && client.bufferedBytes() < Math.max(1, body.remainingBytes());
    }

    boolean hasBody() {
        return body.kind() != BodyKind.NONE;
    }

    boolean isTunnel() {
        return body.kind() == BodyKind.TUNNEL;
    }

    /** Counts what was taken of the body since the last time. */
    void count(Stream stream) {
        HttpHead head = stream.requestBuffer();
        long all = body.countedBytes(head.dialect(), head.majorVersion());
        stream.figures().addFromClient(all - countedBytes);
        countedBytes = all;
    }

    /** Whether all that went to the server could be sent again. */
    boolean isReplayable() {
        return recording;
    }

    /**
     * Most memory the request may need while it waits for a server: its head, what was sent once
     * and is kept, and what comes until reading pauses.
     */
    long waitingBytes(HttpHead head) {
        long room = 2L * replayLimitBytes;
        long length = head.contentLength();
        return head.encodedBytes() + (!hasBody() ? 0 : length < 0 ? room : Math.min(length, room));
    }

    /** No retry will be needed any more. */
    void stopRecording() {
        recording = false;
        if (!sent.isEmpty()) {
            sent.forEach(ByteBuf::release);
            sent.clear();
        }
        sentBytes = 0;
    }

    /** Sends what an earlier connection got already. */
    void replay(ServerConnection server) {
        for (ByteBuf piece : sent) {
            server.write(piece.retainedDuplicate());
        }
    }

    /**
     * Passes on what has come, as long as the server takes it.
     *
     * @return false when the body is malformed or too large
     */
    boolean pump(ClientConnection client, ServerConnection server) {
        ByteBuf in = client.input();
        // The last bytes of a tunnel have to be queued before its end is.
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
            // Reading may have paused before there was a server, and a server that takes all at
            // once never tells that it takes more again.
            client.resumeReading();
        }
        return true;
    }

    /** Whether enough is to come for splicing to be worth it. */
    boolean isBulk() {
        return body.opaqueBytes() > replayLimitBytes;
    }

    @Override
    public long opaqueBytes() {
        return recording || !copies.isEmpty() ? 0 : body.opaqueBytes();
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
     * Throws away what has come of the body, so that the connection can be used on if that was all.
     */
    void discard(ClientConnection client) {
        if (refused) {
            // Nobody can tell where such a body ends: what follows it is never read.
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
}
