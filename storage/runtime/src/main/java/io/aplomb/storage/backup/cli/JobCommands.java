package io.aplomb.storage.backup.cli;

import io.aplomb.cluster.cli.CommandFailure;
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
    static int schedule(BackupCall it) throws CommandFailure, IOException, InterruptedException {
        Map<String, String> options = options(it);
        long nowMs = System.currentTimeMillis();
        if (!it.operand(1).isEmpty()) {
            Job job = Job.create(settings(it, options, nowMs));
            String node = it.reader(job.settings().source());
            it.commit(catalog -> catalog.add(job));
            try {
                return it.finish(it.perform(node, Request.backup(job.name(), Long.MAX_VALUE)));
            } catch (CommandFailure failed) {
                List<String> lines = new ArrayList<>(failed.lines());
                lines.add(
                        "  the job remains; see aplomb backup status, or: aplomb backup remove "
                                + job.name());
                throw new CommandFailure(failed.code(), lines);
            }
        }
        String name = it.job().name();
        if (it.arguments().has("--to")) {
            throw CommandFailure.because(
                    "the destination of a job cannot be changed; create another job");
        }
        it.commit(catalog -> catalog.withJob(name, job -> job.configured(options, nowMs)));
        if (it.job().settings().imported()) {
            it.note(
                    "The job is imported, and makes no backups. If the other cluster is gone for good: aplomb backup schedule "
                            + name);
        }
        return ReportCommands.status(it);
    }

    private static Map<String, String> options(BackupCall it) throws CommandFailure {
        Map<String, String> options = new HashMap<>();
        for (JobOption option : JobOption.values()) {
            Optional<String> value = it.arguments().value("--" + option.label());
            Optional<String> problem = value.flatMap(option::problem);
            if (problem.isPresent()) {
                throw CommandFailure.because(problem.get());
            }
            value.ifPresent(text -> options.put(option.label(), text));
        }
        return options;
    }

    private static JobSettings settings(BackupCall it, Map<String, String> options, long nowMs)
            throws CommandFailure {
        String name = it.operand(0);
        BackupCall.requireName(name);
        if (it.catalog().job(name).isPresent()) {
            throw CommandFailure.because(
                    "the job '%s' exists; to change its options, leave out the source"
                            .formatted(name));
        }
        Source source =
                Source.parse(it.operand(1))
                        .orElseThrow(
                                () ->
                                        CommandFailure.because(
                                                "a source is cluster, db:SET, volume:NAME or NODE[,NODE...]:DIRECTORY"));
        if (source instanceof Source.Directory directory) {
            for (String node : directory.nodes()) {
                if (it.site().node().state().membership().find(node).isEmpty()) {
                    throw CommandFailure.because(
                            "'%s' is not a node of the cluster".formatted(node));
                }
            }
        }
        String destination =
                it.arguments()
                        .value("--to")
                        .orElseThrow(
                                () -> CommandFailure.because("--to is required for a new job"));
        return new JobSettings(
                name,
                UUID.randomUUID().toString(),
                source,
                it.destination(destination).name(),
                options,
                nowMs,
                false);
    }

    static int create(BackupCall it) throws CommandFailure, IOException {
        Job job = it.job();
        if (job.settings().imported()) {
            throw CommandFailure.because(
                    "the job '%s' is imported, so this cluster only reads its backups"
                            .formatted(job.name()),
                    "  if the other cluster is gone for good: aplomb backup schedule "
                            + job.name());
        }
        return it.finish(
                it.perform(
                        it.reader(job.settings().source()),
                        Request.backup(job.name(), Long.MAX_VALUE)));
    }

    static int verify(BackupCall it) throws CommandFailure, IOException {
        Job job = it.job();
        String node = it.site().reader(job.settings().source()).orElse(it.site().node().self());
        return it.finish(
                it.perform(node, new Request(Run.Kind.VERIFY, job.name(), it.operand(1), 0, "")));
    }

    static int cancel(BackupCall it) throws CommandFailure, IOException {
        return it.finish("%d run(s) cancelled".formatted(cancelRuns(it, it.job())));
    }

    private static int cancelRuns(BackupCall it, Job job) throws IOException {
        int count = 0;
        for (String node : ReportCommands.busyNodes(it, job)) {
            for (TaskStatus task : it.site().peers().tasks(node)) {
                if (task.request().kind() != Run.Kind.CLEAN
                        && task.request().subject().equals(job.name())) {
                    it.site().peers().cancel(node, task.id());
                    count++;
                }
            }
        }
        return count;
    }

    static int remove(BackupCall it) throws CommandFailure, IOException, InterruptedException {
        Job job = it.job();
        int _ = cancelRuns(it, job);
        it.commit(catalog -> catalog.withoutJob(job.name()));
        return it.finish(
                "its snapshots remain in the repository, with the tag %s=%s"
                        .formatted(Snapshot.JOB, job.settings().id()));
    }
}
