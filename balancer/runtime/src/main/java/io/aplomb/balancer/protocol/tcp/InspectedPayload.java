package io.aplomb.balancer.protocol.tcp;

import io.aplomb.balancer.expr.facts.Payload;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.http.Compliance;
import io.aplomb.http.HeadLimits;
import io.aplomb.http.HeadParser;
import io.aplomb.http.HttpHead;
import io.aplomb.http.Violation;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/** View of received but unforwarded data, for content rules. */
final class InspectedPayload implements Payload {

    private @Nullable ByteBuf bytes;
    private boolean complete;
    private @Nullable HeadParser parser;

    /**
     * Points the view at a buffer, which it does not modify. The view is valid until the input
     * changes.
     */
    InspectedPayload wrap(@Nullable ByteBuf waiting, boolean noMore) {
        bytes = waiting;
        complete = noMore;
        return this;
    }

    /**
     * Parses the data as an HTTP request, so that HTTP samples can read it (manual 4.2 "tcp-request
     * content").
     */
    void parseRequest(Stream stream, HeadLimits limits) {
        ByteBuf waiting = bytes;
        if (waiting == null || stream.requestHead() != null || stream.isNotHttp()) {
            return;
        }
        if (parser == null) {
            parser = HeadParser.ofRequests(limits, Compliance.RELAXED);
        }
        HttpHead head = stream.requestBuffer();
        HeadParser.Result result = parser.parse(waiting.duplicate(), head);
        if (parser.violation() == Violation.HTTP2_PREFACE) {
            head.startRequest("PRI", "*", 1);
            head.markHttp2();
            stream.requestInspected(true);
        } else if (result != HeadParser.Result.NEED_MORE) {
            stream.requestInspected(result == HeadParser.Result.COMPLETE);
        }
    }

    @Override
    public int length() {
        return bytes == null ? 0 : bytes.readableBytes();
    }

    @Override
    public int byteAt(int index) {
        ByteBuf waiting = bytes;
        if (waiting == null) {
            throw new IndexOutOfBoundsException(index);
        }
        return waiting.getUnsignedByte(waiting.readerIndex() + index);
    }

    @Override
    public byte[] slice(int offset, int length) {
        byte[] copy = new byte[length];
        if (bytes != null) {
            bytes.getBytes(bytes.readerIndex() + offset, copy);
        }
        return copy;
    }

    @Override
    public boolean complete() {
        return complete;
    }

    @Override
    public long announcedLength() {
        return -1;
    }
}
