package io.aplomb.http.caching;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpDate;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.util.OptionalLong;

/**
 * What conditional requests are compared with: RFC 9111 section 4.3.2.
 *
 * @param opaqueTag the entity tag in its quotes, without the mark of weakness; empty for none
 * @param modifiedEpochSecond Last-Modified, else Date, else when the response was received
 */
public record Validators(String opaqueTag, long modifiedEpochSecond) {

    private static final FieldName IF_NONE_MATCH = FieldName.of("If-None-Match");
    private static final FieldName IF_MODIFIED_SINCE = FieldName.of("If-Modified-Since");

    /** Of a response that is received now. */
    public static Validators of(HttpHead response, long nowEpochSecond) {
        return new Validators(
                opaque(response.firstValue(FieldName.ETAG)),
                date(response, FieldName.LAST_MODIFIED, nowEpochSecond)
                        .orElseGet(
                                () ->
                                        date(response, FieldName.DATE, nowEpochSecond)
                                                .orElse(nowEpochSecond)));
    }

    /** Whether a GET or HEAD is to be answered with 304: RFC 9110 section 13.2.2, steps 3 and 4. */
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
