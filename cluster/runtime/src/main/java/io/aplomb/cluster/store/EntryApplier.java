package io.aplomb.cluster.store;

import io.aplomb.cluster.store.ReplicatedStateMachine.Applied;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Applies a log entry to the sessions and the state machine. Used both by the running store and
 * when a log is replayed.
 */
final class EntryApplier {
    private final ClientSessions sessions;
    private final ReplicatedStateMachine machine;
    private Optional<byte[]> newlyApplied = Optional.empty();

    EntryApplier(ClientSessions sessions, ReplicatedStateMachine machine) {
        this.sessions = sessions;
        this.machine = machine;
    }

    ApplyResult apply(long term, long index, CommandEnvelope envelope) {
        newlyApplied = Optional.empty();
        if (envelope.session() == CommandEnvelope.NEW_SESSION) {
            sessions.open(index);
            return ApplyResult.done(encodeIndex(index));
        }
        if (envelope.session() == CommandEnvelope.MARK) {
            return ApplyResult.done(encodeIndex(index));
        }
        Optional<ApplyResult> duplicate = sessions.resultWithoutApplying(envelope);
        if (duplicate.isPresent()) {
            return duplicate.get();
        }
        Applied applied = machine.apply(term, index, envelope.command());
        sessions.applied(envelope, applied.reply());
        newlyApplied = Optional.of(envelope.command());
        return ApplyResult.done(applied.reply());
    }

    private static byte[] encodeIndex(long index) {
        return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
    }

    /**
     * Returns the command of the last entry if it was applied for the first time, not as a
     * duplicate.
     */
    Optional<byte[]> newlyApplied() {
        return newlyApplied;
    }
}
