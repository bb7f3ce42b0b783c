package io.aplomb.balancer.upstream;

import io.aplomb.balancer.model.Balance;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.ServerRuntime;
import org.jspecify.annotations.Nullable;

/**
 * Implementation of {@code option prefer-last-server} (manual 4.2), which also applies after NTLM
 * authentication. It is not persistence: hash algorithms and queue limits take precedence, and
 * cookies are set as for any selection.
 */
final class LastServer {

    private LastServer() {}

    /** Returns the preferred server for the client's next request, or null. */
    static @Nullable ServerRuntime preferred(BackendRuntime backend, Stream stream) {
        if (!backend.part().preferLastServer() && !stream.prefersLastServer()) {
            return null;
        }
        ServerRuntime last = stream.lastServer(backend);
        boolean fits =
                last != null
                        && allowsAnyServer(backend)
                        && last.backendRuntime() == backend
                        && last.usable()
                        && (last.config().maxQueue() == 0 || !last.queueFull())
                        && hasRoom(last, backend.config().http().maxKeepAliveQueue());
        return fits ? last : null;
    }

    private static boolean allowsAnyServer(BackendRuntime backend) {
        return switch (backend.part().balance()) {
            case Balance.RoundRobin _,
                    Balance.SmoothRoundRobin _,
                    Balance.StaticRoundRobin _,
                    Balance.LeastConnections _,
                    Balance.First _,
                    Balance.Random _ ->
                    true;
            default -> false;
        };
    }

    private static boolean hasRoom(ServerRuntime server, @Nullable Integer maxQueue) {
        return maxQueue == null
                || server.queued() < maxQueue
                || server.maxConn() == 0
                || server.sessions().current() < server.maxConn();
    }
}
