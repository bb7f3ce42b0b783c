package io.aplomb.balancer.upstream;

import io.aplomb.balancer.model.Holding;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.base.Check;
import org.jspecify.annotations.Nullable;

/**
 * One stream's part in {@code option hold}: its place among those who wait for a server to come up,
 * and the time it has left. On the stream's loop.
 */
final class Hold {

    private static final long NOT_BEGUN = -1;

    private final Loop loop;
    private final Stream stream;
    private @Nullable BackendRuntime backend;
    private long untilMs = NOT_BEGUN;
    private long bytes;
    private boolean inside;

    Hold(Loop loop, Stream stream) {
        this.loop = loop;
        this.stream = stream;
    }

    /** A stream comes to this backend; it holds no place. */
    void begin(BackendRuntime target) {
        backend = target;
        untilMs = NOT_BEGUN;
    }

    /**
     * Takes a place, or keeps the one it has.
     *
     * @param size most memory the stream may need while it waits
     * @return false where nothing is held, there is no room, or its time is over
     */
    boolean mayWait(long size) {
        BackendRuntime target = Check.present(backend, "backend of a hold");
        Holding limits = target.held().limits();
        if (limits == null || (untilMs != NOT_BEGUN && leftMs() <= 0)) {
            return false;
        }
        if (inside) {
            return true;
        }
        if (!target.held().enter(size)) {
            stream.countBackend(Counter.HOLDS_FAILED);
            return false;
        }
        inside = true;
        bytes = size;
        if (untilMs == NOT_BEGUN) {
            untilMs = loop.nowMs() + limits.timeMs();
            stream.countBackend(Counter.HOLDS);
        }
        return true;
    }

    /** A reload has replaced its backend: it needs a place there, and its time runs on. */
    void moveTo(BackendRuntime successor) {
        leave();
        backend = successor;
    }

    /** Whether it has a place. */
    boolean isInside() {
        return inside;
    }

    /** Time left to wait, in milliseconds. */
    long leftMs() {
        return untilMs - loop.nowMs();
    }

    /** Servers are up: from now on it waits like any other, if at all. */
    void leave() {
        if (inside) {
            inside = false;
            Check.present(backend, "backend of a hold").held().leave(bytes);
        }
    }

    /** It has reached a server; should that die, another wait has its full time. */
    void served() {
        leave();
        untilMs = NOT_BEGUN;
    }

    /** It ends without a server. */
    void giveUp() {
        if (inside) {
            stream.countBackend(Counter.HOLDS_FAILED);
            leave();
        }
    }
}
