package io.aplomb.proxy.runtime;

import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Where the loops find their own and each other's pool of connections to a server. Any thread. */
public final class LoopPools {

    private final AtomicReferenceArray<@Nullable PoolFigures> byLoop;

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
