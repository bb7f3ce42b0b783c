package io.aplomb.balancer.model;

import io.aplomb.api.route.Route;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A server address of the form {@code RESOURCE.ROLE.aplomb}, which stands for the nodes on which a
 * cluster resource runs in that role. It is never looked up in the DNS.
 */
public record RouteName(String resource, Route.Role role) {
    private static final String SUFFIX = ".aplomb";
    private static final List<Route.Role> ROLES =
            List.of(Route.Role.STARTED, Route.Role.PROMOTED, Route.Role.UNPROMOTED);

    /** Returns the meaning of a host name; null if it is an ordinary one. */
    public static @Nullable RouteName of(@Nullable String host) {
        if (host == null || !host.endsWith(SUFFIX)) {
            return null;
        }
        for (Route.Role role : ROLES) {
            String ending = "." + role.name().toLowerCase(Locale.ROOT) + SUFFIX;
            if (host.endsWith(ending) && host.length() > ending.length()) {
                return new RouteName(host.substring(0, host.length() - ending.length()), role);
            }
        }
        return null;
    }
}
