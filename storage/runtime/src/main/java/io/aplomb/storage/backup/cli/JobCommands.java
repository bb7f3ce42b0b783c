package io.aplomb.storage.backup.cli;

import io.aplomb.cluster.cli.CommandFailure;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.JobOption;
import io.aplomb.storage.backup.JobSettings;
import io.aplomb.storage.backup.Run;
import io.aplomb.storage.backup.Snapshot;
import io.aplomb.storage.backup.Source;
import io.aplomb.storage.backup.node.Request;
import io.aplomb.storage.backup.node.TaskStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The subcommands that define a job and start its runs. */
final class JobCommands {
    private JobCommands() {}

    /** Creates or changes a job. A new one makes its first backup at once, to show any problem. */
    static int schedule(BackupCall call) throws CommandFailure, IOException, InterruptedException {
        Map<String, String> options = options(call);
        long nowMs = System.currentTimeMillis();
        if (!call.operand(1).isEmpty()) {
            Job job = Job.create(settings(call, options, nowMs));
            String node = call.reader(job.settings().source());
            call.commit(catalog -> catalog.add(job));
            try {
                return call.finish(call.perform(node, Request.backup(job.name(), Long.MAX_VALUE)));
            } catch (CommandFailure failed) {
                List<String> lines = new ArrayList<>(failed.lines());
                lines.add(
                        "  the job remains; see aplomb backup status, or: aplomb backup remove "
                                + job.name());
                throw new CommandFailure(failed.code(), lines);
            }
        }
        String name = call.job().name();
        if (call.arguments().has("--to")) {
            throw CommandFailure.because(
                    "the destination of a job cannot be changed; create another job");
        }
        call.commit(catalog -> catalog.withJob(name, job -> job.configured(options, nowMs)));
        if (call.job().settings().imported()) {
            call.progress(
                    "The job is imported, and makes no backups. If the other cluster is gone for good: aplomb backup schedule "
                            + name);
        }
        return ReportCommands.status(call);
    }

    private static Map<String, String> options(BackupCall call) throws CommandFailure {
        Map<String, String> options = new HashMap<>();
        for (JobOption option : JobOption.values()) {
            Optional<String> value = call.arguments().value("--" + option.label());
            Optional<String> problem = value.flatMap(option::problem);
            if (problem.isPresent()) {
                throw CommandFailure.because(problem.get());
            }
            value.ifPresent(text -> options.put(option.label(), text));
        }
        return options;
    }

    private static JobSettings settings(BackupCall call, Map<String, String> options, long nowMs)
            throws CommandFailure {
        String name = call.operand(0);
        ResourceSetup.requireValidName(name);
        if (call.catalog().job(name).isPresent()) {
            throw CommandFailure.because(
                    "the job '%s' exists; to change its options, leave out the source"
                            .formatted(name));
        }
        Source source =
                Source.parse(call.operand(1))
                        .orElseThrow(
                                () ->
                                        CommandFailure.because(
                                                "a source is cluster, db:SET, volume:NAME or NODE[,NODE...]:DIRECTORY"));
        if (source instanceof Source.Directory directory) {
            for (String node : directory.nodes()) {
                if (call.site().node().state().membership().find(node).isEmpty()) {
                    throw CommandFailure.because(
                            "'%s' is not a node of the cluster".formatted(node));
                }
            }
        }
        String destination =
                call.arguments()
                        .value("--to")
                        .orElseThrow(
                                () -> CommandFailure.because("--to is required for a new job"));
        return new JobSettings(
                name,
                UUID.randomUUID().toString(),
                source,
                call.destination(destination).name(),
                options,
                nowMs,
                false);
    }

    static int create(BackupCall call) throws CommandFailure, IOException {
        Job job = call.job();
        if (job.settings().imported()) {
            throw CommandFailure.because(
                    "the job '%s' is imported, so this cluster only reads its backups"
                            .formatted(job.name()),
                    "  if the other cluster is gone for good: aplomb backup schedule "
                            + job.name());
        }
        return call.finish(
                call.perform(
                        call.reader(job.settings().source()),
                        Request.backup(job.name(), Long.MAX_VALUE)));
    }

    static int verify(BackupCall call) throws CommandFailure, IOException {
        Job job = call.job();
        String node = call.site().reader(job.settings().source()).orElse(call.site().node().self());
        return call.finish(
                call.perform(
                        node, new Request(Run.Kind.VERIFY, job.name(), call.operand(1), 0, "")));
    }

    static int cancel(BackupCall call) throws CommandFailure, IOException {
        return call.finish("%d run(s) cancelled".formatted(cancelRuns(call, call.job())));
    }

    private static int cancelRuns(BackupCall call, Job job) throws IOException {
        int count = 0;
        for (String node : ReportCommands.busyNodes(call, job)) {
            for (TaskStatus task : call.site().peers().tasks(node)) {
                if (task.request().kind() != Run.Kind.CLEAN
                        && task.request().subject().equals(job.name())) {
                    call.site().peers().cancel(node, task.id());
                    count++;
                }
            }
        }
        return count;
    }

    static int remove(BackupCall call) throws CommandFailure, IOException, InterruptedException {
        Job job = call.job();
        int _ = cancelRuns(call, job);
        call.commit(catalog -> catalog.withoutJob(job.name()));
        return call.finish(
                "its snapshots remain in the repository, with the tag %s=%s"
                        .formatted(Snapshot.JOB, job.settings().id()));
    }
}
