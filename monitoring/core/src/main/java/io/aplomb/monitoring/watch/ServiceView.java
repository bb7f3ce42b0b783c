package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.monitoring.watch.Remembered.Status;

/**
 * A service as people see it. Times are milliseconds since 1970, 0 for never.
 *
 * @param state {@code up}, {@code down}, {@code unknown} or {@code disabled}
 * @param degraded whether it is down on some hosts only, and enough others serve
 * @param sinceMs since when it is so
 * @param nextMs until it is asked next; -1 where it is not asked, or is at this moment
 * @param acknowledged what somebody said who looks after it; empty for nobody
 * @param failures in a row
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
