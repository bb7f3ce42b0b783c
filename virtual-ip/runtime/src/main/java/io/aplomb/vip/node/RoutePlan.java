package io.aplomb.vip.node;

import io.aplomb.linux.netlink.Link;
import io.aplomb.linux.netlink.Route;
import io.aplomb.linux.netlink.RouteKey;
import io.aplomb.vip.model.AddressScope;
import io.aplomb.vip.model.VirtualRoute;
import io.aplomb.vip.node.HeldRoutes.DesiredRoute;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Conversion of configured routes to kernel routes. */
final class RoutePlan {

    private RoutePlan() {}

    /**
     * Returns the routes whose interfaces exist. The others are added when their interfaces appear.
     *
     * @param own the instance's interface, or null if it does not exist
     * @param links all interfaces by name
     * @param protocol the number that marks the routes
     */
    static List<DesiredRoute> of(
            List<VirtualRoute> configured,
            @Nullable Link own,
            Map<String, Link> links,
            int protocol) {
        List<DesiredRoute> wanted = new ArrayList<>();
        for (VirtualRoute route : configured) {
            route(route, own, links, protocol)
                    .map(each -> new DesiredRoute(each, route.append(), route.tracked()))
                    .ifPresent(wanted::add);
        }
        return wanted;
    }

    private static Optional<Route> route(
            VirtualRoute configured, @Nullable Link own, Map<String, Link> links, int protocol) {
        List<Route.Hop> hops = new ArrayList<>();
        for (VirtualRoute.Hop hop : configured.hops()) {
            boolean kernelChoosesLink = hop.interfaceName() == null && hop.gateway() != null;
            Link link = hop.interfaceName() == null ? own : links.get(hop.interfaceName());
            if (!kernelChoosesLink && link == null) {
                return Optional.empty();
            }
            int index = kernelChoosesLink || link == null ? 0 : link.index();
            hops.add(new Route.Hop(hop.gateway(), index, hop.weight(), hop.onLink()));
        }
        RouteKey key =
                new RouteKey(
                        configured.kind().number(),
                        configured.destination(),
                        configured.table(),
                        configured.tos(),
                        configured.metric(),
                        protocol);
        AddressScope scope = configured.scope();
        // The default scope is global, as in keepalived, unlike in ip-route(8).
        int number = scope == null ? 0 : scope.number();
        return Optional.of(new Route(key, number, configured.source(), configured.mtu(), hops));
    }
}
