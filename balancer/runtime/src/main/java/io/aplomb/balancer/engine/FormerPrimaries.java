package io.aplomb.balancer.engine;

import io.aplomb.api.route.Route;
import io.aplomb.balancer.model.HoldLimits;
import io.aplomb.balancer.model.RouteName;
import io.aplomb.balancer.state.ServerRuntime;
import io.aplomb.base.net.IpAddress;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The servers that have lost the address of a promoted instance, and may still have sessions to it.
 * Not thread-safe.
 *
 * <p>A switchover withdraws the route first and then lets open transactions finish, and it may be
 * cancelled. The sessions therefore last until another node is promoted, or the hold time is over.
 */
final class FormerPrimaries {
    private record Withdrawal(ServerRuntime server, IpAddress address, long deadlineMs) {}

    private final List<Withdrawal> withdrawals = new ArrayList<>();

    boolean isEmpty() {
        return withdrawals.isEmpty();
    }

    /**
     * Records that a server has lost its address, if it follows the promoted role in TCP mode. An
     * HTTP request ends by itself, and the next one selects a server again.
     */
    void withdrawn(ServerRuntime server, IpAddress address, long nowMs) {
        RouteName name = RouteName.of(server.hostName());
        if (name != null
                && name.role() == Route.Role.PROMOTED
                && !server.backendRuntime().isHttp()) {
            HoldLimits limits =
                    Objects.requireNonNullElse(
                            server.backendRuntime().held().limits(), HoldLimits.FOR_ROUTES);
            withdrawals.add(new Withdrawal(server, address, nowMs + limits.timeMs()));
        }
    }

    /**
     * Returns and forgets the servers whose sessions must end now. One that gets its former address
     * back is only forgotten.
     *
     * @param moves the addresses that servers are about to get, possibly after a reload
     */
    List<ServerRuntime> takeReplaced(Map<ServerRuntime, Optional<IpAddress>> moves, long nowMs) {
        List<ServerRuntime> replaced = new ArrayList<>();
        for (Iterator<Withdrawal> all = withdrawals.iterator(); all.hasNext(); ) {
            Withdrawal each = all.next();
            Optional<IpAddress> next =
                    moves.entrySet().stream()
                            .filter(move -> move.getKey().continues(each.server()))
                            .flatMap(move -> move.getValue().stream())
                            .findFirst();
            if (next.isPresent() || nowMs >= each.deadlineMs()) {
                all.remove();
                if (!next.equals(Optional.of(each.address()))) {
                    replaced.add(each.server());
                }
            }
        }
        return replaced;
    }
}
