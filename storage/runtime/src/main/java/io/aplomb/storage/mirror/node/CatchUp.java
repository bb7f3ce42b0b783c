package io.aplomb.storage.mirror.node;

import java.time.Duration;

/**
 * A receiver's preparation for a switchover, which outlives each {@link Copier}. Thread-safe.
 *
 * <p>Runs follow each other without a pause. The first copies the whole tree. Each further one, and
 * the last one after the freeze, copies only the {@code Changes} since the one before.
 */
final class CatchUp {
    /** The time for which a request applies, in which the site stops its application. */
    private static final Duration DURATION = Duration.ofSeconds(15);

    /** After a run of this length, little is left for the last one. */
    private static final Duration SHORT_RUN = Duration.ofSeconds(2);

    /** The number of runs after which further ones are not expected to be shorter. */
    private static final int MAX_RUNS = 4;

    private long untilNs = System.nanoTime();
    private String base = "";
    private int runs;
    private boolean ready;

    /** Begins or prolongs the preparation, and returns whether the switchover can start. */
    synchronized boolean request() {
        if (!isRequested()) {
            end();
        }
        untilNs = System.nanoTime() + DURATION.toNanos();
        return ready;
    }

    synchronized boolean isRequested() {
        return System.nanoTime() - untilNs < 0;
    }

    /** Returns the {@code Changes.id} of the last run, or an empty text. */
    synchronized String base() {
        return base;
    }

    synchronized void completed(String id, Duration duration) {
        base = id;
        runs++;
        // The second run compares contents, which must not prolong the freeze.
        ready |= runs >= MAX_RUNS || (runs > 1 && duration.compareTo(SHORT_RUN) < 0);
    }

    /** Makes the next run copy the whole tree. */
    synchronized void end() {
        untilNs = System.nanoTime();
        base = "";
        runs = 0;
        ready = false;
    }
}
