package io.aplomb.balancer.protocol.fastcgi;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.model.FastCgiApp;
import io.aplomb.http.BodyKind;
import io.aplomb.http.HeadLimits;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;

/** One fully buffered FastCGI request and response, for health checks. Not thread-safe. */
public final class BufferedExchange implements AutoCloseable {

    private final UnpooledByteBufAllocator allocator = UnpooledByteBufAllocator.DEFAULT;
    private final RecordReader reader = new RecordReader();
    private final ResponseTranslator response =
            new ResponseTranslator(allocator, HeadLimits.DEFAULT);
    private final ByteBuf sent = Unpooled.buffer();
    private final RequestEncoder request = new RequestEncoder(allocator, this::append);
    private boolean finished;

    private void append(ByteBuf record) {
        sent.writeBytes(record);
        record.release();
    }

    /**
     * Encodes the request.
     *
     * @param context the context for evaluating the application's rules
     */
    public byte[] request(FastCgiApp app, HttpHead head, byte[] body, SampleContext context) {
        HttpMethod method = head.methodToken();
        ByteBuf parameters = FastCgiRequest.parameters(app, head, context, allocator);
        BodyKind kind = body.length == 0 ? BodyKind.NONE : BodyKind.LENGTH;
        response.start(method, false);
        request.start(new FastCgiRequest(parameters, method, false, kind, body.length, false));
        request.writeBody(Unpooled.wrappedBuffer(body));
        return bytes(sent);
    }

    /** Consumes bytes received from the application. */
    public void read(byte[] octets, int count) {
        ByteBuf in = Unpooled.copiedBuffer(octets, 0, count);
        FastCgiEvent event = reader.next(in, request.id());
        while (event != null && !finished) {
            switch (event) {
                case FastCgiEvent.Output(ByteBuf data) -> response.append(data);
                case FastCgiEvent.Errors _ -> {}
                case FastCgiEvent.OutputEnd _, FastCgiEvent.End _, FastCgiEvent.Malformed _ ->
                        finished = true;
            }
            event = finished ? null : reader.next(in, request.id());
        }
    }

    /** Returns whether the response has ended. */
    public boolean isFinished() {
        return finished;
    }

    /** Returns the response received so far, in HTTP/1.1 format. */
    public byte[] response() {
        ByteBuf text = response.next(true);
        if (text == null) {
            return new byte[0];
        }
        byte[] all = bytes(text);
        text.release();
        return all;
    }

    private static byte[] bytes(ByteBuf buffer) {
        byte[] all = new byte[buffer.readableBytes()];
        buffer.readBytes(all);
        return all;
    }

    @Override
    public void close() {
        request.release();
        response.release();
    }
}
