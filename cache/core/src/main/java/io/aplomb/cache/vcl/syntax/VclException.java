package io.aplomb.cache.vcl.syntax;

import io.aplomb.base.Diagnostic;

/** An error that stops the compilation of a declaration or a statement. */
public final class VclException extends RuntimeException {
    private final transient Diagnostic diagnostic;

    VclException(Diagnostic diagnostic) {
        super(diagnostic.message(), null, false, false);
        this.diagnostic = diagnostic;
    }

    public Diagnostic diagnostic() {
        return diagnostic;
    }
}
