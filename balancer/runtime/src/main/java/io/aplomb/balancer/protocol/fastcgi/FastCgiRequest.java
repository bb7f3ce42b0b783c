package io.aplomb.balancer.protocol.fastcgi;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.model.FastCgiApp;
import io.aplomb.http.BodyKind;
import io.aplomb.http.FieldName;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.util.List;
import java.util.Map;

/**
 * Request head for a FastCGI application. The body follows in the client's framing.
 *
 * @param parameters the encoded parameters except the body length; the receiver must release the
 *     buffer
 * @param keepAlive whether to ask the application to keep the connection open
 * @param length the body length, used for {@link BodyKind#LENGTH} only
 * @param expectsContinue whether the client waits for {@code 100 Continue} before sending the body
 */
public record FastCgiRequest(
        ByteBuf parameters,
        HttpMethod method,
        boolean keepAlive,
        BodyKind body,
        long length,
        boolean expectsContinue) {

    private static final int INITIAL_CAPACITY_BYTES = 1_024;

    /**
     * Returns whether the request can be sent to the application, which requires a valid script
     * name in the path.
     */
    public static boolean canForward(FastCgiApp app, HttpHead head) {
        return RequestParameters.hasScriptName(app, head);
    }

    /**
     * Creates a request.
     *
     * @param head the head as it would be sent to an HTTP server
     * @param context the context for evaluating the application's rules
     */
    public static FastCgiRequest of(
            FastCgiApp app, HttpHead head, SampleContext context, ByteBufAllocator allocator) {
        return new FastCgiRequest(
                parameters(app, head, context, allocator),
                head.methodToken(),
                app.keepsConnections() && !closes(head),
                Framing.ofRequest(head),
                Math.max(0, head.contentLength()),
                head.expectsContinue() && head.contains(FieldName.EXPECT));
    }

    /** Creates a request with exactly these parameters. Without a body, CONTENT_LENGTH is empty. */
    public static FastCgiRequest of(
            List<Map.Entry<String, String>> all, HttpHead head, ByteBufAllocator allocator) {
        ByteBuf parameters = allocator.ioBuffer(INITIAL_CAPACITY_BYTES + 2 * head.encodedBytes());
        all.forEach(each -> FastCgiRecords.pair(parameters, each.getKey(), each.getValue()));
        return new FastCgiRequest(
                parameters,
                head.methodToken(),
                !closes(head) && head.minorVersion() > 0,
                Framing.ofRequest(head),
                head.contentLength(),
                head.expectsContinue() && head.contains(FieldName.EXPECT));
    }

    static ByteBuf parameters(
            FastCgiApp app, HttpHead head, SampleContext context, ByteBufAllocator allocator) {
        ByteBuf parameters = allocator.ioBuffer(INITIAL_CAPACITY_BYTES + 2 * head.encodedBytes());
        RequestParameters.write(parameters, app, head, context);
        return parameters;
    }

    private static boolean closes(HttpHead head) {
        return head.firstValue(FieldName.CONNECTION).equalsIgnoreCase("close");
    }
}
