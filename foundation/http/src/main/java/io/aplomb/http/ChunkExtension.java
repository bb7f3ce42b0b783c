package io.aplomb.http;

/**
 * Position in the extensions of a chunk, after the first semicolon (RFC 9112 section 7.1.1).
 *
 * <pre>
 * chunk-ext = *( BWS ";" BWS token [ BWS "=" BWS ( token / quoted-string ) ] )
 * </pre>
 *
 * Extensions are forwarded as they are, so the grammar is enforced: a server that reads on to the
 * end of an unterminated quoted string would find another end of the message.
 */
enum ChunkExtension {
    BEFORE_NAME,
    NAME,
    AFTER_NAME,
    BEFORE_VALUE,
    TOKEN_VALUE,
    QUOTED_VALUE,
    /** After a backslash in a quoted string. */
    ESCAPED,
    AFTER_VALUE,
    INVALID;

    /** Returns the position after a byte other than CR or LF. */
    ChunkExtension next(byte b) {
        boolean token = HttpChars.TOKEN[b & 0xff] != 0;
        boolean control = (b >= 0 && b < ' ' && b != '\t') || b == 0x7f;
        if (control) {
            return INVALID;
        }
        return switch (this) {
            case BEFORE_NAME -> token ? NAME : blank(b);
            case NAME -> token ? NAME : AFTER_NAME.next(b);
            case AFTER_NAME -> b == '=' ? BEFORE_VALUE : separator(b);
            case BEFORE_VALUE -> token ? TOKEN_VALUE : b == '"' ? QUOTED_VALUE : blank(b);
            case TOKEN_VALUE -> token ? TOKEN_VALUE : AFTER_VALUE.next(b);
            case QUOTED_VALUE -> b == '"' ? AFTER_VALUE : b == '\\' ? ESCAPED : QUOTED_VALUE;
            case ESCAPED -> QUOTED_VALUE;
            case AFTER_VALUE -> separator(b);
            case INVALID -> INVALID;
        };
    }

    /** Returns whether the line may end here. Trailing white space is tolerated. */
    boolean mayEndLine() {
        return this == NAME || this == AFTER_NAME || this == TOKEN_VALUE || this == AFTER_VALUE;
    }

    private ChunkExtension separator(byte b) {
        return b == ';' ? BEFORE_NAME : blank(b);
    }

    private ChunkExtension blank(byte b) {
        return HttpChars.isBlank(b) ? this : INVALID;
    }
}
