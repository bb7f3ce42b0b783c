package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.listener.SplicedDirection;
import io.aplomb.balancer.model.SocketOptions.Splice;
import io.aplomb.balancer.netty.Output;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.transport.Splicer;

/**
 * Splicing of one message body while the receiver keeps up. Otherwise the next bytes are copied,
 * which pauses reading. The end of the body is always copied, so that it completes like any other
 * body.
 */
final class SplicedBody implements Splicer.Owner {

    /** The side of an exchange that forwards a body. */
    interface Source {
        /** Returns how many upcoming bytes need no inspection. */
        long opaqueBytes();

        /** Accounts for bytes that were spliced. */
        void skip(int bytes);
    }

    private final Splice direction;
    private final Source source;
    private final Exchange exchange;
    private final Stream stream;
    private final ServerConnection server;

    /** Identifies the request, since both connections may later carry others. */
    private final long requestNumber;

    private SplicedBody(Splice direction, Source source, Exchange exchange, Stream stream) {
        this.direction = direction;
        this.source = source;
        this.exchange = exchange;
        this.stream = stream;
        this.server = exchange.server();
        this.requestNumber = exchange.number();
    }

    static void ofRequest(Exchange exchange, Stream stream) {
        start(Splice.REQUEST, exchange.upload(), exchange, stream);
    }

    static void ofResponse(ResponseDownload download, Exchange exchange, Stream stream) {
        start(Splice.RESPONSE, download, exchange, stream);
    }

    private static void start(Splice direction, Source source, Exchange exchange, Stream stream) {
        if (SplicedDirection.isEnabled(direction, exchange.client().entryPoint(), stream)) {
            Output client = exchange.client().output();
            Output server = exchange.server().output();
            boolean up = direction == Splice.REQUEST;
            Splicer.start(
                    exchange.session().loop(),
                    (up ? client : server).channel(),
                    up ? server : client,
                    new SplicedBody(direction, source, exchange, stream));
        }
    }

    @Override
    public boolean isFinished() {
        return exchange.number() != requestNumber
                || !exchange.hasServer()
                || !server.equals(exchange.server());
    }

    @Override
    public boolean maySplice() {
        ClientConnection client = exchange.client();
        return source.opaqueBytes() >= SplicedDirection.BULK_BYTES
                && (direction == Splice.REQUEST
                        ? client.input() == null && server.isWritable()
                        : server.input() == null && client.isWritable());
    }

    @Override
    public long maxBytes() {
        return source.opaqueBytes();
    }

    @Override
    public void spliced(int bytes) {
        source.skip(bytes);
        exchange.upload().count(stream);
        SplicedDirection.countHttp(direction, stream, bytes);
        exchange.armTimers();
    }
}
