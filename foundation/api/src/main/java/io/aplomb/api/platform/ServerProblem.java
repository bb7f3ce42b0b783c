package io.aplomb.api.platform;

import io.aplomb.base.text.Messages;
import java.util.List;
import java.util.Set;

/**
 * One thing that is wrong with a database server. Immutable.
 *
 * <p>Decisions ask for an {@link Effect}, and never look at the text. A problem is committed and
 * alerted whenever it changes, so its values must not contain counters or times.
 *
 * @param values the values in its text
 */
public record ServerProblem(Kind kind, List<String> values) {
    /** What a problem means for the decisions about a replica set. */
    public enum Effect {
        /**
         * A member that is joining does not get on by itself. A command that waits for it fails,
         * and the primary neither waits for it nor keeps more log for it.
         */
        FAILS_TO_JOIN,
        /** A replica may lack writes, or its promotion would take long. */
        PREVENTS_PROMOTION,
        /** A replica can be promoted, but a primary that still works does not hand over to it. */
        POOR_SUCCESSOR,
        /** A failure can lose acknowledged writes, although a replica has the primary's log. */
        RISKS_WRITES
    }

    /** The kinds, in the order of display. Their texts are in this package's messages. */
    public enum Kind implements StatusValue {
        // The server does not run, or cannot be queried.
        DATA_LOST(Effect.FAILS_TO_JOIN, Effect.PREVENTS_PROMOTION),
        HANGS(Effect.FAILS_TO_JOIN, Effect.PREVENTS_PROMOTION),
        STALLS(Effect.FAILS_TO_JOIN, Effect.PREVENTS_PROMOTION),
        DISK_HANGS(Effect.FAILS_TO_JOIN, Effect.PREVENTS_PROMOTION),
        EXITED(Effect.FAILS_TO_JOIN, Effect.PREVENTS_PROMOTION),
        NO_ANSWER(Effect.FAILS_TO_JOIN, Effect.PREVENTS_PROMOTION),
        LOADING(Effect.FAILS_TO_JOIN, Effect.PREVENTS_PROMOTION),
        QUERY_FAILED(Effect.FAILS_TO_JOIN, Effect.PREVENTS_PROMOTION),
        LOGIN_DENIED(Effect.FAILS_TO_JOIN, Effect.PREVENTS_PROMOTION),

        // A step has failed, or the replica does not follow the primary.
        STEP_FAILED(Effect.FAILS_TO_JOIN),
        REPAIR_STOPPED(Effect.FAILS_TO_JOIN),
        ERRANT_WRITES(Effect.FAILS_TO_JOIN, Effect.PREVENTS_PROMOTION),
        APPLIER_FAILED(Effect.FAILS_TO_JOIN),
        APPLIER_STOPPED(Effect.FAILS_TO_JOIN),
        CANNOT_RECEIVE(Effect.FAILS_TO_JOIN),
        OUTSIDE_CLUSTER(Effect.FAILS_TO_JOIN),
        OUTSIDE_COMPONENT(Effect.FAILS_TO_JOIN),

        // The server's data is wrong, or a promotion would have to wait.
        DATA_DAMAGED(Effect.PREVENTS_PROMOTION, Effect.RISKS_WRITES),
        DATA_DIFFERS(Effect.PREVENTS_PROMOTION, Effect.RISKS_WRITES),
        UNCLEAN_STOP(Effect.PREVENTS_PROMOTION),
        POSITION_OUTDATED(Effect.PREVENTS_PROMOTION),
        POSITION_UNKNOWN(Effect.PREVENTS_PROMOTION),
        FILTERED(Effect.PREVENTS_PROMOTION),
        ENCRYPTED_LOG(Effect.PREVENTS_PROMOTION),
        DELAYED(Effect.PREVENTS_PROMOTION),
        BACKLOG(Effect.PREVENTS_PROMOTION),
        BACKLOG_LOCK,
        BACKLOG_KEYS,
        REPLAY_PAUSED(Effect.POOR_SUCCESSOR),
        CANNOT_PERSIST(Effect.PREVENTS_PROMOTION),
        CANNOT_REWRITE(Effect.PREVENTS_PROMOTION),

        // The server lacks room.
        DISK_LOW(Effect.POOR_SUCCESSOR),
        MEMORY_FULL(Effect.POOR_SUCCESSOR),
        CONNECTIONS_FULL(Effect.POOR_SUCCESSOR),
        NEAR_MAXCLIENTS(Effect.POOR_SUCCESSOR),
        PROBE_REFUSED(Effect.POOR_SUCCESSOR),

        // A failure could lose acknowledged writes.
        FOREIGN_REPLICA(Effect.RISKS_WRITES),
        LOGICAL_SLOTS(Effect.RISKS_WRITES),
        UNLOGGED_TABLES(Effect.RISKS_WRITES),
        ASYNCHRONOUS_COMMITS(Effect.RISKS_WRITES),
        UNSAFE_TABLES(Effect.RISKS_WRITES),
        DUMP_LOSES_HISTORY,
        NOT_PERSISTENT(Effect.RISKS_WRITES),

        // Warnings that change no decision.
        ARBITRATOR_ABSENT,
        TIME_ZONE,
        SLOW_COMMITS,

        // A text that was stored without a kind, before cluster version 5.
        UNKNOWN_OBSTACLE(Effect.PREVENTS_PROMOTION),
        UNKNOWN(Effect.POOR_SUCCESSOR);

        @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
        private final Set<Effect> effects;

        Kind(Effect... effects) {
            this.effects = Set.of(effects);
        }

        /** Returns a problem of this kind. */
        public ServerProblem of(String... values) {
            return new ServerProblem(this, List.of(values));
        }

        /** Returns whether the problems of this kind have an effect. */
        public boolean has(Effect effect) {
            return effects.contains(effect);
        }

        /** Returns false if it only says that the server fails to follow the present primary. */
        public boolean isLasting() {
            return has(Effect.PREVENTS_PROMOTION) || !has(Effect.FAILS_TO_JOIN);
        }

        @Override
        public String toString() {
            return StatusValue.label(this);
        }
    }

    /** Copies the list. */
    public ServerProblem {
        values = List.copyOf(values);
    }

    /** Returns the description, as a clause that follows the name of the node. */
    public String text(boolean french) {
        return Messages.of(ServerProblem.class, french).format("server." + kind, values.toArray());
    }

    /** Returns the description in English. */
    public String text() {
        return text(false);
    }
}
