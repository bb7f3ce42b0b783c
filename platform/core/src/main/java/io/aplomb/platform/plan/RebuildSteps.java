package io.aplomb.platform.plan;

import io.aplomb.api.admin.ReplicaSetSpec;
import io.aplomb.databases.model.Option;
import io.aplomb.platform.compile.DataOperations;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.PlatformOperation;
import io.aplomb.platform.model.Backups;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.SharedFiles;
import io.aplomb.storage.backup.Destination;
import io.aplomb.storage.backup.DestinationSpec;
import io.aplomb.storage.backup.JobReport;
import io.aplomb.storage.backup.JobSpec;
import io.aplomb.storage.backup.RestorePoint;
import io.aplomb.storage.backup.RestoreSpec;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The part of a plan that gives a new platform the data of a lost one. Without a {@link Rebuild},
 * it adds no step. Not thread-safe.
 *
 * <p>The data is in place before an application starts, unless the shared files are to come last.
 * Nothing is written to the repository until the applications serve.
 */
record RebuildSteps(Draft draft) {
    /** The options of the lost replica set that describe its machines, or that the file sets. */
    private static final Set<Option> NOT_INHERITED =
            Set.of(
                    Option.LISTEN,
                    Option.DATA_DIRECTORY,
                    Option.CONFIGURATION_FILE,
                    Option.ARBITRATOR,
                    Option.DISPOSABLE_TABLES);

    private Platform platform() {
        return draft.desired.platform();
    }

    /** Adds the steps up to the restore of the secrets, and returns the names of these. */
    Set<String> begin() {
        Journal journal = draft.observed.journal();
        if (draft.rebuild.isEmpty()) {
            if (Rebuild.isUnfinished(journal)) {
                draft.obstacles.add("a rebuild has not ended; repeat aplomb rebuild");
            }
            return Set.of();
        }
        Rebuild rebuild = draft.rebuild.get();
        refuseToOverwrite(rebuild, journal);
        if (!Rebuild.hasBegun(journal)) {
            draft.confirmations.add(
                    new Plan.Confirmation(
                            Rebuild.CONFIRMATION,
                            "these machines take over the entry address, the applications' jobs and the backups, so the former ones must be off"));
        }
        Set<String> secrets = new HashSet<>(rebuild.secrets());
        if (!Rebuild.hasEnded(journal)) {
            DestinationSpec destination = destination(rebuild.key());
            Map<String, String> values = new TreeMap<>();
            values.put(Destination.keySecret(destination.name()), rebuild.key().password());
            values.put(destination.access().credentialsSecret(), rebuild.key().credentials());
            values.remove("");
            values.forEach(this::store);
            secrets.addAll(values.keySet());
            draft.changes.add(new Step.Import(destination, rebuild.targetMs()));
        }
        if (rebuild.dataOnly()) {
            secrets.addAll(replaceSecrets());
        }
        restore(point(DataOperations.STATE_JOB).orElseThrow(), List.of());
        for (String machine : platform().entry().balancers()) {
            certificatePath()
                    .filter(path -> !draft.observed.has(machine, path))
                    .ifPresent(path ->
                            draft.changes.add(
                                    new Step.InstallCertificate(
                                            machine,
                                            path,
                                            rebuild.certificate(),
                                            FileSteps.DATA_PLANE)));
        }
        return Collections.unmodifiableSet(secrets);
    }

    /**
     * Gives the applications' secrets random values, which the restore then keeps, and returns
     * their names. A command could otherwise write a real one into the data. The restored databases
     * need their passwords.
     */
    private Set<String> replaceSecrets() {
        Set<String> names = new TreeSet<>(draft.desired.secrets());
        for (Database database : platform().database().stream().toList()) {
            names.remove(database.secret());
            platform().otherDatabases().forEach(other -> names.remove(database.secret(other)));
        }
        names.stream()
                .filter(name -> !draft.observed.secrets().contains(name))
                .forEach(name -> draft.changes.add(new Step.GenerateSecret(name)));
        return names;
    }

    /** Returns the path at which the balancers get their certificate from the backup. */
    Optional<String> certificatePath() {
        return draft.rebuild
                .filter(each -> !each.certificate().isEmpty())
                .flatMap(_ -> draft.desired.installedCertificate());
    }

    private void store(String secret, String value) {
        if (!draft.observed.secrets().contains(secret)) {
            draft.changes.add(
                    new Step.Change(
                            "store the secret " + secret,
                            new ClusterChange.SetSecret(secret, Optional.of(value))));
        }
    }

    private void refuseToOverwrite(Rebuild rebuild, Journal journal) {
        Observed observed = draft.observed;
        if (!Rebuild.hasBegun(journal)
                && (!journal.entries().isEmpty()
                        || observed.database().isPresent()
                        || !Health.valkeys(observed.snapshot()).isEmpty()
                        || observed.hasVolume())) {
            draft.obstacles.add(
                    "this cluster has a platform, a database or a volume, and a rebuild needs clean machines; to replace live data, use aplomb restore");
        }
        // An interrupted restore may have placed the primary's files.
        boolean restoring =
                observed.entry(PlatformOperation.Restore.key(DataOperations.DATABASE_JOB))
                        .isPresent();
        observed.databaseData().stream()
                .filter(each -> !restoring)
                .forEach(each ->
                        draft.obstacles.add(
                                "%s has data, and a rebuild replaces none; stop its server, and move it away"
                                        .formatted(each)));
        // A set that exists has its data, even if its replicas are still being cloned.
        journal.entries().values().stream()
                .filter(each -> each.done() || observed.database().isPresent())
                .map(Journal.Entry::operation)
                .filter(PlatformOperation.Restore.class::isInstance)
                .map(PlatformOperation.Restore.class::cast)
                .filter(each ->
                        each.targetMs() != rebuild.targetMs()
                                && !each.spec().job().equals(DataOperations.STATE_JOB))
                .findFirst()
                .ifPresent(each ->
                        draft.obstacles.add(
                                "these machines have data as of %s; repeat the rebuild %s, or begin again on clean ones"
                                        .formatted(
                                                JobReport.time(each.untilMs()),
                                                each.targetMs() == 0
                                                        ? "without --time"
                                                        : "with --time "
                                                                + Instant.ofEpochMilli(
                                                                        each.targetMs()))));
    }

    /** Returns the backups of the file, if they go to the repository that is being read. */
    private Optional<Backups> continued(Rebuild.Key key) {
        return platform().backups().filter(each -> each.location().equals(key.location()));
    }

    private DestinationSpec destination(Rebuild.Key key) {
        String name = DataOperations.destination(key.location());
        String credentials =
                key.credentials().isEmpty()
                        ? ""
                        : continued(key)
                                .flatMap(Backups::credentials)
                                .orElse(Destination.credentialsSecret(name));
        return new DestinationSpec(
                name, new Destination.Access(key.location(), credentials, key.knownHosts()));
    }

    /** Adds the step that sets up the replica set on the restored data, unless it is done. */
    void database(ReplicaSetSpec wanted) {
        point(wanted.name())
                .ifPresent(point -> {
                    Map<String, String> former =
                            ReplicaSetSpec.of(wanted.name(), point.job().definition()).options();
                    Map<String, String> options = new LinkedHashMap<>(wanted.options());
                    for (Option each : Option.values()) {
                        if (!each.isPolicy()
                                && !NOT_INHERITED.contains(each)
                                && former.containsKey(each.label())) {
                            options.putIfAbsent(each.label(), former.get(each.label()));
                        }
                    }
                    restore(
                            point,
                            new ReplicaSetSpec(
                                            wanted.name(),
                                            wanted.engine(),
                                            wanted.nodes(),
                                            wanted.primary(),
                                            options)
                                    .definition());
                });
    }

    /**
     * Notes that a Valkey begins empty. Its snapshot is older than the rows, so the tasks in it may
     * have run, and its sessions may have been ended.
     */
    void valkey(String set) {
        point(set)
                .ifPresent(point ->
                        draft.notes.add(
                                "%1$s begins empty, so that no task runs twice; to get its keys of %2$s: aplomb backup restore %1$s %3$s --confirm db:%1$s"
                                        .formatted(
                                                set,
                                                JobReport.time(point.untilMs()),
                                                point.backup().snapshot())));
    }

    /** Adds the restore of the shared files before the applications start, unless it is done. */
    void files() {
        if (!filesComeLast()) {
            restoreFiles();
        }
    }

    /** Adds that restore once the applications serve, if the administrator has accepted that. */
    void lateFiles() {
        if (filesComeLast() && platform().files().filter(SharedFiles::isVolume).isPresent()) {
            restoreFiles();
        }
    }

    /** A linked site would copy the incomplete directory to the other site. */
    private boolean filesComeLast() {
        return draft.rebuild.filter(Rebuild::filesLast).isPresent() && !draft.observed.isLinked();
    }

    /** An interrupted rebuild may have run the applications or their release commands. */
    private void restoreFiles() {
        boolean inUse =
                filesComeLast()
                        || !Instance.all(draft.observed.cib()).isEmpty()
                        || draft.observed.journal().entries().values().stream()
                                .anyMatch(entry ->
                                        entry.operation() instanceof PlatformOperation.RunRelease);
        point(DataOperations.FILES_JOB)
                .ifPresent(point -> {
                    RestoreSpec spec = point.spec(List.of());
                    restore(point, inUse ? spec.keepingNewer() : spec);
                });
    }

    private Optional<RestorePoint> point(String job) {
        return draft.rebuild.map(each -> each.points().get(job));
    }

    private void restore(RestorePoint point, List<String> definition) {
        restore(point, point.spec(definition));
    }

    private void restore(RestorePoint point, RestoreSpec spec) {
        draft.perform(
                new PlatformOperation.Restore(
                        spec, draft.rebuild.orElseThrow().targetMs(), point.untilMs()));
    }

    /**
     * Adds the steps that continue the backups, and returns those of their operations that remain
     * to be planned.
     */
    List<PlatformOperation> end(List<PlatformOperation> backups) {
        if (draft.rebuild.isEmpty()) {
            return backups;
        }
        Rebuild.Key key = draft.rebuild.get().key();
        List<PlatformOperation> existing =
                backups.stream()
                        .filter(each ->
                                continued(key).isPresent()
                                        && !(each instanceof PlatformOperation.ScheduleJob))
                        .toList();
        List<JobSpec> jobs =
                existing.stream()
                        .flatMap(each ->
                                each instanceof PlatformOperation.CreateJob job
                                        ? Stream.of(job.scheduled())
                                        : Stream.empty())
                        .toList();
        draft.perform(new PlatformOperation.EndRebuild(destination(key).name(), jobs));
        List<PlatformOperation> adopted =
                existing.stream()
                        .filter(each -> draft.observed.entry(each.key()).isEmpty())
                        .toList();
        adopted.forEach(each -> draft.changes.add(new Step.Adopt(each)));
        return backups.stream().filter(each -> !adopted.contains(each)).toList();
    }

    /** Keeps a rebuild that is repeated much later from returning to the releases of its backup. */
    void refuseOnceComplete(List<PlatformOperation> last) {
        Journal journal = draft.observed.journal();
        if (draft.rebuild.isPresent()
                && Rebuild.hasEnded(journal)
                && last.stream()
                        .allMatch(each ->
                                journal.find(each.key()).filter(Journal.Entry::done).isPresent())
                && !draft.changes.isEmpty()) {
            draft.obstacles.add(
                    "this platform has been rebuilt already; change it with aplomb apply");
        }
    }
}
