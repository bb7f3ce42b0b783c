package io.aplomb.cluster.node;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.Command;
import io.aplomb.cluster.controller.Reply;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A value that a capability keeps in the cluster's store, under the key {@code KIND/NAME}, and
 * changes by compare-and-set. Thread-safe.
 *
 * <p>The methods that commit block until this node has applied the commit. After an {@link
 * IOException}, the commit may still take effect.
 */
public record ReplicatedValue<T>(ClusterNode node, ValueType<T> type, String name) {

    /** Each refusal means that another node has committed, so few attempts are needed. */
    private static final int MAX_ATTEMPTS = 50;

    /** A function from the value to its successor, which may be called several times. */
    public interface Change<T, E extends Exception> {
        /** Returns the next value; empty stands for one that does not exist. */
        Optional<T> apply(Optional<T> known) throws E;
    }

    /** An option of {@link #update}. */
    public enum Option {
        /** Starts from {@link #readLatest}, so that a refusal is not based on an old value. */
        READ_LATEST,
        /** Commits even an equal value, so that no delayed command can succeed afterwards. */
        ALWAYS_COMMIT
    }

    /**
     * The result of {@link #update}.
     *
     * @param changed whether the value differs from its predecessor
     */
    public record Updated<T>(Optional<T> value, boolean changed) {}

    /** Returns the value as this node has last applied it. Does not block. */
    public Optional<T> read() {
        return type.read(node.state(), name);
    }

    /** Returns the value after every commit that precedes the call, which requires a quorum. */
    public Optional<T> readLatest() throws IOException, InterruptedException {
        return type.read(ResourceStates.latest(node), name);
    }

    /**
     * Commits a change with its alerts and roles, unless it leaves the value as it is.
     *
     * @throws E if the change throws it; nothing is committed then
     */
    public <E extends Exception> Updated<T> update(Change<T, E> change, Option... options)
            throws E, IOException, InterruptedException {
        boolean latest = List.of(options).contains(Option.READ_LATEST);
        boolean always = List.of(options).contains(Option.ALWAYS_COMMIT);
        for (int attempt = 1; ; attempt++) {
            ClusterState base = latest ? ResourceStates.latest(node) : node.state();
            Optional<T> known = type.read(base, name);
            Optional<T> next = change.apply(known);
            boolean changed = !next.equals(known);
            if (!(changed || always)
                    || !(submit(base, known, next) instanceof Reply.Refused refused)) {
                return new Updated<>(next, changed);
            }
            if (attempt == MAX_ATTEMPTS) {
                throw new IOException(refused.reason());
            }
        }
    }

    /** Commits a new value, in place of any that is left from a deleted resource. */
    public void create(T value) throws IOException, InterruptedException {
        if (submit(node.state(), Optional.empty(), Optional.of(value))
                instanceof Reply.Refused refused) {
            throw new IOException(refused.reason());
        }
    }

    /** Commits the successor of the value in a state, and returns false if it already has one. */
    public boolean compareAndSet(ClusterState base, T next)
            throws IOException, InterruptedException {
        return submit(base, type.read(base, name), Optional.of(next)) instanceof Reply.Accepted;
    }

    /** Removes the value, if it exists. */
    public void remove() throws IOException, InterruptedException {
        update(_ -> Optional.empty(), Option.READ_LATEST);
    }

    private Reply submit(ClusterState base, Optional<T> known, Optional<T> next)
            throws IOException, InterruptedException {
        ValueEvents events = new ValueEvents(node.self());
        if (known.isPresent() && next.isPresent()) {
            type.events().between(known.get(), next.get(), events);
        }
        Reply reply =
                ResourceStates.submit(
                        node,
                        new Command.SetResourceState(
                                type.key(name),
                                type.successor(base, name, next, known.isEmpty()),
                                events.alerts()));
        if (reply instanceof Reply.Accepted) {
            events.emit(node.eventSink());
        }
        return reply;
    }
}
