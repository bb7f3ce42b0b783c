package io.aplomb.balancer.upstream.balance;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Balancer for {@code hash-type map-based}, which indexes a server table by the hash modulo its
 * size.
 *
 * <p>The distribution is very even, but nearly all keys move when a server is added or removed. A
 * saturated server is still selected, and its clients wait in its own queue. Requests without a key
 * use round robin.
 */
final class MapHashBalancer<C extends Candidate> implements Balancer<C> {

    private final KeyHash keyHash;
    private final ServerMap<C> map = new ServerMap<>();

    MapHashBalancer(KeyHash keyHash) {
        this.keyHash = keyHash;
    }

    @Override
    public void update(List<? extends C> candidates) {
        map.rebuild(candidates);
    }

    @Override
    public @Nullable C pick(Selection selection) {
        return selection.hasKey()
                ? map.byHash(keyHash.of(selection), selection)
                : map.nextInRotation(selection);
    }
}
