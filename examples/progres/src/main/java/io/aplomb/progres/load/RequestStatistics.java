package io.aplomb.progres.load;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Statistics of the students' requests since the last reset. A wait lasts from the first attempt of
 * a step to its successful response, including retries and pauses; an unfinished wait counts with
 * its current length. Thread-safe.
 */
final class RequestStatistics {

    /** A step that has not succeeded yet. */
    private static final class Wait {
        private final long sinceNs;
        private boolean hasFailed;

        Wait(long sinceNs) {
            this.sinceNs = sinceNs;
        }
    }

    /** A wait of this length is noticeable. */
    private static final long NOTICEABLE_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Map<Integer, Wait> waits = new HashMap<>();
    private long startNs = System.nanoTime();
    private long requests;
    private long failures;
    private long registered;
    private long sessionsLost;
    private long longestWaitNs;

    synchronized void reset() {
        startNs = System.nanoTime();
        requests = 0;
        failures = 0;
        registered = 0;
        sessionsLost = 0;
        longestWaitNs = 0;
    }

    synchronized void requested(int student) {
        waits.putIfAbsent(student, new Wait(System.nanoTime()));
        requests++;
    }

    synchronized void failed(int student) {
        failures++;
        Wait wait = waits.get(student);
        if (wait != null) {
            wait.hasFailed = true;
        }
    }

    synchronized void answered(int student) {
        Wait wait = waits.remove(student);
        if (wait != null) {
            longestWaitNs = Math.max(longestWaitNs, System.nanoTime() - wait.sinceNs);
        }
    }

    synchronized void registered() {
        registered++;
    }

    synchronized void lostSession() {
        sessionsLost++;
    }

    /** Returns the statistics as one line of name=value pairs. */
    synchronized String line() {
        long nowNs = System.nanoTime();
        long longestNs = longestWaitNs;
        int waiting = 0;
        for (Wait wait : waits.values()) {
            longestNs = Math.max(longestNs, nowNs - wait.sinceNs);
            waiting += wait.hasFailed || nowNs - wait.sinceNs > NOTICEABLE_WAIT_NS ? 1 : 0;
        }
        return String.format(
                Locale.ROOT,
                "seconds=%.1f requests=%d failures=%d longest-wait-ms=%d waiting=%d registered=%d sessions-lost=%d",
                TimeUnit.NANOSECONDS.toMillis(nowNs - startNs) / 1000.0,
                requests,
                failures,
                TimeUnit.NANOSECONDS.toMillis(longestNs),
                waiting,
                registered,
                sessionsLost);
    }
}
