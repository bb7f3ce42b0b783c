package io.aplomb.balancer.transport;

import io.aplomb.base.SourcePosition;

/** Failure to listen on a configured address. */
public final class BindFailure extends Exception {

    private final SourcePosition position;
    private final String reason;

    /**
     * Creates the exception.
     *
     * @param position the bind line
     * @param address the address as configured
     * @param reason the operating system's message, such as {@code Address already in use}
     */
    public BindFailure(SourcePosition position, String address, String reason) {
        super("cannot bind " + address + ": " + reason);
        this.position = position;
        this.reason = reason;
    }

    public SourcePosition position() {
        return position;
    }

    public String reason() {
        return reason;
    }
}
