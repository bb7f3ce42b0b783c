package io.aplomb.balancer.routing.stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.aplomb.balancer.expr.facts.Captures;
import io.aplomb.http.HttpHead;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Parts of a request and response captured for the log (manual 8.8), truncated to each slot's
 * declared length. Confined to one event loop.
 */
public final class StreamCaptures implements Captures {

    /** Length of {@code " HTTP/1.1"}. */
    private static final int VERSION_LENGTH = 9;

    private static final String[] NO_TEXT = {};
    private static final int[] NO_LENGTHS = {};

    private int[] requestLengths = NO_LENGTHS;
    private int[] responseLengths = NO_LENGTHS;
    private @Nullable String[] request = NO_TEXT;
    private @Nullable String[] response = NO_TEXT;
    private @Nullable String requestLine;
    private @Nullable HttpHead requestHead;
    private int lineOffset;
    private int lineLength;
    private @Nullable String requestCookie;
    private @Nullable String responseCookie;

    /** Declares the slots of a frontend. All slots must be empty. */
    void declare(int[] requestSlotLengths, int[] responseSlotLengths) {
        if (requestSlotLengths == requestLengths && responseSlotLengths == responseLengths) {
            return;
        }
        requestLengths = requestSlotLengths;
        responseLengths = responseSlotLengths;
        request = requestSlotLengths.length == 0 ? NO_TEXT : new String[requestSlotLengths.length];
        response =
                responseSlotLengths.length == 0 ? NO_TEXT : new String[responseSlotLengths.length];
    }

    void clear() {
        Arrays.fill(request, null);
        Arrays.fill(response, null);
        requestLine = null;
        requestHead = null;
        requestCookie = null;
        responseCookie = null;
    }

    /** Copies the request line and the request cookie of another stream. */
    void copyRequest(StreamCaptures other) {
        requestLine = other.requestLine();
        requestCookie = other.requestCookie;
    }

    /**
     * Records the location of the request line in a head. Edits never overwrite these bytes, so the
     * string is built lazily.
     */
    void requestLine(HttpHead head, int maxLength) {
        requestHead = head;
        lineOffset = head.targetOffset() - head.method().length() - 1;
        int end = head.targetOffset() + head.targetLength() + VERSION_LENGTH;
        lineLength = Math.min(maxLength, end - lineOffset);
        if (!isSpacedOnce(head)) {
            normalized(head, maxLength);
        }
    }

    /** Returns whether single spaces separate the target from the method and the version. */
    private static boolean isSpacedOnce(HttpHead head) {
        byte[] bytes = head.array();
        int from = head.targetOffset();
        int end = from + head.targetLength();
        return from >= 2
                && end + 1 < bytes.length
                && bytes[from - 2] != ' '
                && bytes[end] == ' '
                && bytes[end + 1] != ' ';
    }

    /** Rebuilds the request line when it differs from the received bytes. */
    void normalized(HttpHead head, int maxLength) {
        requestLine =
                truncate(
                        head.method() + " " + head.target() + " HTTP/" + head.version(), maxLength);
    }

    public void requestCookie(String text) {
        requestCookie = text;
    }

    public void responseCookie(String text) {
        responseCookie = text;
    }

    /** Returns the captured request cookie with its name, or null. */
    public @Nullable String requestCookie() {
        return requestCookie;
    }

    /** Returns the captured response cookie with its name, or null. */
    public @Nullable String responseCookie() {
        return responseCookie;
    }

    @Override
    public @Nullable String requestLine() {
        HttpHead head = requestHead;
        if (requestLine == null && head != null && lineOffset >= 0) {
            requestLine = new String(head.array(), lineOffset, lineLength, ISO_8859_1);
        }
        return requestLine;
    }

    @Override
    public @Nullable String request(int slot) {
        return slot >= 0 && slot < request.length ? request[slot] : null;
    }

    @Override
    public @Nullable String response(int slot) {
        return slot >= 0 && slot < response.length ? response[slot] : null;
    }

    @Override
    public int requestSlots() {
        return request.length;
    }

    @Override
    public int responseSlots() {
        return response.length;
    }

    @Override
    public void captureRequest(int slot, String text) {
        if (slot >= 0 && slot < request.length) {
            request[slot] = truncate(text, requestLengths[slot]);
        }
    }

    @Override
    public void captureResponse(int slot, String text) {
        if (slot >= 0 && slot < response.length) {
            response[slot] = truncate(text, responseLengths[slot]);
        }
    }

    static String truncate(String text, int maxLength) {
        return text.length() <= maxLength ? text : text.substring(0, maxLength);
    }
}
