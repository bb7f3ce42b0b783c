package io.aplomb.http.caching;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/** The cache directives of a request or a response: RFC 9111 section 5.2. */
public final class CacheControl {

    /** Section 1.2.2: what any greater number of seconds counts as. */
    private static final long MAX_DELTA_SECONDS = 1L << 31;

    private final Map<String, String> directives = new HashMap<>();

    /** Reads them; of two with one name the first counts (section 4.2.1). */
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

    /** Whether a directive, named in lower case, is there with or without an argument. */
    public boolean has(String name) {
        return directives.containsKey(name);
    }

    /** Section 3: whether a shared cache may keep this response and reuse it without validation. */
    public boolean allowsSharing() {
        return !has("no-store") && !has("private") && !has("no-cache");
    }

    /** The argument of a directive; 0 if it is no number, which makes a response stale. */
    OptionalLong seconds(String name) {
        String argument = directives.get(name);
        return argument == null
                ? OptionalLong.empty()
                : OptionalLong.of(deltaSeconds(argument).orElse(0));
    }

    /** Section 1.2.2; empty for anything but digits. */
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
