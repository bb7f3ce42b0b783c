package io.aplomb.http.caching;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpDate;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.util.OptionalLong;

/**
 * Validators of a stored response, for evaluating conditional requests (RFC 9111 section 4.3.2).
 *
 * @param opaqueTag the quoted entity tag without its weakness prefix, or empty
 * @param modifiedEpochSecond Last-Modified, or else Date, or else the time of receipt
 */
public record Validators(String opaqueTag, long modifiedEpochSecond) {

    private static final FieldName IF_NONE_MATCH = FieldName.of("If-None-Match");
    private static final FieldName IF_MODIFIED_SINCE = FieldName.of("If-Modified-Since");

    /** Extracts the validators of a response received now. */
    public static Validators of(HttpHead response, long nowEpochSecond) {
        return new Validators(
                opaque(response.firstValue(FieldName.ETAG)),
                date(response, FieldName.LAST_MODIFIED, nowEpochSecond)
                        .orElseGet(
                                () ->
                                        date(response, FieldName.DATE, nowEpochSecond)
                                                .orElse(nowEpochSecond)));
    }

    /**
     * Returns whether a GET or HEAD request should get a 304 (RFC 9110 section 13.2.2, steps 3 and
     * 4).
     */
    public boolean isNotModified(HttpHead request, long nowEpochSecond) {
        if (request.contains(IF_NONE_MATCH)) {
            return ListValue.of(request, IF_NONE_MATCH).stream().anyMatch(this::matchesWeakly);
        }
        OptionalLong since = date(request, IF_MODIFIED_SINCE, nowEpochSecond);
        return since.isPresent() && modifiedEpochSecond <= since.getAsLong();
    }

    /** RFC 9110 section 8.8.3.2. */
    private boolean matchesWeakly(String tag) {
        return tag.equals("*") || (!opaqueTag.isEmpty() && opaqueTag.equals(opaque(tag)));
    }

    private static String opaque(String entityTag) {
        String tag = entityTag.startsWith("W/") ? entityTag.substring(2) : entityTag;
        return tag.length() >= 2 && tag.startsWith("\"") && tag.endsWith("\"") ? tag : "";
    }

    private static OptionalLong date(HttpHead head, FieldName name, long nowEpochSecond) {
        return head.contains(name)
                ? HttpDate.parse(head.firstValue(name), nowEpochSecond)
                : OptionalLong.empty();
    }
}
