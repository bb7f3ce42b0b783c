package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.watch.Remembered.Status;

/** Status of a service for display. Times are epoch milliseconds, 0 for never. @param state {@code up}, {@code down}, {@code unknown} or {@code disabled} @param degraded whether some hosts are down but enough others are up @param sinceMs time of the last status change @param nextMs time until the next check, or -1 if none is scheduled or one is running @param acknowledged the acknowledgement comment, or empty if not acknowledged @param failures number of consecutive failures */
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

    static ServiceView of(Live live, boolean disabled, Now now) {
        String state =
                disabled
                        ? "disabled"
                        : switch (live.status) {
                            case OK -> "up";
                            case FAIL -> "down";
                            case UNTESTED -> "unknown";
                        };
        boolean asked =
                live.service.monitor().isPresent()
                        && live.service.rhythm().intervalMs() > 0
                        && !live.running;
        String output = live.output == null ? "" : live.output;
        int end = output.indexOf('\n');
        return new ServiceView(
                live.service.name(),
                state,
                live.status == Status.FAIL && live.presence == Presence.UP,
                live.summary == null ? "" : live.summary,
                end < 0 ? "" : output.substring(end + 1),
                live.sinceMs,
                live.lastSuccessMs,
                live.status == Status.FAIL ? live.lastFailureMs : 0,
                asked ? Math.max(0, live.dueMs - now.tickMs()) : -1,
                live.failures,
                live.acknowledged,
                live.service.description());
    }
}
