package io.aplomb.balancer.model;

import io.aplomb.base.Bytes;
import java.util.Map;

/**
 * Custom responses for the statuses that the proxy generates itself ({@code errorfile}, {@code
 * errorloc}, {@code http-error} and {@code http-errors} sections). Other statuses use the built-in
 * response.
 */
public record ErrorReplies(Map<Integer, ErrorReply> byStatus) {

    public static final ErrorReplies NONE = new ErrorReplies(Map.of());

    public ErrorReplies {
        byStatus = Map.copyOf(byStatus);
    }

    /** One custom response. */
    public sealed interface ErrorReply {
        /**
         * {@code errorfile}: the complete HTTP message from the file. If it is empty, the
         * connection is closed silently.
         */
        record Raw(Bytes message) implements ErrorReply {}

        /** {@code errorloc302} and {@code errorloc303}. */
        record Location(int status, String url) implements ErrorReply {}

        /** {@code http-error status}. */
        record Computed(Reply reply) implements ErrorReply {}
    }
}
