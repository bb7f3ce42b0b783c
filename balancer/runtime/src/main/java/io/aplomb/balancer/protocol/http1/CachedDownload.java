package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.expr.facts.CopiedPayload;
import io.aplomb.balancer.routing.cache.StoredBody;
import io.aplomb.balancer.routing.compress.ResponseCompression;
import io.aplomb.balancer.routing.rules.ResponsePhases;
import io.aplomb.balancer.routing.rules.Verdict;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.base.Check;
import io.aplomb.http.BodyKind;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Sender of one cached response, paced by the client. Response rules and compression apply as they
 * do to a server's response.
 */
final class CachedDownload {

    private final Exchange exchange;
    private final Stream stream;
    private final @Nullable ResponseCompression compression;
    private Iterator<byte[]> segments = Collections.emptyIterator();
    private String trailers = "";
    private boolean compressing;
    private boolean chunked;
    private boolean keepClient;
    private boolean pumping;

    CachedDownload(Exchange exchange, Stream stream) {
        this.exchange = exchange;
        this.stream = stream;
        this.compression =
                ResponseCompression.ofRequest(exchange.session(), stream, stream.requestBuffer());
    }

    void start() {
        exchange.upload().discard(exchange.client());
        HttpHead head = stream.responseBuffer();
        StoredBody body = Check.present(stream.ruleState().cache(), "cache").serve(head);
        Verdict verdict = body == null ? Verdict.Plain.FAILED : runRules(head, body);
        if (body == null || !verdict.continues()) {
            exchange.replaceResponse(verdict, false);
            return;
        }
        Framing.restoreFields(head);
        BodyKind kind = Framing.ofResponse(head, stream.clientMethod());
        if (kind == BodyKind.LENGTH || kind == BodyKind.CHUNKED) {
            segments = body.segments().iterator();
            trailers = body.trailers();
            chunked = kind == BodyKind.CHUNKED;
            compressing = compression != null && compression.begin(head);
        }
        sendHead(head);
        pump();
    }

    /** Sends data while the client's channel is writable. */
    void pump() {
        if (pumping) {
            return;
        }
        pumping = true;
        while (segments.hasNext() && exchange.client().isWritable()) {
            send(Unpooled.wrappedBuffer(segments.next()));
        }
        if (segments.hasNext()) {
            pumping = false;
            exchange.armTimers();
            exchange.client().flush();
            return;
        }
        if (compressing) {
            exchange.writeToClient(compressor().finish(trailers));
        } else if (chunked) {
            sendText("0\r\n" + trailers + "\r\n");
        }
        exchange.responseDone(false, keepClient);
    }

    /** Releases resources when the exchange ends, successfully or not. */
    void release() {
        if (compression != null) {
            compression.close();
        }
    }

    private Verdict runRules(HttpHead head, StoredBody body) {
        stream.timers().queueDone(stream.monotonicNs());
        stream.timers().connectDone(stream.monotonicNs());
        stream.responseArrived();
        stream.metrics().countHead(head);
        byte[] firstSegment = body.segments().isEmpty() ? new byte[0] : body.segments().getFirst();
        stream.responseBody(new CopiedPayload(firstSegment, true, head.contentLength()));
        if (compression != null) {
            compression.decide(head, Framing.ofResponse(head, stream.clientMethod()));
        }
        return ResponsePhases.response(stream);
    }

    private void sendHead(HttpHead head) {
        stream.metrics().status(head.status());

        keepClient = exchange.keepsClient() && !MessageHeads.isClosedByRule(head, stream);
        MessageHeads.forClient(head, keepClient, stream.requestBuffer().minorVersion());
        MessageHeads.adjustCaseForClient(head, stream);
        stream.metrics().headFollows(head.encodedBytes());
        exchange.session().services().responseStarted(stream);
        exchange.responseStarting();
        ByteBuf out = exchange.session().loop().allocator().ioBuffer(head.encodedBytes());
        head.encodeTo(out);

        exchange.writeToClient(out);
    }

    private void send(ByteBuf segment) {
        stream.metrics().count(segment.readableBytes());
        if (compressing) {
            compressor().compress(segment, segment.readableBytes());
            exchange.writeToClient(Check.present(compressor().flush(), "compressed segment"));
        } else if (chunked) {
            sendText(Integer.toHexString(segment.readableBytes()) + "\r\n");
            exchange.writeToClient(copy(segment));
            sendText("\r\n");
        } else {
            exchange.writeToClient(copy(segment));
        }
    }

    /** Copies a segment, because downstream handlers may append to the buffers they receive. */
    private ByteBuf copy(ByteBuf segment) {
        return exchange.session()
                .loop()
                .allocator()
                .ioBuffer(segment.readableBytes())
                .writeBytes(segment);
    }

    private void sendText(String text) {
        exchange.writeToClient(Unpooled.copiedBuffer(text, StandardCharsets.ISO_8859_1));
    }

    private ResponseCompression compressor() {
        return Check.present(compression, "compression");
    }
}
