package io.aplomb.console.access;

import io.aplomb.console.http.HttpStatusException;
import io.aplomb.console.http.Request;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** Authenticates a request by its bearer token or its session cookie. Thread-safe. */
public final class Authenticator {

    /** RFC 6750, section 3.1. */
    public static final String INVALID_TOKEN = "Bearer error=\"invalid_token\"";

    private static final String BEARER = "Bearer ";

    private final TokenStore tokens;
    private final Sessions sessions;

    public Authenticator(TokenStore tokens, Sessions sessions) {
        this.tokens = tokens;
        this.sessions = sessions;
    }

    /**
     * Returns the caller, or empty if the request has neither a token nor a valid session.
     *
     * @throws HttpStatusException if the Authorization header is invalid
     */
    public Optional<Caller> caller(Request request) throws IOException, HttpStatusException {
        Optional<String> authorization = request.field("Authorization");
        if (authorization.isPresent()) {
            Optional<Caller> caller =
                    authorization.get().regionMatches(true, 0, BEARER, 0, BEARER.length())
                            ? tokens.holder(authorization.get().substring(BEARER.length()).strip())
                            : Optional.empty();
            if (caller.isEmpty()) {
                throw invalidToken();
            }
            return caller;
        }
        Optional<String> cookie = SessionCookie.of(request);
        return cookie.isPresent() ? sessions.caller(cookie.get()) : Optional.empty();
    }

    /** Returns whether the credentials of an earlier request are still valid. */
    public boolean isStillAuthenticated(Request request) {
        try {
            return caller(request).isPresent();
        } catch (IOException | HttpStatusException unknown) {
            return false;
        }
    }

    /** Returns the error for a request without credentials. */
    public static HttpStatusException missingCredentials() {
        return new HttpStatusException(
                HttpStatusException.UNAUTHORIZED,
                "Authentication is required.",
                "Send a token as Authorization: Bearer TOKEN, or log in.",
                Map.of("WWW-Authenticate", "Bearer"));
    }

    /** Returns the error for an invalid token. */
    public static HttpStatusException invalidToken() {
        return new HttpStatusException(
                HttpStatusException.UNAUTHORIZED,
                "Invalid token.",
                "Create a token with: aplomb console token add NAME --role ROLE",
                Map.of("WWW-Authenticate", INVALID_TOKEN));
    }
}
