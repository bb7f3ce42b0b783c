package io.aplomb.storage.backup.cli;

import io.aplomb.api.admin.Outcome;
import io.aplomb.api.admin.ReplicaSetSpec;
import io.aplomb.cluster.cli.ResourceSetup;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.storage.backup.Destination;
import io.aplomb.storage.backup.DestinationSpec;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.JobOption;
import io.aplomb.storage.backup.JobSettings;
import io.aplomb.storage.backup.JobSpec;
import io.aplomb.storage.backup.Location;
import io.aplomb.storage.backup.RestoreSpec;
import io.aplomb.storage.backup.Run;
import io.aplomb.storage.backup.Source;
import io.aplomb.storage.backup.node.BackupAdmin;
import io.aplomb.storage.backup.node.Request;
import io.aplomb.storage.backup.node.SecretHistory;
import io.aplomb.storage.backup.node.TaskStatus;
import io.aplomb.storage.restic.GuardedDirectory;
import io.aplomb.storage.restic.Repository;
import io.aplomb.storage.restic.Restic;
import io.aplomb.storage.restic.ResticVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The {@link BackupAdmin} inside the daemon. Not thread-safe.
 *
 * @param call receives the progress; its arguments are not read
 */
record LocalBackupAdmin(BackupCall call) implements BackupAdmin {
    private static final int PASSWORD_BYTES = 32;

    @Override
    public Outcome ensureDestination(DestinationSpec spec)
            throws CommandFailure, IOException, InterruptedException {
        String name = spec.name();
        ResourceSetup.requireValidName(name);
        String location = spec.access().location();
        String secret = spec.access().credentialsSecret();
        Optional<Destination.Access> known =
                call.catalog().destination(name).map(Destination::access);
        if (known.isPresent()) {
            boolean same =
                    known.get().location().equals(location)
                            && known.get().credentialsSecret().equals(secret)
                            && (spec.access().knownHosts().isEmpty()
                                    || spec.access().knownHosts().equals(known.get().knownHosts()));
            return same
                    ? Outcome.of(false)
                    : Outcome.conflict("the destination '%s' exists".formatted(name));
        }
        if (DestinationCommands.location(location) instanceof Location.Mounted
                != secret.isEmpty()) {
            throw CommandFailure.because(
                    "--credentials is required for SFTP, S3 and REST, and does not apply to a directory");
        }
        ResticVersion.require();
        String knownHosts = createRepository(name, spec.access());
        if (spec.access().knownHosts().isEmpty() && !knownHosts.isEmpty()) {
            call.progress(
                    "This key of the server is trusted from now on: "
                            + knownHosts.lines().findFirst().orElseThrow());
        }
        Destination destination =
                DestinationCommands.attached(
                        name, new Destination.Access(location, secret, knownHosts));
        requireReachable(destination);
        call.commit(catalog -> catalog.add(destination));
        call.progress(
                "Without its key, no backup can be read. Keep a copy outside the cluster: aplomb backup export-key "
                        + name);
        return Outcome.of(true);
    }

    /**
     * Creates the repository, unless an interrupted run has done so, and returns the server's keys.
     */
    private String createRepository(String name, Destination.Access access)
            throws CommandFailure, IOException, InterruptedException {
        boolean hadKey =
                call.local().node().state().secrets().containsKey(Destination.keySecret(name));
        String secret = access.credentialsSecret();
        Repository repository =
                new Repository(
                        name,
                        access.location(),
                        password(name),
                        secret.isEmpty() ? "" : call.local().secrets().value(secret),
                        access.knownHosts());
        if (DestinationCommands.location(access.location())
                instanceof Location.Mounted(String path)) {
            GuardedDirectory.of(Path.of(path)).create();
        }
        try (Restic restic = call.local().open(repository)) {
            if (!hadKey || !isEmptyRepository(restic)) {
                restic.create();
            }
            return restic.knownHosts();
        }
    }

    /** Returns whether the repository opens with the key, and has no snapshots. */
    private static boolean isEmptyRepository(Restic restic) throws InterruptedException {
        try {
            return restic.snapshots().isEmpty();
        } catch (IOException absent) {
            return false;
        }
    }

    /**
     * Creates the key of a destination unless it exists. A key is never replaced, because an
     * earlier repository may depend on it.
     */
    private String password(String name) throws IOException, InterruptedException {
        String secret = Destination.keySecret(name);
        if (!call.local().node().state().secrets().containsKey(secret)) {
            call.local().storeSecret(secret, newPassword());
        }
        return call.local().secrets().value(secret);
    }

    static String newPassword() {
        byte[] bytes = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    @Override
    public String[] destinations() throws CommandFailure, InterruptedException {
        call.tool().cluster().committedState();
        return call.catalog().destinations().stream().map(Destination::name).toArray(String[]::new);
    }

    @Override
    public boolean changeKey(String destination)
            throws CommandFailure, IOException, InterruptedException {
        call.tool().cluster().committedState();
        return new KeyChange(call, call.destination(destination)).run();
    }

    /**
     * Fails unless every node can reach the destination. Any node may have to continue a schedule,
     * and a directory on one node's disk is lost with it.
     */
    private void requireReachable(Destination destination) throws CommandFailure, IOException {
        Map<String, String> tasks = new LinkedHashMap<>();
        for (String node : call.local().workers()) {
            if (!node.equals(call.local().node().self())) {
                tasks.put(node, call.local().peers().probe(node, destination));
            }
        }
        for (Map.Entry<String, String> each : tasks.entrySet()) {
            try {
                call.await(each.getKey(), each.getValue());
            } catch (CommandFailure failed) {
                List<String> lines = new ArrayList<>(failed.lines());
                lines.add(
                        "  every node must reach the repository in "
                                + destination.access().location());
                throw new CommandFailure(failed.code(), lines);
            }
        }
    }

    @Override
    public Outcome ensureJob(JobSpec spec)
            throws CommandFailure, IOException, InterruptedException {
        String name = spec.name();
        ResourceSetup.requireValidName(name);
        requireValid(spec.options(), spec.source());
        Optional<Job> known = call.catalog().job(name);
        if (known.isPresent() && !isAsRequested(known.get().settings(), spec)) {
            return Outcome.conflict(
                    "the job '%s' exists; to change its options, leave out the source"
                            .formatted(name));
        }
        if (known.flatMap(Job::lastVerified).isPresent()) {
            return new Outcome(
                    Outcome.Kind.UNCHANGED,
                    "the job '%s' exists, and has a backup".formatted(name));
        }
        Job job = known.isPresent() ? known.get() : Job.create(settings(spec));
        String node = call.copier(job);
        call.commit(catalog -> catalog.add(job));
        try {
            return new Outcome(
                    Outcome.Kind.CREATED, call.perform(node, Request.backup(name, Long.MAX_VALUE)));
        } catch (CommandFailure failed) {
            List<String> lines = new ArrayList<>(failed.lines());
            lines.add(
                    "  the job remains; see aplomb backup status, or: aplomb backup remove "
                            + name);
            throw new CommandFailure(failed.code(), lines);
        }
    }

    private static boolean isAsRequested(JobSettings known, JobSpec spec) {
        return !known.imported()
                && Source.parse(spec.source()).equals(Optional.of(known.source()))
                && known.destination().equals(spec.destination())
                && known.options().entrySet().containsAll(spec.options().entrySet());
    }

    private static void requireValid(Map<String, String> options, String source)
            throws CommandFailure {
        List<String> labels = Stream.of(JobOption.values()).map(JobOption::label).toList();
        for (String name : options.keySet()) {
            if (!labels.contains(name)) {
                throw CommandFailure.noSuch("option", name, labels, "");
            }
        }
        for (JobOption each : List.of(JobOption.INCLUDE, JobOption.INCLUDE_FILE)) {
            if (options.containsKey(each.label()) && !source.equals(new Source.Cluster().label())) {
                throw CommandFailure.because(
                        "--%s applies only to the source cluster".formatted(each.label()));
            }
        }
        for (JobOption option : JobOption.values()) {
            Optional<String> problem =
                    Optional.ofNullable(options.get(option.label())).flatMap(option::problem);
            if (problem.isPresent()) {
                throw CommandFailure.because(problem.get());
            }
        }
    }

    private JobSettings settings(JobSpec spec) throws CommandFailure {
        Source source =
                Source.parse(spec.source())
                        .orElseThrow(() ->
                                CommandFailure.because(
                                        "a source is cluster, db:SET, volume:NAME or MACHINE[,MACHINE...]:DIRECTORY"));
        if (source instanceof Source.Directory directory) {
            for (String node : directory.nodes()) {
                if (call.local().node().state().membership().find(node).isEmpty()) {
                    throw CommandFailure.because(
                            "'%s' is not a node of the cluster".formatted(node));
                }
            }
        }
        if (spec.destination().isEmpty()) {
            throw CommandFailure.because("--to is required for a new job");
        }
        return new JobSettings(
                spec.name(),
                UUID.randomUUID().toString(),
                source,
                call.destination(spec.destination()).name(),
                spec.options(),
                System.currentTimeMillis(),
                false);
    }

    @Override
    public void configure(String job, Map<String, String> options)
            throws CommandFailure, IOException, InterruptedException {
        requireValid(options, call.job(job).settings().source().label());
        String name = call.job(job).name();
        long nowMs = System.currentTimeMillis();
        call.commit(catalog -> catalog.withJob(name, known -> known.configured(options, nowMs)));
    }

    @Override
    public void removeJob(String name) throws IOException, InterruptedException {
        Optional<Job> job = call.catalog().job(name);
        if (job.isPresent()) {
            cancelRuns(job.get());
            call.commit(catalog -> catalog.withoutJob(name));
        }
    }

    @Override
    public void backUp(String job) throws CommandFailure, IOException, InterruptedException {
        backUp(call.job(job), Long.MAX_VALUE);
    }

    private void backUp(Job job, long sinceMs) throws CommandFailure, IOException {
        call.progress(call.perform(call.copier(job), Request.backup(job.name(), sinceMs)));
    }

    @Override
    public void importDestination(DestinationSpec spec, long targetMs)
            throws CommandFailure, IOException, InterruptedException {
        OptionalLong target = targetMs == 0 ? OptionalLong.empty() : OptionalLong.of(targetMs);
        Optional<Destination> known = call.catalog().destination(spec.name());
        if (known.isEmpty()) {
            Destination destination = DestinationCommands.attached(spec.name(), spec.access());
            requireReachable(destination);
            DestinationCommands.importRepository(
                    call,
                    Repository.of(destination, call.local().secrets()),
                    spec.access().credentialsSecret(),
                    target);
        } else if (target.isPresent()) {
            DestinationCommands.importBackups(call, known.get(), target);
        }
    }

    @Override
    public void restore(RestoreSpec spec) throws CommandFailure, IOException, InterruptedException {
        Job job = call.job(spec.job());
        Request request =
                new Request(
                        Run.Kind.RESTORE,
                        job.name(),
                        spec.backup(),
                        spec.timeMs(),
                        "",
                        spec.keepsNewer());
        Source source = job.settings().source();
        switch (source) {
            case Source.Cluster _ ->
                    new SecretHistory(call.local(), job).addMissing(spec.backup(), spec.timeMs());
            case Source.Database(String set) ->
                    restoreDatabase(ReplicaSetSpec.of(set, spec.definition()), request);
            case Source.SharedVolume _, Source.Directory _ ->
                    call.progress(call.perform(call.reader(source), request));
        }
    }

    private void restoreDatabase(ReplicaSetSpec set, Request request)
            throws CommandFailure, IOException, InterruptedException {
        if (call.local().databases().find(set.name()).isPresent()) {
            return;
        }
        String job = request.subject();
        String node = set.primary();
        call.commit(
                catalog -> catalog.withJob(job, known -> known.withDefinition(set.definition())));
        call.progress(call.perform(node, request));
        call.local().peers().stopDatabase(node, job);
        String kept = call.await(node, call.local().peers().replaceData(node, job, true));
        if (!kept.isEmpty()) {
            call.progress("the former directory is kept in %s:%s".formatted(node, kept));
        }
    }

    @Override
    public void takeOver(String destination, JobSpec[] jobs)
            throws CommandFailure, IOException, InterruptedException {
        long nowMs = System.currentTimeMillis();
        call.commit(catalog -> catalog.takenOver(destination, List.of(jobs), nowMs));
        for (Job job : call.catalog().jobsOf(destination)) {
            // The schedule may be making the same backup.
            backUp(job, job.settings().sinceMs());
        }
    }

    @Override
    public void continueJobs(DestinationSpec spec, JobSpec[] jobs)
            throws CommandFailure, IOException, InterruptedException {
        importDestination(spec, 0);
        List<JobSettings> wanted = new ArrayList<>();
        for (JobSpec job : jobs) {
            wanted.add(settings(job));
        }
        call.commit(catalog -> catalog.continued(spec.name(), wanted));
    }

    @Override
    public void leaveDestination(String name) throws IOException, InterruptedException {
        for (Job job : call.catalog().jobsOf(name)) {
            removeJob(job.name());
        }
        call.commit(catalog -> catalog.withoutDestination(name));
    }

    @Override
    public void changeSource(String job, String source)
            throws CommandFailure, IOException, InterruptedException {
        Source parsed =
                Source.parse(source)
                        .orElseThrow(() ->
                                CommandFailure.because("'%s' is not a source".formatted(source)));
        call.commit(catalog ->
                catalog.withJob(
                        job,
                        known -> known.settings().imported() ? known.withSource(parsed) : known));
    }

    /** Cancels the runs of a job, and returns their number. */
    int cancelRuns(Job job) throws IOException {
        int count = 0;
        for (String node : ReportCommands.busyNodes(call, job)) {
            for (TaskStatus task : call.local().peers().tasks(node)) {
                if (task.request().kind() != Run.Kind.CLEAN
                        && task.request().subject().equals(job.name())) {
                    call.local().peers().cancel(node, task.id());
                    count++;
                }
            }
        }
        return count;
    }
}
