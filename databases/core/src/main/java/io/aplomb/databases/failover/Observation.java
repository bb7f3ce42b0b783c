package io.aplomb.databases.failover;

import io.aplomb.databases.model.Position;
import java.util.Set;

/**
 * The state of the local server, as its engine finds it. Immutable.
 *
 * <p>A {@code problem} is committed and alerted whenever it changes, so it must not contain
 * counters or times.
 */
public sealed interface Observation {
    /** The main process is not running. */
    record Stopped() implements Observation {}

    /**
     * The server is running, but cannot be queried: it is in crash recovery, has too many
     * connections, refuses the monitor or is slow. This causes no failover, and a replica in this
     * state cannot be promoted.
     */
    record Unavailable(String problem) implements Observation {}

    /**
     * The server accepts writes.
     *
     * @param quorum the setting that is in effect on the server, whoever has made it
     * @param attached the nodes that are receiving its log
     */
    record Primary(Position position, Quorum quorum, Set<String> attached, String problem)
            implements Observation {
        /** Copies the set. */
        public Primary {
            attached = Set.copyOf(attached);
        }
    }

    /**
     * The server is read-only.
     *
     * @param received the end of the log that it has received
     * @param streaming whether it is receiving the log now
     * @param lagMs the age of the last heartbeat row that it has applied
     * @param preventsPromotion whether the problem would prevent or hold up a promotion
     */
    record Replica(
            Position received,
            boolean streaming,
            long lagMs,
            String problem,
            boolean preventsPromotion)
            implements Observation {
        /** Creates an observation whose problem, if there is one, does not prevent a promotion. */
        public Replica(Position received, boolean streaming, long lagMs, String problem) {
            this(received, streaming, lagMs, problem, false);
        }
    }
}
