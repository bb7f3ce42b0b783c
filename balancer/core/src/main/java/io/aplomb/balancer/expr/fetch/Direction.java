package io.aplomb.balancer.expr.fetch;

import io.aplomb.balancer.expr.Requirement;
import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.facts.Payload;
import io.aplomb.http.HttpHead;
import org.jspecify.annotations.Nullable;

/** Selector for the message that a fetch reads. */
enum Direction {
    REQUEST(Requirement.REQUEST_HEAD, Requirement.REQUEST_PAYLOAD, Requirement.REQUEST_BODY),
    RESPONSE(Requirement.RESPONSE_HEAD, Requirement.RESPONSE_PAYLOAD, Requirement.RESPONSE_BODY),
    /** The response if there is one, otherwise the request. Used by fetches without a prefix. */
    CURRENT(Requirement.STREAM, Requirement.STREAM, Requirement.STREAM);

    final Requirement head;
    final Requirement payload;
    final Requirement body;

    Direction(Requirement head, Requirement payload, Requirement body) {
        this.head = head;
        this.payload = payload;
        this.body = body;
    }

    @Nullable HttpHead head(SampleContext context) {
        return switch (this) {
            case REQUEST -> context.requestHead();
            case RESPONSE -> context.responseHead();
            case CURRENT -> {
                HttpHead response = context.responseHead();
                yield response == null ? context.requestHead() : response;
            }
        };
    }

    @Nullable Payload payload(SampleContext context) {
        return switch (this) {
            case REQUEST -> context.requestPayload();
            case RESPONSE -> context.responsePayload();
            case CURRENT -> {
                Payload response = context.responsePayload();
                yield response == null ? context.requestPayload() : response;
            }
        };
    }

    @Nullable Payload body(SampleContext context) {
        return this == RESPONSE ? context.responseBody() : context.requestBody();
    }

    boolean mayGrow(SampleContext context) {
        Payload payload = payload(context);
        // In HTTP mode there is a message, and never a payload.
        return payload == null ? head(context) == null : !payload.complete();
    }

    /** Returns whether more of the HTTP body may arrive if a rule waits. */
    boolean awaitsBody(SampleContext context) {
        Payload body = context.inputIsFinal() ? null : body(context);
        return body != null && !body.complete();
    }
}
