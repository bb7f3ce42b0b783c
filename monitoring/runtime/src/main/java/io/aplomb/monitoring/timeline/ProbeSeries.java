package io.aplomb.monitoring.timeline;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Derives outages from concurrent probe attempts. Attempts are evaluated in start order, so one
 * that hangs on a dead machine does not obscure a later success. Thread-safe.
 *
 * <p>An outage lasts from the start of the first failed attempt to the first response of a stable
 * run of successes. A service that fails every other request therefore has one outage, not
 * hundreds.
 */
public final class ProbeSeries {

    /** The service is stable after this long without a failure. */
    private static final long STABLE_NS = 100_000_000;

    private final Deque<Attempt> open = new ArrayDeque<>();
    private long outageStartNs;
    private long failed;

    /** During an outage, the start of the current run of successes; 0 if there is none. */
    private long goodSinceNs;

    /** One request. */
    public static final class Attempt {
        private final long startNs;
        private long endedNs;
        private boolean ended;
        private Optional<String> failure = Optional.empty();

        private Attempt(long startNs) {
            this.startNs = startNs;
        }
    }

    /** A change in the service's availability. */
    public sealed interface Transition {
        /** An outage started. */
        record Stopped(long atNs, String reason) implements Transition {}

        /**
         * An outage ended.
         *
         * @param failed the number of failed attempts
         */
        record Recovered(long atNs, long outageNs, long failed) implements Transition {}
    }

    /** Records the start of an attempt. */
    public synchronized Attempt begin(long nowNs) {
        Attempt attempt = new Attempt(nowNs);
        open.addLast(attempt);
        return attempt;
    }

    /** Returns the number of attempts that have not been evaluated yet. */
    public synchronized int waiting() {
        return open.size();
    }

    /**
     * Records the result of an attempt.
     *
     * @param failure the reason, if it failed
     * @return the resulting changes, in order
     */
    public synchronized List<Transition> end(
            Attempt attempt, long nowNs, Optional<String> failure) {
        attempt.endedNs = nowNs;
        attempt.ended = true;
        attempt.failure = failure;
        return evaluateEnded();
    }

    /** Forgets an attempt that has shown nothing, and returns the resulting changes in order. */
    public synchronized List<Transition> discard(Attempt attempt) {
        open.remove(attempt);
        return evaluateEnded();
    }

    private List<Transition> evaluateEnded() {
        List<Transition> changes = new ArrayList<>();
        for (Attempt first = open.peekFirst();
                first != null && first.ended;
                first = open.peekFirst()) {
            open.removeFirst();
            evaluate(first, changes);
        }
        return changes;
    }

    private void evaluate(Attempt attempt, List<Transition> changes) {
        if (attempt.failure.isPresent()) {
            if (failed == 0) {
                outageStartNs = attempt.startNs;
                changes.add(new Transition.Stopped(attempt.startNs, attempt.failure.get()));
            }
            failed++;
            goodSinceNs = 0;
        } else if (failed > 0 && goodSinceNs == 0) {
            goodSinceNs = attempt.endedNs;
        } else if (failed > 0 && attempt.startNs - goodSinceNs >= STABLE_NS) {
            changes.add(new Transition.Recovered(goodSinceNs, goodSinceNs - outageStartNs, failed));
            failed = 0;
            goodSinceNs = 0;
        }
    }
}
