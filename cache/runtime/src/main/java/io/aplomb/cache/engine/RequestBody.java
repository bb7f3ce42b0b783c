package io.aplomb.cache.engine;

import io.aplomb.balancer.routing.cache.BodySource;
import io.aplomb.balancer.routing.cache.CacheClient;
import io.aplomb.balancer.routing.cache.QueuedBody;
import org.jspecify.annotations.Nullable;

/** A client's request body, of which a policy may want the start in memory. */
final class RequestBody {
    private final CacheClient client;

    private @Nullable BodySource rest;
    private boolean taken;
    private byte @Nullable [] whole;

    RequestBody(CacheClient client) {
        this.client = client;
    }

    /** Reads until the body ends or exceeds a limit, and then runs the continuation. */
    void buffer(int limitBytes, Runnable next) {
        BodySource source = source();
        if (source == null) {
            next.run();
            return;
        }
        BufferedBody start = new BufferedBody(source);
        rest = start;
        start.buffer(
                limitBytes,
                () -> {
                    whole = start.whole();
                    next.run();
                });
    }

    /** Returns whether there is a body that the client no longer holds. */
    boolean isTaken() {
        return rest != null;
    }

    /** Returns the body if {@link #buffer} has read all of it, or null. */
    byte @Nullable [] whole() {
        return whole;
    }

    /**
     * Returns the body for one attempt, or null if there is none. It fails if it was sent before.
     */
    @Nullable BodySource open() {
        if (whole != null) {
            return BodySource.of(whole);
        }
        BodySource source = source();
        if (source == null) {
            return null;
        }
        QueuedBody spent = new QueuedBody(source.lengthBytes(), () -> {}, () -> {});
        spent.fail();
        rest = spent;
        return source;
    }

    private @Nullable BodySource source() {
        if (!taken) {
            taken = true;
            rest = client.takeRequestBody();
        }
        return rest;
    }
}
