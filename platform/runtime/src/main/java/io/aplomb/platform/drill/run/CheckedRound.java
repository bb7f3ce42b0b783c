package io.aplomb.platform.drill.run;

import io.aplomb.platform.apply.Applier;
import io.aplomb.platform.drill.Condition;
import io.aplomb.platform.drill.Invariants;
import io.aplomb.platform.drill.Report;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A trial in a lab, possibly under a {@link Condition}, after which the servers' contents are
 * compared and the status is checked. Not thread-safe.
 *
 * @param limit the longest acceptable outage while some machines could serve
 */
record CheckedRound(Drill drill, Clients.Work work, Duration limit) {
    /** The source of the event, which may use the trial's observations. */
    interface EventSource {
        /**
         * Returns the event.
         *
         * @param repaired for an event that goes on after it has repaired its faults
         */
        Event get(Trial trial, Runnable repaired) throws IOException;
    }

    /** Returns the lines of a report about the selected conditions that a lab cannot create. */
    static List<String> notTried(
            DrillSite site, List<Condition> selected, List<Condition> possible) {
        List<String> lines = new ArrayList<>();
        for (Condition condition : Condition.possible(site.platform(), true, true)) {
            if (selected.contains(condition) && !possible.contains(condition)) {
                lines.add(
                        condition == Condition.LOW_DISK
                                ? "low-disk, which needs aplomb lab up --disks"
                                : "clock-skew, which needs the package faketime");
            }
        }
        return lines;
    }

    Report.Trial run(
            String kind,
            Optional<Condition> condition,
            EventSource source,
            Consumer<String> announce)
            throws InterruptedException {
        DrillSite site = drill.site();
        try (ActiveCondition active =
                condition
                        .map(each ->
                                new ActiveCondition(
                                        each, site, drill.lab().orElseThrow(), this::note))
                        .orElse(null)) {
            if (active != null) {
                active.prepare(work);
            }
            Report.Trial result;
            try (Trial trial = new Trial(List.of(site), work, drill.lab(), limit, false);
                    StatusWatch status = new StatusWatch(site, trial::clientProblem)) {
                if (condition.filter(Condition::failsPages).isPresent()) {
                    trial.watch().expectFailingPages();
                } else if (condition.equals(Optional.of(Condition.CLOCK_SKEW))) {
                    trial.watch().expectSkewedClock();
                } else if (condition.equals(Optional.of(Condition.LOW_DISK))
                        && site.platform().files().isPresent()) {
                    trial.watch().expectNoSpaceForFiles();
                }
                result =
                        trial.run(
                                kind,
                                () ->
                                        active == null
                                                ? source.get(trial, () -> {})
                                                : under(active, source.get(trial, active::expire)),
                                announce);
                result = result.withViolations(status.violation().stream().toList());
            }
            return result.problem().isEmpty()
                    ? result.withViolations(compare(Optional.ofNullable(active)))
                    : result;
        } catch (IOException failed) {
            return Drill.unmeasured(kind, kind, failed);
        }
    }

    private static Event under(ActiveCondition condition, Event event)
            throws IOException, InterruptedException {
        condition.begin();
        return new Event(
                event.description(),
                () -> {
                    Optional<String> problem = event.cause().run();
                    condition.expire();
                    return problem;
                });
    }

    private List<String> compare(Optional<ActiveCondition> condition) throws InterruptedException {
        CopyCheck copies = new CopyCheck(drill.site());
        List<String> violations = new ArrayList<>();
        try {

            if (condition.isPresent()) {
                violations.addAll(condition.get().check(copies));
            }
            if (work.table().orElse(null) instanceof DrillTable table) {
                violations.addAll(copies.acknowledgedRows(table));
                Invariants.exclusive("the database's writer", table.writers().all())
                        .ifPresent(violations::add);
            }
            violations.addAll(copies.differences());
            if (condition.isPresent() && violations.isEmpty()) {
                condition.get().remove();
            }
        } catch (IOException failed) {
            violations.add("the servers could not be compared: " + failed.getMessage());
        }
        return violations;
    }

    private void note(String line) {
        drill.out().accept(Applier.INDENT + line);
    }
}
