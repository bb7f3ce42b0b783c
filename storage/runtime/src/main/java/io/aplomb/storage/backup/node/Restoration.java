package io.aplomb.storage.backup.node;

import io.aplomb.base.text.Amounts;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.backup.BackupEngine;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.time.SystemClock;
import io.aplomb.storage.backup.Backup;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.JobReport;
import io.aplomb.storage.backup.LogChain;
import io.aplomb.storage.backup.Run;
import io.aplomb.storage.backup.Snapshot;
import io.aplomb.storage.backup.Source;
import io.aplomb.storage.restic.Dumps;
import io.aplomb.storage.restic.FileRestore;
import io.aplomb.storage.restic.GuardedDirectory;
import io.aplomb.storage.restic.ScratchDirectory;
import io.aplomb.storage.restic.SnapshotFiles;
import io.aplomb.storage.restic.SpaceGuard;
import io.aplomb.storage.restic.Supplement;
import io.aplomb.storage.volume.node.VolumeSeeding;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Restores and trial restores. They use the same steps. For the thread of the task. */
record Restoration(RunContext context) {
    /** Restores a backup into a scratch directory, and returns a description of what it holds. */
    String trial(Backup backup, boolean withLog) throws IOException, InterruptedException {
        try (ScratchDirectory scratch = context.scratch()) {
            // The usual cache would hide damage to the index and the directories in the repository.
            context.restic().useCache(privateDirectory(scratch, "cache"));
            return switch (context.job().settings().source()) {
                case Source.Cluster _ -> {
                    ClusterArchive.extractIncluded(
                            context.restic(), backup, privateDirectory(scratch, "data"));
                    yield readCluster(backup).summary();
                }
                case Source.Database _ -> {
                    BackupEngine engine = RunContext.engine(context.local(), context.job());
                    Path work = scratch.share(engine.account());
                    yield recover(
                            new Recovery(engine, backup, withLog, OptionalLong.empty()),
                            scratch,
                            work,
                            work.resolve("data"));
                }
                case Source.SharedVolume _, Source.Directory _ ->
                        tryFiles(backup, privateDirectory(scratch, "data"));
            };
        } finally {
            context.restic().useCache(context.local().cacheDirectory());
        }
    }

    /** Like {@link #trial}, for the files whose contents a verified backup lacks. */
    String trialOfChanges(Backup verified, Backup backup) throws IOException, InterruptedException {
        try (ScratchDirectory scratch = context.scratch()) {
            // Only downloads fill this cache, so each new part of the index is read back once.
            context.restic().useCache(context.local().cacheDirectory().resolve("trials"));
            Path target = privateDirectory(scratch, "data");
            Supplement supplement = context.supplement(backup);
            ScratchDirectory.requireSpace(target, 0);
            context.task().step("extracting the changes of backup " + backup.snapshot());
            return SpaceGuard.run(
                    target,
                    () -> {
                        context.restic()
                                .extractNew(
                                        verified.snapshot(), backup.snapshot(), supplement, target);
                        return "%d file(s) extracted, and the others are those of backup %s"
                                .formatted(countFiles(target), verified.snapshot());
                    });
        } finally {
            context.restic().useCache(context.local().cacheDirectory());
        }
    }

    /**
     * Extracts the files of a backup. Before version 0.15, restic fills the holes of sparse files,
     * which can be larger than any disk. If they do not fit, the files are only read.
     */
    private String tryFiles(Backup backup, Path target) throws IOException, InterruptedException {
        Supplement supplement = context.supplement(backup);
        boolean fillsHoles = context.restic().savedBytes(supplement) < supplement.holesBytes();
        if (!fillsHoles || ScratchDirectory.shortage(target, backup.sizeBytes()).isEmpty()) {
            return extract(backup, supplement, target);
        }
        context.task().step("reading backup " + backup.snapshot());
        context.restic().readAll(backup.snapshot());
        return "%s, read but not extracted; a restore needs that much space, or restic 0.15 or later, which keeps files sparse"
                .formatted(Amounts.size(backup.sizeBytes()));
    }

    private static Path privateDirectory(ScratchDirectory scratch, String name) throws IOException {
        return Files.createDirectory(
                scratch.path().resolve(name),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    private record Recovery(
            BackupEngine engine, Backup backup, boolean withLog, OptionalLong targetMs) {}

    String restore(Request request) throws IOException, InterruptedException {
        Job job = context.job();
        Backup backup = choose(job, request);
        Optional<GuardedDirectory> into =
                request.directory().isEmpty()
                        ? Optional.empty()
                        : Optional.of(GuardedDirectory.of(Path.of(request.directory())));
        if (into.isPresent() && !FileRestore.isVacant(into.get().path())) {
            throw new IOException(
                    "%s is not empty; a restore with --into needs a new directory"
                            .formatted(request.directory()));
        }
        String result =
                switch (job.settings().source()) {
                    case Source.Cluster _ ->
                            into.isPresent()
                                    ? writeCluster(backup, into.get())
                                    : readCluster(backup).applyTo(context.local());
                    case Source.Database _ -> {
                        Recovery recovery = recovery(request);
                        yield into.isPresent()
                                ? restoreDatabase(recovery, into.get().path(), true)
                                : stageDatabase(recovery);
                    }
                    case Source.SharedVolume _, Source.Directory _ ->
                            restoreFiles(backup, into, request);
                };
        return "backup %s is restored: %s".formatted(backup.snapshot(), result);
    }

    /** Restores one file or directory over the source. */
    String restorePath(Request request, Path path) throws IOException, InterruptedException {
        Backup backup = choose(context.job(), request);
        GuardedDirectory source = context.local().directory(context.job().settings().source());
        context.task().step("restoring %s from backup %s".formatted(path, backup.snapshot()));
        try (ScratchDirectory work = context.scratch()) {
            Supplement supplement = context.supplement(backup);
            LaterBackups later = new LaterBackups(context, backup, request.timeMs());
            FileRestore.PathProducer producer = paths(backup, supplement, later);
            String live =
                    new FileRestore(supplement, work.path()).mergePath(source, path, producer);
            return "%s is restored, from backup %s, which began at %s%s"
                    .formatted(
                            live,
                            backup.snapshot(),
                            JobReport.time(backup.startedAtMs()),
                            later.description(source.path().relativize(Path.of(live))));
        }
    }

    /** Implements {@link RestoreAdmin#replaceFiles}. */
    String replaceFiles(Request request, Path directory) throws IOException, InterruptedException {
        Job job = context.job();
        Backup backup = choose(job, request);
        GuardedDirectory source = context.local().directory(job.settings().source());
        context.task().step("restoring %s from backup %s".formatted(directory, backup.snapshot()));
        try (ScratchDirectory work = context.scratch()) {
            Supplement supplement = context.supplement(backup);
            LaterBackups later = new LaterBackups(context, backup, request.timeMs());
            return SpaceGuard.run(
                    source.path(),
                    () -> {
                        new FileRestore(supplement, work.path())
                                .replace(source, directory, paths(backup, supplement, later));
                        return "%s is restored, from backup %s%s"
                                .formatted(
                                        directory,
                                        backup.snapshot(),
                                        later.description(source.path().relativize(directory)));
                    });
        }
    }

    /** Returns the work that extracts a path as of a time. The empty path stands for all files. */
    private FileRestore.PathProducer paths(
            Backup backup, Supplement supplement, LaterBackups later) {
        return (directory, relative) -> {
            if (relative.toString().isEmpty()) {
                String _ = extract(backup, supplement, directory);
            } else {
                context.restic().extractPath(backup.snapshot(), supplement, directory, relative);
            }
            later.addTo(directory);
        };
    }

    /** Recovers a backup in a scratch directory, and copies one table to the local primary. */
    String restoreTable(Request request, String name) throws IOException, InterruptedException {
        Backup backup = choose(context.job(), request);
        BackupEngine engine = RunContext.engine(context.local(), context.job());
        BackupEngine.TableRestore table = engine.table(name);
        Recovery recovery = recovery(request);
        try (ScratchDirectory scratch = context.scratch()) {
            Path work = scratch.share(engine.account());
            Path data = work.resolve("data");
            String contents = recover(recovery, scratch, work, data);
            context.task().step("copying the table " + name);
            SpaceGuard.Work copy =
                    () -> {
                        table.run(work, data);
                        return "the table %s is restored from backup %s: %s"
                                .formatted(name, backup.snapshot(), contents);
                    };
            ScratchDirectory.requireSpace(engine.dataDirectory(), 0);
            return SpaceGuard.run(work, () -> SpaceGuard.run(engine.dataDirectory(), copy));
        }
    }

    /** Recovers a database below a work directory, and returns its data directory. */
    Path recoverInto(Request request, ScratchDirectory scratch, Path work)
            throws IOException, InterruptedException {
        Path data = work.resolve("data");
        String _ = recover(recovery(request), scratch, work, data);
        return data;
    }

    private Recovery recovery(Request request) throws IOException, InterruptedException {
        return new Recovery(
                RunContext.engine(context.local(), context.job()),
                choose(context.job(), request),
                request.backup().isEmpty(),
                request.targetMs());
    }

    private static Backup choose(Job job, Request request) throws IOException {
        if (!request.backup().isEmpty()) {
            return job.find(request.backup())
                    .orElseThrow(() ->
                            new IOException("there is no backup '%s'".formatted(request.backup())));
        }
        String when =
                request.targetMs().isPresent()
                        ? " that had ended by " + JobReport.time(request.timeMs())
                        : "";
        return job.baseFor(request.targetMs().orElse(Long.MAX_VALUE))
                .orElseThrow(() -> new IOException("there is no verified backup" + when));
    }

    /** Returns whether a data directory is empty or does not exist. */
    static boolean isVacant(BackupEngine engine, Path data) throws IOException {
        SystemAccount account =
                GuardedDirectory.isProtected(data) ? SystemAccount.current() : engine.account();
        return account.call(() -> FileRestore.isVacant(data));
    }

    /** Returns the account that renames the data directory and the directories beside it. */
    static SystemAccount renamer(BackupEngine engine) throws IOException {
        return GuardedDirectory.isProtected(
                        Objects.requireNonNull(engine.dataDirectory().getParent()))
                ? SystemAccount.current()
                : engine.account();
    }

    private ClusterArchive readCluster(Backup backup) throws IOException, InterruptedException {
        context.task().step("reading backup " + backup.snapshot());
        return ClusterArchive.parse(context.restic().readText(backup.snapshot()));
    }

    private String writeCluster(Backup backup, GuardedDirectory into)
            throws IOException, InterruptedException {
        ClusterArchive archive = readCluster(backup);
        try (ScratchDirectory work = context.scratch()) {
            return new FileRestore(Supplement.NONE, work.path())
                    .fill(
                            into,
                            directory -> {
                                ClusterArchive.extractIncluded(
                                        context.restic(), backup, directory.resolve("included"));
                                return archive.writeTo(directory);
                            });
        }
    }

    private String restoreFiles(Backup backup, Optional<GuardedDirectory> into, Request request)
            throws IOException, InterruptedException {
        GuardedDirectory target =
                into.isPresent()
                        ? into.get()
                        : context.local().directory(context.job().settings().source());
        Supplement supplement = context.supplement(backup);
        try (ScratchDirectory work = context.scratch()) {
            LaterBackups later = new LaterBackups(context, backup, request.timeMs());
            FileRestore restore = new FileRestore(supplement, work.path(), request.keepsNewer());
            Optional<VolumeSeeding> seeding = seeding();
            FileRestore.Producer producer =
                    directory -> {
                        String extracted = extract(backup, supplement, directory);
                        later.addTo(directory);
                        long startMs = SystemClock.nowMs();
                        context.task()
                                .step(
                                        "placing the files in " + target.path(),
                                        () ->
                                                Amounts.progress(
                                                        Math.min(
                                                                backup.sizeBytes(),
                                                                restore.placedBytes()
                                                                        + seeding.map(
                                                                                        VolumeSeeding
                                                                                                ::sentBytes)
                                                                                .orElse(0L)),
                                                        backup.sizeBytes(),
                                                        SystemClock.nowMs() - startMs));
                        return extracted;
                    };
            FileRestore.Stager stager =
                    files ->
                            seeding.isPresent()
                                    && seeding.get()
                                            .attempt(
                                                    files,
                                                    backup.sizeBytes(),
                                                    target.path(),
                                                    work.path());
            String result =
                    into.isPresent()
                            ? restore.fill(target, producer)
                            : SpaceGuard.run(
                                    target.path(), () -> restore.merge(target, producer, stager));
            return "%s, from the backup that began at %s%s"
                    .formatted(
                            result,
                            JobReport.time(backup.startedAtMs()),
                            later.description(Path.of("")));
        }
    }

    private Optional<VolumeSeeding> seeding() throws IOException {
        return context.job().settings().source() instanceof Source.SharedVolume(String name)
                ? Optional.of(context.local().seedings().create(name))
                : Optional.empty();
    }

    private String extract(Backup backup, Supplement supplement, Path target)
            throws IOException, InterruptedException {
        ScratchDirectory.requireSpace(
                target, backup.sizeBytes() - context.restic().savedBytes(supplement));
        beginExtraction(backup, target, SystemAccount.current());
        SpaceGuard.run(
                target,
                () -> {
                    context.restic().extract(backup.snapshot(), supplement, target);
                    return "";
                });
        return "%d file(s), %s".formatted(countFiles(target), Amounts.size(backup.sizeBytes()));
    }

    private static long countFiles(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(each -> Files.isRegularFile(each, LinkOption.NOFOLLOW_LINKS))
                    .count();
        }
    }

    /** Returns the directory in which a restored database waits until it replaces the live one. */
    static Path staging(BackupEngine engine) {
        return engine.dataDirectory()
                .resolveSibling(engine.dataDirectory().getFileName() + ".aplomb-restored");
    }

    /**
     * Restores a database into the staging directory. The copy gets its name last, so that no
     * command can install an incomplete one.
     */
    private String stageDatabase(Recovery recovery) throws IOException, InterruptedException {
        BackupEngine engine = recovery.engine();
        Path staging = staging(engine);
        Path incomplete = staging.resolveSibling(staging.getFileName() + ".new");
        ScratchDirectory.remove(incomplete, engine.account());
        if (Files.exists(staging, LinkOption.NOFOLLOW_LINKS)) {
            renamer(engine)
                    .run(() -> Files.move(staging, incomplete, StandardCopyOption.ATOMIC_MOVE));
            ScratchDirectory.remove(incomplete, engine.account());
        }
        String result = restoreDatabase(recovery, incomplete, false);
        renamer(engine).run(() -> Files.move(incomplete, staging, StandardCopyOption.ATOMIC_MOVE));
        return result;
    }

    private String restoreDatabase(Recovery recovery, Path data, boolean standalone)
            throws IOException, InterruptedException {
        SystemAccount account = recovery.engine().account();
        boolean complete = false;
        try (ScratchDirectory scratch = context.scratch()) {
            String result = recover(recovery, scratch, scratch.share(account), data);
            if (!standalone) {
                recovery.engine().requireCompatible(data);
            }
            String advice = standalone ? recovery.engine().makeStandalone(data) : "";
            SystemPrograms.run(account.commandPrefix(), "sync", "-f", data.toString());
            complete = true;
            return advice.isEmpty() ? result : result + "\n" + advice;
        } finally {
            if (!complete) {
                ScratchDirectory.remove(data, account);
            }
        }
    }

    /** Creates a private directory of an account, or gives it an empty one that root controls. */
    private static void createDataDirectory(SystemAccount account, Path data) throws IOException {
        try {
            account.createDirectory(data, "rwx------");
            if (account.switched() && GuardedDirectory.isProtected(data)) {
                Files.setAttribute(data, "unix:gid", account.gid());
                Files.setAttribute(data, "unix:uid", account.uid());
            }
            account.run(() -> Files.setAttribute(data, "unix:mode", 0700));
        } catch (FileSystemException refused) {
            throw new IOException(
                    "%s cannot become a directory of the user %s; choose one below a directory of that user's or of root's (%s)"
                            .formatted(data, account.name(), refused),
                    refused);
        }
    }

    private String recover(Recovery recovery, ScratchDirectory scratch, Path work, Path data)
            throws IOException, InterruptedException {
        Job job = context.job();
        Backup backup = recovery.backup();
        BackupEngine engine = recovery.engine();
        List<Snapshot> all = context.restic().snapshots();
        Snapshot base =
                all.stream()
                        .filter(each -> each.id().startsWith(backup.snapshot()))
                        .findFirst()
                        .orElseThrow(() ->
                                new IOException(
                                        "the repository has no snapshot " + backup.snapshot()));
        LogChain chain =
                recovery.withLog()
                        ? LogChain.of(job, backup, all, recovery.targetMs())
                        : LogChain.NONE;
        if (recovery.targetMs().orElse(0) > chain.untilMs()) {
            throw new IOException(
                    "the archived log after backup %s ends at %s"
                            .formatted(
                                    backup.snapshot(),
                                    JobReport.time(
                                            Math.max(chain.untilMs(), backup.finishedAtMs()))));
        }
        if (context.run().kind() == Run.Kind.RESTORE
                && recovery.withLog()
                && recovery.targetMs().isEmpty()
                && chain.endsEarly(job, backup, all)) {
            throw gap(backup, chain);
        }
        List<Path> logs = fetch(chain, scratch, engine.account());
        ScratchDirectory.requireSpace(data, backup.sizeBytes());
        createDataDirectory(engine.account(), data);
        beginExtraction(backup, data, engine.account());
        BackupEngine.Replay replay =
                new BackupEngine.Replay(logs, chain.position(), recovery.targetMs());
        return SpaceGuard.run(
                data,
                () -> {
                    new Dumps(context.restic()).feed(base, engine.unpack(data));
                    return replay(engine, work, data, replay);
                });
    }

    private String replay(BackupEngine engine, Path work, Path data, BackupEngine.Replay replay)
            throws IOException, InterruptedException {
        long startNs = System.nanoTime();
        context.task()
                .step(
                        "recovering in a temporary server",
                        () -> TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs) + " s");
        BackupEngine.Recovered recovered = engine.recover(work, data, replay);
        return "%d database(s), with writes until %s"
                .formatted(recovered.databases(), JobReport.time(recovered.lastWriteMs()));
    }

    private static IOException gap(Backup backup, LogChain chain) {
        String advice =
                chain.untilMs() < backup.finishedAtMs()
                        ? "name that backup"
                        : "add --time " + Instant.ofEpochMilli(chain.untilMs());
        return new IOException(
                "the archived log has a gap after backup %s; to restore without the later writes, %s"
                        .formatted(backup.snapshot(), advice));
    }

    /**
     * Extracts the last version of each file, and returns the files in the order of the log. The
     * account can read them, and cannot replace them.
     */
    private List<Path> fetch(LogChain chain, ScratchDirectory scratch, SystemAccount account)
            throws IOException, InterruptedException {
        Path fetched = privateDirectory(scratch, "fetched");
        SequencedMap<Path, SnapshotFiles.Wanted> files = new LinkedHashMap<>();
        int count = 0;
        for (Snapshot snapshot : chain.snapshots()) {
            Path directory =
                    Files.createDirectories(
                            scratch.path()
                                    .resolve(
                                            "log-" + snapshot.origin().replaceAll("[^\\w-]", "_")));
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
            for (String path :
                    snapshot.paths().stream()
                            .sorted(
                                    Comparator.comparingInt(String::length)
                                            .thenComparing(Comparator.naturalOrder()))
                            .toList()) {
                files.putLast(
                        directory.resolve(String.valueOf(Path.of(path).getFileName())),
                        new SnapshotFiles.Wanted(
                                snapshot.id(), path, fetched.resolve(Integer.toString(count++))));
            }
        }
        List<SnapshotFiles.Wanted> wanted = List.copyOf(files.values());
        long startMs = SystemClock.nowMs();
        context.task().step("reading the log", () -> fetchProgress(wanted, startMs));
        ScratchDirectory.requireSpace(fetched, 0);
        SnapshotFiles reader =
                new SnapshotFiles(context.restic(), privateDirectory(scratch, "snapshots"));
        SpaceGuard.run(
                fetched,
                () -> {
                    reader.extract(wanted);
                    return "";
                });
        for (Map.Entry<Path, SnapshotFiles.Wanted> each : files.entrySet()) {
            Path file = each.getValue().target();
            Files.setAttribute(file, "unix:mode", 0600);
            Files.setAttribute(file, "unix:uid", account.uid());
            Files.move(file, each.getKey());
        }
        return List.copyOf(files.keySet());
    }

    private static String fetchProgress(List<SnapshotFiles.Wanted> files, long startMs) {
        long done = files.stream().filter(file -> Files.exists(file.target())).count();
        String text = "%d of %d files".formatted(done, files.size());
        if (done == 0 || done == files.size()) {
            return text;
        }
        long leftMs = (SystemClock.nowMs() - startMs) * (files.size() - done) / done;
        return "%s, about %s left".formatted(text, Amounts.time(Math.ceilDiv(leftMs, 1000)));
    }

    private void beginExtraction(Backup backup, Path target, SystemAccount owner) {
        context.task()
                .step(
                        "extracting backup " + backup.snapshot(),
                        new ExtractionProgress(target, owner, backup.sizeBytes())::text);
    }
}
