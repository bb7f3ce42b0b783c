package io.aplomb.balancer.routing.persist;

import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.names.ConfiguredNames;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import io.aplomb.http.ListValue;
import java.util.Locale;

/**
 * Cacheability of a response in intermediate caches, as HAProxy determines it for {@code cookie ...
 * nocache} and {@code option checkcache}.
 *
 * @param cacheable whether the response may be cached
 * @param withCookies whether its cookies may be cached too
 */
public record Cacheability(boolean cacheable, boolean withCookies) {

    private static final Cacheability NO = new Cacheability(false, false);

    /** Returns whether the response's cookies would be cached with it. */
    public boolean ofCookies() {
        return cacheable && withCookies;
    }

    /**
     * Determines cacheability from the method, status, Pragma, Cache-Control and freshness
     * information.
     */
    public static Cacheability of(HttpHead response, Stream stream) {
        HttpHead request = stream.requestHead();
        boolean byDefault =
                request != null && isCacheable(request.methodToken(), response.status());
        if (!byDefault && !ListValue.has(response, FieldName.CACHE_CONTROL, "public")) {
            return NO;
        }
        if (response.firstValue(FieldName.PRAGMA).equalsIgnoreCase("no-cache")) {
            return NO;
        }
        boolean withCookies = true;
        boolean fresh = response.contains(FieldName.EXPIRES);
        for (int i = response.indexOf(FieldName.CACHE_CONTROL);
                i >= 0;
                i = response.indexOf(FieldName.CACHE_CONTROL, i + 1)) {
            for (String part : response.value(i).split(",")) {
                String directive = part.strip().toLowerCase(Locale.ROOT);
                switch (directive) {
                    case "private", "no-cache", "no-store", "max-age=0", "s-maxage=0" -> {
                        return NO;
                    }
                    default -> {
                        withCookies &= !directive.startsWith("no-cache=\"set-cookie");
                        fresh |=
                                directive.startsWith("max-age=")
                                        || directive.startsWith("s-maxage=");
                    }
                }
            }
        }
        boolean validated =
                response.contains(ConfiguredNames.field("etag"))
                        || response.contains(ConfiguredNames.field("last-modified"));
        // RFC 9111 section 3: a response without freshness information or a validator is not worth
        // caching.
        return fresh || validated ? new Cacheability(true, withCookies) : NO;
    }

    private static boolean isCacheable(HttpMethod method, int status) {
        return switch (method) {
            case GET, HEAD, OPTIONS, TRACE ->
                    switch (status) {
                        case 200, 203, 204, 206, 300, 301, 404, 405, 410, 414, 501 -> true;
                        default -> false;
                    };
            case POST, PUT, DELETE, PATCH, CONNECT, OTHER -> false;
        };
    }
}
