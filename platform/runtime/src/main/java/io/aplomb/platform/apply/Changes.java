package io.aplomb.platform.apply;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.MachineStatus;
import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.cluster.cib.CibWriter;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.DataOperations;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.plan.Backlog;
import io.aplomb.platform.plan.Health;
import io.aplomb.platform.plan.Observed;
import io.aplomb.platform.plan.Revision;
import io.aplomb.platform.plan.Rollback;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.plan.Step;
import io.aplomb.platform.plan.Undo;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The execution of a plan's changes, with the record of how they are undone. The caller holds the
 * {@link RunLock}.
 */
record Changes(
        Cluster cluster,
        Archives archives,
        Desired desired,
        Applier.Options options,
        Consumer<String> out) {
    private static final Duration SERVING_LIMIT = Duration.ofSeconds(60);

    /** The failure of a step, with the state in which the run has left the platform. */
    static final class Failure extends IOException {
        private static final long serialVersionUID = 1;

        private final String summary;

        private Failure(String reason, String outcome, IOException cause) {
            super(reason + "\n" + outcome, cause);
            summary = reason.lines().findFirst().orElse("") + "\n" + outcome;
        }

        /** Returns the message without an application's output, which may be confidential. */
        String summary() {
            return summary;
        }
    }

    StepRunner runner(boolean undoing) {
        return new StepRunner(
                cluster,
                archives,
                options.overwrite(),
                line -> out.accept(Applier.INDENT + line),
                undoing);
    }

    static List<String> present(Observed observed) {
        return observed.machines().keySet().stream()
                .filter(machine -> !Backlog.isOffline(observed.snapshot(), machine))
                .toList();
    }

    /**
     * Runs the steps, and undoes them if one fails.
     *
     * @param membership the steps that this run has already carried out
     * @param rebuilding whether nothing is to be undone
     */
    void run(Observed before, List<Step> membership, List<Step> steps, boolean rebuilding)
            throws IOException, InterruptedException {
        if (membership.stream().anyMatch(step -> isFinal(step, before))) {
            cluster.local().update(RunValue.ROLLBACK, _ -> Rollback.NONE);
        }
        for (Step step : steps.isEmpty() ? List.<Step>of() : membership) {
            cluster.local()
                    .update(
                            RunValue.ROLLBACK,
                            known -> known.with(step, new Undo.Impossible(false), before));
        }
        StepRunner runner = runner(false);
        long beganMs = cluster.nowMs();
        int begun = 0;
        boolean reversible = !rebuilding;
        try (RunningSteps running =
                new RunningSteps(
                        cluster.concurrentSteps(),
                        step -> options.observer().around(step, runner::run))) {
            for (Step step : steps) {
                running.awaitTurn(step);
                out.accept("[%d/%d] %s".formatted(++begun, steps.size(), step.description()));
                reversible &= !isFinal(step, before);
                Undo undo = Undo.of(step, before);
                cluster.local()
                        .update(
                                RunValue.ROLLBACK,
                                reversible
                                        ? known -> known.with(step, undo, before)
                                        : _ -> Rollback.NONE);
                running.begin(step);
            }
            running.awaitAll();
            awaitServing(before, rebuilding ? List.of() : steps);
        } catch (IOException failed) {
            // The rollback may stop the balancers.
            String reason = failed.getMessage() + bugsSince(beganMs);
            String outcome =
                    reversible && options.rollBack()
                            ? rollBack(before, steps.get(begun - 1))
                            : withoutRollback(rebuilding);
            throw new Failure(reason, outcome, failed);
        }
    }

    /** A new instance has answered one check, but the balancers send many. */
    private void awaitServing(Observed before, List<Step> steps)
            throws IOException, InterruptedException {
        Set<String> started = new TreeSet<>();
        for (Step step : steps) {
            if (step instanceof Step.Start(Instance instance)
                    && !Backlog.isAway(before.snapshot(), before.cib(), instance.machine())) {
                started.add(instance.application());
            }
        }
        for (String name : started) {
            List<Instance> instances =
                    desired.instances().stream()
                            .filter(each -> each.application().equals(name) && !each.isFileServer())
                            .toList();
            cluster.await(SERVING_LIMIT, () -> Health.failedChecks(cluster.snapshot(), instances));
        }
    }

    /** Returns a line for each balancer that has met a bug, which may have caused a failure. */
    private String bugsSince(long beganMs) {
        StringBuilder lines = new StringBuilder();
        try {
            for (MachineStatus machine : cluster.snapshot().machines()) {
                for (ProxyStatus proxy : machine.proxies()) {
                    ProxyStatus.Bugs bugs = proxy.bugs();
                    if (machine.reachable()
                            && bugs != null
                            && bugs.ageMs() <= cluster.nowMs() - beganMs) {
                        lines.append(
                                "\nMeanwhile, the load balancer on %1$s has met a bug in Aplomb: %2$s; see: aplomb logs %1$s"
                                        .formatted(machine.name(), bugs.last()));
                    }
                }
            }
        } catch (IOException unavailable) {
            // The failure of the step is still to be reported.
        }
        return lines.toString();
    }

    static String withoutRollback(boolean rebuilding) {
        return "The earlier steps stay in place. %s to continue."
                .formatted(rebuilding ? "Repeat the command" : "Apply the file again");
    }

    private boolean isFinal(Step step, Observed before) {
        return Undo.of(step, before) instanceof Undo.Impossible it && it.isFinal();
    }

    private String rollBack(Observed before, Step last) throws InterruptedException {
        try {
            return new RollbackRunner(cluster, runner(true), desired, before, out).run(last);
        } catch (IOException failed) {
            return "The rollback has stopped: %s\nApply the previous file, or a corrected one."
                    .formatted(failed.getMessage());
        }
    }

    /** Keeps the releases that are in use, in the history, or in a backup that is being made. */
    void prune(Observed before) throws IOException {
        Set<String> kept = Artifact.digestsIn(CibWriter.write(new Observer(cluster).cib()));
        kept.addAll(cluster.local().applications().history().digests());
        boolean backingUp = isBackingUp();
        List<Revision> revisions = cluster.local().read(RunValue.REVISIONS).all();
        for (Revision revision : revisions.reversed()) {
            boolean last = revision.equals(revisions.getLast());
            if (last || backingUp) {
                revision.files().artifacts().stream()
                        .filter(artifact -> last || artifact.isForBackup())
                        .forEach(artifact -> kept.add(artifact.digest()));
            }
        }
        desired.artifacts().values().forEach(all -> all.forEach(each -> kept.add(each.digest())));
        kept.addAll(
                cluster.local()
                        .update(RunValue.BACKLOG, known -> known.retaining(kept))
                        .withSources(kept));
        for (String machine : present(before)) {
            if (!desired.platform().machines().containsKey(machine)) {
                continue;
            }
            try {
                cluster.machine(machine).prune(kept);
            } catch (IOException failed) {
                out.accept(
                        "Warning: %s keeps its old releases: %s"
                                .formatted(machine, failed.getMessage()));
            }
        }
    }

    private boolean isBackingUp() throws IOException {
        ClusterOverview overview = cluster.snapshot().cluster();
        return overview != null
                && overview.backups().stream()
                        .anyMatch(job ->
                                job.name().equals(DataOperations.STATE_JOB)
                                        && !job.activity().isEmpty());
    }
}
