package io.aplomb.console.access;

import io.aplomb.console.http.Request;
import java.util.Optional;

/**
 * The session cookie. Its name includes the requested port, because cookies are not scoped by port
 * and operators often reach several platforms through tunnels on one local address.
 *
 * <p>For the same reason, the browser sends the cookie to every other server on the host. It
 * therefore holds only half of the session identifier. The other half, the key, is kept in the
 * storage of the console's origin, and the pages send it in {@value #KEY_FIELD}.
 */
public final class SessionCookie {

    /** The header field that carries the key, in the response to a login and in requests. */
    public static final String KEY_FIELD = "Aplomb-Session-Key";

    private static final String NAME = "aplomb-session";

    private SessionCookie() {}

    /** Returns the session identifier sent with a request. */
    public static Optional<String> of(Request request) {
        return cookie(request).flatMap(cookie -> key(request).map(key -> cookie + key));
    }

    /** A browser's EventSource cannot send header fields, so a stream has the key in its query. */
    private static Optional<String> key(Request request) {
        boolean inQuery = request.path().endsWith("/events") && request.query().startsWith("key=");
        return (inQuery
                ? Optional.of(request.query().substring("key=".length()))
                : request.field(KEY_FIELD));
    }

    /** Returns the key of a session identifier. */
    public static String key(String identifier) {
        return identifier.substring(identifier.length() / 2);
    }

    private static Optional<String> cookie(Request request) {
        String start = name(request) + "=";
        for (String line : request.values("Cookie")) {
            for (String cookie : line.split(";")) {
                if (cookie.strip().startsWith(start)) {
                    return Optional.of(cookie.strip().substring(start.length()));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns a Set-Cookie value that lasts until the browser is closed. */
    public static String set(Request request, String identifier) {
        return name(request)
                + "="
                + identifier.substring(0, identifier.length() / 2)
                + attributes(request);
    }

    /** Returns a Set-Cookie value that deletes the cookie. */
    public static String expire(Request request) {
        return name(request) + "=; Max-Age=0" + attributes(request);
    }

    private static String attributes(Request request) {
        return "; Path=/; HttpOnly; SameSite=Strict" + (request.encrypted() ? "; Secure" : "");
    }

    private static String name(Request request) {
        String host = request.field("Host").orElse("");
        int colon = host.lastIndexOf(':');
        String port = host.substring(colon + 1);
        boolean numeric = colon >= 0 && port.chars().allMatch(c -> c >= '0' && c <= '9');
        return numeric && !port.isEmpty() ? NAME + "-" + port : NAME;
    }
}
