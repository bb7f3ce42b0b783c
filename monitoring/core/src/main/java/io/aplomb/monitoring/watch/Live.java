package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.Service;
import io.aplomb.monitoring.watch.Remembered.Status;
import io.aplomb.monitoring.watch.Remembered.Told;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A service as it is now. For one thread. */
final class Live {

    final Service service;
    Status status;
    long sinceMs;
    long firstFailureMs;
    long lastFailureMs;
    long lastSuccessMs;
    long lastTrapMs;
    int failures;
    int exit;
    @Nullable String summary;
    @Nullable String output;
    String failureOutput;
    String acknowledged;
    boolean disabled;
    final Map<String, Told> told;

    /** When it was well again; what depends on it may remember. */
    long wellAgainMs;

    /** Whether what its alerts depend on was well at its last answer. */
    boolean dependenciesHold = true;

    /** For whom a trap was that this service took for another; empty for none. */
    String intended = "";

    Presence presence = Presence.UNKNOWN;

    /** Ticks at which it is asked, its silence is a failure, its failure told by a trap is over. */
    long dueMs;

    long silentMs = Long.MAX_VALUE;
    long trapOverMs = Long.MAX_VALUE;

    boolean running;
    long askedMs;

    Live(Service service, Remembered before) {
        this.service = service;
        this.status = before.status();
        this.sinceMs = before.sinceMs();
        this.firstFailureMs = before.firstFailureMs();
        this.lastFailureMs = before.lastFailureMs();
        this.lastSuccessMs = before.lastSuccessMs();
        this.lastTrapMs = before.lastTrapMs();
        this.failures = before.failures();
        this.exit = before.exit();
        this.summary = before.summary();
        this.output = before.output();
        this.failureOutput = before.failureOutput();
        this.acknowledged = before.acknowledged();
        this.disabled = before.disabled();
        this.told = new HashMap<>(before.periods());
    }

    Remembered remembered() {
        return new Remembered(
                status,
                sinceMs,
                firstFailureMs,
                lastFailureMs,
                lastSuccessMs,
                lastTrapMs,
                failures,
                exit,
                summary,
                output,
                failureOutput,
                acknowledged,
                disabled,
                told);
    }

    void become(Status next, long nowMs) {
        if (status != next) {
            status = next;
            sinceMs = nowMs;
        }
    }

    Told told(String period) {
        return told.getOrDefault(period, Told.NOTHING);
    }

    /** Mon asks at another pace while a service fails. */
    long intervalMs() {
        long failing = service.rhythm().failureIntervalMs();
        return status == Status.FAIL && failing > 0 ? failing : service.rhythm().intervalMs();
    }

    /** The first line; what scripts and people are shown where it says nothing. */
    static String summary(String output) {
        int end = output.indexOf('\n');
        String first = end < 0 ? output : output.substring(0, end);
        return first.isBlank() ? "(NO SUMMARY)" : first;
    }
}
