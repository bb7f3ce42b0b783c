package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.upstream.Dispatch;

/** States of an {@link Exchange}, whose class comment shows the transitions. */
enum ExchangeState {
    /** No request. */
    IDLE,
    /** The request rules are running. */
    RULES,
    /** A rule is waiting for the body. */
    WAITING_FOR_BODY,
    /** A rule is waiting for something else. */
    PAUSED,
    /** The request is denied, and the response is delayed. */
    TARPIT,
    /** A server connection is being acquired. */
    DISPATCHING,
    /** The request is being sent; the response head is not complete yet. */
    AWAITING_RESPONSE,
    /** The cache is looking up, waiting for or fetching the response. */
    AWAITING_CACHE,
    /** The response head has been sent to the client. */
    FORWARDING;

    /** Returns the error to record if the client connection breaks in this state (manual 8.5). */
    ErrorKind clientAbortError(Dispatch dispatch, Stream stream) {
        return switch (this) {
            case IDLE, RULES, WAITING_FOR_BODY, PAUSED -> ErrorKind.REQUEST_ABORTED;
            case TARPIT -> ErrorKind.QUEUE_ABORTED;
            case DISPATCHING -> dispatch.clientAbortError();
            case AWAITING_RESPONSE, AWAITING_CACHE ->
                    stream.requestBuffer().majorVersion() == 2
                            ? ErrorKind.CLIENT_ABORTED
                            : ErrorKind.RESPONSE_ABORTED;
            case FORWARDING -> ErrorKind.CLIENT_ABORTED;
        };
    }
}
