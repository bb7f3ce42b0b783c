package io.aplomb.cache.rules;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import java.util.Optional;
import java.util.Set;

/** The conditions under which a shared cache may store a response (RFC 9111 section 3). */
public final class Storability {
    /** RFC 9110 section 15.1, without 206, because partial responses are not stored. */
    private static final Set<Integer> HEURISTICALLY_CACHEABLE =
            Set.of(200, 203, 204, 300, 301, 308, 404, 405, 410, 414, 501);

    /** Responses that depend on a request's conditions or range, which are not in the key. */
    private static final Set<Integer> NEVER_STORED = Set.of(206, 304, 412, 416);

    /** Other statuses of RFC 9110 section 15, which have no special caching rules. */
    private static final Set<Integer> UNDERSTOOD =
            Set.of(201, 202, 302, 303, 307, 400, 403, 406, 409, 500, 502, 503, 504);

    private Storability() {}

    /** Returns the reason why the response to a GET must not be stored, or empty if it may be. */
    public static Optional<String> refusal(
            HttpHead request, HttpHead response, CacheControl control) {
        int status = response.status();
        boolean heuristic = HEURISTICALLY_CACHEABLE.contains(status);
        boolean understood = heuristic || UNDERSTOOD.contains(status);
        if (status < 200
                || NEVER_STORED.contains(status)
                || (control.has("must-understand") && !understood)) {
            return Optional.of("status " + status);
        }
        // Section 5.2.2.3: must-understand overrides no-store.
        if ((control.has("no-store") && !control.has("must-understand"))
                || CacheControl.ofRequest(request).has("no-store")) {
            return Optional.of("no-store");
        }
        // Sections 5.2.2.4 and 5.2.2.7 allow a cache to ignore the field names of these directives.
        if (control.has("private") || control.hasArgument("no-cache")) {
            return Optional.of(control.has("private") ? "private" : "no-cache with field names");
        }
        boolean shared = control.has("public") || control.has("s-maxage");
        if (request.contains(FieldName.AUTHORIZATION)
                && !shared
                && !control.has("must-revalidate")) {
            return Optional.of("Authorization"); // section 3.5
        }
        boolean explicit = shared || control.has("max-age") || response.contains(FieldName.EXPIRES);
        return explicit || heuristic
                ? Optional.empty()
                : Optional.of("status " + status + " without a lifetime");
    }

    /**
     * Returns whether a status counts as an error for {@code stale-if-error} (RFC 5861 section 4).
     */
    public static boolean isServerError(int status) {
        return status == 500 || (status >= 502 && status <= 504);
    }
}
