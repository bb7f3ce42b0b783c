package io.aplomb.cache.rules;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.ListValue;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Cache directives of a request or response (RFC 9111 section 5.2). Immutable. */
public final class CacheControl {
    /** Larger numbers of seconds are capped at this value (section 1.2.2). */
    private static final long MAX_DELTA_SECONDS = 1L << 31;

    private static final CacheControl NONE = new CacheControl(Map.of(), false);

    private static final FieldName CDN_CACHE_CONTROL = FieldName.of("CDN-Cache-Control");

    /** A member of a Dictionary (RFC 8941 section 3.2), with its key and its value as groups. */
    private static final Pattern MEMBER =
            Pattern.compile(
                    "([a-z*][a-z0-9_.*-]*+)(?:=(\"[^\"]*+\"|\\([^)]*+\\)|[\\w*?:/.+=-]++))?(?:;.*)?");

    private static final Set<String> NUMERIC =
            Set.of("max-age", "s-maxage", "stale-while-revalidate", "stale-if-error");

    private final Map<String, String> directives;
    private final boolean targeted;

    private CacheControl(Map<String, String> directives, boolean targeted) {
        this.directives = directives;
        this.targeted = targeted;
    }

    /** Parses the directives of a request. Pragma applies only without them (section 5.4). */
    public static CacheControl ofRequest(HttpHead request) {
        if (request.contains(FieldName.CACHE_CONTROL)) {
            return parse(request);
        }
        return ListValue.has(request, FieldName.PRAGMA, "no-cache")
                ? new CacheControl(Map.of("no-cache", ""), false)
                : NONE;
    }

    /**
     * Parses the directives of a response. A valid CDN-Cache-Control replaces Cache-Control and
     * Expires (RFC 9213 section 2.2).
     */
    public static CacheControl ofResponse(HttpHead response) {
        Map<String, String> members = new HashMap<>();
        for (String element : ListValue.of(response, CDN_CACHE_CONTROL)) {
            Matcher member = MEMBER.matcher(element);
            if (!member.matches()) {
                return parse(response);
            }
            String value = Objects.requireNonNullElse(member.group(2), "");
            if (NUMERIC.contains(member.group(1)) && deltaSeconds(value).isEmpty()) {
                return parse(response);
            }
            if (!value.equals("?0")) {
                members.put(member.group(1), value.equals("?1") ? "" : value.replace("\"", ""));
            }
        }
        return members.isEmpty() ? parse(response) : new CacheControl(members, true);
    }

    /** Parses the elements of a Cache-Control field, without regard to any other field. */
    public static CacheControl ofField(List<String> elements) {
        return new CacheControl(directives(elements), false);
    }

    /** If a directive is repeated, its first occurrence applies (section 4.2.1). */
    private static Map<String, String> directives(List<String> elements) {
        Map<String, String> directives = new HashMap<>();
        for (String directive : elements) {
            String[] parts = directive.split("=", 2);
            directives.putIfAbsent(
                    parts[0].strip().toLowerCase(Locale.ROOT),
                    parts.length == 1 ? "" : parts[1].strip().replace("\"", ""));
        }
        return directives;
    }

    private static CacheControl parse(HttpHead head) {
        Map<String, String> directives = directives(ListValue.of(head, FieldName.CACHE_CONTROL));
        // Section 5.4 gives Pragma no meaning in a response, but servers that send it mean this.
        if (directives.isEmpty() && ListValue.has(head, FieldName.PRAGMA, "no-cache")) {
            directives.put("no-cache", "");
        }
        return new CacheControl(directives, false);
    }

    /** Returns whether the directive with this lower-case name is present. */
    public boolean has(String name) {
        return directives.containsKey(name);
    }

    /** Returns the argument of a directive in milliseconds, or 0 if it is not a number. */
    public OptionalLong durationMs(String name) {
        String argument = directives.get(name);
        return argument == null
                ? OptionalLong.empty()
                : OptionalLong.of(deltaSeconds(argument).orElse(0) * 1000);
    }

    /** Returns whether the response may never be served stale (section 4.2.4). */
    public boolean forbidsStale() {
        return has("no-cache")
                || has("must-revalidate")
                || has("proxy-revalidate")
                || has("s-maxage");
    }

    boolean hasArgument(String name) {
        return !directives.getOrDefault(name, "").isEmpty();
    }

    /** Returns whether the directives come from CDN-Cache-Control. */
    boolean isTargeted() {
        return targeted;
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
