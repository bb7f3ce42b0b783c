package io.aplomb.storage.backup.node;

import io.aplomb.host.backup.BackupEngine;
import io.aplomb.storage.backup.Backup;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.JobReport;
import io.aplomb.storage.backup.LogChain;
import io.aplomb.storage.backup.Run;
import io.aplomb.storage.backup.Snapshot;
import io.aplomb.storage.backup.Source;
import io.aplomb.storage.restic.Programs;
import io.aplomb.storage.restic.ScratchDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Restores and trial restores. They use the same steps. For the thread of the task. */
record Restoration(RunContext it) {
    /** Restores a backup into a scratch directory, and returns a description of what it holds. */
    String trial(Backup backup, boolean withLog) throws IOException, InterruptedException {
        if (it.job().settings().source() instanceof Source.Cluster) {
            return readCluster(backup).summary();
        }
        try (ScratchDirectory work = it.scratch()) {
            Path data = work.path().resolve("data");
            return it.job().settings().source() instanceof Source.Database
                    ? restoreDatabase(
                            new Recovery(backup, withLog, OptionalLong.empty()), work.path(), data)
                    : restoreFiles(backup, data);
        }
    }

    private record Recovery(Backup backup, boolean withLog, OptionalLong targetMs) {}

    String restore(Request request) throws IOException, InterruptedException {
        Job job = it.job();
        Backup backup = choose(job, request);
        Optional<Path> directory =
                Optional.of(request.directory()).filter(text -> !text.isEmpty()).map(Path::of);
        if (directory.isPresent() && !isVacant(Links.requireOwn(directory.get()))) {
            throw new IOException(
                    "%s is not empty; a restore with --into needs a new directory"
                            .formatted(directory.get()));
        }
        String result =
                switch (job.settings().source()) {
                    case Source.Cluster _ ->
                            directory.isPresent()
                                    ? readCluster(backup).writeTo(directory.get())
                                    : readCluster(backup).applyTo(it.site());
                    case Source.Database _ ->
                            restoreDatabase(
                                    new Recovery(
                                            backup, request.backup().isEmpty(), request.targetMs()),
                                    directory);
                    case Source.SharedVolume _, Source.Directory _ ->
                            directory.isPresent()
                                    ? restoreFiles(backup, directory.get())
                                    : overwriteFiles(backup);
                };
        return "backup %s is restored: %s".formatted(backup.snapshot(), result);
    }

    private static Backup choose(Job job, Request request) throws IOException {
        if (!request.backup().isEmpty()) {
            return job.find(request.backup())
                    .orElseThrow(
                            () ->
                                    new IOException(
                                            "there is no backup '%s'".formatted(request.backup())));
        }
        String when =
                request.targetMs().isPresent()
                        ? " that had ended by " + JobReport.time(request.timeMs())
                        : "";
        return job.lastVerifiedBy(request.targetMs().orElse(Long.MAX_VALUE))
                .orElseThrow(() -> new IOException("there is no verified backup" + when));
    }

    static boolean isVacant(Path directory) throws IOException {
        if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
            return !Files.exists(directory, LinkOption.NOFOLLOW_LINKS);
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.findAny().isEmpty();
        }
    }

    private ClusterArchive readCluster(Backup backup) throws IOException, InterruptedException {
        it.task().step("reading backup " + backup.snapshot());
        return ClusterArchive.parse(it.restic().readText(backup.snapshot()));
    }

    private String restoreFiles(Backup backup, Path target)
            throws IOException, InterruptedException {
        beginExtraction(backup, target);
        it.restic().extract(backup.snapshot(), target);
        try (Stream<Path> files = Files.walk(target)) {
            return "%d file(s), %s"
                    .formatted(
                            files.filter(
                                            each ->
                                                    Files.isRegularFile(
                                                            each, LinkOption.NOFOLLOW_LINKS))
                                    .count(),
                            ScratchDirectory.size(backup.sizeBytes()));
        }
    }

    /** The live directory is not touched until the whole backup has been read and compared. */
    private String overwriteFiles(Backup backup) throws IOException, InterruptedException {
        String rsync = Programs.find("rsync", "rsync");
        Path live = it.site().directory(it.job().settings().source());
        try (ScratchDirectory work = it.scratch()) {
            Path copy = work.path().resolve("data");
            String result = restoreFiles(backup, copy);
            it.task().step("copying the files to " + live);
            Path names = work.path().resolve("names");
            // Naming the entries leaves the owner and the mode of the directory itself as they are.
            String _ =
                    Programs.run(
                            "find",
                            copy.toString(),
                            "-mindepth",
                            "1",
                            "-maxdepth",
                            "1",
                            "-fprintf",
                            names.toString(),
                            "./%P\\0");
            String _ =
                    Programs.run(
                            rsync,
                            "-arHAX",
                            "--ignore-times",
                            "--numeric-ids",
                            "--no-relative",
                            "--from0",
                            "--files-from=" + names,
                            copy + "/",
                            Files.createDirectories(Links.requireOwn(live)) + "/");
            String _ = Programs.run("sync", "-f", live.toString());
            return result;
        }
    }

    /** Returns the directory in which a restored database waits until it replaces the live one. */
    static Path staging(BackupEngine engine) {
        return engine.dataDirectory()
                .resolveSibling(engine.dataDirectory().getFileName() + ".aplomb-restored");
    }

    private String restoreDatabase(Recovery recovery, Optional<Path> directory)
            throws IOException, InterruptedException {
        if (directory.isPresent()) {
            return restoreDatabase(recovery, directory.get());
        }
        // The copy gets its name last, so that no command can install an incomplete one.
        Path staging = staging(RunContext.engine(it.site(), it.job()));
        Path incomplete = staging.resolveSibling(staging.getFileName() + ".new");
        new ScratchDirectory(incomplete).close();
        if (Files.exists(staging, LinkOption.NOFOLLOW_LINKS)) {
            new ScratchDirectory(Files.move(staging, incomplete, StandardCopyOption.ATOMIC_MOVE))
                    .close();
        }
        String result = restoreDatabase(recovery, incomplete);
        Path _ = Files.move(incomplete, staging, StandardCopyOption.ATOMIC_MOVE);
        return result;
    }

    private String restoreDatabase(Recovery recovery, Path data)
            throws IOException, InterruptedException {
        boolean complete = false;
        try (ScratchDirectory work = it.scratch()) {
            String result = restoreDatabase(recovery, work.path(), data);
            String _ = Programs.run("sync", "-f", data.toString());
            complete = true;
            return result;
        } finally {
            if (!complete) {
                new ScratchDirectory(data).close();
            }
        }
    }

    private String restoreDatabase(Recovery recovery, Path work, Path data)
            throws IOException, InterruptedException {
        Job job = it.job();
        Backup backup = recovery.backup();
        BackupEngine engine = RunContext.engine(it.site(), job);
        List<Snapshot> all = it.restic().snapshots();
        Snapshot base =
                all.stream()
                        .filter(each -> each.id().startsWith(backup.snapshot()))
                        .findFirst()
                        .orElseThrow(
                                () ->
                                        new IOException(
                                                "the repository has no snapshot "
                                                        + backup.snapshot()));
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
        if (it.run().kind() == Run.Kind.RESTORE
                && recovery.withLog()
                && recovery.targetMs().isEmpty()
                && chain.endsEarly(job, backup, all)) {
            throw gap(backup, chain);
        }
        List<Path> logs = fetch(chain, work);
        beginExtraction(backup, data);
        it.restic().feed(base, engine.unpack(work, data));
        long startNs = System.nanoTime();
        it.task()
                .step(
                        "recovering in a temporary server",
                        () -> TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs) + " s");
        BackupEngine.Recovered recovered =
                engine.recover(
                        work,
                        data,
                        new BackupEngine.Replay(logs, chain.position(), recovery.targetMs()));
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

    /** Extracts the last version of each file, and returns the files in the order of the log. */
    private List<Path> fetch(LogChain chain, Path work) throws IOException, InterruptedException {
        LinkedHashSet<Path> files = new LinkedHashSet<>();
        int count = 0;
        for (Snapshot snapshot : chain.snapshots()) {
            it.task()
                    .step(
                            "reading the log: %d of %d snapshots"
                                    .formatted(count++, chain.snapshots().size()));
            ScratchDirectory.requireSpace(work, 0);
            Path extracted = work.resolve("snapshot-" + count);
            it.restic().extract(snapshot.id(), extracted);
            Path directory =
                    Files.createDirectories(
                            work.resolve("log-" + snapshot.origin().replaceAll("[^\\w-]", "_")));
            Path _ =
                    Files.setPosixFilePermissions(
                            directory, PosixFilePermissions.fromString("rwxr-xr-x"));
            for (String path :
                    snapshot.paths().stream()
                            .sorted(
                                    Comparator.comparingInt(String::length)
                                            .thenComparing(Comparator.naturalOrder()))
                            .toList()) {
                Path source = Path.of(extracted + path).normalize();
                if (!source.startsWith(extracted)
                        || !Files.isRegularFile(source, LinkOption.NOFOLLOW_LINKS)) {
                    throw new IOException(
                            "the snapshot %s lacks %s".formatted(snapshot.id(), path));
                }
                Path file =
                        Files.move(
                                source,
                                directory.resolve(source.getFileName()),
                                StandardCopyOption.REPLACE_EXISTING);
                files.addLast(
                        Files.setPosixFilePermissions(
                                file, PosixFilePermissions.fromString("rw-r--r--")));
            }
        }
        return List.copyOf(files);
    }

    private void beginExtraction(Backup backup, Path target) throws IOException {
        ScratchDirectory.requireSpace(target, backup.sizeBytes());
        it.task()
                .step(
                        "extracting backup " + backup.snapshot(),
                        () -> measure(target, backup.sizeBytes()));
    }

    /** The free space would also show the writes of others, so the files are measured. */
    private static String measure(Path directory, long totalBytes) {
        try (Stream<Path> files = Files.walk(directory)) {
            long bytes = files.mapToLong(each -> each.toFile().length()).sum();
            return "%s of %s"
                    .formatted(
                            ScratchDirectory.size(Math.min(bytes, totalBytes)),
                            ScratchDirectory.size(totalBytes));
        } catch (IOException | UncheckedIOException _) {
            return "";
        }
    }
}
