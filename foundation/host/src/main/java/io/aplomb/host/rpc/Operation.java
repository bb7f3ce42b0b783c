package io.aplomb.host.rpc;

/**
 * A call of the local protocol, with the record types of its request and response.
 *
 * <p>Processes of different program versions meet during an upgrade. A record may therefore gain
 * components that can be absent; any other change needs a new name.
 */
public record Operation<Q, R>(String name, Class<Q> request, Class<R> response) {
    /** The request or response of an operation that has no data. */
    public record Empty() {}

    /** The value of {@link Empty}. */
    public static final Empty EMPTY = new Empty();
}
