package io.aplomb.http.caching;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/** Cache directives of a request or response (RFC 9111 section 5.2). Immutable. */
public final class CacheControl {

    /** Larger numbers of seconds are capped at this value (section 1.2.2). */
    private static final long MAX_DELTA_SECONDS = 1L << 31;

    private final Map<String, String> directives = new HashMap<>();

    /** Parses the directives. If one is repeated, the first occurrence applies (section 4.2.1). */
    public CacheControl(HttpHead head) {
        for (String directive : ListValue.of(head, FieldName.CACHE_CONTROL)) {
            String[] parts = directive.split("=", 2);
            directives.putIfAbsent(
                    parts[0].strip().toLowerCase(Locale.ROOT),
                    parts.length == 1 ? "" : parts[1].strip().replace("\"", ""));
        }
        // RFC 7234 section 5.4: in a request Cache-Control overrides Pragma.
        if ((directives.isEmpty() || !head.isRequest())
                && ListValue.has(head, FieldName.PRAGMA, "no-cache")) {
            directives.put("no-cache", "");
        }
    }

    /**
     * Returns whether the directive with this lower-case name is present, with or without an
     * argument.
     */
    public boolean has(String name) {
        return directives.containsKey(name);
    }

    /**
     * Returns whether a shared cache may store this response and reuse it without validation
     * (section 3).
     */
    public boolean allowsSharing() {
        return !has("no-store") && !has("private") && !has("no-cache");
    }

    /**
     * Returns the argument of a directive, or 0 if it is not a number, which makes the response
     * stale.
     */
    OptionalLong seconds(String name) {
        String argument = directives.get(name);
        return argument == null
                ? OptionalLong.empty()
                : OptionalLong.of(deltaSeconds(argument).orElse(0));
    }

    /** Parses delta-seconds (section 1.2.2). Returns empty unless the text consists of digits. */
    static OptionalLong deltaSeconds(String text) {
        long seconds = 0;
        for (int i = 0; i < text.length(); i++) {
            int digit = text.charAt(i) - '0';
            if (digit < 0 || digit > 9) {
                return OptionalLong.empty();
            }
            seconds = Math.min(MAX_DELTA_SECONDS, seconds * 10 + digit);
        }
        return text.isEmpty() ? OptionalLong.empty() : OptionalLong.of(seconds);
    }
}
