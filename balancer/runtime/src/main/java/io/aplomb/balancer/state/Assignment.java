package io.aplomb.balancer.state;

import org.jspecify.annotations.Nullable;

/**
 * Result of server selection, filled in by {@link BackendRuntime#assign}. Each stream reuses one
 * instance. Not thread-safe.
 */
public final class Assignment {

    /** The kind of result. */
    public enum Outcome {
        /** The request holds a slot on {@link #server()}. */
        ASSIGNED,
        /** The request waits in a queue with {@link #ticket()}. */
        QUEUED,
        /** The queue of {@link #server()} has reached {@code maxqueue}. */
        QUEUE_FULL,
        /** No server is usable, which results in a 503. */
        NO_SERVER
    }

    private Outcome outcome = Outcome.NO_SERVER;
    private @Nullable ServerRuntime server;
    private @Nullable Ticket ticket;

    public Outcome outcome() {
        return outcome;
    }

    public @Nullable ServerRuntime server() {
        return server;
    }

    public @Nullable Ticket ticket() {
        return ticket;
    }

    void assigned(ServerRuntime chosen) {
        set(Outcome.ASSIGNED, chosen, null);
    }

    void queued(Ticket queueTicket) {
        set(Outcome.QUEUED, null, queueTicket);
    }

    void queueFull(ServerRuntime chosen) {
        set(Outcome.QUEUE_FULL, chosen, null);
    }

    void noServer() {
        set(Outcome.NO_SERVER, null, null);
    }

    private void set(Outcome result, @Nullable ServerRuntime chosen, @Nullable Ticket queueTicket) {
        outcome = result;
        server = chosen;
        ticket = queueTicket;
    }
}
