package io.aplomb.cache.filter;

import io.aplomb.balancer.routing.cache.BodySource;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/** A body that ends where another ends or fails; an include whose failure is ignored. */
record TolerantBody(BodySource source) implements BodySource {
    @Override
    public long lengthBytes() {
        return -1;
    }

    @Override
    public @Nullable ByteBuf read(Runnable onReadable) {
        return source.read(onReadable);
    }

    @Override
    public State state() {
        return source.state() == State.OPEN ? State.OPEN : State.ENDED;
    }

    @Override
    public void close() {
        source.close();
    }
}
