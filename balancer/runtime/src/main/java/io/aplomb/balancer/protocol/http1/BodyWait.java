package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.expr.facts.CopiedPayload;
import io.aplomb.balancer.expr.facts.Payload;
import io.aplomb.balancer.model.Balance;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.StreamMetrics;
import io.aplomb.http.BodyKind;
import io.aplomb.http.BodyReader;
import io.aplomb.http.Compliance;
import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.aplomb.http.HtxSizes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;

/**
 * Wait for the start of a request body that a rule needs. The body stays unread in the client's
 * input buffer, and rules inspect a copy.
 */
final class BodyWait {

    private static final byte[] CONTINUE =
            "HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1);
    private static final int CONTINUE_COUNTED_BYTES =
            HtxSizes.ofResponseHeads(new String(CONTINUE, StandardCharsets.US_ASCII));

    private final int limitBytes;
    private long atLeastBytes;

    BodyWait(int limitBytes) {
        this.limitBytes = limitBytes;
    }

    /**
     * Returns whether the body must be buffered before rules and load balancing. That is the case
     * with {@code option http-buffer-request} in the frontend or the chosen backend, or with the
     * backend's {@code balance url_param check_post}.
     */
    static boolean precedesRules(Stream stream, boolean inBackend) {
        if (!inBackend) {
            return stream.frontendConfig().http().bufferRequest();
        }
        Proxy backend = stream.backendConfig();
        HttpHead request = stream.requestHead();
        boolean post = request != null && request.methodToken() == HttpMethod.POST;
        return backend.http().bufferRequest()
                || (post
                        && backend.backend() != null
                        && backend.backend().balance() instanceof Balance.UrlParameter by
                        && by.checkPost());
    }

    /**
     * Starts the wait. The proxy answers {@code Expect: 100-continue} itself and does not forward
     * the field (RFC 9110 section 10.1.1).
     */
    void start(
            ClientConnection client, HttpHead request, StreamMetrics metrics, long requiredBytes) {
        atLeastBytes = requiredBytes;
        inviteBody(client, request, metrics);
    }

    /** Answers {@code Expect: 100-continue}, and reads from the client. */
    static void inviteBody(ClientConnection client, HttpHead request, StreamMetrics metrics) {
        boolean expectsContinue =
                request.expectsContinue() && Framing.ofRequest(request) != BodyKind.NONE;
        if (expectsContinue && request.remove(FieldName.EXPECT) > 0) {
            metrics.count(CONTINUE_COUNTED_BYTES);
            client.write(Unpooled.wrappedBuffer(CONTINUE));
            client.flush();
        }
        client.resumeReading();
    }

    long atLeastBytes() {
        return atLeastBytes;
    }

    /**
     * Returns whether the whole body, the required number of bytes, or a full buffer has arrived.
     */
    boolean isEnough(
            ClientConnection client, RequestUpload upload, HttpHead request, long requiredBytes) {
        if (!upload.hasBody() || isFull(client, request)) {
            return true;
        }
        Payload payload = payload(client, upload, request);
        return payload.complete() || (requiredBytes > 0 && payload.length() >= requiredBytes);
    }

    /** Returns whether the head and body fill one buffer, minus the rewrite reserve. */
    private boolean isFull(ClientConnection client, HttpHead request) {
        return client.bufferedBytes() + request.encodedBytes() >= limitBytes;
    }

    /** Returns the payload received so far, without framing. */
    Payload payload(ClientConnection client, RequestUpload upload, HttpHead request) {
        if (!upload.hasBody()) {
            return new CopiedPayload(new byte[0], true, 0);
        }
        BodyReader reader = new BodyReader();
        reader.start(Framing.ofRequest(request), request.contentLength(), Compliance.RELAXED);
        ByteBuf waiting = client.input();
        byte[] bytes = waiting == null ? new byte[0] : unframed(reader, waiting.duplicate());
        boolean complete =
                reader.isFinished() || reader.violation() != null || isFull(client, request);
        return new CopiedPayload(bytes, complete, request.contentLength());
    }

    static byte[] unframed(BodyReader reader, ByteBuf in) {
        byte[] bytes = new byte[in.readableBytes()];
        int length = 0;
        int count = reader.nextData(in);
        while (count > 0) {
            in.readBytes(bytes, length, count);
            length += count;
            count = reader.nextData(in);
        }
        return java.util.Arrays.copyOf(bytes, length);
    }

    @Override
    public String toString() {
        return "BodyWait[" + atLeastBytes + "]";
    }
}
