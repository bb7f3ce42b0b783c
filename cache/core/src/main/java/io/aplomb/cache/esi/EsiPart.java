package io.aplomb.cache.esi;

import org.jspecify.annotations.Nullable;

/** A part of a document with ESI markup. */
public sealed interface EsiPart {
    /** Bytes of the document that are delivered as they are; {@code to} is exclusive. */
    record Text(int from, int to) implements EsiPart {}

    /**
     * An {@code esi:include} element.
     *
     * @param host the host of an absolute URL, or null
     * @param target the path and query, which may be relative
     * @param continuesOnError whether it has {@code onerror="continue"}
     */
    record Include(@Nullable String host, String target, boolean continuesOnError)
            implements EsiPart {
        /** Returns the target of the request, given that of the including document. */
        public String resolve(String parentTarget) {
            if (target.startsWith("/")) {
                return target;
            }
            int query = parentTarget.indexOf('?');
            return parentTarget.substring(
                            0,
                            parentTarget.lastIndexOf('/', query < 0 ? parentTarget.length() : query)
                                    + 1)
                    + target;
        }
    }
}
