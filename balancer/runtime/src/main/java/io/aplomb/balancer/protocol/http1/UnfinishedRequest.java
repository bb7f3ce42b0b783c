package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.protocol.http2.BadRequest;
import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.reply.Replies;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.Counter;
import io.aplomb.http.Dialect;
import io.aplomb.http.Violation;
import org.jspecify.annotations.Nullable;

/** Termination of a request whose head was incomplete or invalid. */
final class UnfinishedRequest {

    private final Exchange exchange;
    private final Stream stream;

    UnfinishedRequest(Exchange exchange) {
        this.exchange = exchange;
        this.stream = exchange.stream();
    }

    /** Rejects a request that is not valid HTTP. */
    void malformed(@Nullable Violation violation) {
        refused(violation == null ? 400 : MessageHeads.refusal(violation, stream));
    }

    /** Responds with the status, or resets the stream for HTTP/2 (RFC 9113 section 8.1.1). */
    void refused(int status) {
        refused(status, stream.client().httpMajorVersion() == 2);
    }

    /** Handles a request that its HTTP/2 stream did not deliver. */
    void undelivered(BadRequest reason) {
        switch (reason) {
            case RESET -> refused(400, true);
            case ANSWER -> refused(400, false);
            case ABORTED -> {
                stream.metrics().markClientData();
                stream.countFrontend(Counter.REQUESTS);
                ErrorKind.REQUEST_ABORTED.record(stream);
                exchange.finishLog();
            }
        }
    }

    private void refused(int status, boolean byReset) {
        if (stream.requestHead() == null) {
            stream.countFrontend(Counter.REQUESTS);
        }
        countInput();
        stream.tables().requestArrived();
        ErrorKind.BAD_REQUEST.record(stream);
        if (byReset) {
            stream.metrics().status(0);
            exchange.finishLog();
            exchange.client().resetMalformed();
            return;
        }
        exchange.reply(Replies.beforeRequest(status, stream));
    }

    /** Handles a timeout while waiting for the head. */
    void timedOut(boolean insideHead) {
        if (!insideHead && stream.frontendConfig().http().ignoreProbes()) {
            exchange.client().abort();
            return;
        }
        stream.countFrontend(Counter.REQUESTS);
        countInput();
        exchange.reply(ErrorKind.REQUEST_TIMEOUT.recordAndReply(stream, false));
    }

    /** Handles a client that half-closed and can still read an error response. */
    void ended() {
        if (exchange.client().bufferedBytes() == 0
                && stream.frontendConfig().http().ignoreProbes()) {
            exchange.client().abort();
            return;
        }
        stream.countFrontend(Counter.REQUESTS);
        countInput();
        exchange.reply(ErrorKind.REQUEST_ABORTED.recordAndReply(stream, false));
    }

    /** Handles a client that disconnected. */
    void aborted() {
        if (!stream.frontendConfig().http().ignoreProbes()) {
            countInput();
            ErrorKind.REQUEST_ABORTED.record(stream);
            stream.countFrontend(Counter.REQUESTS);
            stream.metrics().status(ErrorKind.REQUEST_ABORTED.status());

            exchange.finishLog();
        }
    }

    /**
     * Counts the buffered input, except in the HAProxy dialect, which counts nothing before the
     * head is complete.
     */
    private void countInput() {
        int bytes = exchange.client().bufferedBytes();
        if (stream.requestBuffer().dialect() != Dialect.HAPROXY) {
            stream.metrics().addFromClient(bytes);
        } else if (bytes > 0) {
            stream.metrics().markClientData();
        }
    }
}
