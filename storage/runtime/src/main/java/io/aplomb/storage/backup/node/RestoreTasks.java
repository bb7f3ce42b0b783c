package io.aplomb.storage.backup.node;

import io.aplomb.host.backup.BackupEngine;
import io.aplomb.host.rpc.Json;
import io.aplomb.host.rpc.Operations;
import io.aplomb.storage.backup.Backup;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.JobOption;
import io.aplomb.storage.backup.JobReport;
import io.aplomb.storage.backup.Moment;
import io.aplomb.storage.backup.RestorePoint;
import io.aplomb.storage.restic.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** This machine's side of the {@link RestoreClient}. Thread-safe. */
final class RestoreTasks {
    /** The directory in the request of a restore that leaves its source alone. */
    private static final String BESIDE = "/";

    private final Backups backups;
    private final Runs runs;
    private final Tasks tasks;
    private final Copies copies = new Copies();

    private interface LiveWork {
        String run(BackupEngine engine) throws IOException, InterruptedException;
    }

    RestoreTasks(Backups backups, Runs runs, Tasks tasks) {
        this.backups = backups;
        this.runs = runs;
        this.tasks = tasks;
    }

    void addHandlers(Operations operations) {
        operations
                .on(
                        RestoreClient.FIND,
                        wanted -> run(wanted, BESIDE, context -> Json.write(find(context, wanted))))
                .on(RestoreClient.OPEN, this::open)
                .onVoid(RestoreClient.CLOSE, copies::close)
                .on(
                        RestoreClient.COUNTERS,
                        it ->
                                onPrimary(
                                        it.moment().job(),
                                        "reading the counters",
                                        engine -> Json.write(engine.sql().counters(it.names()))))
                .on(RestoreClient.COUNTERS_AT, this::countersAt)
                .on(
                        RestoreClient.ADVANCE,
                        it ->
                                onPrimary(
                                        it.job(),
                                        "advancing the counters",
                                        engine ->
                                                "%d counter(s) advanced"
                                                        .formatted(
                                                                engine.sql().advance(it.issued()))))
                .on(
                        RestoreClient.REPLACE_FILES,
                        it ->
                                run(
                                        it.moment(),
                                        "",
                                        context ->
                                                new Restoration(context)
                                                        .replaceFiles(
                                                                Request.restore(it.moment(), ""),
                                                                it.path())))
                .on(
                        RestoreClient.CLEAR_KEYS,
                        job ->
                                onPrimary(
                                        job,
                                        "deleting the keys",
                                        engine -> {
                                            engine.keys().clear();
                                            return "";
                                        }))
                .on(
                        RestoreClient.REPLACE_KEYS,
                        moment -> run(moment, "", context -> replaceKeys(context, moment)));
    }

    /** Starts a task that uses the repository. */
    private String run(Moment moment, String directory, Runs.Body<String> body) throws IOException {
        NodeContext local = backups.local();
        Request request = Request.restore(moment, directory);
        return tasks.start(request, task -> runs.execute(local, task, request, body)).id();
    }

    /** Starts a task that uses only the local server of a job's set. */
    private String onPrimary(String job, String step, LiveWork work) throws IOException {
        NodeContext local = backups.local();
        Task.Body body =
                task -> {
                    task.step(step);
                    local.store().catchUp();
                    return work.run(RunContext.engine(local, RunContext.job(local, job)));
                };
        return tasks.start(Request.restore(Moment.at(job, 0), BESIDE), body).id();
    }

    private static Moment find(RunContext context, Moment wanted)
            throws IOException, InterruptedException {
        Job job = context.job();
        if (!job.settings().text(JobOption.EXCLUDE).isEmpty() && job.settings().hasFiles()) {
            throw new IOException(
                    "the job %s excludes files, which a restore would delete; add: --keep files"
                            .formatted(job.name()));
        }
        if (!wanted.backup().isEmpty()) {
            return Moment.of(
                    job,
                    job.find(wanted.backup())
                            .orElseThrow(() ->
                                    new IOException(
                                            "the job %s has no backup %s"
                                                    .formatted(job.name(), wanted.backup()))));
        }
        Optional<RestorePoint> point =
                RestorePoint.of(
                        job,
                        context.restic().snapshots(),
                        Request.restore(wanted, BESIDE).targetMs());
        if (point.isPresent()) {
            return Moment.of(point.get());
        }
        throw new IOException(
                job.backups().stream()
                        .filter(Backup::isVerified)
                        .findFirst()
                        .map(first ->
                                "the backups of the job %s begin at %s"
                                        .formatted(
                                                job.name(),
                                                JobReport.time(first.finishedAtMs() + 999)))
                        .orElse("the job %s has no verified backup".formatted(job.name())));
    }

    private String open(RestoreClient.Opening opening) throws IOException {
        ProcessHandle user =
                ProcessHandle.of(opening.pid())
                        .orElseThrow(() ->
                                new IOException("the daemon cannot see this command's process"));
        return run(
                opening.moment(),
                BESIDE,
                context -> {
                    Copies.Copy copy =
                            copies.start(context, Request.restore(opening.moment(), BESIDE));
                    try {
                        Path socket = copy.server().admit(opening.passwords());
                        var _ = user.onExit().thenRunAsync(copy::close, Thread::startVirtualThread);
                        return Json.write(new RestoreAdmin.Copy(copy.id(), socket));
                    } catch (IOException failed) {
                        copy.close();
                        throw failed;
                    }
                });
    }

    private String countersAt(RestoreClient.Databases wanted) throws IOException {
        return run(
                wanted.moment(),
                BESIDE,
                context -> {
                    try (Copies.Copy copy =
                            copies.start(context, Request.restore(wanted.moment(), BESIDE))) {
                        return Json.write(copy.server().counters(wanted.names()));
                    }
                });
    }

    private static String replaceKeys(RunContext context, Moment moment)
            throws IOException, InterruptedException {
        BackupEngine engine = RunContext.engine(context.local(), context.job());
        BackupEngine.Keys keys = engine.keys();
        try (ScratchDirectory scratch = context.scratch()) {
            Path work = scratch.share(engine.account());
            Path data =
                    new Restoration(context)
                            .recoverInto(Request.restore(moment, ""), scratch, work);
            context.task().step("copying the keys");
            keys.replace(work, data);
            return "";
        }
    }
}
