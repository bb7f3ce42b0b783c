package io.aplomb.http;

import io.aplomb.base.Check;

/**
 * Decides how a body is framed from parsed heads: RFC 9112 section 6.3, whose numbered rules are
 * cited at each line. Uses the facts of the parse ({@link HttpHead#contentLength()}, {@link
 * HttpHead#isChunked()}), so edits of the fields afterwards do not change the decision.
 */
public final class Framing {
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int NO_CONTENT = 204;
    private static final int NOT_MODIFIED = 304;

    private Framing() {}

    /** How the body of a request is framed. */
    public static BodyKind ofRequest(HttpHead request) {
        if (request.isChunked()) {
            return BodyKind.CHUNKED; // rule 4
        }
        return request.contentLength() > 0 ? BodyKind.LENGTH : BodyKind.NONE; // rules 6 and 7
    }

    /**
     * How the body of a response is framed.
     *
     * @param requestMethod the method of the request it answers
     */
    public static BodyKind ofResponse(HttpHead response, HttpMethod requestMethod) {
        int status = response.status();
        if (status == SWITCHING_PROTOCOLS) {
            return BodyKind.TUNNEL; // RFC 9110 section 15.2.2
        }
        if (requestMethod == HttpMethod.CONNECT && status >= 200 && status < 300) {
            return BodyKind.TUNNEL; // rule 2; also 204, by RFC 9110 section 9.3.6
        }
        if (requestMethod == HttpMethod.HEAD
                || status < 200
                || status == NO_CONTENT
                || status == NOT_MODIFIED) {
            return BodyKind.NONE; // rule 1
        }

        if (response.hasTransferEncoding()) {
            return response.isChunked() ? BodyKind.CHUNKED : BodyKind.UNTIL_CLOSE; // rule 4
        }
        return switch (Long.signum(response.contentLength())) {
            case 0 -> BodyKind.NONE; // rule 6
            case 1 -> BodyKind.LENGTH; // rule 6
            default -> BodyKind.UNTIL_CLOSE; // rule 8
        };
    }

    /**
     * Undoes edits of the framing fields: the body goes on as it came, whatever they were made to
     * say.
     */
    public static void restoreFields(HttpHead head) {
        restore(head, FieldName.TRANSFER_ENCODING, head.isChunked() ? "chunked" : "");
        // Saying that a request without a body has none does no harm, and some servers insist on
        // it.
        boolean saysEmpty =
                head.isRequest() && !head.isChunked() && head.contains(FieldName.CONTENT_LENGTH);
        long length = Math.max(head.contentLength(), saysEmpty ? 0 : -1);
        restore(head, FieldName.CONTENT_LENGTH, length < 0 ? "" : Long.toString(length));
    }

    /** Gives one framing field the value it had, or with an empty one removes it. */
    public static void restore(HttpHead head, FieldName name, String value) {
        if (!value.isEmpty()
                && head.count(name) == 1
                && head.firstValue(name).equalsIgnoreCase(value)) {
            return;
        }
        head.remove(name);
        // Beyond the room for rewriting if need be: without it the body would be read as a message.
        Check.state(value.isEmpty() || head.fields.append(name, value), "room for framing");
    }

    /**
     * Gives a head that was built, not parsed, the fields and the facts of a framing.
     *
     * @param lengthBytes of the body, -1 for chunks
     */
    public static void declare(HttpHead head, long lengthBytes) {
        head.contentLength = lengthBytes;
        if (lengthBytes < 0) {
            head.facts |= HttpHead.CHUNKED | HttpHead.TRANSFER_ENCODING;
        }
        restoreFields(head);
    }
}
