package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.watch.PersistentServiceState.Status;

/**
 * Status of a service for display. Times are epoch milliseconds, 0 for never.
 *
 * @param state {@code up}, {@code down}, {@code unknown} or {@code disabled}
 * @param degraded whether some hosts are down but enough others are up
 * @param sinceMs time of the last status change
 * @param nextMs time until the next check, or -1 if none is scheduled or one is running
 * @param acknowledged the acknowledgement comment, or empty if not acknowledged
 * @param failures number of consecutive failures
 */
public record ServiceView(
        ServiceName name,
        String state,
        boolean degraded,
        String summary,
        String detail,
        long sinceMs,
        long lastSuccessMs,
        long lastFailureMs,
        long nextMs,
        int failures,
        String acknowledged,
        String description) {

    static ServiceView of(ServiceState serviceState, boolean disabled, Now now) {
        String state =
                disabled
                        ? "disabled"
                        : switch (serviceState.status) {
                            case OK -> "up";
                            case FAIL -> "down";
                            case UNTESTED -> "unknown";
                        };
        boolean scheduled =
                serviceState.service.monitor().isPresent()
                        && serviceState.service.schedule().intervalMs() > 0
                        && !serviceState.running;
        String output = serviceState.output == null ? "" : serviceState.output;
        int end = output.indexOf('\n');
        return new ServiceView(
                serviceState.service.name(),
                state,
                serviceState.status == Status.FAIL && serviceState.presence == AvailabilityState.UP,
                serviceState.summary == null ? "" : serviceState.summary,
                end < 0 ? "" : output.substring(end + 1),
                serviceState.sinceMs,
                serviceState.lastSuccessMs,
                serviceState.status == Status.FAIL ? serviceState.lastFailureMs : 0,
                scheduled ? Math.max(0, serviceState.dueMs - now.tickMs()) : -1,
                serviceState.failures,
                serviceState.acknowledged,
                serviceState.service.description());
    }
}
