package io.aplomb.balancer.protocol.http2;

import io.aplomb.base.Check;
import io.aplomb.http.BodyKind;
import io.aplomb.http.BodyReader;
import io.aplomb.http.Compliance;
import io.netty.buffer.ByteBuf;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.util.ReferenceCountUtil;
import org.jspecify.annotations.Nullable;

/**
 * One stream (RFC 9113 section 5.1). Towards its connection it speaks frames, towards its channel
 * the bytes of one HTTP/1.1 exchange. It is closed when both directions have ended or either side
 * resets it; its channel may still have bytes to read then.
 */
abstract sealed class FramedStream permits ClientStream, ServerStream {

    private final Multiplexer connection;
    private final StreamChannel channel;
    private final IncomingText incoming;
    private final BodyReader outgoing = new BodyReader();

    /** 0 while it is idle. */
    private int id;

    private long sendWindowBytes;
    private long uncreditedBytes;

    /** Payload that {@link #outgoing} has found and that had no room yet. */
    private int unsentBytes;

    private boolean headSent;
    private boolean endSent;
    private boolean closed;
    private boolean aborted;
    private boolean unprocessed;
    private boolean endedWithHead;

    /** The handler is to be told, after the last bytes, that no more come. */
    private boolean owesShutdown;

    /** The stream whose message this one sends on, and the one that sends this one's on. */
    private @Nullable FramedStream source;

    private @Nullable FramedStream sink;

    FramedStream(Multiplexer connection, StreamChannel channel) {
        this.connection = connection;
        this.channel = channel;
        this.incoming = new IncomingText(channel.alloc());
    }

    // ---- where the two ends differ

    /** Adds a head to the {@link #incoming} text; false if it is malformed. */
    abstract boolean readHead(FieldBlock fields, boolean end);

    /** Sends what the handler wrote; false if it has to be offered again. */
    abstract boolean send(Object message);

    /** Whether the handler may see the incoming text now. */
    boolean mayDeliver() {
        return true;
    }

    /**
     * Whether its message is whole in the form of HTTP/1.1, and END_STREAM is worth waiting for.
     */
    boolean isEndDue() {
        return !closed && incoming.lacksOnlyEnd();
    }

    /** Whether our direction stays open though the message is whole. */
    boolean holdsEnd() {
        return false;
    }

    /** Tells the handler that the stream has ended before its time. */
    abstract void onAborted();

    /** The handler has closed the channel of an open stream: tells the peer. */
    abstract void onAbandoned();

    // ---- state

    final void open(int streamId) {
        id = streamId;
        sendWindowBytes = connection.initialSendWindowBytes();
        connection.add(this);
    }

    final int id() {
        return id;
    }

    final StreamChannel channel() {
        return channel;
    }

    final IncomingText incoming() {
        return incoming;
    }

    final boolean isHeadSent() {
        return headSent;
    }

    final boolean isEndSent() {
        return endSent;
    }

    final boolean isClosed() {
        return closed;
    }

    /** See {@link StreamChannel#relay}. */
    final void relayFrom(FramedStream other) {
        source = other;
        other.sink = this;
    }

    final @Nullable FramedStream source() {
        return source;
    }

    /** Whether what it sends came as one HEADERS frame. */
    final boolean relaysHeadOnly() {
        return source != null && source.endedWithHead;
    }

    void close() {
        closed = true;
        connection.remove(this);
    }

    private void closeIfEnded() {
        if (endSent && incoming.isEnded() && !closed) {
            close();
        }
    }

    /** A stream error of the peer's: section 5.4.2. */
    void fail(Http2Error error) {
        if (!closed) {
            connection.glitch();
            reset(error);
        }
    }

    final void reset(Http2Error error) {
        if (!closed) {
            connection.sendReset(id, error);
            abort();
        }
    }

    /**
     * @param refused whether the peer says that it has not acted on it: section 8.7
     */
    final void abort(boolean refused) {
        unprocessed = refused;
        abort();
    }

    final boolean isUnprocessed() {
        return unprocessed;
    }

    /** It is reset, or its connection is gone. */
    final void abort() {
        if (!closed) {
            aborted = true;
            close();
            if (channel.isOpen()) {
                onAborted();
            }
        }
    }

    final void channelClosed() {
        ReferenceCountUtil.release(incoming.take());
        if (id != 0 && !closed) {
            onAbandoned();
        }
    }

    // ---- input

    void onHeaders(FieldBlock fields, boolean end) throws Http2Exception {
        if (incoming.isEnded() || (incoming.hasHead() && !end)) {
            throw new Http2Exception(Http2Error.PROTOCOL_ERROR, "HEADERS out of place");
        }
        if (incoming.hasHead()) {
            String trailers = fields.asTrailers();
            received(trailers != null && incoming.end(trailers));
        } else {
            endedWithHead = end;
            received(readHead(fields, end) && (!end || incoming.end("")));
        }
    }

    final void onData(ByteBuf data, int paddedBytes, boolean end) {
        uncreditedBytes += paddedBytes;
        if (incoming.isEnded()) {
            fail(Http2Error.STREAM_CLOSED);
        } else if (uncreditedBytes > connection.receiveWindowBytes()) {
            fail(Http2Error.FLOW_CONTROL_ERROR);
        } else {
            boolean taken = incoming.add(data);
            if (taken) {
                connection.creditSoon();
            }
            received(taken && (!end || incoming.end("")));
        }
    }

    private void received(boolean wellFormed) {
        if (!wellFormed) {
            fail(Http2Error.PROTOCOL_ERROR);
            return;
        }
        connection.markReadable(this);
        if (incoming.isEnded()) {
            owesShutdown = incoming.isTunnel() && (headSent || !endedWithHead);
            if (sink != null) {
                sink.endIfComplete();
                sink.connection.writer().flushSoon();
            }
            closeIfEnded();
        }
    }

    /** Nothing more will come, whether the message is whole or not. */
    final void shutDownInput() {
        owesShutdown = true;
        connection.markReadable(this);
    }

    /** Gives the handler what has come, unless it has paused, and the peer credit for it. */
    void deliver() {
        if (!channel.isReading() || !mayDeliver()) {
            return;
        }
        if (uncreditedBytes > 0 && !aborted && !connection.isClosing()) {
            connection.writer().windowUpdate(id, (int) uncreditedBytes);
            uncreditedBytes = 0;
        }
        ByteBuf text = incoming.take();
        if (text != null) {
            channel.pipeline().fireChannelRead(text).fireChannelReadComplete();
        }
        if (owesShutdown && channel.isOpen() && mayDeliver()) {
            owesShutdown = false;
            channel.pipeline()
                    .fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE)
                    .fireChannelReadComplete();
        }
    }

    // ---- output

    /** Moves the window that the peer grants; false if that overflows it. */
    final boolean widen(int bytes) {
        sendWindowBytes += bytes;
        if (unsentBytes > 0 && sendWindowBytes > 0) {
            connection.enqueue(this);
        }
        return sendWindowBytes <= Integer.MAX_VALUE;
    }

    /**
     * Sends the block in the connection's encoder as the final head, before a body of that kind.
     */
    final void sendHead(BodyKind kind, long lengthBytes) {
        headSent = true;
        outgoing.begin(kind, lengthBytes, Compliance.RELAXED);
        outgoing.keepTrailers();
        boolean endedLater = source != null && source.incoming.isEnded() && !source.endedWithHead;
        endSent = kind == BodyKind.NONE && !endedLater && !holdsEnd();
        connection.writer().headers(id, connection.encoder(), endSent);
        if (kind == BodyKind.TUNNEL && endedWithHead) {
            // Told before the tunnel was there, the handler would have given the request up.
            owesShutdown = true;
            channel.deliverLater();
        }
        endIfComplete();
        closeIfEnded();
    }

    /**
     * Sends as much of a body in the framing of HTTP/1.1 as there is room for; false if some is
     * left.
     */
    final boolean sendBody(ByteBuf bytes) {
        while (headSent && !endSent && !closed) {
            if (unsentBytes == 0) {
                unsentBytes = outgoing.nextData(bytes);
                Check.state(unsentBytes != BodyReader.ERROR, "a well-formed body");
            }
            if (unsentBytes == 0) {
                endIfComplete();
                break;
            }
            if (sendWindowBytes <= 0) {
                return false;
            }
            int sent = connection.sendData(id, bytes, (int) Math.min(unsentBytes, sendWindowBytes));
            if (sent == 0) {
                connection.enqueue(this);
                return false;
            }
            unsentBytes -= sent;
            sendWindowBytes -= sent;
        }
        return true;
    }

    private void endIfComplete() {
        boolean trailersMayCome = source != null && source.isEndDue();
        if (outgoing.isFinished() && !trailersMayCome && !holdsEnd()) {
            sendEnd();
        }
    }

    /** Ends our direction, unless that would make a cut body look whole. */
    final void sendEnd() {
        if (!headSent || endSent || closed || unsentBytes > 0 || !outgoing.isCompleteAtClose()) {
            return;
        }
        endSent = true;
        String trailers = relayedTrailers().isEmpty() ? outgoing.trailers() : relayedTrailers();
        if (trailers.isEmpty()) {
            // As by HAProxy, a last chunk and the end of a tunnel are frames of their own.
            boolean alone =
                    outgoing.kind() == BodyKind.TUNNEL
                            || (outgoing.kind() == BodyKind.CHUNKED && source == null);
            connection.writer().endStream(id, alone);
        } else {
            connection.encoder().trailers(trailers);
            connection.writer().headers(id, connection.encoder(), true);
        }
        closeIfEnded();
    }

    private String relayedTrailers() {
        return source == null ? "" : source.incoming.trailers();
    }
}
