package io.aplomb.platform.cli;

import io.aplomb.base.Suggestions;
import io.aplomb.base.TextTable;
import io.aplomb.base.command.Arguments;
import io.aplomb.base.command.UsageException;
import io.aplomb.cluster.model.Element;
import io.aplomb.platform.apply.Cluster;
import io.aplomb.platform.apply.Observer;
import io.aplomb.platform.apply.OtherSite;
import io.aplomb.platform.apply.Rollout;
import io.aplomb.platform.apply.RunLock;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.compile.Background;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.PlatformOperation;
import io.aplomb.platform.compile.Task;
import io.aplomb.platform.job.JobState;
import io.aplomb.platform.job.Schedule;
import io.aplomb.platform.plan.FailedReleases;
import io.aplomb.platform.plan.History;
import io.aplomb.platform.plan.Journal;
import io.aplomb.platform.plan.Origin;
import io.aplomb.platform.plan.Revision;
import io.aplomb.platform.plan.RunValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The subcommands of {@code aplomb app}. They need no platform file, because the cluster has the
 * definitions.
 */
record AppCommands(
        Cluster cluster,
        Map<String, String> environment,
        InputStream in,
        PrintStream out,
        PrintStream err) {
    int run(Arguments typed) throws IOException, InterruptedException {
        Element cib = new Observer(cluster).cib();
        Arguments command = named(typed, cib);
        String name = command.operand(0, "");
        // The first release command of an application runs before it has an instance.
        if (command.name().equals("cancel") && cancel(name)) {
            return 0;
        }
        List<Instance> instances = instances(cib, name);
        switch (command.name()) {
            case "run" -> {
                return new AppRun(cluster, environment)
                        .run(instances, command.operands().stream().skip(1).toList());
            }
            case "logs" -> new AppLogs(cluster, out, err).print(name, instances, command);
            case "jobs" -> jobs(cib, name);
            case "cancel" -> out.printf("No release command of %s is running.%n", name);
            case "releases" -> releases(cib, name, release(command));
            case "deploy" -> new AppDeploy(cluster, environment, in, out).run(name);
            case AppSpec.MAINTENANCE -> new AppMaintenance(cluster, out).run(name, command);
            case "restart" -> restart(name);
            default -> rollBack(name, release(command));
        }
        return 0;
    }

    private static Arguments named(Arguments command, Element cib) throws IOException {
        try {
            return command.lacksName() ? command.withOnlyName("application", names(cib)) : command;
        } catch (UsageException invalid) {
            throw new IOException(invalid.getMessage(), invalid);
        }
    }

    private static List<String> names(Element cib) {
        return Instance.all(cib).stream().map(Instance::application).distinct().toList();
    }

    private static List<Instance> instances(Element cib, String name) throws IOException {
        List<String> names = names(cib);
        if (!names.contains(name)) {
            throw new IOException(
                    "there is no application '%s'; %s"
                            .formatted(
                                    name,
                                    names.isEmpty()
                                            ? "run aplomb apply first"
                                            : Suggestions.advice(name, names)));
        }
        return Instance.all(cib).stream()
                .filter(each -> each.application().equals(name) && !each.isFileServer())
                .toList();
    }

    void restart(String name) throws IOException, InterruptedException {
        try (RunLock _ = cluster.lock("app restart")) {
            new Rollout(cluster, name, out::println).restart();
        }
    }

    void rollBack(String name, Optional<Integer> release) throws IOException, InterruptedException {
        try (RunLock _ = cluster.lock("app rollback")) {
            new Rollout(cluster, name, out::println).rollBack(release);
        }
        new OtherSite(cluster, out::println).awaitStandby();
    }

    /**
     * Returns whether a release command was running. It takes no lock, because an {@code apply}
     * that follows the command has that.
     */
    private boolean cancel(String name) throws IOException {
        for (Journal.Entry entry : new Observer(cluster).journal().entries().values()) {
            if (!entry.done()
                    && entry.operation()
                            instanceof PlatformOperation.RunRelease(String machine, Task task)
                    && task.application().equals(name)
                    && cluster.machine(machine).applications().cancel(task)) {
                out.printf(
                        "The release command of %s has been ended on %s. The next apply runs it again.%n  a statement that has its lock may go on; to see or end it: aplomb db top%n",
                        name, machine);
                return true;
            }
        }
        return false;
    }

    private static Optional<Integer> release(Arguments command) throws IOException {
        if (command.operands().size() < 2) {
            return Optional.empty();
        }
        String number = command.operands().getLast();
        if (!number.matches("[0-9]{1,9}")) {
            throw new IOException(
                    "'%s' is not the number of a release; see: aplomb app releases %s"
                            .formatted(number, command.operands().getFirst()));
        }
        return Optional.of(Integer.valueOf(number));
    }

    private void releases(Element cib, String name, Optional<Integer> number) throws IOException {
        List<History.Release> releases = cluster.local().applications().history().of(name);
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("RELEASE", "TIME", "FILES", "IN USE", "BY", "COMMIT"));
        String section = "";
        for (History.Release release : releases) {
            if (number.orElse(release.number()) != release.number()) {
                continue;
            }
            Optional<Origin> origin = release.origin();
            rows.add(
                    List.of(
                            Integer.toString(release.number()),
                            time(release.timeMs()),
                            String.join(
                                    " ",
                                    origin.map(Origin::digests)
                                            .orElse(
                                                    Artifact.digestsIn(
                                                            release.resources().toString()))),
                            release.isIn(cib) ? "yes" : "no",
                            origin.map(known -> Revision.withoutFile(known.author())).orElse(""),
                            origin.map(Origin::commit).orElse("")));
            if (number.isPresent() && origin.isPresent()) {
                section = "\n" + origin.get().section(name);
            }
        }
        if (number.isPresent() && rows.size() == 1) {
            throw new IOException("there is no such release; see: aplomb app releases " + name);
        }
        out.print(TextTable.of(rows) + section);
        if (number.isEmpty()) {
            printFailures(name);
        }
    }

    private void printFailures(String name) throws IOException {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("FAILED AT", "BY", "COMMIT", "REASON"));
        for (FailedReleases.Failure failure :
                cluster.local().read(RunValue.FAILED_RELEASES).of(name)) {
            rows.add(
                    List.of(
                            time(failure.timeMs()),
                            Revision.withoutFile(failure.author()),
                            failure.commit(),
                            failure.reason()));
        }
        if (rows.size() > 1) {
            out.print("\n" + TextTable.of(rows));
        }
    }

    private void jobs(Element cib, String name) throws IOException {
        List<JobState> states = cluster.local().applications().jobs();
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("JOB", "LAST RUN", "MACHINE", "RESULT", "LAST MISSED", "NEXT RUN"));
        for (Background job : Background.all(cib)) {
            if (job.isJob() && job.application().equals(name)) {
                rows.add(
                        row(
                                job,
                                states.stream()
                                        .filter(each -> each.id().equals(job.id()))
                                        .findFirst()
                                        .orElse(JobState.initial(job.id()))));
            }
        }
        out.print(TextTable.of(rows));
    }

    private static List<String> row(Background job, JobState state) {
        Map<String, String> parameters = job.definition().parameters();
        Schedule schedule =
                new Schedule(
                        parameters.getOrDefault("schedule", ""),
                        ZoneId.of(parameters.getOrDefault("time_zone", "UTC")));
        JobState.Run run = state.run();
        String result =
                run.running()
                        ? "running"
                        : run.failure().isEmpty() && run.startMs() > 0
                                ? "succeeded"
                                : run.failure();
        return List.of(
                job.id(),
                time(run.startMs()),
                run.machine(),
                result,
                time(state.missedMs()),
                time(schedule.nextMs(System.currentTimeMillis())));
    }

    private static String time(long epochMs) {
        return epochMs == 0
                ? "never"
                : Instant.ofEpochMilli(epochMs).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
