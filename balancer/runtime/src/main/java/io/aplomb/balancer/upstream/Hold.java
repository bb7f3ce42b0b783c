package io.aplomb.balancer.upstream;

import io.aplomb.balancer.model.Holding;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.base.Check;
import org.jspecify.annotations.Nullable;

/** State of one stream under {@code option hold}: its slot among the streams waiting for a server to come up, and its remaining time. Confined to the stream's event loop. */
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

    /** Resets for a stream that enters a backend and holds no slot. */
    void begin(BackendRuntime target) {
        backend = target;
        untilMs = NOT_BEGUN;
    }

    /** Acquires a hold slot, or keeps the current one. @param size the maximum memory, in bytes, that the stream may need while waiting @return false if holding is disabled, the limits are reached, or the time has expired */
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

    /** Moves to the backend's successor after a reload. The stream needs a new slot there, and its deadline is unchanged. */
    void moveTo(BackendRuntime successor) {
        leave();
        backend = successor;
    }

    /** Returns whether the stream holds a slot. */
    boolean isInside() {
        return inside;
    }

    /** Returns the remaining wait in milliseconds. */
    long leftMs() {
        return untilMs - loop.nowMs();
    }

    /** Releases the slot. Any further wait is in the ordinary queue. */
    void leave() {
        if (inside) {
            inside = false;
            Check.present(backend, "backend of a hold").held().leave(bytes);
        }
    }

    /** Records that the stream reached a server. If that server fails, a new wait gets the full time. */
    void served() {
        leave();
        untilMs = NOT_BEGUN;
    }

    /** Records that the stream ends without a server. */
    void giveUp() {
        if (inside) {
            stream.countBackend(Counter.HOLDS_FAILED);
            leave();
        }
    }
}
