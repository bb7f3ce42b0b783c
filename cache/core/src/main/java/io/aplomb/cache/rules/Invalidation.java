package io.aplomb.cache.rules;

import io.aplomb.http.FieldName;
import io.aplomb.http.HttpHead;
import io.aplomb.http.HttpMethod;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Invalidation of stored responses by requests with unsafe methods (RFC 9111 section 4.4). */
public final class Invalidation {
    private static final List<FieldName> REFERENCES =
            List.of(FieldName.LOCATION, FieldName.of("Content-Location"));

    private Invalidation() {}

    /** Returns whether a response invalidates the target of its request. */
    public static boolean applies(HttpMethod method, int status) {
        return switch (method) {
            case GET, HEAD, OPTIONS, TRACE -> false;
            case POST, PUT, DELETE, PATCH, CONNECT, OTHER -> status >= 200 && status < 400;
        };
    }

    /**
     * Returns the other targets that such a response invalidates, in origin form. Those on another
     * host are omitted, so that one site cannot evict the responses of another.
     *
     * @param target the request's path and query
     */
    public static List<String> referencedTargets(HttpHead response, String host, String target) {
        List<String> targets = new ArrayList<>();
        for (FieldName name : REFERENCES) {
            if (response.contains(name)) {
                resolve(response.firstValue(name), host, target).ifPresent(targets::add);
            }
        }
        return targets;
    }

    private static Optional<String> resolve(String reference, String host, String target) {
        try {
            URI uri = new URI("http://" + host + target).resolve(new URI(reference));
            String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
            return host.equalsIgnoreCase(uri.getRawAuthority())
                    ? Optional.of(uri.getRawPath() + query)
                    : Optional.empty();
        } catch (URISyntaxException malformed) {
            return Optional.empty();
        }
    }
}
