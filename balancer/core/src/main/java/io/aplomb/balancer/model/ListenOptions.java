package io.aplomb.balancer.model;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How a {@link Bind} accepts.
 *
 * @param smartAccept {@code [no] option tcp-smart-accept}, null where neither is written
 * @param exclusive {@code noreuseport}
 * @param maxAccept {@code tune.maxaccept}, 0 when left to the program
 * @param threads the event loops that serve it, counted from 1; empty for all
 * @param shards listening sockets, 0 for one for each event loop
 * @param multiQueue connections go to the loops in turn, whichever accepted them
 * @param nice the lower, the sooner its connections are served in a round of their loop
 * @param namespace the name of a network namespace, null for the process's own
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
