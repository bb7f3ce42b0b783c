package io.aplomb.platform.apply;

import io.aplomb.api.admin.Outcome;
import io.aplomb.api.admin.ReplicaSetSpec;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.databases.model.OwnedDatabase;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.platform.compile.DataOperations;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.PlatformOperation;
import io.aplomb.platform.model.SharedFiles;
import io.aplomb.platform.plan.ClusterChange;
import io.aplomb.platform.plan.Health;
import io.aplomb.platform.plan.Journal;
import io.aplomb.sites.model.Item;
import io.aplomb.sites.model.ItemSpec;
import io.aplomb.storage.backup.JobSpec;
import io.aplomb.storage.backup.Moment;
import io.aplomb.storage.backup.RestoreSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The execution and the removal of {@link PlatformOperation}s. The journal names each from before
 * it begins, so that a later run repeats one that was interrupted.
 *
 * @param overwrite the data directories, as {@code NODE:DIRECTORY}, that a replica may replace
 */
record OperationRunner(Cluster cluster, List<String> overwrite, Consumer<String> progress) {
    private static final Duration RESTART_LIMIT = Duration.ofMinutes(1);

    /**
     * Carries out an operation. After a conflict the journal is as before, so that a rollback
     * leaves the other object alone.
     */
    void perform(PlatformOperation operation)
            throws CommandFailure, IOException, InterruptedException {
        Journal before = new Observer(cluster).journal();
        if (operation instanceof PlatformOperation.ConfigureSite next
                && before.find(next.key()).map(Journal.Entry::operation).orElse(null)
                        instanceof PlatformOperation.ConfigureSite last
                && !next.resets(last).isEmpty()) {
            // Once the journal has the new options, nothing names the former ones.
            cluster.local().record(journal -> journal.with(last, false));
            cluster.sites().configure(next.resets(last));
        }
        cluster.local()
                .record(journal -> journal.withoutDependents(operation).with(operation, false));
        Outcome outcome = ensure(operation);
        cluster.local()
                .record(journal -> outcome.isConflict() ? before : journal.with(operation, true));
        CommandFailure.requireNoConflict(outcome);
    }

    private Outcome ensure(PlatformOperation operation)
            throws CommandFailure, IOException, InterruptedException {
        switch (operation) {
            case PlatformOperation.CreateSet it -> {
                return it.copy()
                        ? cluster.sites().ensure(it.item(), overwrite)
                        : cluster.databases().ensure(it.spec(), overwrite);
            }
            case PlatformOperation.CreateVolume it -> {
                return cluster.volumes().ensure(it.spec());
            }
            case PlatformOperation.CreateDestination it -> {
                return cluster.backups().ensureDestination(it.spec());
            }
            case PlatformOperation.CreateJob it -> {
                return cluster.backups().ensureJob(it.scheduled());
            }
            case PlatformOperation.Share it -> {
                return share(it);
            }
            case PlatformOperation.AddReplica it ->
                    cluster.databases().addReplica(it.set(), it.node(), overwrite);
            case PlatformOperation.RemoveReplica it ->
                    cluster.databases().removeReplica(it.set(), it.node());
            case PlatformOperation.SetParameters it ->
                    cluster.databases().setParameters(it.set(), it.parameters());
            case PlatformOperation.ChangeFileServer it ->
                    cluster.volumes().changeServer(SharedFiles.VOLUME, it.change());
            case PlatformOperation.RotateKeys _ -> rotateKeys();
            case PlatformOperation.RemoveMachines it -> removeMachines(it.names());
            case PlatformOperation.CreateDatabase it ->
                    cluster.databases()
                            .createDatabase(
                                    it.set(),
                                    new OwnedDatabase(
                                            it.name(), it.owner(), it.secret(), it.extensions()));
            case PlatformOperation.ConfigureSet it ->
                    cluster.databases().configure(it.set(), it.options());
            case PlatformOperation.OwnDirectory it ->
                    cluster.machine(it.machine()).own(it.path(), it.owners(), isRestored(it));
            case PlatformOperation.CreateFile it ->
                    cluster.machine(it.machine()).createFile(it.path());
            case PlatformOperation.ScheduleJob it -> schedule(it);
            case PlatformOperation.Restore it -> {
                return restore(it.spec(), it.targetMs());
            }
            case PlatformOperation.EndRebuild it ->
                    cluster.backups().takeOver(it.destination(), it.jobs().toArray(JobSpec[]::new));
            case PlatformOperation.OrderMirror it -> {
                ClusterChange.OrderAfterFiles order =
                        new ClusterChange.OrderAfterFiles(it.mirror());
                if (!order.isIn(new Observer(cluster).cib())) {
                    cluster.change(order);
                }
            }
            case PlatformOperation.RunRelease it ->
                    new TaskRunner(cluster, progress).run(it.machine(), it.task());
            case PlatformOperation.ConfigureSite it -> cluster.sites().configure(it.options());
        }
        return Outcome.of(true);
    }

    /** The backup job of a replica set has the name of that set. */
    private Outcome restore(RestoreSpec spec, long targetMs)
            throws CommandFailure, IOException, InterruptedException {
        if (spec.job().equals(DataOperations.FILES_JOB)) {
            // A recovery site may have made the backup from a plain directory.
            cluster.backups()
                    .changeSource(
                            spec.job(),
                            new io.aplomb.storage.backup.Source.SharedVolume(SharedFiles.VOLUME)
                                    .label());
        }
        cluster.backups()
                .restore(spec.job().equals(DataOperations.STATE_JOB) ? spec.at(targetMs) : spec);
        if (spec.definition().isEmpty()) {
            return Outcome.of(true);
        }
        Outcome outcome =
                cluster.databases()
                        .ensure(ReplicaSetSpec.of(spec.job(), spec.definition()), overwrite);
        if (!outcome.isConflict()) {
            // A password may have changed between the backups of the secrets and of the data.
            cluster.databases().resetPasswords(spec.job());
            Optional<Moment> last =
                    Optional.of(Moment.at(spec.job(), 0)).filter(_ -> targetMs != 0);
            cluster.restores()
                    .advance(
                            spec.job(),
                            new LostNumbers(cluster.restores(), progress).estimate(last));
        }
        return outcome;
    }

    /**
     * Returns whether a running rebuild has restored a directory, with its former owner's number.
     */
    private boolean isRestored(PlatformOperation.OwnDirectory directory) throws IOException {
        Journal journal = new Observer(cluster).journal();
        return directory.key().startsWith(PlatformOperation.OwnDirectory.SHARED_KEY)
                && journal.find(PlatformOperation.Restore.key(DataOperations.FILES_JOB)).isPresent()
                && journal.find(PlatformOperation.EndRebuild.KEY).isEmpty();
    }

    private void schedule(PlatformOperation.ScheduleJob schedule)
            throws CommandFailure, IOException, InterruptedException {
        cluster.backups().configure(schedule.job(), schedule.options());
    }

    private void removeMachines(List<String> names) throws IOException, InterruptedException {
        cluster.local()
                .record(journal ->
                        journal.withoutMachines(names)
                                .with(new PlatformOperation.RotateKeys(), false));
        for (String name : names) {
            if (Definition.isStandby(new Observer(cluster).cib(), name)) {
                // A successor of the same name would inherit it.
                cluster.change(new ClusterChange.Standby(name, false));
            }
            new CatchUp(cluster, name).cancel();
            cluster.change(new ClusterChange.RemoveNode(name));
        }
    }

    /** A node may still be joining before a rotation, and restarting after it. */
    private void rotateKeys() throws IOException, InterruptedException {
        cluster.await(RESTART_LIMIT, this::absentMember);
        cluster.change(new ClusterChange.RotateKeys());
        cluster.await(RESTART_LIMIT, this::absentMember);
    }

    private Optional<String> absentMember() {
        try {
            PlatformSnapshot snapshot = cluster.snapshot();
            return cluster.local().state().addresses().keySet().stream()
                    .filter(each -> !Health.isOnline(snapshot, each))
                    .map(each -> each + " is not online")
                    .findFirst();
        } catch (IOException unavailable) {
            return Optional.of(String.valueOf(unavailable.getMessage()));
        }
    }

    private Outcome share(PlatformOperation.Share share)
            throws CommandFailure, IOException, InterruptedException {
        Outcome outcome =
                cluster.sites().ensure(new ItemSpec(share.item(), share.end()), List.of());
        if (share.item().kind() == Item.Kind.RESOURCE && !outcome.isConflict()) {
            cluster.change(new ClusterChange.Enable(share.item().name()));
        }
        return outcome;
    }

    /** Ends what an operation has set up, if the journal names it. */
    void forget(PlatformOperation operation)
            throws CommandFailure, IOException, InterruptedException {
        Journal before = new Observer(cluster).journal();
        if (before.find(operation.key()).isEmpty()) {
            return;
        }
        cluster.local().record(journal -> journal.with(operation, false));
        try {
            switch (operation) {
                case PlatformOperation.CreateSet it -> cluster.databases().remove(it.spec().name());
                case PlatformOperation.CreateVolume it ->
                        cluster.volumes().remove(it.spec().name());
                case PlatformOperation.CreateJob it ->
                        cluster.backups().removeJob(it.spec().name());
                case PlatformOperation.Share it -> cluster.sites().remove(it.item());
                default -> throw new IllegalArgumentException(operation + " cannot be undone");
            }
        } catch (CommandFailure refused) {
            cluster.local().record(_ -> before);
            throw refused;
        }
        cluster.local()
                .record(journal -> journal.withoutDependents(operation).without(operation.key()));
    }
}
