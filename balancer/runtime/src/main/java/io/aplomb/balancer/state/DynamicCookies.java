package io.aplomb.balancer.state;

import io.aplomb.balancer.model.CookiePersistence;
import org.jspecify.annotations.Nullable;

/**
 * A backend's setting for deriving cookie values from server addresses, and the secret key for it.
 * Thread-safe.
 */
public final class DynamicCookies {
    private volatile boolean enabled;
    private volatile @Nullable String key;

    DynamicCookies(@Nullable CookiePersistence cookie) {
        enabled = cookie != null && cookie.dynamic();
        key = cookie == null ? null : cookie.dynamicKey();
    }

    /** Returns the secret key, or null while dynamic cookies are disabled. */
    public @Nullable String key() {
        return enabled ? key : null;
    }

    public void key(String secret) {
        key = secret;
    }

    public void enable(boolean on) {
        enabled = on;
    }
}
