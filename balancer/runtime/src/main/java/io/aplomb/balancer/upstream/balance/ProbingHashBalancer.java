package io.aplomb.balancer.upstream.balance;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Balancer for nginx's {@code ip_hash} and {@code hash}. Each key has a probe sequence over all
 * servers of the group and goes to the first available one. A server that is down keeps its
 * positions, so other keys do not move.
 *
 * <p>The constants are nginx's (ngx_http_upstream_ip_hash_module, ngx_http_upstream_hash_module),
 * so that keys map to the same servers after a migration.
 */
final class ProbingHashBalancer<C extends Candidate> implements Balancer<C> {

    /** Number of steps after which nginx falls back to round robin. */
    private static final int MAX_STEPS = 20;

    private final ProbeSequence sequence;
    private final Balancer<C> fallback = new RoundRobinBalancer<>();
    private List<C> servers = List.of();

    ProbingHashBalancer(ProbeSequence sequence) {
        this.sequence = sequence;
    }

    @Override
    public void update(List<? extends C> candidates) {
        servers = List.copyOf(candidates);
        sequence.assignPositions(servers);
        fallback.update(candidates);
    }

    @Override
    public @Nullable C pick(Selection selection) {
        if (selection.hasKey() && !servers.isEmpty()) {
            long position = sequence.initialPosition(selection);
            for (int step = 0; step <= MAX_STEPS; step++) {
                position = sequence.step(position, step, selection);
                C server = servers.get(sequence.serverAt(position));
                if (server.usable() && !server.saturated() && !selection.avoids(server)) {
                    return server;
                }
            }
        }
        return fallback.pick(selection);
    }

    @Override
    public boolean retainsUnusableServers() {
        return true;
    }
}
