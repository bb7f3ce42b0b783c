package io.aplomb.balancer.state;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Where the loops find their own and each other's pool of connections to a server. Any thread. */
public final class LoopPools {

    private final AtomicReferenceArray<@Nullable PoolFigures> byLoop;
    private final Set<Multiplexed> multiplexed = ConcurrentHashMap.newKeySet();

    /**
     * A connection of HTTP/2 or multiplexed FastCGI, which stays with its loop and is in no pool.
     */
    public interface Multiplexed {
        int loopIndex();

        /** Any thread. */
        void closeIfIdle();
    }

    LoopPools(int loops) {
        byLoop = new AtomicReferenceArray<>(loops);
    }

    public int loops() {
        return byLoop.length();
    }

    /** Null until that loop has sent the server a request. */
    public @Nullable PoolFigures of(int loop) {
        return byLoop.get(loop);
    }

    /** On that loop, once. */
    public void enter(int loop, PoolFigures pool) {
        byLoop.set(loop, pool);
    }

    /** Those that have no streams; each adds and removes itself. */
    public Set<Multiplexed> multiplexed() {
        return multiplexed;
    }

    /** Idle connections that HAProxy calls safe. */
    public int proven() {
        return each(PoolFigures::proven).sum() + multiplexed.size();
    }

    /** Idle connections of each loop, in their order. */
    public IntStream idle() {
        int[] counts = each(PoolFigures::idle).toArray();
        multiplexed.forEach(connection -> counts[connection.loopIndex()]++);
        return IntStream.of(counts);
    }

    /** A figure for each loop, in their order. */
    public IntStream each(ToIntFunction<PoolFigures> figure) {
        return IntStream.range(0, loops())
                .map(
                        loop -> {
                            PoolFigures pool = of(loop);
                            return pool == null ? 0 : figure.applyAsInt(pool);
                        });
    }
}
