package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.model.FastCgiApp;
import io.aplomb.balancer.protocol.fastcgi.BufferedExchange;
import io.aplomb.http.HttpHead;
import java.io.IOException;

/**
 * Codec that sends one check request to a FastCGI application and presents the response as
 * HTTP/1.1.
 */
final class FastCgiCheckCodec implements CheckCodec {
    private final FastCgiApp app;
    private final SampleContext context;

    private final BufferedExchange exchange = new BufferedExchange();
    private final byte[] buffer;
    private byte[] response = new byte[0];
    private int deliveredBytes;
    private boolean read;

    /**
     * Creates the codec.
     *
     * @param bufferBytes maximum number of response bytes to inspect
     */
    FastCgiCheckCodec(FastCgiApp app, SampleContext context, int bufferBytes) {
        this.app = app;
        this.context = context;
        buffer = new byte[bufferBytes];
    }

    @Override
    public byte[] request(HttpHead head, byte[] body) {
        return exchange.request(app, head, body, context);
    }

    @Override
    public int read(CheckConnection connection, byte[] into, int offset) throws IOException {
        if (!read) {
            response = readResponse(connection);
            read = true;
        }
        int count = Math.min(response.length - deliveredBytes, into.length - offset);
        System.arraycopy(response, deliveredBytes, into, offset, count);
        deliveredBytes += count;
        return count == 0 ? -1 : count;
    }

    private byte[] readResponse(CheckConnection connection) throws IOException {
        int total = 0;
        while (!exchange.isFinished() && total < buffer.length) {
            int count = connection.read(buffer, 0);
            if (count < 0) {
                break;
            }
            exchange.read(buffer, count);
            total += count;
        }
        return exchange.response();
    }

    @Override
    public void close() {
        exchange.close();
    }
}
