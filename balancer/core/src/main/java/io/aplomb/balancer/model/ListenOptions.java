package io.aplomb.balancer.model;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Options for accepting connections on a {@link Bind}.
 *
 * @param smartAccept {@code [no] option tcp-smart-accept}, null if not configured
 * @param exclusive {@code noreuseport}
 * @param maxAccept {@code tune.maxaccept}, 0 for automatic
 * @param threads the one-based numbers of the event loops that serve it; empty for all
 * @param shards the number of listening sockets, 0 for one per event loop
 * @param multiQueue whether connections are distributed round-robin to the loops, regardless of
 *     which one accepted them
 * @param nice lower values are served earlier in each loop iteration
 * @param namespace a network namespace, or null for that of the process
 * @param netScalerMagic {@code accept-netscaler-cip}, 0 for none
 */
public record ListenOptions(
        SocketOptions socket,
        @Nullable Boolean smartAccept,
        boolean exclusive,
        int maxAccept,
        Set<Integer> threads,
        int shards,
        boolean multiQueue,
        int nice,
        @Nullable String namespace,
        int netScalerMagic) {

    public static final ListenOptions NONE =
            new ListenOptions(SocketOptions.NONE, null, false, 0, Set.of(), 0, false, 0, null, 0);

    public ListenOptions {
        threads = Set.copyOf(threads);
    }
}
