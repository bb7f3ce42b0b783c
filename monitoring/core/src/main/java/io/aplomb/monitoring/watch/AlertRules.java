package io.aplomb.monitoring.watch;

import io.aplomb.monitoring.model.AlertPeriod;
import io.aplomb.monitoring.model.AlertPeriod.After;
import io.aplomb.monitoring.model.AlertPeriod.Alert;
import io.aplomb.monitoring.model.AlertPeriod.Every;
import io.aplomb.monitoring.model.AlertPeriod.Occasion;
import io.aplomb.monitoring.model.Service.Invocation;
import io.aplomb.monitoring.watch.Remembered.Told;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Implementation of the "Alert decision logic" section of mon(8). Selects the alerts to run for an event and records them in the service's state. */
final class AlertRules {

    private final Live live;
    private final List<String> hosts;
    private final Now now;
    private final long nowMs;

    /** Creates the rules for one service at one instant. @param hosts the group's hosts, excluding disabled ones */
    AlertRules(Live live, List<String> hosts, Now now) {
        this.live = live;
        this.hosts = hosts;
        this.now = now;
        this.nowMs = now.ms();
    }

    /** Event that may trigger alerts. @param kind the alert type, such as {@code failure}, {@code trap} or {@code up} @param flag the command-line flag that passes the type to the alert program @param exit the monitor's exit status, or null if there is none @param text the standard input for the alert program */
    record Occurrence(
            Occasion occasion, String kind, String flag, @Nullable Integer exit, String text) {

        static Occurrence failure(int exit, String output) {
            return new Occurrence(Occasion.FAILURE, "failure", "", exit, output);
        }

        static Occurrence trap(int exit, String output) {
            return new Occurrence(Occasion.FAILURE, "trap", "-T", exit, output);
        }

        static Occurrence silence(int exit, String output) {
            return new Occurrence(Occasion.FAILURE, "traptimeout", "-O", exit, output);
        }

        static Occurrence up(String output) {
            return new Occurrence(Occasion.UP, "up", "-u", 0, output);
        }

        static Occurrence startup() {
            return new Occurrence(Occasion.STARTUP, "startup", "", 0, "");
        }

        static Occurrence acknowledged(String comment) {
            return new Occurrence(Occasion.ACKNOWLEDGED, "ack", "-a", null, comment);
        }

        static Occurrence disabled(String author) {
            return new Occurrence(Occasion.DISABLED, "disable", "-D", null, author);
        }

        /** Returns an event for testing alerts. */
        static Occurrence test(Occasion occasion, int exit) {
            Occurrence real =
                    switch (occasion) {
                        case FAILURE -> new Occurrence(occasion, "test", "", exit, "");
                        case UP -> up("");
                        case STARTUP -> startup();
                        case ACKNOWLEDGED -> acknowledged("");
                        case DISABLED -> disabled("");
                    };
            return new Occurrence(occasion, real.kind, real.flag, exit, "test\ntest detail\n");
        }
    }

    /** Returns the alerts that are due in all periods, and records them as sent. */
    List<Effect> tell(Occurrence what) {
        List<Effect> calls = new ArrayList<>();
        for (AlertPeriod period : live.service.periods()) {
            if (period.when().includes(now.wall()) && isDue(period, what)) {
                List<Effect> here = calls(period, what);
                if (!here.isEmpty()) {
                    noteTold(period, what);
                }
                calls.addAll(here);
            }
        }
        return calls;
    }

    /** Returns a period's alerts for an event, ignoring rate limits. */
    List<Effect> calls(AlertPeriod period, Occurrence what) {
        return period.alerts().stream()
                .filter(alert -> alert.occasion() == what.occasion())
                .filter(alert -> isFor(alert, what.exit()))
                .map(alert -> call(alert.invocation(), what))
                .toList();
    }

    private static boolean isFor(Alert alert, @Nullable Integer exit) {
        return alert.exits().isEmpty()
                || alert.exits().get().includes(Objects.requireNonNullElse(exit, 0));
    }

    Effect call(Invocation alert, Occurrence what) {
        return new Effect.Tell(
                live.service.name(),
                what.kind(),
                what.flag(),
                alert,
                hosts,
                nowMs,
                Variables.ofAlert(live, what.kind(), what.exit()),
                what.text());
    }

    private boolean isDue(AlertPeriod period, Occurrence what) {
        Told told = live.told(period.label());
        return switch (what.occasion()) {
            case FAILURE -> isFailureDue(period, what);
            case UP ->
                    (period.uncoupled() || told.count() > 0)
                            && nowMs - live.firstFailureMs >= period.upAfterMs();
            case ACKNOWLEDGED -> period.uncoupled() || told.count() > 0;
            case STARTUP, DISABLED -> true;
        };
    }

    private boolean isFailureDue(AlertPeriod period, Occurrence what) {
        Told told = live.told(period.label());
        if (period.exits().isPresent()
                && !period.exits().get().includes(Objects.requireNonNullElse(what.exit(), 0))) {
            return false;
        }
        if (period.limit() > 0 && told.count() >= period.limit()) {
            return false;
        }
        return !isRepetition(period.every(), told, what.text()) && isEnough(period);
    }

    private boolean isRepetition(Every every, Told told, String output) {
        if (every.ms() == 0 || nowMs - told.lastMs() >= every.ms()) {
            return false;
        }
        return switch (every.unless()) {
            case SUMMARY -> Live.summary(live.failureOutput).equals(Live.summary(output));
            case DETAIL -> live.failureOutput.equals(output);
            case RECOVERY, NOTHING -> true;
        };
    }

    /** Returns whether the {@code alertafter} threshold has been reached. */
    private boolean isEnough(AlertPeriod period) {
        After after = period.after();
        if (after.ms() == 0) {
            return live.failures >= after.failures();
        }
        Told told = live.told(period.label());
        if (after.failures() == 0) {
            long since = told.windowMs() == 0 ? nowMs : told.windowMs();
            note(period, new Told(told.lastMs(), told.count(), since, 0));
            return nowMs - since > after.ms();
        }
        boolean within = told.windowMs() > 0 && nowMs - told.windowMs() <= after.ms();
        int failures = within ? told.failures() + 1 : 1;
        long since = within ? told.windowMs() : nowMs;
        note(period, new Told(told.lastMs(), told.count(), since, failures));
        return failures >= after.failures();
    }

    private void note(AlertPeriod period, Told told) {
        live.told.put(period.label(), told);
    }

    /** Records a sent alert. Only failure alerts are counted. */
    private void noteTold(AlertPeriod period, Occurrence what) {
        if (what.occasion() == Occasion.FAILURE) {
            Told told = live.told(period.label());
            note(period, new Told(nowMs, told.count() + 1, told.windowMs(), told.failures()));
        }
    }

    /** Resets the alert history after a success, so that the next failure starts a new outage. */
    static void forget(Live live) {
        for (AlertPeriod period : live.service.periods()) {
            Told told = live.told(period.label());
            boolean strict = period.every().unless() == AlertPeriod.News.NOTHING;
            live.told.put(period.label(), new Told(strict ? told.lastMs() : 0, 0, 0, 0));
        }
    }

    /** Clears the acknowledgement and the thresholds, because a changed summary counts as a new failure. */
    static void startAnew(Live live) {
        live.acknowledged = "";
        live.failures = 1;
        for (AlertPeriod period : live.service.periods()) {
            Told told = live.told(period.label());
            live.told.put(period.label(), new Told(0, told.count(), 0, 0));
        }
    }
}
