package io.aplomb.balancer.routing.persist;

import io.aplomb.balancer.model.Captures;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.http.Cookies;
import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Implementation of {@code capture cookie}, which records the first matching cookie, including its
 * name, for the log.
 */
public final class CookieCapture {

    private CookieCapture() {}

    /** Captures from the Cookie fields. */
    public static void ofRequest(HttpHead request, Stream stream) {
        Captures.Cookie wanted = stream.frontendRuntime().part().captures().cookie();
        String found =
                wanted == null
                        ? null
                        : find(request, from -> request.indexOf(FieldName.COOKIE, from), wanted);
        if (found != null) {
            stream.captures().requestCookie(truncate(found, stream));
        }
    }

    /** Captures from the Set-Cookie fields, without attributes. */
    public static void ofResponse(HttpHead response, Stream stream) {
        Captures.Cookie wanted = stream.frontendRuntime().part().captures().cookie();
        String found =
                wanted == null
                        ? null
                        : find(
                                response,
                                from -> Cookies.nextSetCookieField(response, from),
                                wanted);
        if (found != null) {
            stream.captures().responseCookie(truncate(found, stream));
        }
    }

    /** Truncates the cookie to {@code tune.http.cookielen}. */
    private static String truncate(String cookie, Stream stream) {
        int maxLength = stream.proxies().config().global().tuning().cookieLength();
        return cookie.substring(0, Math.min(cookie.length(), maxLength));
    }

    private static @Nullable String find(
            HttpHead head, IntUnaryOperator nextField, Captures.Cookie wanted) {
        Cookies cookies = new Cookies();
        cookies.removeBlanks(head);
        String prefix = wanted.prefix() ? wanted.name() : wanted.name() + "=";
        for (int i = nextField.applyAsInt(0); i >= 0; i = nextField.applyAsInt(i + 1)) {
            String pair = cookies.pairStartingWith(head, i, prefix);
            if (pair != null) {
                return pair.substring(0, Math.min(pair.length(), wanted.maxLength()));
            }
        }
        return null;
    }
}
