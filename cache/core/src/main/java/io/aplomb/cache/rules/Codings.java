package io.aplomb.cache.rules;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Bit sets of content codings (RFC 9110 section 8.4.1), with one bit per coding in the IANA
 * registry.
 */
final class Codings {

    private static final List<String> REGISTERED =
            List.of(
                    "identity",
                    "gzip",
                    "deflate",
                    "br",
                    "compress",
                    "aes128gcm",
                    "exi",
                    "pack200-gzip",
                    "zstd");
    private static final int IDENTITY = 1;

    /** Bit for all unregistered codings. */
    static final int UNKNOWN = 1 << REGISTERED.size();

    private static final int ALL = UNKNOWN - 1;

    /** No legitimate client lists this many; HAProxy has the same limit. */
    private static final int MAX_LISTED = 16;

    private static final Pattern WEIGHT_ZERO = Pattern.compile("(?i);\\s*q=0(\\.0*)?\\s*(;|$)");

    private Codings() {}

    /** Returns the codings applied to a response. */
    static int applied(HttpHead response) {
        int codings = 0;
        for (String name : ListValue.of(response, FieldName.CONTENT_ENCODING)) {
            codings |= bit(name);
        }
        return codings == 0 ? IDENTITY : codings;
    }

    /**
     * Returns the codings that a request accepts (RFC 9110 section 12.5.3), or none if it lists too
     * many.
     */
    static int accepted(HttpHead request) {
        if (!request.contains(FieldName.ACCEPT_ENCODING)) {
            return ALL;
        }
        List<String> listed = ListValue.of(request, FieldName.ACCEPT_ENCODING);
        if (listed.size() >= MAX_LISTED) {
            return 0;
        }
        int named = 0;
        int refused = 0;
        int implied = IDENTITY;
        for (String element : listed) {
            String name = element.split(";", 2)[0].strip();
            boolean refuses = WEIGHT_ZERO.matcher(element).find();
            if (name.equals("*")) {
                // As in HAProxy, identity is refused only by name.
                implied = refuses ? IDENTITY : ALL;
            } else if (refuses) {
                refused |= bit(name);
            } else {
                named |= bit(name);
            }
        }
        // No variant has an unknown coding: that bit only keeps the set from being empty.
        return ((named | implied) & ~refused) | UNKNOWN;
    }

    private static int bit(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        boolean alias = lower.equals("x-gzip") || lower.equals("x-compress");
        int index = REGISTERED.indexOf(alias ? lower.substring(2) : lower);
        return index < 0 ? UNKNOWN : 1 << index;
    }
}
