package io.aplomb.balancer.upstream;

import io.aplomb.balancer.model.HoldLimits;
import io.aplomb.balancer.routing.stream.Stream;
import io.aplomb.balancer.state.BackendRuntime;
import io.aplomb.balancer.state.Counter;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.base.Check;
import org.jspecify.annotations.Nullable;

/**
 * State of one stream under {@code option hold}: its slot among the streams waiting for a server to
 * come up, and its remaining time. Confined to the stream's event loop.
 */
final class Hold {

    private static final long NOT_STARTED = -1;

    private final Loop loop;
    private final Stream stream;
    private @Nullable BackendRuntime backend;
    private long untilMs = NOT_STARTED;
    private long bytes;
    private boolean holdsSlot;

    Hold(Loop loop, Stream stream) {
        this.loop = loop;
        this.stream = stream;
    }

    /** Resets for a stream that enters a backend and holds no slot. */
    void start(BackendRuntime target) {
        backend = target;
        untilMs = NOT_STARTED;
    }

    /**
     * Acquires a hold slot, or keeps the current one.
     *
     * @param size the maximum memory, in bytes, that the stream may need while waiting
     * @return false if holding is disabled, the limits are reached, or the time has expired
     */
    boolean mayWait(long size) {
        BackendRuntime target = Check.present(backend, "backend of a hold");
        HoldLimits limits = target.held().limits();
        if (limits == null || (untilMs != NOT_STARTED && remainingMs() <= 0)) {
            return false;
        }
        if (holdsSlot) {
            return true;
        }
        if (!target.held().enter(size)) {
            stream.countBackend(Counter.HOLDS_FAILED);
            return false;
        }
        holdsSlot = true;
        bytes = size;
        if (untilMs == NOT_STARTED) {
            untilMs = loop.nowMs() + limits.timeMs();
            stream.countBackend(Counter.HOLDS);
        }
        return true;
    }

    /**
     * Moves to the backend's successor after a reload. The stream needs a new slot there, and its
     * deadline is unchanged.
     */
    void moveTo(BackendRuntime successor) {
        leave();
        backend = successor;
    }

    /** Returns whether the stream holds a slot. */
    boolean isHeld() {
        return holdsSlot;
    }

    /** Returns the remaining wait in milliseconds. */
    long remainingMs() {
        return untilMs - loop.nowMs();
    }

    /** Releases the slot. Any further wait is in the ordinary queue. */
    void leave() {
        if (holdsSlot) {
            holdsSlot = false;
            Check.present(backend, "backend of a hold").held().leave(bytes);
        }
    }

    /**
     * Records that the stream reached a server. If that server fails, a new wait gets the full
     * time.
     */
    void served() {
        leave();
        untilMs = NOT_STARTED;
    }

    /** Records that the stream ends without a server. */
    void fail() {
        if (holdsSlot) {
            stream.countBackend(Counter.HOLDS_FAILED);
            leave();
        }
    }
}
