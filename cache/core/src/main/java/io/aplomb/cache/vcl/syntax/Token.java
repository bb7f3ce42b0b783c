package io.aplomb.cache.vcl.syntax;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.Severity;
import io.aplomb.base.SourcePosition;
import org.jspecify.annotations.Nullable;

/**
 * A token of a VCL file.
 *
 * @param text the spelling; for a string or a blob, the content without its delimiters
 * @param version the VCL version in force at the token, multiplied by ten: 40 or 41
 */
public record Token(Kind kind, String text, SourcePosition position, int version) {
    /** The lexical class of a token. */
    public enum Kind {
        NAME,
        STRING,
        INTEGER,
        REAL,
        BLOB,
        SYMBOL,
        END
    }

    /** Returns whether this is the given keyword or punctuation. */
    public boolean is(String spelling) {
        return (kind == Kind.NAME || kind == Kind.SYMBOL) && text.equals(spelling);
    }

    /** Returns an error located at this token. */
    public VclException error(String message) {
        return error(message, null);
    }

    /** Returns an error located at this token, with a suggested fix. */
    public VclException error(String message, @Nullable String suggestion) {
        int width = text.length() + (kind == Kind.STRING ? 2 : 0);
        return new VclException(
                new Diagnostic(Severity.ERROR, position, message, width, null, suggestion));
    }

    String describe() {
        return switch (kind) {
            case END -> "the end of the file";
            case STRING -> "a string";
            case BLOB -> "a blob";
            case NAME, INTEGER, REAL, SYMBOL -> "'" + text + "'";
        };
    }
}
