package io.aplomb.balancer.site;

import io.aplomb.balancer.model.FileSettings;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpDate;
import io.aplomb.http.HttpHead;

/**
 * The validators of a file, and the conditional requests that refer to them (RFC 9110 section 13).
 * As in nginx, a request with both If-None-Match and If-Modified-Since must satisfy both for a 304.
 *
 * @param etag the entity tag with its quotes, or an empty string
 */
public record FileValidators(String etag, long modifiedSecond) {
    private static final FieldName IF_MATCH = FieldName.of("If-Match");
    private static final FieldName IF_NONE_MATCH = FieldName.of("If-None-Match");
    private static final FieldName IF_MODIFIED_SINCE = FieldName.of("If-Modified-Since");
    private static final FieldName IF_UNMODIFIED_SINCE = FieldName.of("If-Unmodified-Since");
    private static final FieldName IF_RANGE = FieldName.of("If-Range");

    /** Returns the validators that nginx gives a file. */
    public static FileValidators of(long sizeBytes, long modifiedSecond, boolean hasEtag) {
        String etag =
                hasEtag
                        ? '"'
                                + Long.toHexString(modifiedSecond)
                                + '-'
                                + Long.toHexString(sizeBytes)
                                + '"'
                        : "";
        return new FileValidators(etag, modifiedSecond);
    }

    /** Returns whether the response must be 412. */
    public boolean failsPrecondition(HttpHead request) {
        return (request.contains(IF_UNMODIFIED_SINCE)
                        && date(request, IF_UNMODIFIED_SINCE) < modifiedSecond)
                || (request.contains(IF_MATCH) && !isIn(request.firstValue(IF_MATCH), false));
    }

    /** Returns whether the response must be 304. */
    public boolean isUnchanged(HttpHead request, FileSettings.Comparison comparison) {
        boolean byTag = request.contains(IF_NONE_MATCH);
        if (byTag && !isIn(request.firstValue(IF_NONE_MATCH), true)) {
            return false;
        }
        if (!request.contains(IF_MODIFIED_SINCE)) {
            return byTag;
        }
        return switch (comparison) {
            case OFF -> false;
            case EXACT -> date(request, IF_MODIFIED_SINCE) == modifiedSecond;
            case BEFORE -> date(request, IF_MODIFIED_SINCE) >= modifiedSecond;
        };
    }

    /** Returns whether If-Range is absent or names this version. */
    public boolean allowsRange(HttpHead request) {
        if (!request.contains(IF_RANGE)) {
            return true;
        }
        String value = request.firstValue(IF_RANGE);
        return value.endsWith("\"")
                ? value.equals(etag)
                : date(request, IF_RANGE) == modifiedSecond;
    }

    private long date(HttpHead request, FieldName name) {
        return HttpDate.parse(request.firstValue(name), modifiedSecond).orElse(Long.MIN_VALUE);
    }

    private boolean isIn(String list, boolean weak) {
        for (String element : list.split(",", -1)) {
            String tag = element.strip();
            if (!etag.isEmpty()
                    && etag.equals(weak && tag.startsWith("W/") ? tag.substring(2) : tag)) {
                return true;
            }
        }
        return list.equals("*");
    }
}
