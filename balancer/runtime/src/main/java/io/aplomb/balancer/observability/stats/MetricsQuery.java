package io.aplomb.balancer.observability.stats;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parsed query string of a metrics request, such as {@code ?scope=server&scope=global&no-maint}.
 *
 * @param scopes the requested scopes; all of them if the request names none
 */
record MetricsQuery(Set<Scope> scopes, boolean noMaintenance) {

    MetricsQuery {
        scopes = Set.copyOf(scopes);
    }

    /** A group of metrics. */
    enum Scope {
        GLOBAL,
        FRONTEND,
        LISTENER,
        BACKEND,
        SERVER,
        STICKTABLE;

        static Scope of(RowKind kind) {
            return switch (kind) {
                case FRONTEND -> FRONTEND;
                case LISTENER -> LISTENER;
                case BACKEND -> BACKEND;
                case SERVER -> SERVER;
            };
        }
    }

    /**
     * Parses a query string. Returns null for a bad request, in which a scope is unknown or has no
     * value.
     */
    static @Nullable MetricsQuery parse(String query) {
        Set<Scope> scopes = EnumSet.noneOf(Scope.class);
        boolean noMaintenance = false;
        boolean named = false;
        for (String parameter : query.split("&", -1)) {
            named |= parameter.startsWith("scope=");
            if (parameter.equals("no-maint")) {
                noMaintenance = true;
            } else if (parameter.equals("scope")) {
                return null;
            } else if (parameter.equals("scope=*")) {
                scopes.addAll(EnumSet.allOf(Scope.class));
            } else if (parameter.equals("scope=")) {
                scopes.clear();
            } else if (parameter.startsWith("scope=")) {
                Scope scope = scope(parameter.substring("scope=".length()));
                if (scope == null) {
                    return null;
                }
                scopes.add(scope);
            }
        }
        return new MetricsQuery(named ? scopes : EnumSet.allOf(Scope.class), noMaintenance);
    }

    boolean wants(Scope scope) {
        return scopes.contains(scope);
    }

    private static @Nullable Scope scope(String parameter) {
        for (Scope each : Scope.values()) {
            if (each.name().toLowerCase(Locale.ROOT).equals(parameter)) {
                return each;
            }
        }
        return null;
    }
}
