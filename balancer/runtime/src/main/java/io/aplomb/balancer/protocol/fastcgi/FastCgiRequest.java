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

/**
 * A request as an application gets it. Its body follows, in the framing its client gave it.
 *
 * @param parameters encoded, all but the body's length; whoever gets the request has to release
 *     them
 * @param keeps whether the application is asked to leave the connection open
 * @param length of the body, used for {@link BodyKind#LENGTH} only
 * @param awaitsLeave whether the client sends the body only when it is told to go on
 */
public record FastCgiRequest(
        ByteBuf parameters,
        HttpMethod method,
        boolean keeps,
        BodyKind body,
        long length,
        boolean awaitsLeave) {

    private static final int USUAL_BYTES = 1_024;

    /** Whether an application can be asked: a script must be found in the path. */
    public static boolean isPossible(FastCgiApp app, HttpHead head) {
        return RequestParameters.suit(app, head);
    }

    /**
     * Makes one.
     *
     * @param head as another server would get it
     * @param context in which the rules of the application are evaluated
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

    static ByteBuf parameters(
            FastCgiApp app, HttpHead head, SampleContext context, ByteBufAllocator allocator) {
        ByteBuf parameters = allocator.ioBuffer(USUAL_BYTES + 2 * head.encodedBytes());
        RequestParameters.write(parameters, app, head, context);
        return parameters;
    }

    private static boolean closes(HttpHead head) {
        return head.firstValue(FieldName.CONNECTION).equalsIgnoreCase("close");
    }
}
