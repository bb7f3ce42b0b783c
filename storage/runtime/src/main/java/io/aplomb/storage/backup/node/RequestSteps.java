package io.aplomb.storage.backup.node;

import io.aplomb.cluster.controller.ClusterVersion;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.backup.BackupEngine;
import io.aplomb.host.backup.DatabaseCatalog;
import io.aplomb.host.rpc.Json;
import io.aplomb.host.time.Poll;
import io.aplomb.storage.backup.Archive;
import io.aplomb.storage.backup.Backup;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.JobOption;
import io.aplomb.storage.backup.JobReport;
import io.aplomb.storage.backup.Run;
import io.aplomb.storage.backup.Snapshot;
import io.aplomb.storage.backup.Source;
import io.aplomb.storage.restic.DamageException;
import io.aplomb.storage.restic.Dumps;
import io.aplomb.storage.restic.GuardedDirectory;
import io.aplomb.storage.restic.LockedException;
import io.aplomb.storage.restic.Restic;
import io.aplomb.storage.restic.ScratchDirectory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps of each kind of {@link Request}. For the thread of the task. */
record RequestSteps(NodeContext local, Runs runs, Task task) {
    private static final Logger LOG = LoggerFactory.getLogger(RequestSteps.class);

    /** The time for which a backup on a replica waits for the primary to archive its log. */
    private static final Duration ARCHIVE_LIMIT = Duration.ofMinutes(15);

    /**
     * Carries out a request, and returns a description of the result. If it meets damaged data, the
     * repository is repaired and the request is repeated. A restore changes no repository, and
     * neither does an imported job. A backup is also repeated after it has met an abandoned lock.
     */
    String perform(Request request) throws IOException, InterruptedException {
        if (request.kind() == Run.Kind.RESTORE) {
            backUpUntilTarget(request);
        }
        if (request.kind() == Run.Kind.CLEAN || request.kind() == Run.Kind.RESTORE) {
            return execute(request);
        }
        local.store().catchUp();
        Job job = RunContext.job(local, request.subject());
        Repair repair = new Repair(local, runs, task, job);
        if (request.kind() == Run.Kind.BACKUP && repair.isPending()) {
            try {
                repair.run();
            } catch (IOException failed) {
                LOG.warn("{}: {}", job.name(), failed.getMessage());
            }
        }
        try {
            return execute(request);
        } catch (DamageException failed) {
            if (job.settings().imported() || repair.isPending() || !repair.run()) {
                throw failed;
            }
            return execute(request);
        } catch (LockedException locked) {
            if (request.kind() != Run.Kind.BACKUP) {
                throw locked;
            }
            removeAbandonedLocks(job);
            return execute(request);
        }
    }

    /**
     * Backs up the files if a restore is to a time after their last backup. It would otherwise
     * replace a file that has changed in between by its older version. The source may be lost, so a
     * failure is only reported.
     */
    void backUpUntilTarget(Request restore) throws IOException, InterruptedException {
        local.store().catchUp();
        Job job = RunContext.job(local, restore.subject());
        Optional<String> copier = local.copier(job);
        if (!job.settings().hasFiles()
                || job.settings().imported()
                || copier.isEmpty()
                || job.lastVerified().filter(last -> last.untilMs() < restore.timeMs()).isEmpty()) {
            return;
        }
        task.step("backing up the latest changes on " + copier.get());
        long sinceMs = Math.min(restore.timeMs(), System.currentTimeMillis());
        String id = local.peers().start(copier.get(), Request.backup(job.name(), sinceMs));
        Poll poll = new Poll(Poll.UNTIL_INTERRUPTED);
        TaskStatus status;
        do {
            status = local.peers().await(copier.get(), id);
        } while (status.state() == TaskStatus.State.RUNNING && poll.pause());
        if (status.state() == TaskStatus.State.FAILED) {
            LOG.warn("{}: {}", job.name(), status.text());
        }
    }

    /** A cleaning that was killed, as by the loss of all machines, leaves an exclusive lock. */
    private void removeAbandonedLocks(Job job) throws IOException, InterruptedException {
        runs.execute(
                local,
                task,
                Request.of(Run.Kind.CLEAN, job.settings().destination()),
                context -> {
                    new Cleaning(context).removeAbandonedLocks();
                    return "";
                });
    }

    private String execute(Request request) throws IOException, InterruptedException {
        return runs.execute(
                local,
                task,
                request,
                context ->
                        switch (request.kind()) {
                            case BACKUP -> backUp(context, request.timeMs());
                            case ARCHIVE -> archive(context);
                            case VERIFY -> verify(context, request.backup());
                            case RESTORE -> new Restoration(context).restore(request);
                            case CLEAN -> new Cleaning(context).run();
                        });
    }

    private String backUp(RunContext context, long sinceMs)
            throws IOException, InterruptedException {
        long series = context.job().archive().series();
        Optional<Backup> recent =
                context.job()
                        .lastVerified()
                        .filter(last ->
                                last.untilMs() >= sinceMs
                                        && last.series() == series
                                        && !last.diverged());
        if (recent.isPresent()) {
            return "backup %s is verified".formatted(recent.get().snapshot());
        }
        if (series == 0) {
            tryToArchive(context.job());
        }
        Job job = context.job();
        long startedAtMs = System.currentTimeMillis();
        return switch (job.settings().source()) {
            case Source.Cluster _ ->
                    make(context, job, startedAtMs, tags -> storeCluster(context, job, tags));
            case Source.Database(String set) ->
                    make(context, job, startedAtMs, tags -> storeDatabase(context, job, set, tags));
            case Source.SharedVolume _, Source.Directory _ -> {
                FileBackup files = FileBackup.begin(context);
                Optional<Backup> identical =
                        files.identical().filter(_ -> sinceMs != Long.MAX_VALUE);
                yield identical.isPresent()
                        ? recordUnchanged(context, identical.get(), startedAtMs)
                        : make(context, job, startedAtMs, files::store);
            }
        };
    }

    private static String recordUnchanged(RunContext context, Backup backup, long timeMs)
            throws IOException, InterruptedException {
        context.commit(job -> job.withUnchanged(backup.snapshot(), timeMs));
        context.describe(context.job());
        return "no file has changed since backup " + backup.snapshot();
    }

    /** The work that stores a source. */
    private interface Storing {
        StoredCopy store(Map<String, String> tags) throws IOException, InterruptedException;
    }

    private String make(RunContext context, Job job, long startedAtMs, Storing storing)
            throws IOException, InterruptedException {
        long totalBytes = estimateBytes(job);
        task.step(
                "storing " + job.settings().source().label(),
                () -> context.restic().progress(totalBytes));
        List<String> definition = definition(job);
        StoredCopy copy = storing.store(Snapshot.baseTags(job, context.destination(), definition));
        Restic.Stored stored = copy.stored();
        Backup backup =
                new Backup(
                        stored.snapshot(),
                        context.run().node(),
                        startedAtMs,
                        System.currentTimeMillis(),
                        stored.bytes(),
                        job.archive().series(),
                        job.archive().next(),
                        new Backup.Details(
                                copy.supplement(),
                                stored.vanishedFiles(),
                                copy.position(),
                                job.settings().text(JobOption.INCLUDE),
                                copy.fingerprint(),
                                0),
                        false,
                        Backup.Trial.NONE);
        context.commit(known -> known.withBackup(backup, definition));
        tryToArchive(job);
        // The new backup may have stored the lost data of older ones again.
        Repair.examine(
                context,
                context.job(),
                each -> each.isDamaged() && !context.destination().damaged());
        // A trial that has failed may have met damage to the parent, so the next one extracts all.
        Optional<Backup> parent = job.parent().filter(_ -> job.settings().isFrequent());
        String result =
                trial(
                        context,
                        backup,
                        restoration ->
                                parent.isPresent()
                                        ? restoration.trialOfChanges(parent.get(), backup)
                                        : restoration.trial(backup, true));
        return stored.vanishedFiles() == 0
                ? result
                : "%s; %d file(s) vanished while the directory was read"
                        .formatted(result, stored.vanishedFiles());
    }

    private long estimateBytes(Job job) throws IOException, InterruptedException {
        long bytes =
                job.settings().source() instanceof Source.Database
                        ? RunContext.engine(local, job).estimateBytes()
                        : 0;
        return bytes > 0 ? bytes : job.lastVerified().map(Backup::sizeBytes).orElse(0L);
    }

    /** Returns the present {@link Job#definition} of a job's source. */
    private List<String> definition(Job job) {
        return job.settings().source() instanceof Source.Database(String set)
                ? local.databases()
                        .find(set)
                        .map(DatabaseCatalog.Description::definition)
                        .orElse(job.definition())
                : List.of();
    }

    /**
     * Archives the job's log, and only logs a failure. A backup is useful without the log, and the
     * archive reports its own failures.
     */
    private void tryToArchive(Job job) throws InterruptedException {
        if (job.settings().archivesLog()) {
            try {
                archiveOnPrimary(job);
            } catch (IOException failed) {
                LOG.warn("{}: {}", job.name(), failed.getMessage());
            }
        }
    }

    private void archiveOnPrimary(Job job) throws IOException, InterruptedException {
        Request request = Request.of(Run.Kind.ARCHIVE, job.name());
        String primary = local.reader(job.settings().source()).orElse(local.node().self());
        if (primary.equals(local.node().self())) {
            execute(request);
            return;
        }
        task.step("waiting for %s to archive the log".formatted(primary));
        String id = local.peers().start(primary, request);
        // A repair on the primary would wait for the end of this run.
        Repair repair = new Repair(local, runs, task, job);
        new Poll(ARCHIVE_LIMIT)
                .until(() ->
                        local.peers().await(primary, id).state() != TaskStatus.State.RUNNING
                                || repair.isPending());
        local.store().catchUp();
    }

    private StoredCopy storeCluster(RunContext context, Job job, Map<String, String> tags)
            throws IOException, InterruptedException {
        String fingerprint = ClusterArchive.fingerprint(local.node().state());
        Restic.Stored stored =
                context.restic().storeText(Json.write(ClusterArchive.of(local, job)), tags);
        return new StoredCopy(stored, storeIncluded(context, job), "", fingerprint);
    }

    /** Returns the snapshot of the directory that a job includes, or an empty text. */
    private static String storeIncluded(RunContext context, Job job)
            throws IOException, InterruptedException {
        String path = job.settings().text(JobOption.INCLUDE);
        if (path.isEmpty()) {
            return "";
        }
        return context.restic()
                .storeWhole(
                        GuardedDirectory.of(Path.of(path)), context.tags(Snapshot.Kind.SUPPLEMENT))
                .snapshot();
    }

    private StoredCopy storeDatabase(
            RunContext context, Job job, String set, Map<String, String> tags)
            throws IOException, InterruptedException {
        BackupEngine engine = RunContext.engine(local, job);
        try (ScratchDirectory scratch = context.scratch()) {
            ScratchDirectory.requireSpace(scratch.path(), engine.dumpSpaceBytes());
            engine.awaitLog(job.archive().position());
            try (BackupEngine.Dump dump = engine.dump(scratch.share(engine.account()))) {
                Dumps dumps = new Dumps(context.restic());
                Restic.Stored stored =
                        engine.prefersZstd() && canCompress()
                                ? dumps.storeCompressed(dump, tags)
                                : dumps.store(dump, tags);
                return new StoredCopy(
                        stored,
                        "",
                        job.archive().series() == 0 ? "" : engine.position(job.settings().id()),
                        "");
            } catch (IOException failed) {
                if (engine.showsDamage(failed)) {
                    local.databases().reportDamage(set);
                }
                throw failed;
            }
        }
    }

    /** A node of release 1.0.0-rc3 cannot restore a compressed dump. */
    private boolean canCompress() {
        return local.node().state().clusterVersion().number() >= ClusterVersion.COMPRESSED_DUMPS
                && Dumps.hasZstd();
    }

    private String verify(RunContext context, String snapshot)
            throws IOException, InterruptedException {
        Job job = context.job();
        Backup backup =
                (snapshot.isEmpty()
                                ? job.backups().reversed().stream().findFirst()
                                : job.find(snapshot))
                        .orElseThrow(() -> new IOException("there is no such backup"));
        return trial(context, backup, restoration -> restoration.trial(backup, snapshot.isEmpty()));
    }

    /** A kind of trial restore, which describes what it has found. */
    private interface Trial {
        String run(Restoration restoration) throws IOException, InterruptedException;
    }

    /** Restores a backup into a scratch directory, and records the outcome. */
    private String trial(RunContext context, Backup backup, Trial trial)
            throws IOException, InterruptedException {
        String result;
        try {
            result = context.restic().confirmingDamage(() -> trial.run(new Restoration(context)));
        } catch (IOException failed) {
            context.commit(job ->
                    job.withTrial(
                            backup.snapshot(), System.currentTimeMillis(), Task.describe(failed)));
            String message =
                    "the trial restore of %s has failed: %s"
                            .formatted(backup.snapshot(), Task.describe(failed));
            throw failed instanceof DamageException
                    ? new DamageException(message)
                    : new IOException(message, failed);
        }
        context.commit(job -> job.withTrial(backup.snapshot(), System.currentTimeMillis(), ""));
        if (!context.job().settings().imported()) {
            context.describe(context.job());
        }
        return "backup %s is verified: %s".formatted(backup.snapshot(), result);
    }

    private String archive(RunContext context) throws IOException, InterruptedException {
        Job job = context.job();
        if (!job.settings().archivesLog()
                || !local.reader(job.settings().source())
                        .equals(Optional.of(context.run().node()))) {
            throw new IOException(context.run().node() + " is no longer the primary");
        }
        task.step("archiving the log", context.restic()::progress);
        BackupEngine engine = RunContext.engine(local, job);
        Optional<BackupEngine.LogFiles> former = engine.formerLog(job.archive().position());
        if (former.isPresent()) {
            var _ = storeLog(context, engine, job, former.get(), Set.of());
            job = context.job();
        }
        BackupEngine.LogFiles log = engine.log(job.settings().id(), job.archive().position());
        Archive next = storeLog(context, engine, job, log, engine.lost(job.continuedPositions()));
        return "the log is archived until " + JobReport.time(next.untilMs());
    }

    /** Stores the log that follows a job's archive, and returns the new state of that. */
    private static Archive storeLog(
            RunContext context,
            BackupEngine engine,
            Job job,
            BackupEngine.LogFiles log,
            Set<String> lost)
            throws IOException, InterruptedException {
        Archive known = job.archive();
        Archive next = known.advanced(log.position(), log.untilMs(), log.continues());
        try (ScratchDirectory spool = context.scratch()) {
            context.restic()
                    .storeFiles(
                            copy(engine.account(), log.files(), spool.path()),
                            Snapshot.logTags(job, context.destination(), next, log.origin()));
        }
        context.commit(now ->
                now.archive().equals(known) && now.settings().archivesLog()
                        ? now.with(next).withLost(lost)
                        : now);
        return next;
    }

    /**
     * Copies log files to the spool directory, and returns the copies. The server's account
     * controls its log, so restic reads copies that were opened as that account.
     */
    private static List<Path> copy(SystemAccount account, List<Path> files, Path spool)
            throws IOException {
        List<Path> copies = new ArrayList<>();
        for (Path file : files) {
            Path copy = spool.resolve(String.valueOf(file.getFileName()));
            try (FileChannel in = account.open(file);
                    FileChannel out =
                            FileChannel.open(
                                    copy,
                                    StandardOpenOption.CREATE_NEW,
                                    StandardOpenOption.WRITE)) {
                long sizeBytes = in.size();
                ScratchDirectory.requireSpace(spool, sizeBytes);
                // PostgreSQL renames a file before it uses it again.
                if (out.transferFrom(in, 0, sizeBytes) < sizeBytes || !Files.exists(file)) {
                    throw new IOException(file + " was removed while it was being read");
                }
            }
            copies.add(copy);
        }
        return copies;
    }
}
