package io.aplomb.balancer.upstream.balance;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Balancer for {@code hash-type consistent}. Removing a server remaps only its own keys; an added
 * server takes over roughly its share of all keys.
 */
final class ConsistentHashBalancer<C extends Candidate> implements Balancer<C> {

    private final KeyHash keyHash;
    private final HashRing<C> ring;

    ConsistentHashBalancer(KeyHash keyHash, int balanceFactorPercent) {
        this.keyHash = keyHash;
        this.ring = new HashRing<>(balanceFactorPercent);
    }

    @Override
    public void update(List<? extends C> candidates) {
        ring.rebuild(candidates);
    }

    @Override
    public void loadOf(List<? extends C> servers) {
        ring.loadOf(servers);
    }

    @Override
    public @Nullable C pick(Selection selection) {
        return selection.hasKey()
                ? ring.byHash(keyHash.of(selection), selection)
                : ring.nextInRotation(selection);
    }
}
