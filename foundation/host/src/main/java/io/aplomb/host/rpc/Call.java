package io.aplomb.host.rpc;

import java.io.IOException;

/**
 * An encoded request, which a machine can pass on without knowing its operation.
 *
 * @param operation the name of an {@link Operation}
 * @param json its request
 */
public record Call(String operation, String json) {
    /** Encodes a request. */
    public static <Q> Call of(Operation<Q, ?> operation, Q request) {
        return new Call(operation.name(), Json.write(request));
    }

    /**
     * Decodes the request of an operation.
     *
     * @throws IOException if it is invalid, or that of another operation
     */
    public <Q> Q request(Operation<Q, ?> expected) throws IOException {
        if (!is(expected)) {
            throw new IOException(
                    "expected the request '%s', not '%s'".formatted(expected.name(), operation));
        }
        return Json.read(json, expected.request());
    }

    /** Returns whether this is a request of an operation. */
    public boolean is(Operation<?, ?> other) {
        return operation.equals(other.name());
    }
}
