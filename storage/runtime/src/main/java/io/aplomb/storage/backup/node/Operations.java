package io.aplomb.storage.backup.node;

import io.aplomb.host.backup.BackupEngine;
import io.aplomb.host.backup.DatabaseCatalog;
import io.aplomb.host.control.PlatformJson;
import io.aplomb.storage.backup.Archive;
import io.aplomb.storage.backup.Backup;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.JobOption;
import io.aplomb.storage.backup.JobReport;
import io.aplomb.storage.backup.Run;
import io.aplomb.storage.backup.Snapshot;
import io.aplomb.storage.backup.Source;
import io.aplomb.storage.restic.Restic;
import io.aplomb.storage.restic.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps of each kind of {@link Request}. For the thread of the task. */
record Operations(Site site, Runs runs, Task task) {
    private static final Logger LOG = LoggerFactory.getLogger(Operations.class);

    /** Carries out a request, and returns a description of the result. */
    String perform(Request request) throws IOException, InterruptedException {
        return runs.execute(
                site,
                task,
                request,
                it ->
                        switch (request.kind()) {
                            case BACKUP -> backUp(it, request.timeMs());
                            case ARCHIVE -> archive(it);
                            case VERIFY -> verify(it, request.backup());
                            case RESTORE -> new Restoration(it).restore(request);
                            case CLEAN -> new Cleaning(it).run();
                        });
    }

    private String backUp(RunContext it, long sinceMs) throws IOException, InterruptedException {
        long series = it.job().archive().series();
        Optional<Backup> recent =
                it.job()
                        .lastVerified()
                        .filter(last -> last.startedAtMs() >= sinceMs && last.series() == series);
        if (recent.isPresent()) {
            return "backup %s is verified".formatted(recent.get().snapshot());
        }
        if (series == 0) {
            tryToArchive(it.job());
        }
        Job job = it.job();
        long startedAtMs = System.currentTimeMillis();
        task.step("storing " + job.settings().source().label(), it.restic()::progress);
        Restic.Stored stored = store(it, job);
        Backup backup =
                new Backup(
                        stored.snapshot(),
                        it.run().node(),
                        startedAtMs,
                        System.currentTimeMillis(),
                        stored.bytes(),
                        job.archive().series(),
                        job.archive().next(),
                        Backup.Trial.NONE);
        List<String> definition =
                job.settings().source() instanceof Source.Database(String set)
                        ? site.databases()
                                .find(set)
                                .map(DatabaseCatalog.Description::definition)
                                .orElse(job.definition())
                        : List.of();
        it.commit(known -> known.withBackup(backup, definition));
        tryToArchive(job);
        return trial(it, backup, true);
    }

    /** A backup is useful without the log, and the archive reports its own failures. */
    private void tryToArchive(Job job) throws InterruptedException {
        if (job.settings().archivesLog()) {
            try {
                String _ = perform(Request.of(Run.Kind.ARCHIVE, job.name()));
            } catch (IOException failed) {
                LOG.warn("{}: {}", job.name(), failed.getMessage());
            }
        }
    }

    private Restic.Stored store(RunContext it, Job job) throws IOException, InterruptedException {
        Map<String, String> tags = it.tags(Snapshot.Kind.BASE);
        Source source = job.settings().source();
        return switch (source) {
            case Source.Cluster _ ->
                    it.restic().storeText(PlatformJson.write(ClusterArchive.of(site)), tags);
            case Source.Database _ -> {
                BackupEngine engine = RunContext.engine(site, job);
                try (ScratchDirectory work = it.scratch()) {
                    ScratchDirectory.requireSpace(work.path(), engine.dumpSpaceBytes());
                    try (BackupEngine.Dump dump = engine.dump(work.path())) {
                        yield it.restic().storeOutput(dump, tags);
                    }
                }
            }
            case Source.SharedVolume _, Source.Directory _ -> {
                Path directory = site.directory(source);
                if (!Files.isDirectory(directory)) {
                    throw new IOException("there is no directory " + directory);
                }
                List<String> excluded =
                        Stream.of(job.settings().text(JobOption.EXCLUDE).split(","))
                                .filter(each -> !each.isEmpty())
                                .toList();
                Restic.Stored stored = it.restic().storeDirectory(directory, excluded, tags);
                if (stored.files() == 0) {
                    throw new IOException(directory + " has no files; is its disk mounted?");
                }
                yield stored;
            }
        };
    }

    private String verify(RunContext it, String snapshot) throws IOException, InterruptedException {
        Job job = it.job();
        Optional<Backup> backup =
                snapshot.isEmpty()
                        ? job.backups().reversed().stream().findFirst()
                        : job.find(snapshot);
        return trial(
                it,
                backup.orElseThrow(() -> new IOException("there is no such backup")),
                snapshot.isEmpty());
    }

    /** Restores a backup into a scratch directory, and records the outcome. */
    private String trial(RunContext it, Backup backup, boolean withLog)
            throws IOException, InterruptedException {
        String result;
        try {
            result = new Restoration(it).trial(backup, withLog);
        } catch (IOException failed) {
            it.commit(
                    job ->
                            job.withTrial(
                                    backup.snapshot(),
                                    System.currentTimeMillis(),
                                    Task.describe(failed)));
            throw new IOException(
                    "the trial restore of %s has failed: %s"
                            .formatted(backup.snapshot(), Task.describe(failed)),
                    failed);
        }
        it.commit(job -> job.withTrial(backup.snapshot(), System.currentTimeMillis(), ""));
        if (!it.job().settings().imported()) {
            it.describe(it.job());
        }
        return "backup %s is verified: %s".formatted(backup.snapshot(), result);
    }

    private String archive(RunContext it) throws IOException, InterruptedException {
        Job job = it.job();
        if (!job.settings().archivesLog()
                || !site.reader(job.settings().source()).equals(Optional.of(it.run().node()))) {
            throw new IOException(it.run().node() + " is no longer the primary");
        }
        task.step("archiving the log", it.restic()::progress);
        Archive known = job.archive();
        BackupEngine.LogFiles log =
                RunContext.engine(site, job).log(job.settings().id(), known.position());
        Archive next = known.advanced(log.position(), log.untilMs(), log.continues());
        Restic.Stored _ =
                it.restic()
                        .storeFiles(
                                log.files(),
                                Snapshot.logTags(job, it.destination(), next, log.origin()));
        it.commit(
                now ->
                        now.archive().equals(known) && now.settings().archivesLog()
                                ? now.with(next)
                                : now);
        return "the log is archived until " + JobReport.time(next.untilMs());
    }
}
