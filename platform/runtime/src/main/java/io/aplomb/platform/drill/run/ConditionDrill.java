package io.aplomb.platform.drill.run;

import io.aplomb.platform.apply.Applier;
import io.aplomb.platform.drill.Condition;
import io.aplomb.platform.drill.Injection;
import io.aplomb.platform.drill.Report;
import io.aplomb.platform.drill.ReportText;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A drill of a lab in which each of some conditions meets a crash of the primaries, a power cut of
 * a replica and a switchover. It ends at the first event from which the platform does not recover.
 * Not thread-safe.
 */
public final class ConditionDrill {
    /** The least time for which a machine stays off. The primaries go on without it meanwhile. */
    private static final Duration OFF = Duration.ofSeconds(10);

    private final Drill drill;
    private final DrillSite site;
    private final LabControl lab;
    private final Duration limit;
    private final Consumer<String> note;

    private enum Step {
        CRASH,
        POWER_CUT,
        SWITCHOVER
    }

    /**
     * Prepares this form of a drill, which must have a lab.
     *
     * @param limit the longest acceptable outage, if not the default
     */
    public ConditionDrill(Drill drill, Optional<Duration> limit) {
        this.drill = drill;
        this.site = drill.site();
        this.lab = drill.lab().orElseThrow();
        this.limit = limit.orElse(Trial.SERVICE_LIMIT);
        this.note = line -> drill.out().accept(Applier.INDENT + line);
    }

    /**
     * Runs the three events under each condition that the platform can have.
     *
     * @param paths the pages to request; by default the first page of each application
     * @throws IOException if it cannot begin
     */
    public Report run(List<Condition> selected, List<String> paths)
            throws IOException, InterruptedException {
        String startedAt = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        List<Condition> possible = site.conditions(lab);
        List<Condition> conditions = selected.stream().filter(possible::contains).toList();
        List<String> notTried = new ArrayList<>(CheckedRound.notTried(site, selected, possible));
        if (conditions.isEmpty() || replicatedSets().isEmpty()) {
            notTried.addFirst(
                    "no such condition applies to a replicated database of this platform");
            throw new IOException(String.join("\n  not tried: ", notTried));
        }
        Clients.Work work = drill.begin(paths);
        CheckedRound round = new CheckedRound(drill, work, limit);
        LabControl.Cleanup cleanup = lab.repairAtExit();
        List<Report.Trial> trials = new ArrayList<>();
        int count = conditions.size() * Step.values().length;
        while (trials.size() < count
                && (trials.isEmpty() || trials.getLast().problem().isEmpty())) {
            Condition condition = conditions.get(trials.size() / Step.values().length);
            Step step = Step.values()[trials.size() % Step.values().length];
            String number = "[%d/%d] ".formatted(trials.size() + 1, count);
            trials.add(
                    round.run(
                            condition.label(),
                            Optional.of(condition),
                            (trial, _) -> event(step, condition, trial),
                            line -> drill.out().accept(number + line)));
            note.accept(ReportText.line(trials.getLast()));
        }
        if (trials.size() < count) {
            notTried.add("the remaining %d event(s)".formatted(count - trials.size()));
        }
        cleanup.cancel();
        drill.end(work);
        return new Report(site.name(), startedAt, RequestLoad.SLOW_MS, trials, notTried);
    }

    private List<String> replicatedSets() {
        return site.sets().stream().filter(set -> site.servers(set).size() > 1).toList();
    }

    private Event event(Step step, Condition condition, Trial trial) throws IOException {
        String under = ", under " + condition.label();
        return switch (step) {
            case CRASH -> new Event("kill the primaries" + under, () -> crash(trial.watch()));
            case POWER_CUT -> {
                String replica = site.replica(replicatedSets().getFirst());
                yield new Event(
                        "cut the power of " + replica + site.roles(replica) + under,
                        () -> cut(replica, trial.watch()));
            }
            case SWITCHOVER -> new Event("move the primaries" + under, () -> switchOver(condition));
        };
    }

    private Optional<String> crash(ServiceWatch watch) throws IOException {
        for (String set : replicatedSets()) {
            String primary = site.primary(set);
            watch.begin(new Injection(Injection.Kind.KILL_SERVER, primary, set, site.port(set)));
            site.machine(primary).kill(site.port(set));
        }
        return Optional.empty();
    }

    private Optional<String> cut(String machine, ServiceWatch watch)
            throws IOException, InterruptedException {
        Injection fault = new Injection(Injection.Kind.POWER, machine);
        watch.begin(fault);
        lab.inject(fault);
        try {
            watch.hold(OFF);
        } finally {
            lab.repair(machine);
            watch.end(fault::equals);
        }
        return Optional.empty();
    }

    /**
     * A switchover that open transactions prevent is repeated with {@code --cut}, as its message
     * advises.
     */
    private Optional<String> switchOver(Condition condition) throws InterruptedException {
        for (String set : replicatedSets()) {
            Optional<String> refusal =
                    Trial.refusalOf(() -> site.switchOver(set, site.replica(set)));
            if (refusal.isPresent() && condition.keepsTransactionsOpen()) {
                note.accept(
                        "refused without --cut: " + refusal.get().lines().findFirst().orElse(""));
                refusal = Trial.refusalOf(() -> site.switchOver(set, site.replica(set), true));
            }
            boolean expected = condition.delaysReplicas() || condition == Condition.STORAGE_ENGINES;
            if (refusal.isPresent() && !expected) {
                return refusal;
            }
            refusal.ifPresent(reason -> note.accept("refused: " + reason));
        }
        return Optional.empty();
    }
}
