package io.aplomb.balancer.protocol.http1;

import io.aplomb.balancer.routing.reply.ErrorKind;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.upstream.Dispatch;

/** How far an {@link Exchange} is; its class comment draws the way. */
enum ExchangeState {
    /** No request. */
    IDLE,
    /** Rules decide what becomes of it. */
    RULES,
    /** A rule wants to see the body first. */
    WAITING_FOR_BODY,
    /** A rule waits for something else. */
    PAUSED,
    /** Refused, and the answer is held back. */
    TARPIT,
    /** Getting a server connection. */
    DISPATCHING,
    /** The request is on its way; no complete response head yet. */
    AWAITING_RESPONSE,
    /** The response's head went to the client. */
    FORWARDING;

    /** How an exchange ends whose client's connection breaks in this state (manual 8.5). */
    ErrorKind brokenByClient(Dispatch dispatch, Stream stream) {
        return switch (this) {
            case IDLE, RULES, WAITING_FOR_BODY, PAUSED -> ErrorKind.REQUEST_ABORTED;
            case TARPIT -> ErrorKind.QUEUE_ABORTED;
            case DISPATCHING -> dispatch.abortedHere();
            case AWAITING_RESPONSE ->
                    stream.requestBuffer().majorVersion() == 2
                            ? ErrorKind.CLIENT_ABORTED
                            : ErrorKind.RESPONSE_ABORTED;
            case FORWARDING -> ErrorKind.CLIENT_ABORTED;
        };
    }
}
