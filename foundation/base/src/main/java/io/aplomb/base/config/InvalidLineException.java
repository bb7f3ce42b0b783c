package io.aplomb.base.config;

import io.aplomb.base.Diagnostic;
import org.jspecify.annotations.Nullable;

/**
 * Signals an invalid configuration line. It aborts only that line; parsing continues with the next.
 */
public final class InvalidLineException extends Exception {

    private static final long serialVersionUID = 1L;

    // never serialized: it is caught at the line for which it was thrown
    @SuppressWarnings("serial")
    private final @Nullable Diagnostic diagnostic;

    public InvalidLineException(Diagnostic diagnostic) {
        super(diagnostic.message(), null, false, false);
        this.diagnostic = diagnostic;
    }

    /** Creates an exception for an error that has already been reported. */
    public InvalidLineException() {
        super(null, null, false, false);
        this.diagnostic = null;
    }

    /** Returns the error to report, or null if it has already been reported. */
    public @Nullable Diagnostic diagnostic() {
        return diagnostic;
    }
}
