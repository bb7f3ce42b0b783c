package io.aplomb.vip.node;

import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.Route;
import io.aplomb.linux.netlink.RouteKey;
import io.aplomb.linux.netlink.Routes;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Virtual routes that this process has installed, by owner. The {@link Guard} removes them when the process dies, and the next start also removes all routes marked with {@link #PROTOCOL}. IPv4 routes have no lifetime, so a hung process keeps those that do not depend on its addresses. <p>Not thread-safe. Requires CAP_NET_ADMIN. */
final class HeldRoutes implements Closeable {

    /** rtm_protocol value ({@code proto} in ip-route(8)) that marks Aplomb's routes. Neither {@code rtnetlink.h} nor a routing daemon uses it, whereas the value of {@link HeldAddresses} would mean BGP here. */
    static final int PROTOCOL = 0xab;

    private static final Logger LOG = LoggerFactory.getLogger(HeldRoutes.class);

    private final Routes routes;
    private final Guard guard;
    private final Map<String, List<Held>> byOwner = new HashMap<>();

    /** Desired route. @param append whether to add it after other routes to the same destination @param tracked whether to restore it if it is removed externally */
    record Wanted(Route route, boolean append, boolean tracked) {}

    /** Desired route with its installation state. */
    private static final class Held {
        private final Wanted wanted;
        private boolean there;
        private boolean complained;

        Held(Wanted wanted) {
            this.wanted = wanted;
        }
    }

    HeldRoutes(Routes routes, Guard guard) {
        this.routes = routes;
        this.guard = guard;
    }

    /** Removes routes left by a predecessor that could not clean up. */
    List<RouteKey> removeLeftovers() throws SystemCallException {
        List<RouteKey> left = routes.of(PROTOCOL);
        for (RouteKey key : left) {
            routes.remove(key);
        }
        return left;
    }

    /** Replaces an owner's routes, leaving unchanged ones in place. */
    void set(String owner, List<Wanted> wanted) {
        List<Held> before = byOwner.getOrDefault(owner, List.of());
        List<Held> now = new ArrayList<>();
        for (Held held : before) {
            if (wanted.contains(held.wanted)) {
                now.add(held);
            } else {
                remove(owner, held);
            }
        }
        for (Wanted each : wanted) {
            if (now.stream().noneMatch(held -> held.wanted.equals(each))) {
                Held held = new Held(each);
                now.add(held);
                add(owner, held);
            }
        }
        if (now.isEmpty()) {
            byOwner.remove(owner);
        } else {
            byOwner.put(owner, now);
        }
    }

    private void add(String owner, Held held) {
        Route route = held.wanted.route();
        try {
            if (!held.there) {
                guard.holds(route.key());
            }
            boolean added = routes.add(route, held.wanted.append());
            if (added && held.there) {
                LOG.warn("{}: the route {} was gone; set again", owner, route.key());
            }
            held.there = true;
            held.complained = false;
        } catch (SystemCallException refused) {
            if (!held.complained) {
                LOG.error("{}: cannot set {}: {}", owner, route.key(), refused.getMessage());
            }
            held.complained = true;
            forget(held);
        }
    }

    private void remove(String owner, Held held) {
        if (!held.there) {
            return;
        }
        Route route = held.wanted.route();
        try {
            routes.remove(route);
        } catch (SystemCallException refused) {
            LOG.error("{}: cannot remove {}: {}", owner, route.key(), refused.getMessage());
        }
        forget(held);
    }

    private void forget(Held held) {
        held.there = false;
        guard.released(held.wanted.route().key());
    }

    /** Handles a route deletion event by restoring the route if it is tracked. */
    void gone(RouteKey told) {
        byOwner.forEach(
                (owner, all) -> {
                    for (Held held : all) {
                        if (held.there
                                && held.wanted.tracked()
                                && held.wanted.route().key().isToldAs(told)) {
                            add(owner, held);
                        }
                    }
                });
    }

    /** Restores routes that the kernel removed silently along with an address or interface, and retries those that failed. */
    void renew() {
        byOwner.forEach(
                (owner, all) -> {
                    for (Held held : all) {
                        if (held.wanted.tracked() || !held.there) {
                            add(owner, held);
                        }
                    }
                });
    }

    /** Removes all routes. */
    @Override
    public void close() {
        byOwner.forEach((owner, all) -> all.forEach(held -> remove(owner, held)));
        byOwner.clear();
        routes.close();
    }
}
