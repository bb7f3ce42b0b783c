package io.aplomb.host.rpc;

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

    /** Returns whether this is a request of an operation. */
    public boolean is(Operation<?, ?> other) {
        return operation.equals(other.name());
    }
}
