package io.aplomb.monitoring.mon;

import io.aplomb.base.config.InvalidLineException;
import io.aplomb.monitoring.model.AlertPeriod;
import io.aplomb.monitoring.model.AlertPeriod.After;
import io.aplomb.monitoring.model.AlertPeriod.Alert;
import io.aplomb.monitoring.model.AlertPeriod.Every;
import io.aplomb.monitoring.model.AlertPeriod.ExitRange;
import io.aplomb.monitoring.model.AlertPeriod.RepeatCondition;
import io.aplomb.monitoring.model.AlertPeriod.Trigger;
import io.aplomb.monitoring.model.Service.Invocation;
import io.aplomb.monitoring.model.TimePeriod;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Mutable alert period under construction. */
final class PeriodDraft {

    private final String label;
    private final TimePeriod when;
    private final List<Alert> alerts = new ArrayList<>();
    private Every every = new Every(0, RepeatCondition.SUMMARY);
    private After after = new After(0, 0);
    private long upAfterMs;
    private int limit;
    private boolean uncoupled;
    private Optional<ExitRange> exits = Optional.empty();

    PeriodDraft(String label, TimePeriod when) {
        this.label = label;
        this.when = when;
    }

    String label() {
        return label;
    }

    /**
     * Applies a directive of the period.
     *
     * @param intervalMs the service's interval, as parsed so far
     */
    void apply(Entry entry, long intervalMs) throws InvalidLineException {
        switch (entry.name()) {
            case "alertevery" -> every = every(entry);
            case "alertafter" -> after = after(entry, intervalMs);
            case "upalertafter" -> upAfterMs = entry.timeMs();
            case "numalerts" -> limit = entry.number();
            case "no_comp_alerts" -> uncoupled = true;
            case "alertexitrange" -> exits = Optional.of(entry.exits(entry.value().strip()));
            default -> alerts.add(alert(entry));
        }
    }

    private static Alert alert(Entry entry) throws InvalidLineException {
        Trigger trigger =
                Arrays.stream(Trigger.values())
                        .filter(each -> each.keyword().equals(entry.name()))
                        .findFirst()
                        .orElseThrow(() -> new IllegalStateException(entry.name()));
        Invocation invocation = entry.withoutExitOption().invocation();
        return new Alert(trigger, entry.exitOption(), invocation);
    }

    private static Every every(Entry entry) throws InvalidLineException {
        String[] tokens = entry.value().strip().split("\\s+");
        String unless = tokens.length > 1 ? tokens[1].toLowerCase(Locale.ROOT) : "summary";
        RepeatCondition condition =
                switch (unless) {
                    case "summary" -> RepeatCondition.SUMMARY;
                    case "observe_detail" -> RepeatCondition.DETAIL;
                    case "ignore_summary" -> RepeatCondition.RECOVERY;
                    case "strict" -> RepeatCondition.NOTHING;
                    default ->
                            throw entry.refusal(
                                    "alertevery: '%s' is not known".formatted(tokens[1]),
                                    "the time may be followed by observe_detail, ignore_summary or strict");
                };
        return new Every(entry.timeMs(tokens[0]), condition);
    }

    private static After after(Entry entry, long intervalMs) throws InvalidLineException {
        String[] tokens = entry.value().strip().split("\\s+");
        boolean counted = tokens[0].matches("\\d{1,6}");
        if (tokens.length > (counted ? 2 : 1)) {
            throw entry.refusal(
                    "alertafter: too many arguments", "write a number, a time, or both: 3 30m");
        }
        int failures = counted ? Integer.parseInt(tokens[0]) : 0;
        long ms =
                !counted
                        ? entry.timeMs(tokens[0])
                        : tokens.length > 1 ? entry.timeMs(tokens[1]) : 0;
        if (counted && ms > 0 && (failures - 1) * intervalMs >= ms) {
            throw entry.refusal(
                    "alertafter: %d failures cannot occur within that time".formatted(failures),
                    "the interval is %d s: allow more than %d s"
                            .formatted(intervalMs / 1000, (failures - 1) * intervalMs / 1000));
        }
        return new After(failures, ms);
    }

    AlertPeriod period() {
        return new AlertPeriod(
                label, when, alerts, every, after, upAfterMs, limit, uncoupled, exits);
    }
}
