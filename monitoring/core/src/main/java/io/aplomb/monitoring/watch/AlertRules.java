package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.AlertPeriod;
import io.aplomb.monitoring.model.AlertPeriod.After;
import io.aplomb.monitoring.model.AlertPeriod.Alert;
import io.aplomb.monitoring.model.AlertPeriod.Every;
import io.aplomb.monitoring.model.AlertPeriod.Trigger;
import io.aplomb.monitoring.model.Service.Invocation;
import io.aplomb.monitoring.watch.PersistentServiceState.AlertHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Implementation of the "Alert decision logic" section of mon(8). Selects the alerts to run for an
 * event and records them in the service's state.
 */
final class AlertRules {

    private final ServiceState state;
    private final List<String> hosts;
    private final Now now;
    private final long nowMs;

    /**
     * Creates the rules for one service at one instant.
     *
     * @param hosts the group's hosts, excluding disabled ones
     */
    AlertRules(ServiceState state, List<String> hosts, Now now) {
        this.state = state;
        this.hosts = hosts;
        this.now = now;
        this.nowMs = now.ms();
    }

    /**
     * Event that may trigger alerts.
     *
     * @param kind the alert type, such as {@code failure}, {@code trap} or {@code up}
     * @param flag the command-line flag that passes the type to the alert program
     * @param exit the monitor's exit status, or null if there is none
     * @param text the standard input for the alert program
     */
    record MonitorEvent(
            Trigger trigger, String kind, String flag, @Nullable Integer exit, String text) {

        static MonitorEvent failure(int exit, String output) {
            return new MonitorEvent(Trigger.FAILURE, "failure", "", exit, output);
        }

        static MonitorEvent trap(int exit, String output) {
            return new MonitorEvent(Trigger.FAILURE, "trap", "-T", exit, output);
        }

        static MonitorEvent trapTimeout(int exit, String output) {
            return new MonitorEvent(Trigger.FAILURE, "traptimeout", "-O", exit, output);
        }

        static MonitorEvent up(String output) {
            return new MonitorEvent(Trigger.UP, "up", "-u", 0, output);
        }

        static MonitorEvent startup() {
            return new MonitorEvent(Trigger.STARTUP, "startup", "", 0, "");
        }

        static MonitorEvent acknowledged(String comment) {
            return new MonitorEvent(Trigger.ACKNOWLEDGED, "ack", "-a", null, comment);
        }

        static MonitorEvent disabled(String author) {
            return new MonitorEvent(Trigger.DISABLED, "disable", "-D", null, author);
        }

        /** Returns an event for testing alerts. */
        static MonitorEvent test(Trigger trigger, int exit) {
            MonitorEvent real =
                    switch (trigger) {
                        case FAILURE -> new MonitorEvent(trigger, "test", "", exit, "");
                        case UP -> up("");
                        case STARTUP -> startup();
                        case ACKNOWLEDGED -> acknowledged("");
                        case DISABLED -> disabled("");
                    };
            return new MonitorEvent(trigger, real.kind, real.flag, exit, "test\ntest detail\n");
        }
    }

    /** Returns the alerts that are due in all periods, and records them as sent. */
    List<Effect> dueAlerts(MonitorEvent event) {
        List<Effect> calls = new ArrayList<>();
        for (AlertPeriod period : state.service.periods()) {
            if (period.when().includes(now.wall()) && isDue(period, event)) {
                List<Effect> here = calls(period, event);
                if (!here.isEmpty()) {
                    recordSent(period, event);
                }
                calls.addAll(here);
            }
        }
        return calls;
    }

    /** Returns a period's alerts for an event, ignoring rate limits. */
    List<Effect> calls(AlertPeriod period, MonitorEvent event) {
        return period.alerts().stream()
                .filter(alert -> alert.trigger() == event.trigger())
                .filter(alert -> isFor(alert, event.exit()))
                .map(alert -> call(alert.invocation(), event))
                .toList();
    }

    private static boolean isFor(Alert alert, @Nullable Integer exit) {
        return alert.exits().isEmpty()
                || alert.exits().get().includes(Objects.requireNonNullElse(exit, 0));
    }

    Effect call(Invocation alert, MonitorEvent event) {
        return new Effect.RunAlert(
                state.service.name(),
                event.kind(),
                event.flag(),
                alert,
                hosts,
                nowMs,
                MonEnvironment.ofAlert(state, event.kind(), event.exit()),
                event.text());
    }

    private boolean isDue(AlertPeriod period, MonitorEvent event) {
        AlertHistory history = state.alertHistory(period.label());
        return switch (event.trigger()) {
            case FAILURE -> isFailureDue(period, event);
            case UP ->
                    (period.uncoupled() || history.count() > 0)
                            && nowMs - state.firstFailureMs >= period.upAfterMs();
            case ACKNOWLEDGED -> period.uncoupled() || history.count() > 0;
            case STARTUP, DISABLED -> true;
        };
    }

    private boolean isFailureDue(AlertPeriod period, MonitorEvent event) {
        AlertHistory history = state.alertHistory(period.label());
        if (period.exits().isPresent()
                && !period.exits().get().includes(Objects.requireNonNullElse(event.exit(), 0))) {
            return false;
        }
        if (period.limit() > 0 && history.count() >= period.limit()) {
            return false;
        }
        return !isRepetition(period.every(), history, event.text()) && reachedThreshold(period);
    }

    private boolean isRepetition(Every every, AlertHistory history, String output) {
        if (every.ms() == 0 || nowMs - history.lastMs() >= every.ms()) {
            return false;
        }
        return switch (every.unless()) {
            case SUMMARY ->
                    ServiceState.summary(state.failureOutput).equals(ServiceState.summary(output));
            case DETAIL -> state.failureOutput.equals(output);
            case RECOVERY, NOTHING -> true;
        };
    }

    /** Returns whether the {@code alertafter} threshold has been reached. */
    private boolean reachedThreshold(AlertPeriod period) {
        After after = period.after();
        if (after.ms() == 0) {
            return state.failures >= after.failures();
        }
        AlertHistory history = state.alertHistory(period.label());
        if (after.failures() == 0) {
            long since = history.windowMs() == 0 ? nowMs : history.windowMs();
            store(period, new AlertHistory(history.lastMs(), history.count(), since, 0));
            return nowMs - since > after.ms();
        }
        boolean within = history.windowMs() > 0 && nowMs - history.windowMs() <= after.ms();
        int failures = within ? history.failures() + 1 : 1;
        long since = within ? history.windowMs() : nowMs;
        store(period, new AlertHistory(history.lastMs(), history.count(), since, failures));
        return failures >= after.failures();
    }

    private void store(AlertPeriod period, AlertHistory history) {
        state.alertHistories.put(period.label(), history);
    }

    /** Records a sent alert. Only failure alerts are counted. */
    private void recordSent(AlertPeriod period, MonitorEvent event) {
        if (event.trigger() == Trigger.FAILURE) {
            AlertHistory history = state.alertHistory(period.label());
            store(
                    period,
                    new AlertHistory(
                            nowMs, history.count() + 1, history.windowMs(), history.failures()));
        }
    }

    /** Resets the alert history after a success, so that the next failure starts a new outage. */
    static void resetHistory(ServiceState state) {
        for (AlertPeriod period : state.service.periods()) {
            AlertHistory history = state.alertHistory(period.label());
            boolean strict = period.every().unless() == AlertPeriod.RepeatCondition.NOTHING;
            state.alertHistories.put(
                    period.label(), new AlertHistory(strict ? history.lastMs() : 0, 0, 0, 0));
        }
    }

    /**
     * Clears the acknowledgement and the thresholds, because a changed summary counts as a new
     * failure.
     */
    static void unacknowledge(ServiceState state) {
        state.acknowledged = "";
        state.failures = 1;
        for (AlertPeriod period : state.service.periods()) {
            AlertHistory history = state.alertHistory(period.label());
            state.alertHistories.put(period.label(), new AlertHistory(0, history.count(), 0, 0));
        }
    }
}
