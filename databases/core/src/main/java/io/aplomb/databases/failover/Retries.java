package io.aplomb.databases.failover;

import io.aplomb.databases.model.ReplicaSet;
import java.util.Optional;

/**
 * The growing delay before a step that has failed is tried again, and the end of the attempts at a
 * rewind or a clone, each of which loads the primary. Not thread-safe.
 */
final class Retries {
    private static final long FIRST_DELAY_MS = 250;
    private static final long MAX_DELAY_MS = 30_000;

    private String failure = "";
    private int failures;
    private long dueAtMs;

    /** The reason for which the last repair has failed, without its numbers. */
    private String repairFailure = "";

    private Attempts attempts = Attempts.CONTINUING;

    private enum Attempts {
        CONTINUING,
        /** A repair has failed twice in the same way. */
        STOPPED,
        /** The set shows that. An administrator's request removes the problem from the set. */
        REPORTED
    }

    void failed(String reason, long nowMs) {
        failure = reason;
        dueAtMs = nowMs + Math.min(FIRST_DELAY_MS << Math.min(failures++, Byte.SIZE), MAX_DELAY_MS);
    }

    void repairFailed(String reason, long nowMs) {
        failed(reason, nowMs);
        String kind = reason.replaceAll("\\d+", "0");
        if (kind.equals(repairFailure)) {
            attempts = Attempts.STOPPED;
        }
        repairFailure = kind;
    }

    void reset() {
        failure = "";
        failures = 0;
        repairFailure = "";
        attempts = Attempts.CONTINUING;
    }

    boolean isDue(long nowMs) {
        return failures == 0 || nowMs >= dueAtMs;
    }

    /** Returns the problem that a node reports in place of an attempt, or empty if one is due. */
    Optional<String> obstacle(ReplicaSet set, String node, long nowMs) {
        String shown = set.member(node).status().problem();
        if (attempts == Attempts.REPORTED && shown.isEmpty()) {
            reset();
        }
        if (attempts == Attempts.CONTINUING) {
            return isDue(nowMs) ? Optional.empty() : Optional.of(failure);
        }
        String problem =
                "its repair has failed twice, and has stopped: %s; correct that, and then run: aplomb db rejoin %s %s"
                        .formatted(failure, set.name(), node);
        if (shown.equals(problem)) {
            attempts = Attempts.REPORTED;
        }
        return Optional.of(problem);
    }
}
