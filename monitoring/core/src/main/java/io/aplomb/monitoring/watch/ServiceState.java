package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.Service;
import io.aplomb.monitoring.watch.PersistentServiceState.AlertHistory;
import io.aplomb.monitoring.watch.PersistentServiceState.Status;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Mutable runtime state of one service. Not thread-safe. */
final class ServiceState {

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
    final Map<String, AlertHistory> alertHistories;

    /** Time of the last recovery, for the dependency memory. */
    long recoveredMs;

    /** Whether the alert dependencies were satisfied at the last result. */
    boolean dependenciesHold = true;

    /** Intended recipient of a trap that this service received as the default, or empty. */
    String intended = "";

    AvailabilityState presence = AvailabilityState.UNKNOWN;

    /**
     * Monotonic deadlines for the next check, the trap timeout and the end of the trap duration.
     */
    long dueMs;

    long trapDeadlineMs = Long.MAX_VALUE;
    long trapExpiryMs = Long.MAX_VALUE;

    boolean running;
    long checkStartedMs;

    ServiceState(Service service, PersistentServiceState before) {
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
        this.alertHistories = new HashMap<>(before.periods());
    }

    PersistentServiceState toPersistent() {
        return new PersistentServiceState(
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
                alertHistories);
    }

    void changeStatus(Status next, long nowMs) {
        if (status != next) {
            status = next;
            sinceMs = nowMs;
        }
    }

    AlertHistory alertHistory(String period) {
        return alertHistories.getOrDefault(period, AlertHistory.EMPTY);
    }

    /**
     * Returns the check interval. As in Mon, another one may apply while the service is failing.
     */
    long intervalMs() {
        long failing = service.schedule().failureIntervalMs();
        return status == Status.FAIL && failing > 0 ? failing : service.schedule().intervalMs();
    }

    /** Returns the first line of the output, or a placeholder if that line is blank. */
    static String summary(String output) {
        int end = output.indexOf('\n');
        String first = end < 0 ? output : output.substring(0, end);
        return first.isBlank() ? "(NO SUMMARY)" : first;
    }
}
