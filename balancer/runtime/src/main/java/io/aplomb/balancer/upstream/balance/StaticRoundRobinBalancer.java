package io.aplomb.balancer.upstream.balance;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Balancer for {@code static-rr}, which cycles through a fixed table. Weights take effect when a
 * server is added or removed.
 */
final class StaticRoundRobinBalancer<C extends Candidate> implements Balancer<C> {

    private final ServerMap<C> map = new ServerMap<>();

    @Override
    public void update(List<? extends C> candidates) {
        map.rebuild(candidates);
    }

    @Override
    public @Nullable C pick(Selection selection) {
        return map.nextInRotation(selection);
    }
}
