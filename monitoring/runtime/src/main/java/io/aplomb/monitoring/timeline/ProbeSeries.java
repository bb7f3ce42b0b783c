package io.aplomb.monitoring.timeline;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Makes outages of many attempts that run side by side. They are judged in the order in which they
 * began: one that waits in vain for a dead machine does not hide that a later one was answered. Any
 * thread.
 *
 * <p>An outage lasts from the begin of the first attempt that failed to the first good answer with
 * which a steady row of them began. A service that answers every other question has one outage, not
 * hundreds.
 */
final class ProbeSeries {

    /** So long without a failure is steady. */
    private static final long STEADY_NS = 100_000_000;

    private final Deque<Attempt> open = new ArrayDeque<>();
    private long outageBeganNs;
    private long failed;

    /** Since when all are good again, in an outage; 0 for not yet. */
    private long goodSinceNs;

    /** One question. */
    static final class Attempt {
        private final long beganNs;
        private long endedNs;
        private boolean ended;
        private Optional<String> failure = Optional.empty();

        private Attempt(long beganNs) {
            this.beganNs = beganNs;
        }
    }

    /** What became of the service. */
    sealed interface Change {
        /** From then on there were no good answers. */
        record Stopped(long atNs, String why) implements Change {}

        /**
         * There is one again.
         *
         * @param failed how many attempts were in vain
         */
        record Back(long atNs, long outageNs, long failed) implements Change {}
    }

    synchronized Attempt begin(long nowNs) {
        Attempt attempt = new Attempt(nowNs);
        open.addLast(attempt);
        return attempt;
    }

    /** How many have no result yet. */
    synchronized int waiting() {
        return open.size();
    }

    /**
     * An attempt has a result.
     *
     * @param failure why it was no good answer
     * @return what is known by it, in order
     */
    synchronized List<Change> end(Attempt attempt, long nowNs, Optional<String> failure) {
        attempt.endedNs = nowNs;
        attempt.ended = true;
        attempt.failure = failure;
        List<Change> changes = new ArrayList<>();
        for (Attempt first = open.peekFirst();
                first != null && first.ended;
                first = open.peekFirst()) {
            open.removeFirst();
            judge(first, changes);
        }
        return changes;
    }

    private void judge(Attempt attempt, List<Change> changes) {
        if (attempt.failure.isPresent()) {
            if (failed == 0) {
                outageBeganNs = attempt.beganNs;
                changes.add(new Change.Stopped(attempt.beganNs, attempt.failure.get()));
            }
            failed++;
            goodSinceNs = 0;
        } else if (failed > 0 && goodSinceNs == 0) {
            goodSinceNs = attempt.endedNs;
        } else if (failed > 0 && attempt.beganNs - goodSinceNs >= STEADY_NS) {
            changes.add(new Change.Back(goodSinceNs, goodSinceNs - outageBeganNs, failed));
            failed = 0;
            goodSinceNs = 0;
        }
    }
}
