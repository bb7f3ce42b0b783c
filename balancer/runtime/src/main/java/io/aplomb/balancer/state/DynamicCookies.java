package io.aplomb.balancer.state;

import io.aplomb.balancer.model.CookiePersistence;
import org.jspecify.annotations.Nullable;

/** Whether a backend makes cookie values of addresses, and with which secret. Any thread. */
public final class DynamicCookies {
    private volatile boolean enabled;
    private volatile @Nullable String key;

    DynamicCookies(@Nullable CookiePersistence cookie) {
        enabled = cookie != null && cookie.dynamic();
        key = cookie == null ? null : cookie.dynamicKey();
    }

    /** The secret; null while no values are made. */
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
