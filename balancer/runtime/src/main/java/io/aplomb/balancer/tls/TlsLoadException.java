package io.aplomb.balancer.tls;

import io.aplomb.base.SourcePosition;

/** Signals an unusable certificate, key or list. The message names the file. */
public final class TlsLoadException extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient SourcePosition position;

    TlsLoadException(SourcePosition position, String message, Throwable cause) {
        super(message, cause);
        this.position = position;
    }

    /** Returns the position of the {@code bind} or {@code server} line that refers to the file. */
    public SourcePosition position() {
        return position;
    }
}
