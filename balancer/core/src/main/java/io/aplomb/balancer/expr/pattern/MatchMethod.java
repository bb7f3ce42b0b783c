package io.aplomb.balancer.expr.pattern;

import io.aplomb.balancer.expr.value.SampleType;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Method of comparing a sample with patterns, selected by {@code -m} (manual section 7.1). */
public enum MatchMethod {
    /** The sample exists. */
    FOUND,
    /** The sample is true. */
    BOOL,
    /** The sample is in an integer range. */
    INT,
    /** The sample is in a network. */
    IP,
    /** The sample equals the bytes. */
    BIN,
    /** The sample's length is in a range. */
    LEN,
    /** The sample equals the text. */
    STR,
    /** The sample starts with the text. */
    BEG,
    /** The sample contains the text. */
    SUB,
    /** The sample contains the text between slashes. */
    DIR,
    /** The sample contains the text between dots or other URL delimiters. */
    DOM,
    /** The sample ends with the text. */
    END,
    /** The sample contains a match of the regular expression. */
    REG,
    /** The sample is the HTTP method. Implied by the sample type; not accepted after {@code -m}. */
    METH,
    /**
     * The sample is a version such as {@code 3.1}. Implied by the fetch; not accepted after {@code
     * -m}.
     */
    VERSION;

    /** Returns the keyword that follows {@code -m}. */
    public String keyword() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the method for a keyword, or null. */
    public static @Nullable MatchMethod of(String keyword) {
        for (MatchMethod method : values()) {
            if (method != METH && method != VERSION && method.keyword().equals(keyword)) {
                return method;
            }
        }
        return null;
    }

    /** Returns the default method for a type, or null if the type requires {@code -m}. */
    public static @Nullable MatchMethod defaultFor(SampleType type) {
        return switch (type) {
            case BOOL -> BOOL;
            case SINT -> INT;
            case ADDR, IPV4, IPV6 -> IP;
            case STR -> STR;
            case METH -> METH;
            case ANY, BIN -> null;
        };
    }

    /** Returns the type to which the sample is cast before comparison. */
    public SampleType comparedType() {
        return switch (this) {
            case FOUND -> SampleType.ANY;
            case BOOL -> SampleType.BOOL;
            case INT, VERSION -> SampleType.SINT;
            case IP -> SampleType.ADDR;
            case BIN -> SampleType.BIN;
            case LEN, STR, BEG, SUB, DIR, DOM, END, REG, METH -> SampleType.STR;
        };
    }

    /** Returns whether this method can match samples of the type, per the matrix in section 7.1. */
    public boolean accepts(SampleType type) {
        if (this == BIN) {
            return type == SampleType.STR || type == SampleType.BIN || type == SampleType.ANY;
        }
        return type.castsTo(comparedType());
    }

    /** Returns whether this method ignores patterns. */
    public boolean takesNoPattern() {
        return this == FOUND || this == BOOL;
    }
}
