package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.expr.facts.CopiedPayload;
import io.aplomb.balancer.expr.facts.Payload;
import io.aplomb.balancer.model.Balance;
import io.aplomb.balancer.model.Proxy;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.routing.stream.StreamFigures;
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
 * The beginning of a request's body while a rule waits for it: it stays unread in the client's
 * input, and is looked at through a copy.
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
     * Whether rules and balancing are to see the body: {@code option http-buffer-request} of the
     * frontend, or of the backend once it is chosen, or its {@code balance url_param check_post}.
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
     * Has the client go on: one that waits for leave to send its body gets it from the proxy, and
     * the server is not asked (RFC 9110 section 10.1.1).
     */
    void begin(ClientConnection client, HttpHead request, StreamFigures figures, long wantedBytes) {
        atLeastBytes = wantedBytes;
        boolean asks = request.expectsContinue() && Framing.ofRequest(request) != BodyKind.NONE;
        if (asks && request.remove(FieldName.EXPECT) > 0) {
            figures.count(CONTINUE_COUNTED_BYTES);
            client.write(Unpooled.wrappedBuffer(CONTINUE));
            client.flush();
        }
        client.resumeReading();
    }

    long atLeastBytes() {
        return atLeastBytes;
    }

    /** Whether all of it, the wanted part of it, or a whole buffer has come. */
    boolean isEnough(
            ClientConnection client, RequestUpload upload, HttpHead request, long wantedBytes) {
        if (!upload.hasBody() || isFull(client, request)) {
            return true;
        }
        Payload payload = payload(client, upload, request);
        return payload.complete() || (wantedBytes > 0 && payload.length() >= wantedBytes);
    }

    /** Head and body share a buffer, less its reserve for rewriting. */
    private boolean isFull(ClientConnection client, HttpHead request) {
        return client.bufferedBytes() + request.encodedBytes() >= limitBytes;
    }

    /** The payload that has come, without its framing. */
    Payload payload(ClientConnection client, RequestUpload upload, HttpHead request) {
        if (!upload.hasBody()) {
            return new CopiedPayload(new byte[0], true, 0);
        }
        BodyReader reader = new BodyReader();
        reader.begin(Framing.ofRequest(request), request.contentLength(), Compliance.RELAXED);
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
