package io.aplomb.cache.rules;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.StatusText;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One range of a body (RFC 9110 section 14).
 *
 * @param firstByte the offset of its first byte
 * @param lengthBytes its length, or 0 if the requested range is not satisfiable
 */
public record ByteRange(long firstByte, long lengthBytes) {
    public static final FieldName RANGE = FieldName.of("Range");
    static final FieldName IF_RANGE = FieldName.of("If-Range");

    private static final FieldName CONTENT_RANGE = FieldName.of("Content-Range");
    private static final Pattern ONE_OF_BYTES = Pattern.compile("(?i)bytes=[^,]*");
    private static final Pattern SINGLE = Pattern.compile("(?i)bytes=(\\d{0,18})-(\\d{0,18})");

    /**
     * Returns the part of a response that a request selects, or empty for all of it. A request for
     * several ranges gets the complete response, as section 14.2 allows.
     *
     * @param totalBytes the length of the body, or -1 if it is not known yet
     */
    public static Optional<ByteRange> of(HttpHead request, HttpHead response, long totalBytes) {
        if (request.count(RANGE) != 1 || response.status() != 200 || totalBytes <= 0) {
            return Optional.empty();
        }
        Matcher range = SINGLE.matcher(request.firstValue(RANGE));
        if (!range.matches()
                || (range.group(1) + range.group(2)).isEmpty()
                || !isCurrent(request, response)) {
            return Optional.empty();
        }
        if (range.group(1).isEmpty()) {
            long suffix = Math.min(Long.parseLong(range.group(2)), totalBytes);
            return Optional.of(new ByteRange(totalBytes - suffix, suffix));
        }
        long first = Long.parseLong(range.group(1));
        long last = range.group(2).isEmpty() ? Long.MAX_VALUE : Long.parseLong(range.group(2));
        return last < first
                ? Optional.empty()
                : Optional.of(
                        new ByteRange(
                                first, Math.max(0, Math.min(last, totalBytes - 1) - first + 1)));
    }

    /**
     * Like {@link #of}, but a malformed range of bytes, and any range of an empty body, is not
     * satisfiable. Section 14.2 allows either treatment.
     */
    public static Optional<ByteRange> strict(HttpHead request, HttpHead response, long totalBytes) {
        Optional<ByteRange> range = of(request, response, totalBytes);
        boolean refused =
                range.isEmpty()
                        && request.count(RANGE) == 1
                        && response.status() == 200
                        && totalBytes >= 0
                        && ONE_OF_BYTES.matcher(request.firstValue(RANGE)).matches()
                        && isCurrent(request, response);
        return refused ? Optional.of(new ByteRange(0, 0)) : range;
    }

    /**
     * Turns the head of the complete response into a 206 or 416. Returns false if it does not fit.
     */
    public boolean applyTo(HttpHead response, long totalBytes) {
        int status = lengthBytes == 0 ? 416 : 206;
        String part = lengthBytes == 0 ? "*" : firstByte + "-" + (firstByte + lengthBytes - 1);
        return response.setStatus(
                        status,
                        lengthBytes == 0
                                ? "Requested Range Not Satisfiable"
                                : StatusText.of(status))
                && response.set(CONTENT_RANGE, "bytes " + part + "/" + totalBytes);
    }

    /** Section 13.1.5: If-Range needs an exact match, and a weak entity tag never matches. */
    private static boolean isCurrent(HttpHead request, HttpHead response) {
        String validator = request.firstValue(IF_RANGE);
        FieldName compared = validator.startsWith("\"") ? FieldName.ETAG : FieldName.LAST_MODIFIED;
        return !request.contains(IF_RANGE)
                || (!validator.isEmpty() && validator.equals(response.firstValue(compared)));
    }
}
