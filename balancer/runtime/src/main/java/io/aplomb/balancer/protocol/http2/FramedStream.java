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
 * One HTTP/2 stream (RFC 9113 section 5.1). It translates between the frames of its connection and
 * the bytes of one HTTP/1.1 exchange on its channel. It closes when both directions have ended or
 * either side resets it; its channel may still have unread bytes then.
 */
abstract sealed class FramedStream permits ClientStream, ServerStream {

    private final Multiplexer connection;
    private final StreamChannel channel;
    private final IncomingMessage incoming;
    private final BodyReader outgoing = new BodyReader();

    /** The stream id, or 0 while the stream is idle. */
    private int id;

    private long sendWindowBytes;
    private long uncreditedBytes;

    /** Payload bytes that {@link #outgoing} has located but flow control has not yet allowed. */
    private int unsentBytes;

    private boolean headSent;
    private boolean endSent;
    private boolean closed;
    private boolean aborted;
    private boolean unprocessed;
    private boolean endedWithHead;

    /** Whether the handler must be notified of the end of input after the last bytes. */
    private boolean shutdownPending;

    /**
     * The stream whose message this one forwards ({@code source}), and the one that forwards this
     * stream's message ({@code sink}).
     */
    private @Nullable FramedStream source;

    private @Nullable FramedStream sink;

    FramedStream(Multiplexer connection, StreamChannel channel) {
        this.connection = connection;
        this.channel = channel;
        this.incoming = new IncomingMessage(channel.alloc());
    }

    // ---- differences between client and server streams

    /** Appends a head to the {@link #incoming} text. Returns false if it is malformed. */
    abstract boolean readHead(FieldBlock fields, boolean end);

    /** Sends a message that the handler wrote. Returns false if it must be offered again later. */
    abstract boolean send(Object message);

    /** Returns whether the incoming text may be delivered to the handler now. */
    boolean mayDeliver() {
        return true;
    }

    /**
     * Returns whether the incoming message is complete as HTTP/1.1 and only END_STREAM is
     * outstanding.
     */
    boolean awaitsEndStream() {
        return !closed && incoming.lacksOnlyEnd();
    }

    /** Returns whether to delay our END_STREAM although the outgoing message is complete. */
    boolean delaysEndStream() {
        return false;
    }

    /** Notifies the handler that the stream ended prematurely. */
    abstract void onAborted();

    /** Notifies the peer that the handler closed the channel of an open stream. */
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

    final IncomingMessage incoming() {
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

    /** Returns whether the forwarded message arrived as a single HEADERS frame. */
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

    /** Handles a stream error caused by the peer (section 5.4.2). */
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
     * Aborts the stream.
     *
     * @param refused whether the peer states that it did not process the stream (section 8.7)
     */
    final void abort(boolean refused) {
        unprocessed = refused;
        abort();
    }

    final boolean isUnprocessed() {
        return unprocessed;
    }

    /** Closes the stream after a reset or the loss of its connection. */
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
            throw new Http2Exception(Http2Error.PROTOCOL_ERROR, "unexpected HEADERS frame");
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
            boolean added = incoming.add(data);
            if (added) {
                connection.creditSoon();
            }
            received(added && (!end || incoming.end("")));
        }
    }

    private void received(boolean wellFormed) {
        if (!wellFormed) {
            fail(Http2Error.PROTOCOL_ERROR);
            return;
        }
        connection.markReadable(this);
        if (incoming.isEnded()) {
            shutdownPending = incoming.isTunnel() && (headSent || !endedWithHead);
            if (sink != null) {
                sink.endIfComplete();
                sink.connection.writer().flushSoon();
            }
            closeIfEnded();
        }
    }

    /** Ends the input, whether or not the message is complete. */
    final void shutDownInput() {
        shutdownPending = true;
        connection.markReadable(this);
    }

    /**
     * Delivers the received text to the handler and credits the peer's window, unless reading is
     * paused.
     */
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
        if (shutdownPending && channel.isOpen() && mayDeliver()) {
            shutdownPending = false;
            channel.pipeline()
                    .fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE)
                    .fireChannelReadComplete();
        }
    }

    // ---- output

    /** Adjusts the send window. Returns false if it overflows. */
    final boolean adjustSendWindow(int bytes) {
        sendWindowBytes += bytes;
        if (unsentBytes > 0 && sendWindowBytes > 0) {
            connection.enqueue(this);
        }
        return sendWindowBytes <= Integer.MAX_VALUE;
    }

    /**
     * Sends the connection encoder's current block as the final head, followed by a body of the
     * given kind.
     */
    final void sendHead(BodyKind kind, long lengthBytes) {
        headSent = true;
        outgoing.start(kind, lengthBytes, Compliance.RELAXED);
        outgoing.keepTrailers();
        boolean endedLater = source != null && source.incoming.isEnded() && !source.endedWithHead;
        endSent = kind == BodyKind.NONE && !endedLater && !delaysEndStream();
        connection.writer().headers(id, connection.encoder(), endSent);
        if (kind == BodyKind.TUNNEL && endedWithHead) {
            // Had the end of input been signaled before the tunnel existed, the handler would have
            // aborted the request.
            shutdownPending = true;
            channel.deliverLater();
        }
        endIfComplete();
        closeIfEnded();
    }

    /**
     * Sends as much of an HTTP/1.1-framed body as flow control allows. Returns false if some
     * remains.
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
        boolean trailersMayCome = source != null && source.awaitsEndStream();
        if (outgoing.isFinished() && !trailersMayCome && !delaysEndStream()) {
            sendEnd();
        }
    }

    /** Sends END_STREAM, unless that would make a truncated body look complete. */
    final void sendEnd() {
        if (!headSent || endSent || closed || unsentBytes > 0 || !outgoing.isCompleteAtClose()) {
            return;
        }
        endSent = true;
        String trailers = relayedTrailers().isEmpty() ? outgoing.trailers() : relayedTrailers();
        if (trailers.isEmpty()) {
            // As in HAProxy, the last chunk and the end of a tunnel get their own frame.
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
