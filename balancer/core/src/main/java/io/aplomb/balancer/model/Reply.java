package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.base.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Response that the proxy generates itself ({@code http-request return|deny ...}).
 *
 * @param contentType null if there is no body
 */
public record Reply(int status, @Nullable String contentType, Body body, List<Field> fields) {

    public Reply {
        fields = List.copyOf(fields);
    }

    /** A header with a computed value. */
    public record Field(String name, LogFormat value) {}

    /** Source of the response body. */
    public sealed interface Body {
        /** No payload. */
        record Empty() implements Body {}

        /** {@code file}, {@code string}. */
        record Fixed(Bytes bytes) implements Body {}

        /** {@code lf-file}, {@code lf-string}. */
        record Computed(LogFormat format) implements Body {}

        /** {@code errorfile}: head and payload from the file. */
        record RawMessage(Bytes message) implements Body {}

        /** The proxy's error response for the status, including any {@code errorfile}. */
        record DefaultErrors() implements Body {}
    }
}
