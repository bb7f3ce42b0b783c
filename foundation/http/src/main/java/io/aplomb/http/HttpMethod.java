package io.aplomb.http;

/**
 * Request methods that the proxy distinguishes (RFC 9110 section 9; PATCH is from RFC 5789).
 * Methods are case-sensitive. Any other token maps to {@link #OTHER}, and the {@link HttpHead}
 * keeps its text.
 */
public enum HttpMethod {
    GET(true),
    HEAD(true),
    POST(false),
    PUT(true),
    DELETE(true),
    OPTIONS(true),
    TRACE(true),
    PATCH(false),
    CONNECT(false),
    OTHER(false);
    private final boolean idempotent;

    HttpMethod(boolean idempotent) {
        this.idempotent = idempotent;
    }

    /**
     * Returns whether repeating the request has no additional effect, so that it may be retried
     * (RFC 9110 section 9.2.2).
     */
    public boolean isIdempotent() {
        return idempotent;
    }

    static HttpMethod of(byte[] bytes, int offset, int length) {
        HttpMethod candidate =
                switch (length) {
                    case 3 -> bytes[offset] == 'G' ? GET : PUT;
                    case 4 -> bytes[offset] == 'P' ? POST : HEAD;
                    case 5 -> bytes[offset] == 'T' ? TRACE : PATCH;
                    case 6 -> DELETE;
                    case 7 -> bytes[offset] == 'O' ? OPTIONS : CONNECT;
                    default -> OTHER;
                };
        return candidate != OTHER && candidate.matches(bytes, offset) ? candidate : OTHER;
    }

    private boolean matches(byte[] bytes, int offset) {
        String token = name();
        for (int i = 0; i < token.length(); i++) {
            if (bytes[offset + i] != token.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
