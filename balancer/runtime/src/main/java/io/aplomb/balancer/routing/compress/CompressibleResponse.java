package io.aplomb.balancer.routing.compress;

import io.aplomb.balancer.model.Compression.Algorithm;
import io.aplomb.http.BodyKind;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Rules for which responses are compressed and how their heads change (manual 4.2). */
final class CompressibleResponse {

    private static final String CHUNKED = "chunked";
    private static final String MULTIPART = "multipart";

    /** An entity tag, weak or strong: RFC 9110 section 8.8.3. */
    private static final Pattern ENTITY_TAG = Pattern.compile("(?:W/)?\".*\"");

    private CompressibleResponse() {}

    /**
     * Returns whether the response meets the manual's conditions.
     *
     * @param body the framing of the response body
     * @param types content type prefixes, or empty for all types
     */
    static boolean test(HttpHead head, BodyKind body, List<String> types) {
        int status = head.status();
        boolean delimited =
                body == BodyKind.CHUNKED || (body == BodyKind.LENGTH && head.contentLength() > 0);
        return delimited
                && head.minorVersion() > 0
                && status >= 200
                && status <= 203
                && !head.contains(FieldName.CONTENT_ENCODING)
                && isOfType(head.firstValue(FieldName.CONTENT_TYPE), types)
                && !ListValue.has(head, FieldName.CACHE_CONTROL, "no-transform")
                && hasCleanTag(head);
    }

    private static boolean isOfType(@Nullable String type, List<String> types) {
        if (type == null) {
            return types.isEmpty();
        }
        return !startsWith(type, MULTIPART)
                && (types.isEmpty() || types.stream().anyMatch(wanted -> startsWith(type, wanted)));
    }

    private static boolean startsWith(String text, String prefix) {
        return text.regionMatches(true, 0, prefix, 0, prefix.length());
    }

    /**
     * Checks that the ETag is absent or can be made weak; otherwise it would claim byte-identical
     * content.
     */
    private static boolean hasCleanTag(HttpHead head) {
        return switch (head.count(FieldName.ETAG)) {
            case 0 -> true;
            case 1 -> ENTITY_TAG.matcher(head.value(head.indexOf(FieldName.ETAG))).matches();
            default -> false;
        };
    }

    /**
     * Rewrites the head for the compressed response.
     *
     * @return false if the head has no space left, in which case the response passes uncompressed
     */
    static boolean rewrite(HttpHead head, Algorithm algorithm) {
        boolean chunked = head.isChunked();
        boolean done =
                (chunked || head.add(FieldName.TRANSFER_ENCODING, CHUNKED))
                        && weaken(head)
                        && head.add(FieldName.VARY, FieldName.ACCEPT_ENCODING.toString())
                        && (algorithm == Algorithm.IDENTITY
                                || head.add(FieldName.CONTENT_ENCODING, algorithm.coding()));
        if (done) {
            head.remove(FieldName.CONTENT_LENGTH);
            if (algorithm != Algorithm.IDENTITY) {
                // A client that resumed this download would append uncompressed bytes.
                head.remove(NginxCoding.ACCEPT_RANGES);
            }
            return true;
        }
        if (!chunked) {
            head.remove(FieldName.TRANSFER_ENCODING);
        }

        return false;
    }

    static boolean weaken(HttpHead head) {
        int at = head.indexOf(FieldName.ETAG);
        if (at < 0 || head.value(at).startsWith("W/")) {
            return true;
        }
        return head.setValueAt(at, "W/" + head.value(at));
    }
}
