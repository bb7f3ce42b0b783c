package io.aplomb.storage.backup.node;

import io.aplomb.base.text.Amounts;
import io.aplomb.storage.backup.Backup;
import io.aplomb.storage.backup.CatalogCodec;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.RestorePoint;
import io.aplomb.storage.backup.Snapshot;
import io.aplomb.storage.backup.Writers;
import io.aplomb.storage.restic.Restic;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The backups in a repository, as a reader without their cluster finds them. It never writes to the
 * repository. Not thread-safe.
 *
 * <p>Whoever can add a snapshot chooses its time and its tags, so nothing in a repository separates
 * an intruder's snapshots from the cluster's. Only the times of the files on its server do.
 *
 * @param snapshots the snapshots of the repository, without the superseded ones
 * @param superseded see {@link Writers#superseded}
 * @param jobs the newest description of each job, with the backups that only older ones list if the
 *     target needs them. An earlier job of the same name has a suffix.
 */
public record RepositoryContents(
        Restic restic, List<Snapshot> snapshots, Set<Snapshot> superseded, List<Job> jobs) {
    /**
     * Lists a repository.
     *
     * @param destination the name by which the jobs refer to it
     * @param targetMs the time to be restored; empty for the latest state
     */
    public static RepositoryContents read(Restic restic, String destination, OptionalLong targetMs)
            throws IOException, InterruptedException {
        List<Snapshot> all = restic.snapshots();
        Set<Snapshot> superseded = Writers.superseded(all);
        List<Snapshot> snapshots = all.stream().filter(each -> !superseded.contains(each)).toList();
        Map<String, Job> byId = new LinkedHashMap<>();
        Set<String> names = new HashSet<>();
        for (Snapshot each : Snapshot.descriptions(snapshots)) {
            if (!byId.containsKey(each.tag(Snapshot.JOB))) {
                CatalogCodec.parseDescription(restic.readText(each.id()))
                        .map(job ->
                                job.imported(
                                        names.add(job.name())
                                                ? job.name()
                                                : job.name() + "-" + byId.size(),
                                        destination))
                        .ifPresent(job -> byId.put(each.tag(Snapshot.JOB), job));
            }
        }
        List<Job> jobs = new ArrayList<>();
        for (Job job : byId.values()) {
            jobs.add(completed(restic, snapshots, job, targetMs.orElse(Long.MAX_VALUE)));
        }
        return new RepositoryContents(restic, snapshots, superseded, List.copyOf(jobs));
    }

    /**
     * Adds the backups of a job's older descriptions, of which an append-only repository has one
     * for each backup ever made. Each costs a run of restic, so the search begins with the second
     * description after the target, which lists the backups that complete the target's files, and
     * ends as soon as none can list a better backup.
     */
    private static Job completed(Restic restic, List<Snapshot> all, Job newest, long targetMs)
            throws IOException, InterruptedException {
        List<Snapshot> own =
                Snapshot.descriptions(all).stream()
                        .filter(each -> each.tag(Snapshot.JOB).equals(newest.settings().id()))
                        .toList();
        long later = own.stream().filter(each -> each.timeMs() > targetMs).count();
        Job job = newest;
        for (Snapshot each : own.stream().skip(Math.max(1, later - 2)).toList()) {
            if (job.baseFor(targetMs)
                    .filter(it -> Math.max(it.finishedAtMs(), it.untilMs()) > each.timeMs())
                    .isPresent()) {
                break;
            }
            List<Backup> listed =
                    CatalogCodec.parseDescription(restic.readText(each.id()))
                            .map(Job::backups)
                            .orElse(List.of());
            job = job.withEarlier(listed.stream().filter(it -> isStored(it, all)).toList());
        }
        return job;
    }

    private static boolean isStored(Backup backup, List<Snapshot> all) {
        return all.stream().filter(each -> each.isPartOf(backup)).count()
                == (backup.details().supplement().isEmpty() ? 1 : 2);
    }

    /** Returns the latest state of a job's source up to a time, if it has one. */
    public Optional<RestorePoint> point(String job, OptionalLong targetMs) {
        return jobs.stream()
                .filter(each -> each.name().equals(job))
                .findFirst()
                .flatMap(each -> RestorePoint.of(each, snapshots, targetMs));
    }

    /** Returns the secrets in a backup of the cluster, by their names. */
    public Map<String, String> secrets(Backup cluster) throws IOException, InterruptedException {
        return ClusterArchive.parse(restic.readText(cluster.snapshot())).secrets();
    }

    /** Returns the text of the file that a backup of the cluster includes; empty for none. */
    public String includedFile(Backup cluster) throws IOException, InterruptedException {
        return ClusterArchive.parse(restic.readText(cluster.snapshot())).includedFile();
    }

    /**
     * Extracts the directory that a backup of the cluster includes, and returns whether it has one.
     *
     * @param target a directory that no other account can enter
     */
    public boolean extractIncluded(Backup cluster, Path target)
            throws IOException, InterruptedException {
        return ClusterArchive.extractIncluded(restic, cluster, target);
    }

    /**
     * Makes a repository that has only what is needed to restore some points.
     *
     * @param copy opens that repository, which has this one's password
     * @param directory its location, which only root controls
     */
    public void copy(
            Collection<RestorePoint> points, Restic copy, Path directory, Consumer<String> progress)
            throws IOException, InterruptedException {
        copy.create();
        for (RestorePoint point : points) {
            Backup backup = point.backup();
            List<Snapshot> needed = new ArrayList<>();
            for (Backup part : point.backups()) {
                if (!isStored(part, snapshots)) {
                    throw new IOException(
                            "the repository lacks a snapshot of backup " + part.snapshot());
                }
                snapshots.stream().filter(each -> each.isPartOf(part)).forEach(needed::add);
            }
            needed.addAll(point.log().snapshots());
            progress.accept(
                    "%s: backup %s, %s in %d snapshot(s)"
                            .formatted(
                                    point.job().name(),
                                    backup.snapshot(),
                                    Amounts.size(backup.sizeBytes()),
                                    needed.size()));
            restic.copy(needed, directory);
        }
        List<Snapshot> copies = copy.snapshots();
        for (RestorePoint point : points) {
            Job job = point.job().withOnly(point.backups(), id -> copyOf(id, copies));
            copy.storeText(CatalogCodec.describe(job), Snapshot.descriptionTags(job));
        }
    }

    /** A copy has the time and the tags of its original. */
    private String copyOf(String id, List<Snapshot> copies) {
        Snapshot original =
                snapshots.stream()
                        .filter(each -> each.id().startsWith(id))
                        .findFirst()
                        .orElseThrow();
        return copies.stream()
                .filter(each ->
                        each.timeMs() == original.timeMs() && each.tags().equals(original.tags()))
                .findFirst()
                .orElseThrow()
                .id()
                .substring(0, id.length());
    }
}
