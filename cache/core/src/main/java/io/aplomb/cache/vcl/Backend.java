package io.aplomb.cache.vcl;

import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.facts.ProxyFacts;
import org.jspecify.annotations.Nullable;

/** A backend of a loaded program, which is served by a backend of the balancer. Thread-safe. */
public final class Backend implements Director {
    private final BackendSpec spec;
    private final String route;
    private volatile boolean wasHealthy = true;
    private volatile long changedMs;
    private volatile String admin = "probe";

    Backend(BackendSpec spec, String route) {
        this.spec = spec;
        this.route = route;
    }

    public BackendSpec spec() {
        return spec;
    }

    /** Returns the state that {@code backend.set_health} set: probe, healthy or sick. */
    public String admin() {
        return admin;
    }

    public void setAdmin(String state) {
        admin = state;
    }

    boolean isForcedSick() {
        return admin.equals("sick");
    }

    /** Returns the name of the balancer's backend, or {@link VclHost#CHOSEN_BACKEND}. */
    public String route() {
        return route;
    }

    /** Returns the backend's name as the cache's state machine expects it. */
    @Nullable String routeOrNull() {
        return route.equals(VclHost.CHOSEN_BACKEND) ? null : route;
    }

    @Override
    public Backend resolve(Task task) {
        return this;
    }

    @Override
    public boolean isHealthy(Task task) {
        SampleContext context = task.contextOrNull();
        if (context == null) {
            return true;
        }
        ProxyFacts facts =
                routeOrNull() == null ? context.backend() : context.proxies().backend(route);
        boolean healthy =
                !isForcedSick()
                        && (facts == null ? routeOrNull() == null : facts.usableServers() > 0);
        if (healthy != wasHealthy) {
            changedMs = task.nowMs;
            wasHealthy = healthy;
        }
        return healthy;
    }

    @Override
    public long healthChangedMs() {
        return changedMs;
    }

    @Override
    public String toString() {
        return spec.name();
    }
}
