package io.aplomb.balancer.expr.fetch;

import static io.aplomb.balancer.expr.value.SampleType.BIN;
import static io.aplomb.balancer.expr.value.SampleType.SINT;

import io.aplomb.balancer.expr.CompiledFetch;
import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.facts.Payload;
import io.aplomb.balancer.expr.value.SampleType;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.http.BodyKind;
import io.aplomb.http.Framing;
import io.aplomb.http.HttpHead;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Fetches for the buffered part of a message body (manual section 7.3.6). */
final class BodyFetches {

    private BodyFetches() {}

    static void register(FetchTable table) {
        define(table, Direction.REQUEST, "req.body");
        define(table, Direction.RESPONSE, "res.body");
        table.fetch("req.has_body")
                .returns(SampleType.BOOL)
                .reads(Direction.REQUEST.head)
                .as(BodyFetches::hasBody);
    }

    /** In HTTP/2, a body need not be announced by any field. */
    private static @Nullable Value hasBody(SampleContext context) {
        HttpHead head = Direction.REQUEST.head(context);
        return head == null ? null : Value.of(Framing.ofRequest(head) != BodyKind.NONE);
    }

    private static void define(FetchTable table, Direction direction, String name) {
        table.fetch(name)
                .returns(BIN)
                .reads(direction.body)
                .as(fetch(direction, body -> Value.of(body.slice(0, body.length()))));
        table.fetch(name + "_len")
                .returns(SINT)
                .reads(direction.body)
                .as(fetch(direction, body -> Value.of(body.length())));
        table.fetch(name + "_size")
                .returns(SINT)
                .reads(direction.body)
                .as(fetch(direction, BodyFetches::size));
    }

    private static Value size(Payload body) {
        return Value.of(body.announcedLength() < 0 ? body.length() : body.announcedLength());
    }

    private static CompiledFetch fetch(Direction direction, Function<Payload, Value> read) {
        return new IncrementalFetch(
                context -> {
                    Payload body = direction.body(context);
                    return body == null ? null : read.apply(body);
                },
                context -> {
                    Payload body = direction.body(context);
                    return body == null || !body.complete();
                });
    }
}
