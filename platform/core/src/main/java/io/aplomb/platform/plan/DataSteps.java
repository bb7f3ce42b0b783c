package io.aplomb.platform.plan;

import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.databases.model.Engine;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.compile.Operation;
import io.aplomb.platform.compile.Operations;
import io.aplomb.platform.model.Account;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.model.SharedFiles;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of a plan for the database and the shared files. It deletes no data. Not thread-safe.
 */
record DataSteps(Draft draft) {
    private Platform platform() {
        return draft.desired.platform();
    }

    /** Adds the steps that the applications depend on. */
    void create() {
        Operations operations = new Operations(platform());
        operations
                .database()
                .ifPresent(setup -> database(setup, platform().database().orElseThrow()));
        if (Health.isActive(draft.observed.snapshot())) {
            operations
                    .databaseOptions(
                            !draft.observed.entry(Operations.DATABASE + "-options").isEmpty())
                    .ifPresent(this::performInSet);
            operations.otherDatabases().forEach(this::performInSet);
        }
        draft.observed
                .database()
                .flatMap(_ -> platform().database())
                .ifPresent(this::confirmOtherDatabases);
        operations.volume().ifPresent(this::volume);
        platform().files().ifPresent(this::directories);
        platform().backups().flatMap(_ -> platform().files()).ifPresent(this::firstFile);
    }

    /**
     * A second application changes the default of the first, which must not lose its data unawares.
     */
    private void confirmOtherDatabases(Database set) {
        List<Instance> known = Instance.all(draft.observed.cib());
        for (Application application : platform().applications()) {
            Optional<String> wanted = application.database();
            known.stream()
                    .filter(each -> each.application().equals(application.name()))
                    .map(each -> each.database().orElse(set.name()))
                    .filter(used -> wanted.isPresent() && !wanted.get().equals(used))
                    .findFirst()
                    .ifPresent(
                            used ->
                                    draft.confirmations.add(
                                            new Plan.Confirmation(
                                                    "database:" + application.name(),
                                                    "%1$s gets the database %2$s, and its data stays in %3$s (to keep that one, give it 'database: %3$s')"
                                                            .formatted(
                                                                    application.name(),
                                                                    wanted.orElseThrow(),
                                                                    used))));
        }
    }

    /** The standby site gets the directories with its copy of the files, which is read-only. */
    private void directories(SharedFiles files) {
        String key = "files-owner";
        String before = draft.observed.entry(key);
        String root = Account.ROOT.name();
        boolean active = Health.isActive(draft.observed.snapshot());
        if (!active && !before.isEmpty()) {
            return;
        }
        if (!before.isEmpty()
                && before.endsWith(" " + root) != files.owner().orElse(root).equals(root)) {
            draft.confirmations.add(
                    new Plan.Confirmation(
                            "files:owner",
                            "the applications get other directories in %s, to which you must move their files"
                                    .formatted(files.mount())));
        }
        draft.own(
                key,
                platform().applicationMachines().getFirst(),
                files.mount(),
                List.of(files.owner().orElse(root)));
        if (active && files.owner().isEmpty()) {
            for (Application each : platform().applications()) {
                draft.own(
                        key + ":" + each.name(),
                        each.on().getFirst(),
                        files.directory(each),
                        List.of(each.account().name()));
            }
        }
    }

    /** For a new replica set, the journal has at most the entries of an earlier one. */
    private void performInSet(Operation operation) {
        if (!draft.perform(operation) && draft.observed.database().isEmpty()) {
            draft.changes.add(new Step.Perform(operation));
        }
    }

    /** The first backup would fail on a new volume, because restic stores no empty directory. */
    private void firstFile(SharedFiles files) {
        String key = "files-first";
        String path = files.mount() + "/.aplomb-platform";
        if (!draft.observed.entry(key).equals(path)) {
            draft.changes.add(
                    new Step.CreateFile(key, platform().applicationMachines().getFirst(), path));
        }
    }

    /** Returns whether it has added the step. What has been deleted by hand is created again. */
    private boolean create(Operation operation, boolean exists) {
        if (!exists) {
            return draft.changes.add(new Step.Perform(operation));
        }
        if (draft.observed.entry(operation.key()).isEmpty()) {
            draft.obstacles.add(
                    "the cluster has a %s with the platform's name for it, which apply did not create"
                            .formatted(operation.key()));
            return false;
        }
        return draft.perform(operation);
    }

    private void database(Operation setup, Database database) {
        Optional<DatabaseStatus> known = draft.observed.database();
        boolean changed = create(setup, known.isPresent());
        if (known.isPresent()) {
            changed |= members(database, known.get());
        }
        if (changed) {
            draft.changes.add(new Step.AwaitDatabase());
        }
    }

    private boolean members(Database database, DatabaseStatus known) {
        List<String> members =
                known.members().stream().map(DatabaseStatus.DatabaseMember::node).toList();
        members.stream()
                .filter(node -> !database.on().contains(node))
                .forEach(
                        node ->
                                draft.obstacles.add(
                                        "the database has a server on %s, and a replica set cannot lose a member"
                                                .formatted(node)));
        // 'db add' can be repeated, and continues where it was interrupted.
        List<String> added =
                database.on().stream()
                        .filter(
                                node ->
                                        !members.contains(node)
                                                || draft.observed
                                                        .entry(replicaKey(node))
                                                        .equals(Observed.STARTED))
                        .toList();
        if (!added.isEmpty() && database.engine() == Engine.GALERA) {
            draft.obstacles.add("a server cannot be added to a Galera cluster");
        }
        for (String node : added) {
            List<String> command = List.of("db", "add", Database.SET, node);
            draft.changes.add(
                    new Step.Perform(
                            new Operation(
                                    replicaKey(node),
                                    "added",
                                    "add a replica on " + node,
                                    List.of(command),
                                    "",
                                    false)));
        }
        return !added.isEmpty();
    }

    private static String replicaKey(String node) {
        return "replica:" + node;
    }

    private void volume(Operation create) {
        boolean _ = create(create, draft.observed.hasVolume());
        Optional<Definition> known = mounts();
        if (known.isPresent() && !mountedOn().containsAll(platform().applicationMachines())) {
            draft.changes.add(
                    new Step.Define(
                            "the machines that mount the shared files",
                            known,
                            Desired.mounts(allMounts())));
        }
    }

    private Optional<Definition> mounts() {
        return Definition.find(draft.observed.cib(), Desired.MOUNTS);
    }

    private List<String> mountedOn() {
        return mounts().stream()
                .flatMap(each -> each.elements().stream())
                .flatMap(each -> each.childOrEmpty("rule").children("expression").stream())
                .map(each -> each.attribute("value", ""))
                .toList();
    }

    private List<String> allMounts() {
        return Stream.concat(mountedOn().stream(), platform().applicationMachines().stream())
                .distinct()
                .toList();
    }

    /** Adds the steps that end what no application uses any more. */
    void remove() {
        Observed observed = draft.observed;
        if (platform().files().isPresent()
                && !platform().applicationMachines().containsAll(mountedOn())) {
            draft.changes.add(
                    new Step.Define(
                            "the machines that mount the shared files",
                            Optional.of(Desired.mounts(allMounts())),
                            Desired.mounts(platform().applicationMachines())));
        }
        if (platform().database().isEmpty() && observed.database().isPresent()) {
            List<String> nodes =
                    observed.database().get().members().stream()
                            .map(DatabaseStatus.DatabaseMember::node)
                            .toList();
            end(
                    Operations.DATABASE,
                    new Plan.Confirmation(
                            "db:" + Database.SET,
                            "the database on %s stops; its data stays on the disks"
                                    .formatted(String.join(", ", nodes))),
                    List.of("resource", "delete", Database.SET));
        }
        if (platform().files().isEmpty() && observed.hasVolume()) {
            end(
                    Operations.VOLUME,
                    new Plan.Confirmation(
                            "volume:" + SharedFiles.VOLUME,
                            "the shared files are unmounted; they stay in the volume"),
                    List.of("volume", "remove", SharedFiles.VOLUME));
        }
    }

    private void end(String key, Plan.Confirmation confirmation, List<String> command) {
        if (!draft.observed.entry(key).isEmpty()) {
            draft.confirmations.add(confirmation);
            draft.changes.add(
                    new Step.Forget(
                            "remove the %s from the cluster".formatted(key),
                            key,
                            command,
                            Optional.empty()));
        }
    }
}
