package io.aplomb.http;

import org.jspecify.annotations.Nullable;

/**
 * Interpreter for the fields that frame or route a message. Records their meaning in the head
 * during parsing.
 */
final class FramingFields {
    private static final byte[] CHUNKED = lower("chunked");
    private static final byte[] CLOSE = lower("close");
    private static final byte[] KEEP_ALIVE = lower("keep-alive");
    private static final byte[] UPGRADE = lower("upgrade");
    private static final byte[] CONTINUE = lower("100-continue");

    private FramingFields() {}

    private static byte[] lower(String text) {
        return FieldName.of(text).lowerCase;
    }

    /** Returns whether this class interprets the named field. */
    static boolean isFraming(byte[] bytes, int name, int length, int signature) {
        return wellKnown(bytes, name, length, signature) != null;
    }

    private static @Nullable FieldName wellKnown(
            byte[] bytes, int name, int length, int signature) {
        FieldName candidate =
                switch (length) {
                    case 4 -> FieldName.HOST;
                    case 6 -> FieldName.EXPECT;
                    case 7 -> FieldName.UPGRADE;
                    case 10 -> FieldName.CONNECTION;
                    case 14 -> FieldName.CONTENT_LENGTH;
                    case 17 -> FieldName.TRANSFER_ENCODING;
                    default -> null;
                };
        return candidate != null
                        && candidate.signature == signature
                        && HttpChars.equalsIgnoreCase(bytes, name, candidate.lowerCase)
                ? candidate
                : null;
    }

    /** Records the field just added. Returns a violation that every mode rejects, or null. */
    static @Nullable Violation recordField(
            HttpHead head,
            byte[] bytes,
            int name,
            int length,
            int signature,
            int value,
            int valueEnd) {
        FieldName field = wellKnown(bytes, name, length, signature);
        if (field == null) {
            return null;
        }
        return switch (length) {
            case 4 -> recordHost(head);
            case 6 -> recordExpect(head, bytes, value, valueEnd);
            case 7 -> recordUpgrade(head, value, valueEnd);
            case 10 -> recordConnection(head, bytes, value, valueEnd);
            case 14 -> recordContentLength(head, bytes, value, valueEnd);
            default -> recordTransferEncoding(head, bytes, value, valueEnd);
        };
    }

    private static @Nullable Violation recordHost(HttpHead head) {
        head.hostCount++;
        return null;
    }

    private static @Nullable Violation recordUpgrade(HttpHead head, int value, int valueEnd) {
        if (valueEnd > value) {
            head.flags |= HttpHead.UPGRADE;
        }
        return null;
    }

    private static @Nullable Violation recordExpect(
            HttpHead head, byte[] bytes, int from, int end) {
        head.flags |= is(bytes, from, end, CONTINUE) ? HttpHead.EXPECT_100 : HttpHead.EXPECT_OTHER;
        return null;
    }

    /** RFC 9110 section 7.6.1. */
    private static @Nullable Violation recordConnection(
            HttpHead head, byte[] bytes, int from, int end) {
        int at = from;
        while (at < end) {
            int comma = elementEnd(bytes, at, end);
            int first = skipBlanks(bytes, at, comma);
            int last = HttpChars.trimEnd(bytes, first, comma);
            if (is(bytes, first, last, KEEP_ALIVE)) {
                head.flags |= HttpHead.KEEP_ALIVE;
            } else if (is(bytes, first, last, CLOSE)) {
                head.flags |= HttpHead.CLOSE;
            } else if (is(bytes, first, last, UPGRADE)) {
                head.flags |= HttpHead.UPGRADE_OPTION;
            } else if (last > first) {
                head.flags |= HttpHead.OTHER_OPTION;
            }
            at = comma + 1;
        }
        return null;
    }

    /**
     * Parses Content-Length (RFC 9110 section 8.6), including the repeated values that RFC 9112
     * section 6.3 rule 5 allows merging.
     */
    private static @Nullable Violation recordContentLength(
            HttpHead head, byte[] bytes, int from, int end) {
        int at = from;
        do {
            int comma = elementEnd(bytes, at, end);
            int first = skipBlanks(bytes, at, comma);
            int last = HttpChars.trimEnd(bytes, first, comma);
            long length = decimal(bytes, first, last);
            if (length < 0) {
                return Violation.CONTENT_LENGTH_INVALID;
            }
            if (head.contentLength >= 0) {
                head.flags |= HttpHead.LENGTH_REPEATED;
                if (head.contentLength != length) {
                    return Violation.CONTENT_LENGTH_CONFLICT;
                }
            }
            if (last - first > 1 && bytes[first] == '0') {
                head.flags |= HttpHead.LENGTH_PADDED;
            }
            head.contentLength = length;
            at = comma + 1;
        } while (at <= end);
        return null;
    }

    /**
     * Parses Transfer-Encoding (RFC 9112 section 6.1). Its lines form one list, so the head holds
     * the state between calls.
     */
    private static @Nullable Violation recordTransferEncoding(
            HttpHead head, byte[] bytes, int from, int end) {
        head.flags |= HttpHead.TRANSFER_ENCODING;
        int at = from;
        do {
            int comma = elementEnd(bytes, at, end);
            int first = skipBlanks(bytes, at, comma);
            int last = HttpChars.trimEnd(bytes, first, comma);
            if (!isCoding(bytes, first, last)) {
                return Violation.TRANSFER_ENCODING_INVALID;
            }
            if ((head.flags & HttpHead.CHUNKED) != 0) {
                return Violation.TRANSFER_ENCODING_CHUNKED_REPEATED;
            }
            head.flags |=
                    is(bytes, first, last, CHUNKED) ? HttpHead.CHUNKED : HttpHead.OTHER_CODING;
            at = comma + 1;
        } while (at <= end);
        return null;
    }

    /** Returns whether the range is a token, ignoring any parameters after it. */
    private static boolean isCoding(byte[] bytes, int from, int end) {
        int at = from;
        while (at < end && HttpChars.LOWER_TOKEN[bytes[at] & 0xff] != 0) {
            at++;
        }
        return at > from && (at == end || HttpChars.isBlank(bytes[at]) || bytes[at] == ';');
    }

    private static boolean is(byte[] bytes, int from, int end, byte[] expected) {
        return end - from == expected.length && HttpChars.equalsIgnoreCase(bytes, from, expected);
    }

    private static int elementEnd(byte[] bytes, int from, int end) {
        int comma = HttpChars.indexOf(bytes, from, end, ',');
        return comma < 0 ? end : comma;
    }

    private static int skipBlanks(byte[] bytes, int from, int end) {
        int at = from;
        while (at < end && HttpChars.isBlank(bytes[at])) {
            at++;
        }
        return at;
    }

    /** Parses a decimal number up to 2^63 - 1. Returns -1 if it is empty, invalid or too large. */
    static long decimal(byte[] bytes, int from, int end) {
        long number = 0;
        for (int i = from; i < end; i++) {
            int digit = bytes[i] - '0';
            if (digit < 0 || digit > 9 || number > (Long.MAX_VALUE - digit) / 10) {
                return -1;
            }
            number = number * 10 + digit;
        }
        return end > from ? number : -1;
    }
}
