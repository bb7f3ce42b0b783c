package io.aplomb.cache.rules;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpDate;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Conditional requests, to the cache and from it (RFC 9111 section 4.3). */
public final class Validators {
    private static final FieldName IF_NONE_MATCH = FieldName.of("If-None-Match");
    private static final FieldName IF_MODIFIED_SINCE = FieldName.of("If-Modified-Since");
    private static final FieldName IF_MATCH = FieldName.of("If-Match");
    private static final FieldName IF_UNMODIFIED_SINCE = FieldName.of("If-Unmodified-Since");

    private static final List<FieldName> CONDITIONS =
            List.of(
                    IF_NONE_MATCH,
                    IF_MODIFIED_SINCE,
                    IF_MATCH,
                    IF_UNMODIFIED_SINCE,
                    ByteRange.IF_RANGE,
                    ByteRange.RANGE);

    /** The form of dates in cookies, which the parser accepts but which is not an HTTP date. */
    private static final Pattern COOKIE_DATE = Pattern.compile("-\\d{4} ");

    private Validators() {}

    /** Returns whether a response has an entity tag or a modification date. */
    public static boolean isPresent(HttpHead response) {
        return response.contains(FieldName.ETAG) || response.contains(FieldName.LAST_MODIFIED);
    }

    /** Returns whether a request has a condition that a cache evaluates. */
    public static boolean isConditional(HttpHead request) {
        return request.contains(IF_NONE_MATCH) || request.contains(IF_MODIFIED_SINCE);
    }

    /** Returns whether a request has a condition that only the server evaluates (section 4.3.2). */
    public static boolean hasServerCondition(HttpHead request) {
        return request.contains(IF_MATCH) || request.contains(IF_UNMODIFIED_SINCE);
    }

    /** Removes the conditions and the range, so that a request asks for the complete response. */
    public static void removeConditions(HttpHead request) {
        CONDITIONS.forEach(request::remove);
    }

    /**
     * Adds the validators of a stored response to a request (section 4.3.1). Returns whether it
     * added any.
     */
    public static boolean addConditions(HttpHead request, StoredHead stored) {
        if (stored.status() != 200) {
            return false;
        }
        String tag = stored.first(FieldName.ETAG);
        String modified = stored.first(FieldName.LAST_MODIFIED);
        boolean hasTag = tag != null && request.set(IF_NONE_MATCH, tag);
        boolean hasDate = modified != null && request.set(IF_MODIFIED_SINCE, modified);
        return hasTag || hasDate;
    }

    /**
     * Returns whether a 200 response to HEAD shows that a stored response is out of date (section
     * 4.3.5).
     *
     * @param lengthBytes the length of the stored body
     */
    public static boolean contradicts(HttpHead response, StoredHead stored, long lengthBytes) {
        for (FieldName name : List.of(FieldName.ETAG, FieldName.LAST_MODIFIED)) {
            if (response.contains(name) && !response.firstValue(name).equals(stored.first(name))) {
                return true;
            }
        }
        return response.contentLength() >= 0 && response.contentLength() != lengthBytes;
    }

    /**
     * Returns whether a GET or HEAD request should get a 304 instead of this response (section
     * 4.3.2; RFC 9110 section 13.2.2, steps 3 and 4).
     *
     * @param receivedMs the time at which the response was generated, used if it has no date
     */
    public static boolean isNotModified(HttpHead request, HttpHead response, long receivedMs) {
        if (response.status() != 200) {
            return false;
        }
        if (request.contains(IF_NONE_MATCH)) {
            // RFC 9110 section 8.8.3.2: the weak comparison.
            String own = opaque(response.firstValue(FieldName.ETAG));
            // Some servers omit the quotes, and their clients return the tag as it was sent.
            if (own.isEmpty()
                    && response.contains(FieldName.ETAG)
                    && response.firstValue(FieldName.ETAG)
                            .equals(request.firstValue(IF_NONE_MATCH))) {
                return true;
            }
            return ListValue.of(request, IF_NONE_MATCH).stream()
                    .anyMatch(
                            tag -> tag.equals("*") || (!own.isEmpty() && own.equals(opaque(tag))));
        }
        OptionalLong since = date(request, IF_MODIFIED_SINCE, receivedMs);
        if (since.isEmpty()) {
            return false;
        }
        long generated = date(response, FieldName.DATE, receivedMs).orElse(receivedMs / 1000);
        return date(response, FieldName.LAST_MODIFIED, receivedMs).orElse(generated)
                <= since.getAsLong();
    }

    /** Returns the date in a field in seconds since the epoch; empty if invalid or repeated. */
    static OptionalLong date(HttpHead head, FieldName name, long nowMs) {
        return head.count(name) == 1 && !COOKIE_DATE.matcher(head.firstValue(name)).find()
                ? HttpDate.parse(head.firstValue(name), nowMs / 1000)
                : OptionalLong.empty();
    }

    private static String opaque(String entityTag) {
        String tag = entityTag.startsWith("W/") ? entityTag.substring(2) : entityTag;
        return tag.length() >= 2 && tag.startsWith("\"") && tag.endsWith("\"") ? tag : "";
    }
}
