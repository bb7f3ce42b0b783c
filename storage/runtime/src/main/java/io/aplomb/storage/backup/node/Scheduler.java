package io.aplomb.storage.backup.node;

import io.aplomb.cluster.controller.ClusterState;
import io.aplomb.cluster.controller.ClusterVersion;
import io.aplomb.host.backup.DatabaseCatalog;
import io.aplomb.host.time.Loop;
import io.aplomb.storage.backup.Backup;
import io.aplomb.storage.backup.Catalog;
import io.aplomb.storage.backup.Destination;
import io.aplomb.storage.backup.Job;
import io.aplomb.storage.backup.Run;
import io.aplomb.storage.backup.Schedule;
import io.aplomb.storage.backup.Source;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The periodic work of one node: it starts the runs that are due for the sources that it reads, and
 * records lost runs and alerts. Nothing is done without quorum. For one thread.
 */
final class Scheduler {
    private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Longer than an election of the store's leader. Another node may have taken over by then. */
    private static final int MAX_TICKS_WITHOUT_QUORUM = 10;

    /** The interval at which a server's log is retained again although nothing has changed. */
    private static final int RETAIN_TICKS = 60;

    /** A daemon that has just started reads no repository, which would add load to a recovery. */
    private static final int FIRST_CHECK_TICKS = 3_600;

    private final NodeContext local;
    private final Runs runs;
    private final Tasks tasks;
    private final Predicate<String> mayWrite;

    /** The positions from which each local set keeps its log. */
    private final Map<String, Map<String, String>> retained = new HashMap<>();

    /** The share that this daemon has last begun to read, by destination. */
    private final Map<String, Integer> checkedShares = new HashMap<>();

    private final NewReplicas newReplicas = new NewReplicas();
    private int ticksWithoutQuorum;
    private long ticks;

    Scheduler(NodeContext local, Runs runs, Tasks tasks, Predicate<String> mayWrite) {
        this.mayWrite = mayWrite;
        this.local = local;
        this.runs = runs;
        this.tasks = tasks;
    }

    /** Returns the loop that follows the schedule, which is not started yet. */
    Loop loop() {
        Loop loop = new Loop("backup-schedule", this::tick, this::pauseMs).startingAfter(INTERVAL);
        local.node()
                .subscribeState(_ -> {
                    if (local.store().exists()) {
                        loop.resume();
                    }
                });
        return loop;
    }

    private long pauseMs() {
        return local.store().exists() ? INTERVAL.toMillis() : Loop.UNTIL_WOKEN;
    }

    private void tick() throws IOException, InterruptedException {
        if (!local.store().exists()) {
            return;
        }
        String self = local.node().self();
        if (!local.node().view().hasQuorum() || !local.node().state().isUp(self)) {
            if (++ticksWithoutQuorum >= MAX_TICKS_WITHOUT_QUORUM) {
                tasks.cancelAll();
            }
            return;
        }
        ticksWithoutQuorum = 0;
        boolean leads = local.node().state().leader().equals(self);
        long nowMs = System.currentTimeMillis();
        Set<Source> served =
                local.databases().sets().stream()
                        .filter(set -> !set.primary().isEmpty())
                        .<Source>map(set -> new Source.Database(set.name()))
                        .collect(Collectors.toSet());
        Catalog catalog =
                local.store()
                        .commit(known -> {
                            Catalog live =
                                    withChanges(
                                            known.endAbandoned(this::isAbandoned, nowMs), nowMs);
                            return leads ? live.withAlerts(served, nowMs) : live;
                        });
        startDueRuns(catalog, nowMs);
        startChecks(catalog, nowMs);
        retainLogs(catalog);
    }

    /**
     * Records which backups of the cluster lack a changed secret, or this machine's included file.
     */
    private Catalog withChanges(Catalog catalog, long nowMs) {
        ClusterState state = local.node().state();
        // A node of the previous release drops the fingerprints.
        if (state.clusterVersion().number() < ClusterVersion.PROBLEM_KINDS) {
            return catalog;
        }
        Catalog result = catalog;
        for (Job job : catalog.jobs()) {
            if (job.settings().source() instanceof Source.Cluster) {
                long fileMs = ClusterArchive.includedFileChangedAtMs(job);
                Predicate<Backup> isOutdated =
                        last ->
                                (fileMs > last.startedAtMs() && fileMs <= nowMs)
                                        || !last.details()
                                                .fingerprint()
                                                .equals(ClusterArchive.fingerprint(state));
                result = result.withJob(job.name(), known -> known.withChange(isOutdated, nowMs));
            }
        }
        return result;
    }

    private boolean isAbandoned(Run run) {
        ClusterState state = local.node().state();
        return !state.isUp(run.node())
                || state.sessionId(run.node()) != run.session()
                || (run.node().equals(local.node().self()) && !runs.isActive(run));
    }

    private void startDueRuns(Catalog catalog, long nowMs) {
        Optional<String> self = Optional.of(local.node().self());
        for (Job job : catalog.jobs()) {
            if (Schedule.isBackupDue(job, nowMs) && local.copier(job).equals(self)) {
                start(catalog, job.settings().destination(), Request.backup(job.name(), nowMs));
            }
            if (job.settings().archivesLog()) {
                startArchive(catalog, job, nowMs);
            }
        }
        for (Destination each : catalog.destinations()) {
            if (Schedule.isCleaningDue(catalog, each, nowMs)
                    && local.reader(new Source.Cluster()).equals(self)) {
                start(catalog, each.name(), Request.of(Run.Kind.CLEAN, each.name()));
            }
        }
    }

    private void startArchive(Catalog catalog, Job job, long nowMs) {
        boolean reads =
                local.reader(job.settings().source()).equals(Optional.of(local.node().self()));
        Set<String> attached =
                reads && job.settings().source() instanceof Source.Database(String set)
                        ? local.databases().replicasWithOwnLog(set)
                        : Set.of();
        boolean due =
                newReplicas.areAmong(job.name(), attached) || Schedule.isArchiveDue(job, nowMs);
        if (reads
                && due
                && start(
                        catalog,
                        job.settings().destination(),
                        Request.of(Run.Kind.ARCHIVE, job.name()))) {
            newReplicas.archiving(job.name(), attached);
        }
    }

    /**
     * Starts a scheduled run, unless one of its kind is in progress. A run waits for a cleaning,
     * but not for another of its kind, which may make it unnecessary.
     *
     * @return whether it has been started
     */
    private boolean start(Catalog catalog, String destination, Request request) {
        boolean duplicate =
                tasks.running().stream()
                                .map(Task::request)
                                .anyMatch(each ->
                                        each.kind() == request.kind()
                                                && each.subject().equals(request.subject()))
                        || catalog.runs().stream()
                                .anyMatch(each ->
                                        each.kind() == request.kind()
                                                && each.destination().equals(destination)
                                                && (each.job().isEmpty()
                                                        || each.job().equals(request.subject())));
        if (duplicate || !mayWrite.test(destination)) {
            return false;
        }
        tasks.start(request, task -> new RequestSteps(local, runs, task).perform(request));
        return true;
    }

    /**
     * Reads the day's share of each repository, in which old backups may have been damaged, and
     * tries a whole backup of each frequent job.
     */
    private void startChecks(Catalog catalog, long nowMs) {
        if (ticks < FIRST_CHECK_TICKS
                || !local.reader(new Source.Cluster()).equals(Optional.of(local.node().self()))) {
            return;
        }
        int share = Schedule.share(nowMs);
        for (Destination each : catalog.destinations()) {
            Optional<Job> job = Schedule.checkingJob(catalog, each);
            if (job.isPresent()
                    && checkedShares.getOrDefault(each.name(), 0) != share
                    && !each.damaged()
                    && mayWrite.test(each.name())) {
                checkedShares.put(each.name(), share);
                tasks.start(
                        Request.of(Run.Kind.VERIFY, job.get().name()),
                        task -> new Repair(local, runs, task, job.get()).checkShare(share));
                catalog.jobsOf(each.name()).forEach(this::startWholeTrial);
            }
        }
    }

    private void startWholeTrial(Job job) {
        if (job.settings().isFrequent() && !job.settings().imported()) {
            job.lastVerified()
                    .map(last -> new Request(Run.Kind.VERIFY, job.name(), last.snapshot(), 0, ""))
                    .ifPresent(request ->
                            tasks.start(
                                    request,
                                    task -> new RequestSteps(local, runs, task).perform(request)));
        }
    }

    private void retainLogs(Catalog catalog) throws InterruptedException {
        if (ticks++ % RETAIN_TICKS == 0) {
            retained.clear();
        }
        for (DatabaseCatalog.Description set : local.databases().sets()) {
            Map<String, String> positions =
                    catalog.jobs().stream()
                            .filter(job ->
                                    job.settings().archivesLog()
                                            && job.settings()
                                                    .source()
                                                    .equals(new Source.Database(set.name())))
                            .collect(
                                    Collectors.toMap(
                                            job -> job.settings().id(),
                                            job -> job.archive().position()));
            if (local.databases().isStarted(set.name())
                    && !positions.equals(retained.put(set.name(), positions))) {
                try {
                    local.databases().open(set.name(), List.of()).retainLog(positions);
                } catch (IOException unavailable) {
                    LOG.debug(
                            "{}: cannot retain the log: {}", set.name(), unavailable.getMessage());
                }
            }
        }
    }
}
