package io.aplomb.console.access;

import io.aplomb.console.http.Request;
import java.util.List;
import java.util.Optional;

/**
 * The session cookie. Its name includes the requested port, because cookies are not scoped by port
 * and operators often reach several platforms through tunnels on one local address.
 */
public final class SessionCookie {

    private static final String NAME = "aplomb-session";

    private SessionCookie() {}

    /** Returns the session identifier sent with a request. */
    public static Optional<String> of(Request request) {
        String start = name(request) + "=";
        for (String line : request.headers().getOrDefault("Cookie", List.of())) {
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
        return name(request) + "=" + identifier + attributes(request);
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
