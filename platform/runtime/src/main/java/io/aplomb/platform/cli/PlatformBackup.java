package io.aplomb.platform.cli;

import io.aplomb.api.admin.ReplicaSetSpec;
import io.aplomb.api.notify.NotificationFormatter;
import io.aplomb.base.command.Arguments;
import io.aplomb.databases.model.Engine;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.rpc.Json;
import io.aplomb.host.text.TextDifference;
import io.aplomb.platform.apply.Source;
import io.aplomb.platform.compile.DataOperations;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.Valkey;
import io.aplomb.platform.plan.Rebuild;
import io.aplomb.storage.backup.Backup;
import io.aplomb.storage.backup.JobReport;
import io.aplomb.storage.backup.Location;
import io.aplomb.storage.backup.RestorePoint;
import io.aplomb.storage.backup.Snapshot;
import io.aplomb.storage.backup.node.RepositoryContents;
import io.aplomb.storage.restic.Repository;
import io.aplomb.storage.restic.Restic;
import io.aplomb.storage.restic.ScratchDirectory;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The backups of a platform, as the options of {@code aplomb rebuild} select them. It reads the
 * repository without a cluster, and never writes to it. Not thread-safe.
 */
public final class PlatformBackup implements AutoCloseable {
    private static final Path TEMPORARY = Path.of("/var/tmp");

    private final ScratchDirectory work;
    private final Repository repository;
    private final OptionalLong targetMs;
    private final RepositoryContents contents;
    private final Source source;

    private PlatformBackup(ScratchDirectory work, Repository repository, OptionalLong targetMs)
            throws IOException, InterruptedException {
        this.work = work;
        this.repository = repository;
        this.targetMs = targetMs;
        this.contents = RepositoryContents.read(open(repository), repository.name(), targetMs);
        Path bundle = work.path().resolve("bundle");
        Backup state = point(DataOperations.STATE_JOB).backup();
        if (!contents.extractIncluded(state, bundle)) {
            throw new IOException(
                    "the backup %s has no platform file; restore it with aplomb backup import-key"
                            .formatted(state.snapshot()));
        }
        this.source = Source.readUnpacked(bundle.toRealPath());
    }

    /**
     * Opens the repository, and extracts the platform file with its local files.
     *
     * @param purpose a name that no other process of this machine uses meanwhile
     */
    public static PlatformBackup open(Arguments command, String purpose, PrintStream out)
            throws IOException, InterruptedException {
        Repository repository = key(command);
        String time = command.value(PlatformSpec.TIME, "");
        OptionalLong targetMs = JobReport.parseTime(time);
        if (!time.isEmpty() && targetMs.isEmpty()) {
            throw new IOException(JobReport.TIME_FORM);
        }
        out.println("Reading the backups in " + repository.location());
        ScratchDirectory work = ScratchDirectory.create(TEMPORARY, "aplomb-" + purpose);
        try {
            PlatformBackup backup = new PlatformBackup(work, repository, targetMs);
            backup.contents.superseded().stream()
                    .mapToLong(Snapshot::timeMs)
                    .max()
                    .ifPresent(lastMs ->
                            out.printf(
                                    "Warning: two clusters have made these backups at the same time, until %s. Only those of the one that has taken over, or has run for longer, are used.%n",
                                    JobReport.time(lastMs)));
            return backup;
        } catch (IOException | InterruptedException | RuntimeException failed) {
            work.close();
            throw failed;
        }
    }

    private static Repository key(Arguments command) throws IOException {
        String file = PlatformSpec.key(command);
        if (!Files.exists(Path.of(file))) {
            throw new IOException(
                    "there is no file %s; --key takes the output of aplomb backup export-key"
                            .formatted(file));
        }
        Repository key = Repository.parse(file, Files.readString(Path.of(file)));
        String location = command.value(PlatformSpec.FROM, key.location());
        Location parsed =
                Location.parse(location).orElseThrow(() -> new IOException(Location.FORM));
        return parsed instanceof Location.Mounted
                ? new Repository(key.name(), location, key.password(), "", "")
                : key.at(location);
    }

    /** Its temporary files are removed with the work directory. */
    private Restic open(Repository which) throws IOException, InterruptedException {
        return Restic.open(which, work.path(), work.path().resolve("cache"));
    }

    private RestorePoint point(String job) throws IOException {
        String when =
                targetMs.isPresent()
                        ? " that had ended by " + JobReport.time(targetMs.getAsLong())
                        : "";
        return contents.point(job, targetMs)
                .orElseThrow(() ->
                        new IOException(
                                "the repository has no verified backup of the job '%s'%s"
                                        .formatted(job, when)));
    }

    /**
     * Returns the state to restore of each part that a platform has, by job.
     *
     * @param dataOnly whether it is for a staging platform, which must not get queued tasks
     */
    private Map<String, RestorePoint> points(Platform site, boolean dataOnly) throws IOException {
        Map<String, RestorePoint> points = new TreeMap<>();
        points.put(DataOperations.STATE_JOB, point(DataOperations.STATE_JOB));
        if (site.database().isPresent()) {
            RestorePoint database = point(DataOperations.DATABASE_JOB);
            String engine = ReplicaSetSpec.of(Database.SET, database.job().definition()).engine();
            Engine wanted = site.database().get().engine();
            // One machine cannot run Galera, whose backups are those of a MariaDB server.
            boolean isCopy =
                    dataOnly && Engine.of(engine).map(Engine::ofCopy).equals(Optional.of(wanted));
            if (!engine.equals(wanted.label()) && !isCopy) {
                throw new IOException(
                        "the backup has a database of the engine %s; write that in the file"
                                .formatted(engine));
            }
            points.put(DataOperations.DATABASE_JOB, database);
        }
        for (Valkey valkey : dataOnly ? List.<Valkey>of() : site.valkeys()) {
            points.put(valkey.set(), point(valkey.set()));
        }
        if (site.files().isPresent()) {
            points.put(DataOperations.FILES_JOB, point(DataOperations.FILES_JOB));
        }
        return points;
    }

    /** Returns the backups from which a platform would be rebuilt, without those of its log. */
    public List<String> snapshots(Platform site) throws IOException {
        return points(site, false).values().stream()
                .map(point -> point.backup().snapshot())
                .toList();
    }

    /** Returns the size of the data in those backups. */
    public long sizeBytes(Platform site) throws IOException {
        return points(site, false).values().stream()
                .mapToLong(point -> point.backup().sizeBytes())
                .sum();
    }

    /** Returns the time up to which a platform's database would be restored, or else its files. */
    public long dataAsOfMs(Platform site) throws IOException {
        String otherwise =
                site.files().isPresent() ? DataOperations.FILES_JOB : DataOperations.STATE_JOB;
        return point(site.database().isPresent() ? DataOperations.DATABASE_JOB : otherwise)
                .untilMs();
    }

    /**
     * Returns what a plan needs to rebuild a platform, or {@linkplain Rebuild#dataOnly only its
     * data}.
     */
    Rebuild rebuild(Platform site, boolean dataOnly) throws IOException, InterruptedException {
        Backup state = point(DataOperations.STATE_JOB).backup();
        Rebuild whole =
                new Rebuild(
                        new Rebuild.Key(
                                repository.location(),
                                repository.password(),
                                repository.credentials(),
                                repository.knownHosts()),
                        targetMs.orElse(0),
                        points(site, dataOnly),
                        secrets().keySet(),
                        contents.includedFile(state));
        return dataOnly ? whole.ofDataOnly() : whole;
    }

    /** Returns the values of the platform's secrets, by their names. */
    Map<String, String> secrets() throws IOException, InterruptedException {
        return contents.secrets(point(DataOperations.STATE_JOB).backup());
    }

    /** Returns the platform file of the backup. */
    public Source source() {
        return source;
    }

    /**
     * Returns the platform to build: that of a file if it exists, and otherwise that of the backup.
     * The releases are those of the backup in both cases.
     */
    public Source source(String file) throws IOException {
        return Files.exists(Path.of(file))
                ? source.withFile(file).keeping(source.contents().main(), Set.of())
                : source;
    }

    /** Returns the platform of another file, with the releases of the backup. */
    Source source(Source other) throws IOException {
        Map<String, Path> paths = new HashMap<>(other.paths());
        paths.replaceAll((name, own) ->
                other.parsed().bases().contains(name)
                        ? own
                        : source.paths().getOrDefault(name, own));
        return new Source(
                        other.file(),
                        other.author(),
                        other.parsed(),
                        paths,
                        other.lists(),
                        other.facts(),
                        other.isChecked())
                .keeping(source.contents().main(), Set.of());
    }

    /** Returns the differences between the platform file in the backup and another. */
    String difference(String file) throws IOException {
        return TextDifference.of(
                source.parsed().text(),
                source.withFile(file).keeping(source.contents().main(), Set.of()).parsed().text(),
                "backup",
                file);
    }

    /**
     * Writes the platform file, and beside it those of its local files that are missing there. The
     * platform file comes last, so an interrupted call is repeated. Only root can read what it
     * writes.
     *
     * @return the local files that are left out, because their names lead out of that directory
     */
    List<String> writeTo(Path file) throws IOException, InterruptedException {
        Path directory = Objects.requireNonNull(file.toAbsolutePath().getParent());
        if (!Files.isDirectory(directory) || !SystemAccount.hasRootOnlyEntries(directory)) {
            throw new IOException(
                    "cannot write %s; use a directory that only root can change"
                            .formatted(file.toAbsolutePath()));
        }
        List<String> outside = new ArrayList<>();
        for (Map.Entry<String, Path> each : new TreeMap<>(source.paths()).entrySet()) {
            Path target = directory.resolve(each.getKey()).normalize();
            if (target.equals(directory.normalize())) {
                for (Path entry : SystemAccount.current().list(each.getValue())) {
                    copy(entry, directory.resolve(entry.getFileName()));
                }
            } else if (target.startsWith(directory.normalize())) {
                copy(each.getValue(), target);
            } else {
                outside.add(each.getKey());
            }
        }
        copy(source.file(), file.toAbsolutePath());
        return outside;
    }

    private static void copy(Path from, Path to) throws IOException, InterruptedException {
        if (!Files.exists(to, LinkOption.NOFOLLOW_LINKS)) {
            Path parent = Objects.requireNonNull(to.getParent());
            if (!SystemAccount.hasRootOnlyEntries(parent)) {
                throw new IOException("another account can change " + parent);
            }
            try (ScratchDirectory partial =
                    ScratchDirectory.create(Files.createDirectories(parent), ".aplomb-partial")) {
                Path copy = partial.path().resolve("copy");
                SystemPrograms.run("cp", "-a", "-T", "--", from.toString(), copy.toString());
                // A backup has no modes, and any file may hold a password. The operand is the
                // directory, because chmod would follow an operand that is a link.
                SystemPrograms.run("chmod", "-R", "go=", "--", partial.path().toString());
                Files.move(copy, to);
            }
        }
    }

    /**
     * Copies what the rebuild of a platform needs to a new repository, and writes a key for that.
     *
     * @param directory a private directory, for the repository
     */
    public void copyTo(
            Platform site, boolean dataOnly, Path directory, Path key, Consumer<String> progress)
            throws IOException, InterruptedException {
        Repository copy =
                new Repository(
                        repository.name(), directory.toString(), repository.password(), "", "");
        contents.copy(points(site, dataOnly).values(), open(copy), directory, progress);
        AtomicFile.writeSecret(key, Json.write(copy).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a duration as the reports of a rebuild print it. */
    public static String duration(long durationMs) {
        return new NotificationFormatter(false, ZoneOffset.UTC).duration(durationMs);
    }

    /** Removes the temporary files. */
    @Override
    public void close() {
        work.close();
    }
}
