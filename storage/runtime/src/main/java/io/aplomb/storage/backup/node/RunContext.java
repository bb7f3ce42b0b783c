package io.aplomb.storage.backup.node;

import io.aplomb.host.backup.BackupEngine;
import io.aplomb.host.rpc.Json;
import io.aplomb.storage.backup.Backup;
import io.aplomb.storage.backup.Catalog;
import io.aplomb.storage.backup.CatalogCodec;
import io.aplomb.storage.backup.Destination;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.JobOption;
import io.aplomb.storage.backup.JobSettings;
import io.aplomb.storage.backup.Run;
import io.aplomb.storage.backup.Snapshot;
import io.aplomb.storage.backup.Source;
import io.aplomb.storage.restic.GuardedDirectory;
import io.aplomb.storage.restic.Restic;
import io.aplomb.storage.restic.ScratchDirectory;
import io.aplomb.storage.restic.Supplement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** A committed run, and its open repository. For the thread of the task. */
record RunContext(NodeContext local, Task task, Run run, Destination destination, Restic restic) {
    static Job job(NodeContext local, String name) throws IOException {
        return local.store()
                .catalog()
                .job(name)
                .orElseThrow(() -> new IOException("there is no job '%s'".formatted(name)));
    }

    /** Returns the latest state of the run's job. */
    Job job() throws IOException {
        return job(local, run.job());
    }

    /** Commits a change to the job, unless the cluster has ended the run. */
    void commit(UnaryOperator<Job> change) throws IOException, InterruptedException {
        Catalog after =
                local.store()
                        .commit(known ->
                                known.runs().contains(run)
                                        ? known.withJob(run.job(), change)
                                        : known);
        if (!after.runs().contains(run)) {
            throw new IOException("the cluster has ended this run");
        }
    }

    Map<String, String> tags(Snapshot.Kind kind) throws IOException {
        return Snapshot.tags(job(), destination, kind);
    }

    /** Stores the list of a job's backups, for a cluster that imports the repository. */
    void describe(Job job) throws IOException, InterruptedException {
        task.step("storing the list of backups");
        restic.storeText(
                CatalogCodec.describe(job),
                Snapshot.tags(job, destination, Snapshot.Kind.DESCRIPTION));
    }

    /** Returns the engine of a job whose source is a database. */
    static BackupEngine engine(NodeContext local, Job job)
            throws IOException, InterruptedException {
        return local.databases()
                .open(((Source.Database) job.settings().source()).set(), job.definition());
    }

    /** Creates the run's temporary directory. There is one at a time. */
    ScratchDirectory scratch() throws IOException {
        return scratch(job());
    }

    /** Like {@link #scratch()}, where the options of a job say. */
    ScratchDirectory scratch(Job job) throws IOException {
        return scratch(job, run.kind().label());
    }

    /** Like {@link #scratch(Job)}, for a purpose that has one directory at a time. */
    ScratchDirectory scratch(Job job, String purpose) throws IOException {
        JobSettings settings = job.settings();
        Path parent = Path.of(settings.text(JobOption.SCRATCH_DIRECTORY));
        if (!GuardedDirectory.isProtected(parent)) {
            throw new IOException(
                    "another user controls %s; choose a directory of root's: aplomb backup set %s scratch-directory=DIRECTORY"
                            .formatted(parent, job.name()));
        }
        String prefix =
                "aplomb-%s-%08x"
                        .formatted(
                                purpose, Objects.hash(local.state().toString(), settings.name()));
        return ScratchDirectory.create(parent, prefix);
    }

    /** Reads the supplement of a backup of files. */
    Supplement supplement(Backup backup) throws IOException, InterruptedException {
        String snapshot = backup.details().supplement();
        return snapshot.isEmpty()
                ? Supplement.NONE
                : Json.read(restic().readText(snapshot), Supplement.class);
    }
}
