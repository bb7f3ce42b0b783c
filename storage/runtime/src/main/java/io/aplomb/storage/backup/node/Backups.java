package io.aplomb.storage.backup.node;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.backup.BackupEngine;
import io.aplomb.host.backup.DatabaseCatalog;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.rpc.CallFailedException;
import io.aplomb.host.rpc.Operations;
import io.aplomb.host.time.Loop;
import io.aplomb.storage.backup.Destination;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.RepositoryLock;
import io.aplomb.storage.backup.Run;
import io.aplomb.storage.backup.Source;
import io.aplomb.storage.restic.Repository;
import io.aplomb.storage.restic.Restic;
import io.aplomb.storage.restic.ResticVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The backups of this machine: its part of the schedule, and the requests of commands. Thread-safe.
 */
public final class Backups implements AutoCloseable {

    /** The time for which a request waits for the end of a task before it returns the progress. */
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);

    private final Runs runs = new Runs();
    private final Tasks tasks = new Tasks();
    private final RestoreTasks restores = new RestoreTasks(this, runs, tasks);
    private volatile @Nullable NodeContext local;
    private volatile @Nullable Loop scheduler;

    /**
     * Follows a node that has just started, in place of any earlier one.
     *
     * @param mayWrite tests whether the schedule may use a destination now
     */
    public synchronized void attach(NodeContext started, Predicate<String> mayWrite) {
        close();
        local = started;
        scheduler = new Scheduler(started, runs, tasks, mayWrite).loop();
    }

    /** Starts the schedule. Call it once the attached node has caught up. Does not block. */
    public void startSchedule() {
        Optional.ofNullable(scheduler).ifPresent(Loop::start);
    }

    /** Returns the node that was last attached. */
    public NodeContext local() throws IOException {
        NodeContext known = local;
        if (known == null) {
            throw CallFailedException.unavailable("the cluster is not running on this node");
        }
        return known;
    }

    /**
     * Adds the handlers of the requests that {@link BackupClient} sends. They fail until a node has
     * been attached.
     */
    public void addHandlers(Operations operations) {
        restores.addHandlers(operations);
        operations
                .on(BackupClient.START, request -> start(local(), request))
                .on(
                        BackupClient.RESTORE_PATH,
                        restore -> restorePath(local(), restore.request(), restore.path()))
                .on(
                        BackupClient.RESTORE_TABLE,
                        restore -> restoreTable(local(), restore.request(), restore.table()))
                .on(BackupClient.TASK, id -> awaitProgress(tasks().find(id)))
                .on(
                        BackupClient.TASKS,
                        _ ->
                                tasks().running().stream()
                                        .map(Task::status)
                                        .toArray(TaskStatus[]::new))
                .onVoid(BackupClient.CANCEL, id -> tasks().find(id).cancel())
                .on(BackupClient.PROBE, destination -> probe(local(), destination))
                .on(BackupClient.LOCK_OWNER, this::lockOwner)
                .on(
                        BackupClient.INSTALL_FILE,
                        file ->
                                ClusterArchive.installLocally(
                                        local().configuration(), file.name(), file.text()))
                .on(BackupClient.INCLUDED_FILE, job -> includedFile(local(), job))
                .onVoid(BackupClient.STOP_DATABASE, job -> stoppedEngine(local(), job).stop())
                .on(BackupClient.REPLACE_DATA, request -> startReplacing(local(), request));
    }

    /** Describes the running restores over a source, with their time left. Does not block. */
    public List<String> unfinishedRestores() {
        return tasks.unfinishedRestores();
    }

    private Tasks tasks() throws IOException {
        local();
        return tasks;
    }

    private RepositoryLock.Owner lockOwner(RepositoryLock lock) throws IOException {
        local();
        return Cleaning.localOwner(lock);
    }

    private static String includedFile(NodeContext here, String job)
            throws IOException, InterruptedException {
        here.store().catchUp();
        return ClusterArchive.readIncludedFile(RunContext.job(here, job));
    }

    private String start(NodeContext here, Request request) {
        return tasks.start(request, task -> new RequestSteps(here, runs, task).perform(request))
                .id();
    }

    private String restorePath(NodeContext here, Request request, Path path) {
        Runs.Body<String> body = context -> new Restoration(context).restorePath(request, path);
        Task.Body steps =
                task -> {
                    new RequestSteps(here, runs, task).backUpUntilTarget(request);
                    return runs.execute(here, task, request, body);
                };
        return tasks.start(request, steps).id();
    }

    private String restoreTable(NodeContext here, Request request, String table) {
        Runs.Body<String> body = context -> new Restoration(context).restoreTable(request, table);
        return tasks.start(request, task -> runs.execute(here, task, request, body)).id();
    }

    private static TaskStatus awaitProgress(Task task) throws InterruptedException {
        task.await(PROGRESS_INTERVAL);
        return task.status();
    }

    private String startReplacing(NodeContext here, BackupClient.ReplaceData request) {
        return tasks.start(
                        Request.of(Run.Kind.RESTORE, request.job()),
                        _ -> replaceData(stoppedEngine(here, request.job()), request.restored()))
                .id();
    }

    private String probe(NodeContext here, Destination destination) {
        Task.Body body =
                task -> {
                    task.step("opening the repository");
                    ResticVersion.require();
                    here.store().catchUp();
                    try (Restic restic = here.open(Repository.of(destination, here.secrets()))) {
                        restic.probe();
                        return "";
                    }
                };
        return tasks.start(Request.of(Run.Kind.VERIFY, ""), body).id();
    }

    private static BackupEngine stoppedEngine(NodeContext here, String name)
            throws IOException, InterruptedException {
        here.store().catchUp();
        Job job = RunContext.job(here, name);
        if (!(job.settings().source() instanceof Source.Database(String set))
                || here.databases().isStarted(set)) {
            throw CallFailedException.refused(
                    "the cluster has not stopped " + job.settings().source().label());
        }
        BackupEngine engine = RunContext.engine(here, job);
        requireUnshared(here.databases(), set, here.node().self(), engine.dataDirectory());
        return engine;
    }

    /**
     * Fails if another set on the node uses the data directory. A set that does not exist may have
     * had the data directory that another one has now.
     */
    static void requireUnshared(DatabaseCatalog databases, String set, String node, Path data)
            throws IOException, InterruptedException {
        for (DatabaseCatalog.Description other : databases.sets()) {
            if (!other.name().equals(set) && other.nodes().contains(node)) {
                Path theirs = databases.open(other.name(), other.definition()).dataDirectory();
                if (Files.exists(data) && Files.exists(theirs) && Files.isSameFile(data, theirs)) {
                    throw new IOException(
                            "%s:%s has the data of the set '%s'"
                                    .formatted(node, data, other.name()));
                }
            }
        }
    }

    /** Returns the new name of the old data, or an empty text if there was none. */
    private static String replaceData(BackupEngine engine, boolean restored)
            throws IOException, InterruptedException {
        Path data = engine.dataDirectory();
        Path staging = Restoration.staging(engine);
        if (restored && !Files.isDirectory(staging)) {
            throw new IOException("there is no directory " + staging);
        }
        SystemAccount account = Restoration.renamer(engine);
        String kept =
                Restoration.isVacant(engine, data) ? "" : ClusterArchive.replaced(data).toString();
        if (!kept.isEmpty()) {
            SystemPrograms.run(account.commandPrefix(), "mv", "-T", "--", data.toString(), kept);
        }
        if (restored) {
            SystemPrograms.run(
                    account.commandPrefix(), "mv", "-T", "--", staging.toString(), data.toString());
            account.run(() -> AtomicFile.syncDirectory(Objects.requireNonNull(data.getParent())));
        }
        return kept;
    }

    /** Ends the schedule and interrupts the tasks. */
    @Override
    public synchronized void close() {
        Optional.ofNullable(scheduler).ifPresent(Loop::stop);
        tasks.cancelAll();
    }
}
