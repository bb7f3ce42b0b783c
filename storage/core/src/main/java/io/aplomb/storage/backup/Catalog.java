package io.aplomb.storage.backup;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The committed state of all backups, and its transitions. Immutable. */
public record Catalog(List<Destination> destinations, List<Job> jobs, List<Run> runs) {
    /** The state of a cluster that has no backups. */
    public static final Catalog EMPTY = new Catalog(List.of(), List.of(), List.of());

    /** Sorts and copies the lists. */
    public Catalog {
        destinations =
                destinations.stream().sorted(Comparator.comparing(Destination::name)).toList();
        jobs = jobs.stream().sorted(Comparator.comparing(Job::name)).toList();
        runs = List.copyOf(runs);
    }

    /** Returns the destination with a name. */
    public Optional<Destination> destination(String name) {
        return destinations.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /** Returns the job with a name. */
    public Optional<Job> job(String name) {
        return jobs.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    /** Returns the jobs of a destination. */
    public List<Job> jobsOf(String destination) {
        return jobs.stream()
                .filter(each -> each.settings().destination().equals(destination))
                .toList();
    }

    /** Adds a destination, unless one has that name. */
    public Catalog add(Destination added) {
        return destination(added.name()).isPresent()
                ? this
                : new Catalog(plus(destinations, added), jobs, runs);
    }

    /** Adds a job, unless one has that name or its destination has been removed. */
    public Catalog add(Job added) {
        return job(added.name()).isPresent()
                        || destination(added.settings().destination()).isEmpty()
                ? this
                : new Catalog(destinations, plus(jobs, added), runs);
    }

    /** Changes a destination, if it exists. */
    public Catalog withDestination(String name, UnaryOperator<Destination> change) {
        return new Catalog(
                destinations.stream()
                        .map(each -> each.name().equals(name) ? change.apply(each) : each)
                        .toList(),
                jobs,
                runs);
    }

    /** Changes a job, if it exists. */
    public Catalog withJob(String name, UnaryOperator<Job> change) {
        return new Catalog(
                destinations,
                jobs.stream()
                        .map(each -> each.name().equals(name) ? change.apply(each) : each)
                        .toList(),
                runs);
    }

    /** Adds to the imported jobs the backups that another reading of their repository has found. */
    public Catalog withImportedBackups(List<Job> found) {
        Catalog result = this;
        for (Job each : found) {
            result =
                    result.withJob(
                            each.name(),
                            known ->
                                    known.settings().imported()
                                                    && known.settings()
                                                            .id()
                                                            .equals(each.settings().id())
                                            ? known.withEarlier(each.backups())
                                            : known);
        }
        return result;
    }

    /** Makes the next copy of a database's log begin a new series. */
    public Catalog restartArchives(Source source) {
        return new Catalog(
                destinations,
                jobs.stream()
                        .map(each ->
                                each.settings().source().equals(source)
                                        ? each.with(Archive.NONE)
                                        : each)
                        .toList(),
                runs);
    }

    /** Removes a job and its runs. */
    public Catalog withoutJob(String name) {
        return new Catalog(
                destinations,
                minus(jobs, each -> each.name().equals(name)),
                minus(runs, each -> each.job().equals(name)));
    }

    /** Removes a destination, unless it has jobs. */
    public Catalog withoutDestination(String name) {
        return jobsOf(name).isEmpty()
                ? new Catalog(
                        minus(destinations, each -> each.name().equals(name)),
                        jobs,
                        minus(runs, each -> each.destination().equals(name)))
                : this;
    }

    /**
     * Makes some imported jobs of a destination this cluster's own, with the given options. Removes
     * its other imported jobs, and then the destination unless it has jobs.
     */
    public Catalog takenOver(String destination, List<JobSpec> wanted, long nowMs) {
        Catalog result = this;
        for (Job job : jobsOf(destination)) {
            Optional<JobSpec> spec =
                    wanted.stream().filter(each -> each.name().equals(job.name())).findFirst();
            if (job.settings().imported()) {
                result =
                        spec.isEmpty()
                                ? result.withoutJob(job.name())
                                : result.withJob(
                                        job.name(),
                                        it ->
                                                it.configured(spec.get().options(), nowMs)
                                                        .configured(Map.of(), nowMs));
            }
        }
        return result.withoutDestination(destination);
    }

    /**
     * Makes the imported jobs of a destination this cluster's own, with the sources and the options
     * of the wanted jobs of the same names. It adds the other wanted jobs, and removes the other
     * imported ones.
     */
    public Catalog continued(String destination, List<JobSettings> wanted) {
        Catalog result = this;
        for (JobSettings settings : wanted) {
            result =
                    result.add(Job.create(settings))
                            .withJob(
                                    settings.name(),
                                    job ->
                                            job.settings().imported()
                                                    ? job.continuedWith(settings)
                                                    : job);
        }
        for (Job job : result.jobsOf(destination)) {
            result = job.settings().imported() ? result.withoutJob(job.name()) : result;
        }
        return result;
    }

    /** Returns a run that must end before another can begin. */
    public Optional<Run> obstacle(Run wanted) {
        return runs.stream().filter(wanted::conflictsWith).findFirst();
    }

    /** Begins a run, unless it has an {@link #obstacle}. */
    public Catalog begin(Run run) {
        return obstacle(run).isPresent() ? this : new Catalog(destinations, jobs, plus(runs, run));
    }

    /** Ends a run, which has succeeded if the problem is empty. Does nothing if it has ended. */
    public Catalog end(Run run, long nowMs, String problem) {
        if (!runs.contains(run)) {
            return this;
        }
        Catalog ended = new Catalog(destinations, jobs, minus(runs, run::equals));
        // A run that has failed may have left a lock or a snapshot, or may have met a lock.
        if (!problem.isEmpty()
                || (run.kind() == Run.Kind.BACKUP && needsCleaningAfter(run, nowMs))) {
            ended =
                    ended.withDestination(
                            run.destination(), it -> it.withCleaning(true, it.cleaning()));
        }
        return switch (run.kind()) {
            case BACKUP ->
                    ended.withJob(run.job(), it -> it.with(it.attempts().after(nowMs, problem)));
            case ARCHIVE ->
                    ended.withJob(
                            run.job(),
                            it ->
                                    it.with(
                                            it.archive()
                                                    .with(
                                                            it.archive()
                                                                    .attempts()
                                                                    .after(nowMs, problem))));
            case CLEAN ->
                    ended.withDestination(
                            run.destination(),
                            it ->
                                    it.withCleaning(
                                            !problem.isEmpty(),
                                            it.cleaning().after(nowMs, problem)));
            case VERIFY, RESTORE -> ended;
        };
    }

    private boolean needsCleaningAfter(Run run, long nowMs) {
        return job(run.job())
                .flatMap(job ->
                        destination(run.destination())
                                .filter(it -> Schedule.needsCleaningAfter(job, it, nowMs)))
                .isPresent();
    }

    /** Ends the runs whose nodes or daemons no longer carry them out. */
    public Catalog endAbandoned(Predicate<Run> isAbandoned, long nowMs) {
        Catalog result = this;
        for (Run run : runs) {
            if (isAbandoned.test(run)) {
                result = result.end(run, nowMs, "interrupted on " + run.node());
            }
        }
        return result;
    }

    /**
     * Raises and clears the alerts that depend on the time.
     *
     * @param served the replica sets that have a primary
     */
    public Catalog withAlerts(Set<Source> served, long nowMs) {
        return new Catalog(
                destinations,
                jobs.stream()
                        .map(each ->
                                each.with(Schedule.alerts(each, expectsLog(each, served), nowMs)))
                        .toList(),
                runs);
    }

    /**
     * Returns whether the job is expected to archive the log. An imported job may be kept for its
     * old backups while a new job archives the log.
     */
    private boolean expectsLog(Job job, Set<Source> served) {
        Source source = job.settings().source();
        return served.contains(source)
                && (!job.settings().imported()
                        || jobs.stream()
                                .map(Job::settings)
                                .noneMatch(other ->
                                        other.source().equals(source) && other.archivesLog()));
    }

    /** Returns the destination that is encrypted with a secret. */
    public Optional<Destination> encryptedWith(String secret) {
        return destinations.stream()
                .filter(each -> Destination.keySecret(each.name()).equals(secret))
                .findFirst();
    }

    /**
     * Returns the names of the destinations that need a secret as their key or their credentials.
     */
    public List<String> usersOf(String secret) {
        return destinations.stream()
                .filter(each ->
                        Destination.keySecret(each.name()).equals(secret)
                                || each.access().credentialsSecret().equals(secret))
                .map(Destination::name)
                .toList();
    }

    private static <T> List<T> plus(List<T> list, T added) {
        return Stream.concat(list.stream(), Stream.of(added)).toList();
    }

    private static <T> List<T> minus(List<T> list, Predicate<T> unwanted) {
        return list.stream().filter(unwanted.negate()).toList();
    }
}
