package io.aplomb.storage.backup.cli;

import io.aplomb.api.admin.Counters;
import io.aplomb.host.backup.DatabaseCatalog;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.host.rpc.Json;
import io.aplomb.host.time.Poll;
import io.aplomb.storage.backup.Gap;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.Moment;
import io.aplomb.storage.backup.Run;
import io.aplomb.storage.backup.Source;
import io.aplomb.storage.backup.node.Request;
import io.aplomb.storage.backup.node.RestoreAdminClient;
import io.aplomb.storage.backup.node.RestoreClient;
import io.aplomb.storage.backup.node.SecretHistory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The {@link RestoreAdmin} inside the daemon. Not thread-safe.
 *
 * @param call receives the progress; its arguments are not read
 */
record LocalRestoreAdmin(BackupCall call) implements RestoreAdminClient.Local {
    /**
     * MariaDB and MySQL restore whole seconds, and each engine writes a heartbeat once a second.
     */
    private static final long SECOND_MS = 1_000;

    /** The longest wait for a heartbeat after a time, and for its copy in the archive. */
    private static final Duration ARCHIVE_LIMIT = Duration.ofSeconds(30);

    private RestoreClient peers() {
        return new RestoreClient(call.local().peers().transport());
    }

    private String self() {
        return call.local().node().self();
    }

    private String reader(String job) throws CommandFailure {
        return call.reader(call.job(job).settings().source());
    }

    /** Files that have changed since their last backup may have existed at the wanted time. */
    @Override
    public Moment find(Moment wanted) throws CommandFailure, IOException, InterruptedException {
        Job job = call.job(wanted.job());
        call.archiveUpTo(job, wanted);
        Moment found = lookUp(wanted);
        if (job.settings().hasFiles() && found.timeMs() < wanted.timeMs()) {
            Moment _ = backUp(job);
            return lookUp(wanted);
        }
        return found;
    }

    private Moment lookUp(Moment wanted) throws CommandFailure, IOException {
        return Json.read(call.await(self(), peers().find(self(), wanted)), Moment.class);
    }

    @Override
    public Gap gap(Moment files) throws CommandFailure {
        return files.backup().isEmpty()
                ? Gap.around(call.job(files.job()), files.timeMs())
                : Gap.NONE;
    }

    @Override
    public Moment save(String name) throws CommandFailure, IOException, InterruptedException {
        Job job = call.job(name);
        if (job.settings().archivesLog()) {
            Moment next = Moment.at(name, (System.currentTimeMillis() / SECOND_MS + 1) * SECOND_MS);
            Poll poll = new Poll(ARCHIVE_LIMIT, SECOND_MS);
            while (call.job(name).archive().untilMs() <= next.timeMs() + SECOND_MS
                    && poll.pause()) {
                call.perform(reader(name), Request.of(Run.Kind.ARCHIVE, name));
                call.local().store().catchUp();
            }
            if (lookUp(next).equals(next)) {
                return next;
            }
        }
        return backUp(job);
    }

    private Moment backUp(Job job) throws CommandFailure, IOException, InterruptedException {
        long nowMs = System.currentTimeMillis();
        call.perform(call.copier(job), Request.backup(job.name(), Long.MAX_VALUE));
        call.local().store().catchUp();
        return new Moment(
                job.name(), call.job(job.name()).lastVerified().orElseThrow().snapshot(), nowMs);
    }

    @Override
    public Copy open(Moment moment, Map<String, String> passwords, long pid)
            throws CommandFailure, IOException {
        Job job = call.job(moment.job());
        List<String> members = members(job);
        if (!members.contains(self())) {
            throw CommandFailure.because(
                    "%s has no server of %s".formatted(self(), job.settings().source().label()),
                    "  run the command on one of: " + String.join(", ", members));
        }
        return Json.read(
                call.await(self(), peers().open(self(), moment, passwords, pid)), Copy.class);
    }

    private List<String> members(Job job) {
        return job.settings().source() instanceof Source.Database(String set)
                ? call.local()
                        .databases()
                        .find(set)
                        .map(DatabaseCatalog.Description::nodes)
                        .orElse(List.of())
                : List.of();
    }

    @Override
    public void close(Copy copy) throws IOException {
        peers().close(self(), copy.id());
    }

    @Override
    public Counters counters(String job, List<String> databases)
            throws CommandFailure, IOException {
        String node = reader(job);
        return Json.read(call.await(node, peers().counters(node, job, databases)), Counters.class);
    }

    @Override
    public Counters countersAt(Moment moment, List<String> databases)
            throws CommandFailure, IOException {
        String node =
                members(call.job(moment.job())).stream()
                        .filter(call.local().workers()::contains)
                        .findFirst()
                        .orElse(self());
        return Json.read(
                call.await(node, peers().countersAt(node, moment, databases)), Counters.class);
    }

    @Override
    public void advance(String job, Counters issued) throws CommandFailure, IOException {
        String node = reader(job);
        call.progress(call.await(node, peers().advance(node, job, issued)));
    }

    @Override
    public Staged stageServer(Moment moment)
            throws CommandFailure, IOException, InterruptedException {
        return new ServerRestore(call, call.job(moment.job())).stage(moment, List.of());
    }

    @Override
    public void replaceServer(Staged staged)
            throws CommandFailure, IOException, InterruptedException {
        new ServerRestore(call, call.job(staged.job())).install(staged, List.of());
        call.progress(staged.description());
    }

    @Override
    public void replaceFiles(Moment moment, String directory) throws CommandFailure, IOException {
        String node = reader(moment.job());
        call.progress(
                call.restored(
                        call.job(moment.job()),
                        node,
                        peers().replaceFiles(node, moment, Path.of(directory))));
    }

    @Override
    public void clearKeys(String job) throws CommandFailure, IOException {
        String node = reader(job);
        call.await(node, peers().clearKeys(node, job));
    }

    @Override
    public void replaceKeys(Moment moment) throws CommandFailure, IOException {
        String node = reader(moment.job());
        call.await(node, peers().replaceKeys(node, moment));
    }

    @Override
    public List<String> changedSecrets(Moment moment, List<String> names)
            throws CommandFailure, IOException, InterruptedException {
        return List.copyOf(history(moment).differences(moment, names).keySet());
    }

    @Override
    public void replaceSecrets(Moment moment, List<String> names, List<String> kept)
            throws CommandFailure, IOException, InterruptedException {
        for (Map.Entry<String, String> secret :
                history(moment).differences(moment, names).entrySet()) {
            if (!kept.contains(secret.getKey())) {
                call.local().storeSecret(secret.getKey(), secret.getValue());
            }
        }
    }

    private SecretHistory history(Moment moment) throws CommandFailure {
        return new SecretHistory(call.local(), call.job(moment.job()));
    }
}
