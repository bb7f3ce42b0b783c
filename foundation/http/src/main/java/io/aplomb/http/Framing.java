package io.aplomb.http;

import io.aplomb.base.Check;

/**
 * Rules that derive the body framing from a parsed head (RFC 9112 section 6.3; comments cite its
 * numbered rules). They use the values recorded during parsing ({@link HttpHead#contentLength()},
 * {@link HttpHead#isChunked()}), so later field edits do not affect the result.
 */
public final class Framing {
    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int NO_CONTENT = 204;
    private static final int NOT_MODIFIED = 304;

    private static final int CODING_FLAGS =
            HttpHead.CHUNKED | HttpHead.TRANSFER_ENCODING | HttpHead.OTHER_CODING;

    private Framing() {}

    /** Returns the framing of a request body. */
    public static BodyKind ofRequest(HttpHead request) {
        if (request.isChunked()) {
            return BodyKind.CHUNKED; // rule 4
        }
        return request.contentLength() > 0 ? BodyKind.LENGTH : BodyKind.NONE; // rules 6 and 7
    }

    /**
     * Returns the framing of a response body.
     *
     * @param requestMethod the method of the corresponding request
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
     * Reverts edits to the framing fields, because the body is forwarded with its original framing.
     */
    public static void restoreFields(HttpHead head) {
        restore(head, FieldName.TRANSFER_ENCODING, head.isChunked() ? "chunked" : "");
        // A zero Content-Length on a request without a body is harmless, and some servers require
        // it.
        boolean declaresEmpty =
                head.isRequest() && !head.isChunked() && head.contains(FieldName.CONTENT_LENGTH);
        long length = Math.max(head.contentLength(), declaresEmpty ? 0 : -1);
        restore(head, FieldName.CONTENT_LENGTH, length < 0 ? "" : Long.toString(length));
    }

    /** Restores the value of one framing field, or removes the field if the value is empty. */
    public static void restore(HttpHead head, FieldName name, String value) {
        if (!value.isEmpty()
                && head.count(name) == 1
                && head.firstValue(name).equalsIgnoreCase(value)) {
            return;
        }
        head.remove(name);
        // May exceed the rewrite reserve: without this field, the peer would parse the body as a
        // message.
        Check.state(value.isEmpty() || head.fields.append(name, value), "room for framing");
    }

    /**
     * Sets the framing fields and flags of a head whose body is framed locally.
     *
     * @param lengthBytes the body length, or -1 for chunked
     */
    public static void declare(HttpHead head, long lengthBytes) {
        head.contentLength = lengthBytes;
        head.flags &= ~CODING_FLAGS;
        if (lengthBytes < 0) {
            head.flags |= HttpHead.CHUNKED | HttpHead.TRANSFER_ENCODING;
        }
        restoreFields(head);
    }

    /**
     * Removes the framing fields and flags: a request has no body, a response ends at the close.
     */
    public static void declareNone(HttpHead head) {
        head.contentLength = -1;
        head.flags &= ~CODING_FLAGS;
        head.remove(FieldName.CONTENT_LENGTH);
        head.remove(FieldName.TRANSFER_ENCODING);
    }
}
