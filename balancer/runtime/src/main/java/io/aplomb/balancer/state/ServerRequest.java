package io.aplomb.balancer.state;

import io.aplomb.balancer.upstream.balance.Selection;
import org.jspecify.annotations.Nullable;

/**
 * Input of server selection. Each stream reuses one instance. Not thread-safe.
 *
 * <p>{@link #selection} holds the balancing key and the server to avoid. {@link #preferred} is the
 * server found by persistence (cookie, stick table, {@code use-server}); it is selected if it is
 * usable or {@link #evenIfDown} is set.
 */
public final class ServerRequest {

    private final Selection selection;
    private @Nullable ServerRuntime preferred;
    private boolean evenIfDown;
    private boolean bound;
    private boolean waitsForServers;
    private int priorityClass;
    private int priorityOffsetMs;

    public ServerRequest(Selection selection) {
        this.selection = selection;
    }

    /** Clears the request for a new selection at the given monotonic time. */
    public ServerRequest reset(long nowMs) {
        selection.reset(nowMs);
        preferred = null;
        evenIfDown = false;
        bound = false;
        waitsForServers = false;
        priorityClass = 0;
        priorityOffsetMs = 0;
        return this;
    }

    public ServerRequest prefer(@Nullable ServerRuntime server, boolean evenWhenDown) {
        preferred = server;
        evenIfDown = evenWhenDown;
        return this;
    }

    public ServerRequest priority(int priorityClassValue, int offsetMs) {
        priorityClass = priorityClassValue;
        priorityOffsetMs = offsetMs;
        return this;
    }

    /** Makes the request queue even while no server is usable. */
    public ServerRequest waitForServers() {
        waitsForServers = true;
        return this;
    }

    /** Sets whether the request stays in the queue of a server that goes down. */
    public ServerRequest bound(boolean stays) {
        bound = stays;
        return this;
    }

    public Selection selection() {
        return selection;
    }

    @Nullable ServerRuntime preferred() {
        return preferred;
    }

    boolean evenIfDown() {
        return evenIfDown;
    }

    boolean isBound() {
        return bound;
    }

    boolean waitsForServers() {
        return waitsForServers;
    }

    int priorityClass() {
        return priorityClass;
    }

    int priorityOffsetMs() {
        return priorityOffsetMs;
    }
}
