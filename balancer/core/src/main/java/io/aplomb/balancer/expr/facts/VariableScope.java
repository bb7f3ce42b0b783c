package io.aplomb.balancer.expr.facts;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Scope of a variable (manual keyword {@code http-request set-var}). */
public enum VariableScope {
    /** The whole process. */
    PROC,
    /** The client's session. */
    SESS,
    /** A request and its response. */
    TXN,
    /** Request processing only. */
    REQ,
    /** Response processing only. */
    RES,
    /** A health check. */
    CHECK;

    /** Returns the configuration keyword. */
    public String keyword() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the scope for a keyword, or null. */
    public static @Nullable VariableScope of(String keyword) {
        for (VariableScope scope : values()) {
            if (scope.keyword().equals(keyword)) {
                return scope;
            }
        }
        return null;
    }
}
