package io.aplomb.cluster.store;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Client sessions, which record the applied commands in order to detect duplicates. They are part
 * of the replicated state, so they are included in snapshots and known to a new leader, and they
 * depend only on the log. A session's ID is the index of the entry that opened it.
 *
 * <p>Not thread-safe: confined to the state machine's thread.
 */
final class ClientSessions {
    /** Maximum number of sessions. Every start of a node opens one. */
    static final int SESSIONS_MAX = 256;

    private static final class Session {
        private long settled;
        private final TreeMap<Long, byte[]> replies = new TreeMap<>();
    }

    private final LinkedHashMap<Long, Session> sessionsByUse = new LinkedHashMap<>(64, 0.75f, true);

    /** Opens a session, evicting the least recently used one if necessary. */
    void open(long index) {
        sessionsByUse.put(index, new Session());
        if (sessionsByUse.size() > SESSIONS_MAX) {
            sessionsByUse.pollFirstEntry();
        }
    }

    /** Returns the result for a command that must not be applied, or empty if it must be. */
    Optional<ApplyResult> resultWithoutApplying(CommandEnvelope envelope) {
        Session session = sessionsByUse.get(envelope.session());
        if (session == null) {
            return Optional.of(ApplyResult.withoutReply(ApplyResult.Kind.NO_SESSION));
        }
        byte[] reply = session.replies.get(envelope.sequence());
        if (reply != null) {
            return Optional.of(ApplyResult.done(reply));
        }
        return envelope.sequence() < session.settled
                ? Optional.of(ApplyResult.withoutReply(ApplyResult.Kind.SETTLED))
                : Optional.empty();
    }

    /**
     * Records the reply of an applied command and discards the replies that the submitter has
     * settled.
     */
    void applied(CommandEnvelope envelope, byte[] reply) {
        Session session = sessionsByUse.get(envelope.session());
        if (session == null) {
            throw new IllegalStateException("unknown session: " + envelope.session());
        }
        session.settled = Math.max(session.settled, envelope.settled());
        session.replies.put(envelope.sequence(), reply);
        session.replies.headMap(session.settled).clear();
    }

    byte[] encode() {
        int length = Integer.BYTES;
        for (Session session : sessionsByUse.values()) {
            length += 2 * Long.BYTES + Integer.BYTES;
            for (byte[] reply : session.replies.values()) {
                length += Long.BYTES + Integer.BYTES + reply.length;
            }
        }
        ByteBuffer out = ByteBuffer.allocate(length).putInt(sessionsByUse.size());
        for (Map.Entry<Long, Session> entry : sessionsByUse.entrySet()) {
            Session session = entry.getValue();
            out.putLong(entry.getKey()).putLong(session.settled).putInt(session.replies.size());
            session.replies.forEach(
                    (sequence, reply) -> out.putLong(sequence).putInt(reply.length).put(reply));
        }
        return out.array();
    }

    /** Forgets all and becomes what was encoded. */
    void decode(byte[] bytes) {
        sessionsByUse.clear();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int sessions = in.getInt();
        for (int i = 0; i < sessions; i++) {
            long index = in.getLong();
            Session session = new Session();
            session.settled = in.getLong();
            int replies = in.getInt();
            for (int j = 0; j < replies; j++) {
                long sequence = in.getLong();
                byte[] reply = new byte[in.getInt()];
                in.get(reply);
                session.replies.put(sequence, reply);
            }
            sessionsByUse.put(index, session);
        }
    }
}
