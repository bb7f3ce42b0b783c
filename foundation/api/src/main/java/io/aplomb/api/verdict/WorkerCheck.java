package io.aplomb.api.verdict;

import io.aplomb.api.platform.ClusterOverview.ResourceStatus;
import io.aplomb.api.platform.ServiceOverview.ServedApplication;
import io.aplomb.api.platform.ServiceOverview.ServedWorker;
import io.aplomb.api.verdict.PlatformProblem.Impact;
import io.aplomb.api.verdict.PlatformVerdict.PartSummary;
import java.util.ArrayList;
import java.util.List;

/** The check of an application's workers and jobs. */
record WorkerCheck(Facts facts, ServedApplication application) {
    void addTo(Problems problems) {
        for (ServedWorker worker : application.workers()) {
            String id = worker.resource();
            String trouble = trouble(worker);
            if (facts.isStandby() || trouble.equals(ResourceStatus.DISABLED)) {
                continue;
            }
            if (!worker.lastingFailure().isEmpty()) {
                problems.add(
                        Impact.WARNING,
                        ProblemKind.JOB_FAILING,
                        id,
                        application.name(),
                        worker.lastingFailure());
            }
            if (trouble.isEmpty()) {
                continue;
            }
            problems.add(
                            Impact.WARNING,
                            runs(worker) ? ProblemKind.WORKER_FAILED : ProblemKind.WORKER_DOWN,
                            id,
                            application.name(),
                            trouble)
                    .onMachines(
                            worker.machine().isEmpty()
                                    ? facts.nodesOf(id)
                                    : List.of(worker.machine()))
                    .ofResource(id)
                    .explainsResource(id);
        }
    }

    private boolean runs(ServedWorker worker) {
        return !facts.nodesOf(worker.resource()).isEmpty();
    }

    private String trouble(ServedWorker worker) {
        return facts.cluster().resources().stream()
                .filter(resource -> resource.id().equals(worker.resource()))
                .map(ResourceStatus::trouble)
                .findFirst()
                .orElse("");
    }

    /** Returns a line for the workers and one for the jobs, if there are any. */
    List<PartSummary> summaries() {
        List<PartSummary> parts = new ArrayList<>();
        for (boolean jobs : List.of(false, true)) {
            List<ServedWorker> all =
                    application.workers().stream()
                            .filter(worker -> worker.isJob() == jobs)
                            .toList();
            if (!all.isEmpty()) {
                parts.add(summary(jobs ? "jobs" : "workers", jobs ? "scheduled" : "running", all));
            }
        }
        return parts;
    }

    private PartSummary summary(String kind, String good, List<ServedWorker> all) {
        long running = all.stream().filter(this::runs).count();
        List<String> failed =
                all.stream()
                        .filter(job -> job.lastRunFailed() || !job.lastingFailure().isEmpty())
                        .map(ServedWorker::resource)
                        .toList();
        // The state agrees with the problems, which a single failure of a frequent job is not.
        boolean lasts = all.stream().anyMatch(job -> !job.lastingFailure().isEmpty());
        String state = running == 0 ? "down" : lasts ? "failing" : good;
        return new PartSummary(
                kind,
                application.name(),
                facts.isStandby() ? "standby" : state,
                "%d of %d %s".formatted(running, all.size(), good)
                        + (failed.isEmpty()
                                ? ""
                                : "; the last run has failed: " + String.join(", ", failed)));
    }
}
