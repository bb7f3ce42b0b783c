package io.aplomb.balancer.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@code cookie} line of a backend (manual 4.2 "cookie").
 *
 * @param maxIdleMs 0 for no limit
 * @param maxLifeMs 0 for no limit
 * @param dynamicKey the secret for {@code dynamic} cookies, or null
 */
public record CookiePersistence(
        String name,
        Mode mode,
        boolean indirect,
        boolean noCache,
        boolean postOnly,
        boolean preserve,
        boolean httpOnly,
        boolean secure,
        List<String> domains,
        List<String> attributes,
        long maxIdleMs,
        long maxLifeMs,
        boolean dynamic,
        @Nullable String dynamicKey) {

    public CookiePersistence {
        domains = List.copyOf(domains);
        attributes = List.copyOf(attributes);
    }

    /** Returns a copy with the given dynamic cookie settings. */
    public CookiePersistence withDynamic(boolean on, @Nullable String key) {
        return new CookiePersistence(
                name,
                mode,
                indirect,
                noCache,
                postOnly,
                preserve,
                httpOnly,
                secure,
                domains,
                attributes,
                maxIdleMs,
                maxLifeMs,
                on,
                key);
    }

    /** Way in which the cookie is set. */
    public enum Mode {
        /**
         * The application sets it to the servers' configured values, and the proxy only reads it.
         */
        PASSIVE,
        /** The proxy inserts its own cookie. */
        INSERT,
        /** The application sets it, and the proxy replaces the value. */
        REWRITE,
        /** The proxy prefixes the application's value with the server's name. */
        PREFIX
    }
}
