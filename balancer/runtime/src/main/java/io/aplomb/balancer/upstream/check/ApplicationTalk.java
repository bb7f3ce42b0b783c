package io.aplomb.balancer.upstream.check;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.model.FastCgiApp;
import io.aplomb.balancer.protocol.fastcgi.WholeExchange;
import io.aplomb.http.HttpHead;
import java.io.IOException;

/** Codec that sends one check request to a FastCGI application and presents the response as HTTP/1.1. */
final class ApplicationTalk implements Talk {
    private final FastCgiApp app;
    private final SampleContext context;

    private final WholeExchange exchange = new WholeExchange();
    private final byte[] buffer;
    private byte[] answer = new byte[0];
    private int told;
    private boolean read;

    /** Creates the codec. @param bufferBytes maximum number of response bytes to inspect */
    ApplicationTalk(FastCgiApp app, SampleContext context, int bufferBytes) {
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
            answer = whole(connection);
            read = true;
        }
        int count = Math.min(answer.length - told, into.length - offset);
        System.arraycopy(answer, told, into, offset, count);
        told += count;
        return count == 0 ? -1 : count;
    }

    private byte[] whole(CheckConnection connection) throws IOException {
        int total = 0;
        while (!exchange.isOver() && total < buffer.length) {
            int count = connection.read(buffer, 0);
            if (count < 0) {
                break;
            }
            exchange.read(buffer, count);
            total += count;
        }
        return exchange.answer();
    }

    @Override
    public void close() {
        exchange.close();
    }
}
