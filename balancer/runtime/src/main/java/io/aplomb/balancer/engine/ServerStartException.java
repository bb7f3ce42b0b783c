package io.aplomb.balancer.engine;

import io.aplomb.base.SourcePosition;
import org.jspecify.annotations.Nullable;

/** Failure to run a valid configuration because a resource is unavailable on this machine. */
public final class ServerStartException extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient @Nullable SourcePosition position;

    ServerStartException(@Nullable SourcePosition position, String message, Throwable cause) {
        super(message, cause);
        this.position = position;
    }

    ServerStartException(@Nullable SourcePosition position, String message) {
        super(message);
        this.position = position;
    }

    /** Returns the configuration line that requires the unavailable resource, if known. */
    public @Nullable SourcePosition position() {
        return position;
    }
}
