package io.aplomb.balancer.expr.convert;

import org.jspecify.annotations.Nullable;

/**
 * Escapes ASCII or UTF-8 bytes for use inside a JSON string (RFC 8259 section 7).
 *
 * @param utf8 whether bytes above 127 are decoded as UTF-8
 * @param skipErrors whether invalid sequences are dropped instead of causing a failure
 * @param permissive whether overlong sequences are accepted
 */
record JsonEscape(boolean utf8, boolean skipErrors, boolean permissive) {

    private static final int BAD = -1;
    private static final int MAX_ESCAPABLE = 0xFFFF;

    static JsonEscape of(String code) {
        boolean utf8 = code.startsWith("utf8");
        String options = utf8 ? code.substring(4) : "";
        return new JsonEscape(utf8, options.indexOf('s') >= 0, options.indexOf('p') >= 0);
    }

    @Nullable String apply(String bytes) {
        StringBuilder out = new StringBuilder(bytes.length() + 8);
        int at = 0;
        while (at < bytes.length()) {
            int length = utf8 ? sequenceLength(bytes, at) : 1;
            int code = utf8 ? decode(bytes, at, length) : bytes.charAt(at);
            at += Math.max(1, length);
            if (code == BAD || code > MAX_ESCAPABLE) {
                if (!skipErrors) {
                    return null;
                }
            } else {
                append(out, code);
            }
        }
        return out.toString();
    }

    private static void append(StringBuilder out, int code) {
        switch (code) {
            case '"' -> out.append("\\\"");
            case '\\' -> out.append("\\\\");
            case '/' -> out.append("\\/");
            case '\b' -> out.append("\\b");
            case '\f' -> out.append("\\f");
            case '\r' -> out.append("\\r");
            case '\n' -> out.append("\\n");
            case '\t' -> out.append("\\t");
            default -> {
                if (code >= ' ' && code < 0x7F) {
                    out.append((char) code);
                } else {
                    out.append("\\u%04x".formatted(code));
                }
            }
        }
    }

    /**
     * Returns the length of the sequence: the lead byte plus the continuation bytes that it
     * declares and that are present.
     */
    private static int sequenceLength(String bytes, int at) {
        int first = bytes.charAt(at);
        int declaredLength =
                first < 0xC0 ? 1 : first < 0xE0 ? 2 : first < 0xF0 ? 3 : first < 0xF8 ? 4 : 1;
        int length = 1;
        while (length < declaredLength
                && at + length < bytes.length()
                && (bytes.charAt(at + length) & 0xC0) == 0x80) {
            length++;
        }
        return length;
    }

    private int decode(String bytes, int at, int length) {
        int first = bytes.charAt(at);
        if (first < 0x80) {
            return first;
        }
        int declaredLength =
                first < 0xC0 ? 1 : first < 0xE0 ? 2 : first < 0xF0 ? 3 : first < 0xF8 ? 4 : 1;
        if (declaredLength == 1 || length < declaredLength) {
            return BAD;
        }
        int code = first & (0x7F >> length);
        for (int i = 1; i < length; i++) {
            code = (code << 6) | (bytes.charAt(at + i) & 0x3F);
        }
        int minCode = length == 2 ? 0x80 : length == 3 ? 0x800 : 0x10000;
        boolean surrogate = code >= 0xD800 && code <= 0xDFFF;
        return surrogate || (code < minCode && !permissive) ? BAD : code;
    }
}
