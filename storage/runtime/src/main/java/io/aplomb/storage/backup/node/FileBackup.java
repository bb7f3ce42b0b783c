package io.aplomb.storage.backup.node;

import io.aplomb.host.rpc.Json;
import io.aplomb.host.time.Poll;
import io.aplomb.storage.backup.Backup;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.JobOption;
import io.aplomb.storage.backup.Snapshot;
import io.aplomb.storage.backup.Source;
import io.aplomb.storage.restic.GuardedDirectory;
import io.aplomb.storage.restic.Restic;
import io.aplomb.storage.restic.ScratchDirectory;
import io.aplomb.storage.restic.Supplement;
import io.aplomb.storage.volume.Brick;
import io.aplomb.storage.volume.DirectReading;
import io.aplomb.storage.volume.Volume;
import io.aplomb.storage.volume.node.ServerClient;
import io.aplomb.storage.volume.node.VolumeStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The backup of a directory or a volume, whose files have been listed. A volume is read from this
 * machine's brick if that lacks no change, and otherwise through its mount, which is much slower.
 * For the thread of the task.
 */
record FileBackup(RunContext context, Restic.Tree tree, Supplement.Scan scan) {
    /** The time for a short heal to end. A backup through the mount reads every file again. */
    private static final Duration HEAL_LIMIT = Duration.ofMinutes(2);

    private static final long HEAL_POLL_MS = 2_000;

    /** Chooses the directory to read, and lists its files. */
    static FileBackup begin(RunContext context) throws IOException, InterruptedException {
        Job job = context.job();
        // This also fails unless a volume is mounted.
        GuardedDirectory directory = context.local().directory(job.settings().source());
        List<String> excluded =
                Stream.of(job.settings().text(JobOption.EXCLUDE).split(","))
                        .filter(each -> !each.isEmpty())
                        .toList();
        // The patterns may name the mount point.
        Optional<Restic.Tree> brick = excluded.isEmpty() ? awaitBrick(context) : Optional.empty();
        Restic.Tree tree =
                brick.isPresent() ? brick.get() : context.restic().tree(directory, excluded);
        context.task().step("listing the files in " + tree.path());
        try (ScratchDirectory work = context.scratch()) {
            long previousMs = job.lastVerified().map(Backup::untilMs).orElse(Long.MAX_VALUE);
            return new FileBackup(context, tree, Supplement.scan(tree, work.path(), previousMs));
        }
    }

    private static Optional<Restic.Tree> awaitBrick(RunContext context)
            throws IOException, InterruptedException {
        Optional<Brick> brick =
                volume(context).flatMap(it -> DirectReading.wholeCopy(it, context.run().node()));
        if (brick.isEmpty()) {
            return Optional.empty();
        }
        context.task().step("examining the brick " + brick.get().name());
        return new Poll(HEAL_LIMIT, HEAL_POLL_MS).until(() -> lacksNoChange(context))
                ? context.restic().brick(GuardedDirectory.of(Path.of(brick.get().path())))
                : Optional.empty();
    }

    private static Optional<Volume> volume(RunContext context) throws IOException {
        return context.job().settings().source() instanceof Source.SharedVolume(String name)
                ? new VolumeStore(context.local().node()).find(name)
                : Optional.empty();
    }

    /** Asks all servers whether this machine's brick has every acknowledged change. */
    private static boolean lacksNoChange(RunContext context) throws IOException {
        ServerClient servers = new ServerClient(context.local().peers().transport());
        Optional<Volume> volume =
                volume(context)
                        .map(it -> servers.observe(it, context.local().node().state()::isUp));
        Optional<Brick> brick =
                volume.flatMap(it -> DirectReading.wholeCopy(it, context.run().node()));
        if (brick.isEmpty() || !DirectReading.isCandidate(volume.orElseThrow(), brick.get())) {
            return false;
        }
        for (Brick other : DirectReading.withRecords(volume.orElseThrow(), brick.get())) {
            if (servers.countChangesFor(volume.orElseThrow(), other, brick.get()) > 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns the backup of a frequent job that has exactly the listed files, if there is one. */
    Optional<Backup> identical() throws IOException {
        Job job = context.job();
        return job.parent()
                .filter(last ->
                        job.settings().isFrequent()
                                && last.node().equals(context.run().node())
                                && last.details().vanishedFiles() == 0
                                && last.details().fingerprint().equals(scan.fingerprint()));
    }

    /** Stores the files and their supplement. */
    StoredCopy store(Map<String, String> tags) throws IOException, InterruptedException {
        Restic restic = context.restic();
        Restic.Stored stored =
                restic.storeDirectory(tree, context.job().parent().map(Backup::snapshot), tags);
        if (stored.files() + scan.supplement().specialFiles() == 0) {
            throw new IOException(tree.path() + " has no files; is its disk mounted?");
        }
        if (tree.isBrick() && !lacksNoChange(context)) {
            throw new IOException(
                    "the brick %s may have missed changes while it was read"
                            .formatted(tree.path()));
        }
        Restic.Stored supplement =
                restic.storeText(
                        Json.write(scan.supplement()), context.tags(Snapshot.Kind.SUPPLEMENT));
        return new StoredCopy(stored, supplement.snapshot(), "", scan.fingerprint());
    }
}
