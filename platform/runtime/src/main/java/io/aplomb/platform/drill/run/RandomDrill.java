package io.aplomb.platform.drill.run;

import io.aplomb.api.verdict.PlatformVerdict;
import io.aplomb.platform.apply.Applier;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.drill.Condition;
import io.aplomb.platform.drill.Invariants;
import io.aplomb.platform.drill.Period;
import io.aplomb.platform.drill.RandomRounds;
import io.aplomb.platform.drill.Report;
import io.aplomb.platform.drill.ReportText;
import io.aplomb.platform.drill.Round;
import io.aplomb.platform.drill.WriteLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/**
 * A drill of a lab's main site whose faults overlap. It ends at the first round that fails, and
 * leaves the lab as it is then. Not thread-safe.
 */
public final class RandomDrill {
    private static final String KIND = "random";

    private final Drill drill;
    private final DrillSite site;
    private final LabControl lab;
    private final Source source;
    private final Administrator administrator;
    private final DrillCommits commits = new DrillCommits(new WriteLedger());
    private final Consumer<String> note;
    private final Duration limit;
    private int faults;

    /**
     * Prepares the random form of a drill, which must have a lab.
     *
     * @param limit the longest acceptable outage while some machines could serve, if not the
     *     default
     */
    public RandomDrill(Drill drill, Source source, Optional<Duration> limit) throws IOException {
        this.limit = limit.orElse(Trial.SERVICE_LIMIT);
        this.drill = drill;
        this.site = drill.site();
        this.lab = drill.lab().orElseThrow();
        this.source = source;
        this.administrator = new Administrator(site, lab, source);
        this.note = line -> drill.out().accept(Applier.INDENT + line);
    }

    /**
     * Runs the rounds with a range of numbers.
     *
     * @param paths the pages to request; by default the first page of each application
     * @throws IOException if it cannot begin
     */
    public Report run(long seed, int first, int last, List<String> paths)
            throws IOException, InterruptedException {
        String startedAt = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        Clients.Work work = drill.begin(paths);
        commits.create(site);
        administrator.scheduleBackups();
        RandomRounds rounds =
                new RandomRounds(
                        seed,
                        source.contents().main(),
                        lab.hasDisks(),
                        administrator.releaseDirectory().isPresent(),
                        site.conditions(lab));
        List<Report.Trial> trials = new ArrayList<>();
        LabControl.Cleanup cleanup = lab.repairAtExit();
        try (RoleWatch roles = new RoleWatch(site.desired(), lab)) {
            for (int number = first; number <= last; number++) {
                Report.Trial trial = attempt(rounds.round(number), number == last, work, roles);
                trials.add(trial);
                note.accept(ReportText.line(trial));
                if (!trial.passed()) {
                    keepEvidence(seed, number, trial);
                    break;
                }
            }
            drill.out()
                    .accept(
                            "Seed %d: %d faults in %d round(s), %d restore(s), %d run(s) of jobs."
                                    .formatted(
                                            seed,
                                            faults,
                                            trials.size(),
                                            administrator.restores(),
                                            roles.jobRuns()));
        }
        cleanup.cancel();
        if (trials.getLast().passed()) {
            drill.end(work);
            drill.remove(commits);
        }
        return new Report(
                site.name(), startedAt, RequestLoad.SLOW_MS, trials, notTried(rounds, paths));
    }

    private List<String> notTried(RandomRounds rounds, List<String> paths) {
        List<String> notTried = new ArrayList<>(drill.missingPage(paths).stream().toList());
        if (!rounds.disks()) {
            notTried.add(
                    "the loss of unsynced writes, faults of disks, and replacements, which need aplomb lab up --disks");
        }
        notTried.addAll(
                CheckedRound.notTried(site, List.of(Condition.CLOCK_SKEW), rounds.conditions()));
        if (!rounds.releases()) {
            notTried.add("apply, because no application has a directory of files");
        }
        notTried.add(
                rounds.platform().backups().isEmpty()
                        ? "backups, because the file has none"
                        : "a restore after every round; each backup is restored once, and again at the end");
        return notTried;
    }

    private Report.Trial attempt(Round round, boolean isLast, Clients.Work work, RoleWatch roles)
            throws InterruptedException {
        List<DrillSite> sites = List.of(site);
        long startMs = System.currentTimeMillis();
        try (WriteLoad committing = new WriteLoad(commits, sites, () -> site);
                DaemonRestarts restarts =
                        new DaemonRestarts(lab, site.platform().machines().keySet(), note)) {
            Report.Trial result =
                    new CheckedRound(drill, work, limit)
                            .run(
                                    KIND,
                                    round.condition(),
                                    (trial, repaired) ->
                                            new Event(
                                                    round.description(),
                                                    () ->
                                                            cause(
                                                                    round,
                                                                    trial.watch(),
                                                                    restarts,
                                                                    repaired)),
                                    drill.out());
            if (round.condition().equals(Optional.of(Condition.CLOCK_SKEW))) {
                roles.clockWasSkewed(new Period(startMs, System.currentTimeMillis()));
            }
            List<String> violations = new ArrayList<>(roles.violations());

            try {
                Invariants.committed(committing.finish(_ -> Optional.empty()))
                        .ifPresent(violations::add);
                if (result.problem().isEmpty()) {
                    violations.addAll(administrator.checkBackups(isLast));
                }
            } catch (IOException unanswered) {
                violations.add("the cluster does not answer: " + unanswered.getMessage());
            }
            return result.withViolations(violations);
        }
    }

    private Optional<String> cause(
            Round round, ServiceWatch watch, DaemonRestarts restarts, Runnable repaired)
            throws IOException, InterruptedException {
        Injector injector = new Injector(site, lab, watch, note);
        if (round.task().isEmpty()) {
            faults += injector.run(round);
            restarts.start();
            return Optional.empty();
        }
        Round.Task task = round.task().get();
        task.fault().ifPresent(watch::beginReplacement);
        administrator.prepare(task);
        FutureTask<Optional<String>> command = new FutureTask<>(() -> administrator.attempt(task));
        Thread.ofVirtual().start(command);
        faults += injector.run(round);
        // The repairs do not give a machine its data back.
        task.fault().ifPresent(watch::begin);
        restarts.start();
        // A replacement waits for the replicas, which may never catch up under the condition.
        repaired.run();
        try {
            if (command.get().isEmpty()) {
                return Optional.empty();
            }
        } catch (ExecutionException failed) {
            throw new IOException(failed);
        }
        // A switchover may be refused or cancelled, and then leaves nothing to finish.
        if (task.kind() == Round.Task.Kind.SWITCHOVER) {
            return Optional.empty();
        }
        note.accept("repeating " + task.description());
        return administrator.repeat(task, reason -> note.accept("it has failed again: " + reason));
    }

    private void keepEvidence(long seed, int round, Report.Trial trial) {
        Path logs = Path.of("drill-%d-%d".formatted(seed, round)).toAbsolutePath();
        note.accept(
                "Round %d of seed %d has failed. To repeat it: --random --seed %2$d --rounds %1$d-%1$d"
                        .formatted(round, seed));
        try {
            lab.saveLogs(logs);
            note.accept("The logs are in " + logs);
            if (!trial.problem().isEmpty()) {
                PlatformVerdict.of(site.cluster().snapshot())
                        .shortfalls()
                        .forEach(each -> note.accept("The platform says: " + each.withCommand()));
            }
        } catch (IOException failed) {
            note.accept("Warning: " + failed.getMessage());
        }
    }
}
