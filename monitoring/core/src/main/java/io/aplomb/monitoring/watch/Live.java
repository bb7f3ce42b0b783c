package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.Service;
import io.aplomb.monitoring.watch.Remembered.Status;
import io.aplomb.monitoring.watch.Remembered.Told;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Mutable runtime state of one service. Not thread-safe. */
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

    /** Time of the last recovery, for the dependency memory. */
    long wellAgainMs;

    /** Whether the alert dependencies were satisfied at the last result. */
    boolean dependenciesHold = true;

    /** Intended recipient of a trap that this service received as the default, or empty. */
    String intended = "";

    Presence presence = Presence.UNKNOWN;

    /** Monotonic deadlines for the next check, the trap timeout and the end of the trap duration. */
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

    /** Returns the check interval. As in Mon, another one may apply while the service is failing. */
    long intervalMs() {
        long failing = service.rhythm().failureIntervalMs();
        return status == Status.FAIL && failing > 0 ? failing : service.rhythm().intervalMs();
    }

    /** Returns the first line of the output, or a placeholder if that line is blank. */
    static String summary(String output) {
        int end = output.indexOf('\n');
        String first = end < 0 ? output : output.substring(0, end);
        return first.isBlank() ? "(NO SUMMARY)" : first;
    }
}
