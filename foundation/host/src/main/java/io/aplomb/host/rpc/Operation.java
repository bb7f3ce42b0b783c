package io.aplomb.host.rpc;

/**
 * A call between processes or machines, with the types of its request and response.
 *
 * <p>Processes of different program versions meet during an upgrade. A record may therefore gain
 * components that can be absent; any other change needs a new name.
 */
public record Operation<Q, R>(String name, Class<Q> request, Class<R> response) {
    /** The request or response of an operation that has no data. */
    public record Empty() {}

    /** The value of {@link Empty}. */
    public static final Empty EMPTY = new Empty();

    /** Returns an operation that has no response. */
    public static <Q> Operation<Q, Empty> of(String name, Class<Q> request) {
        return new Operation<>(name, request, Empty.class);
    }
}
