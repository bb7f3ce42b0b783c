package io.aplomb.cluster.store;

import io.aplomb.cluster.store.ReplicatedMachine.Applied;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Applies a log entry to the sessions and the state machine. Used both by the running store and when a log is replayed. */
final class Applying {
    private final Sessions sessions;
    private final ReplicatedMachine machine;
    private Optional<byte[]> fresh = Optional.empty();

    Applying(Sessions sessions, ReplicatedMachine machine) {
        this.sessions = sessions;
        this.machine = machine;
    }

    Answer apply(long term, long index, Envelope envelope) {
        fresh = Optional.empty();
        if (envelope.session() == Envelope.NEW_SESSION) {
            sessions.open(index);
            return Answer.done(octets(index));
        }
        if (envelope.session() == Envelope.MARK) {
            return Answer.done(octets(index));
        }
        Optional<Answer> known = sessions.known(envelope);
        if (known.isPresent()) {
            return known.get();
        }
        Applied applied = machine.apply(term, index, envelope.command());
        sessions.applied(envelope, applied.reply());
        fresh = Optional.of(envelope.command());
        return Answer.done(applied.reply());
    }

    private static byte[] octets(long index) {
        return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
    }

    /** Returns the command of the last entry if it was applied for the first time, not as a duplicate. */
    Optional<byte[]> fresh() {
        return fresh;
    }
}
