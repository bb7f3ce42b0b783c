package io.aplomb.balancer.expr.pattern;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Comparison operator that precedes integer patterns (manual section 7.1.2). */
public enum IntegerOperator {
    EQ,
    GE,
    GT,
    LE,
    LT;

    /** Returns the operator for a keyword, or null. */
    public static @Nullable IntegerOperator of(String keyword) {
        for (IntegerOperator operator : values()) {
            if (operator.name().toLowerCase(Locale.ROOT).equals(keyword)) {
                return operator;
            }
        }
        return null;
    }
}
