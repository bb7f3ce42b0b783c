package io.aplomb.platform.apply;

import io.aplomb.api.admin.Counters;
import io.aplomb.api.platform.DatabaseStatus;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.platform.compile.DataOperations;
import io.aplomb.platform.compile.PlatformOperation;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.plan.Health;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.restore.RestoreGoal;
import io.aplomb.platform.restore.RestorePlan;
import io.aplomb.platform.restore.RestoreRequest;
import io.aplomb.platform.restore.RestoreState;
import io.aplomb.storage.backup.JobReport;
import io.aplomb.storage.backup.Moment;
import io.aplomb.storage.backup.node.RestoreAdmin;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One run of {@code aplomb restore}. The caller holds the {@link RunLock}. Not thread-safe.
 *
 * <pre>
 *  plan -> stop -> save each part -> load the first database    nothing has changed yet
 *    -> databases -> counters -> files -> Valkey -> secrets -> release commands -> counters
 *    -> start
 * </pre>
 *
 * The counters are advanced twice, because a release command can both use and create one.
 */
public final class RestoreRun {
    private static final String DATABASE = DataOperations.DATABASE_JOB;

    private final Cluster cluster;
    private final Options options;
    private final Consumer<String> out;
    private final Platform site;

    /** The replacement of databases by their earlier states, while their server runs. */
    public interface Databases {
        /** Replaces each database at once, and first commits to the change. */
        void replace(Moment moment, List<String> names, Commitment commitment)
                throws CommandFailure, IOException, InterruptedException;
    }

    /** The last step before the data changes. */
    public interface Commitment {
        /** Records that the data changes from now on. It can be repeated. */
        void commit() throws IOException;
    }

    /**
     * The surroundings of a run.
     *
     * @param consent tests whether a consequence is accepted; it may ask
     * @param page the maintenance page
     */
    public record Options(
            Databases databases,
            Predicate<RestorePlan.Consequence> consent,
            Supplier<byte[]> page) {}

    /** The refusal of a restore whose consequences have not been accepted. */
    public static final class UnconfirmedException extends IOException {
        private static final long serialVersionUID = 1;

        private UnconfirmedException(String message) {
            super(message);
        }
    }

    /** Prepares a run for the last file that was applied. */
    public RestoreRun(Cluster cluster, Options options, Consumer<String> out) throws IOException {
        this.cluster = cluster;
        this.options = options;
        this.out = out;
        this.site = ApplicationChange.site(cluster);
    }

    /** Returns the platform. */
    public Platform site() {
        return site;
    }

    private RestoreState state() throws IOException {
        return cluster.local().read(RunValue.RESTORE);
    }

    /** Carries out a request, or finishes it if it has been interrupted. */
    public void restore(RestoreRequest request)
            throws CommandFailure, IOException, InterruptedException {
        requireRestorable();
        Optional<RestoreGoal> interrupted =
                state().interrupted().filter(goal -> goal.request().equals(request));
        if (interrupted.isPresent()) {
            resume(interrupted.get());
        } else {
            run(confirmed(new RestorePlanner(cluster, site).plan(request)));
        }
    }

    /** Returns to the state before the last restore, except for some more parts. */
    public void undo(List<String> kept) throws CommandFailure, IOException, InterruptedException {
        RestoreState state = state();
        if (state.isUnfinished() && !Health.isActive(cluster.snapshot())) {
            new ApplicationHold(cluster, out).release(List.of());
            out.accept(
                    "The restore is cancelled at this standby site. The active site may have a part of it; repeat it there.");
            return;
        }
        requireRestorable();
        Optional<RestoreGoal> interrupted =
                state.interrupted().filter(goal -> goal.request().undo());
        if (state.phase() == RestoreState.Phase.HOLDING && !state.undoing()) {
            new ApplicationHold(cluster, out)
                    .end()
                    .forEach(problem -> out.accept("Warning: " + problem));
            out.accept("The restore is cancelled. It had changed nothing.");
        } else if (interrupted.isPresent()) {
            resume(interrupted.get().keeping(kept));
        } else {
            RestoreGoal before =
                    state.before()
                            .orElseThrow(
                                    () -> new IOException("there has been no restore to undo"));
            run(confirmed(new RestorePlanner(cluster, site).planUndo(before.keeping(kept))));
        }
    }

    private void requireRestorable() throws IOException {
        if (!Health.isActive(cluster.snapshot())) {
            throw new IOException("this is the standby site; run the command at the active one");
        } else if (site.backups().isEmpty()) {
            throw new IOException(
                    "this platform has no backups, so there is no earlier state; to make them from now on, add 'backups' to the file"
                            + (Source.isInLab() ? ", and start the lab with --keep backups" : ""));
        }
    }

    private void resume(RestoreGoal goal) throws CommandFailure, IOException, InterruptedException {
        out.accept("Continuing the interrupted restore");
        RestorePlan plan = new RestorePlanner(cluster, site).plan(goal);
        if (state().phase() == RestoreState.Phase.STARTING) {
            start(plan);
        } else {
            run(plan);
        }
    }

    private RestorePlan confirmed(RestorePlan plan) throws IOException {
        plan.lines().forEach(out);
        List<String> obstacles = new ArrayList<>(plan.obstacles());
        state().obstacle(plan.goal()).ifPresent(obstacles::add);
        if (!obstacles.isEmpty()) {
            throw new IOException("nothing was changed:\n  " + String.join("\n  ", obstacles));
        }
        List<RestorePlan.Consequence> refused =
                plan.consequences().stream().dropWhile(options.consent()).toList();
        if (!refused.isEmpty()) {
            throw new UnconfirmedException(plan.refusal(refused));
        }
        return plan;
    }

    private void run(RestorePlan plan) throws CommandFailure, IOException, InterruptedException {
        ApplicationHold hold = new ApplicationHold(cluster, out);
        try {
            hold.begin(plan.goal().request(), options.page().get());
            change(plan);
        } catch (CommandFailure | IOException failed) {
            String reason = failed instanceof CommandFailure it ? it.reason() : failed.getMessage();
            if (state().phase() == RestoreState.Phase.CHANGING) {
                throw new IOException(
                        reason
                                + "\n  the applications stay stopped; repeat the command, or run: aplomb restore --undo",
                        failed);
            }
            out.accept("The restore has failed, and has changed nothing: " + reason);
            hold.end().forEach(problem -> out.accept("Warning: " + problem));
            throw new IOException(
                    reason + "\n  nothing was changed, and the applications are no longer held",
                    failed);
        }
        cluster.local().update(RunValue.RESTORE, RestoreState::starting);
        start(plan);
    }

    private void start(RestorePlan plan) throws IOException, InterruptedException {
        List<String> problems;
        try {
            problems = new ApplicationHold(cluster, out).end();
        } catch (IOException failed) {
            throw new IOException(
                    failed.getMessage()
                            + "\n  the data is restored; to start the applications, repeat the command",
                    failed);
        }
        out.accept(plan.result());
        state().before()
                .ifPresent(before ->
                        out.accept(
                                "To return to the state of %s: aplomb restore --undo"
                                        .formatted(
                                                JobReport.time(
                                                        before.request().moment().timeMs()))));
        if (!problems.isEmpty()) {
            throw new IOException("the data is restored, but " + String.join("\n", problems));
        }
    }

    private void change(RestorePlan plan) throws CommandFailure, IOException, InterruptedException {
        RestoreGoal goal = plan.goal();
        RestoreState state = state();
        boolean resumed = state.phase() == RestoreState.Phase.CHANGING;
        RestoreState changing =
                resumed
                        ? state.changing(goal, state.before().orElseThrow(), state.lacksWrites())
                        : save(goal);
        Commitment commitment = () -> cluster.local().update(RunValue.RESTORE, _ -> changing);
        List<Counters> issued =
                goal.database().isEmpty()
                        ? List.of()
                        : replaceRows(plan, changing, resumed, commitment);
        commitment.commit();
        advance(issued);
        if (goal.files().isPresent()) {
            for (String directory : plan.scope().directories()) {
                step("Restoring the files in " + directory);
                cluster.restores().replaceFiles(goal.files().get(), directory);
            }
            // A later restore to a time just after this one would otherwise begin with the former
            // files.
            Optional<Moment> _ = save(goal.files());
        }
        for (Moment keys : goal.keys()) {
            step((keys.backup().isEmpty() ? "Emptying " : "Restoring ") + keys.job());
            if (keys.backup().isEmpty()) {
                cluster.restores().clearKeys(keys.job());
            } else {
                cluster.restores().replaceKeys(keys);
            }
        }
        if (!plan.returningSecrets().isEmpty()) {
            step("Restoring the secret(s) " + String.join(", ", plan.returningSecrets()));
            cluster.restores()
                    .replaceSecrets(
                            goal.secrets().orElseThrow(),
                            plan.scope().secrets(),
                            goal.request().keptSecrets());
        }
        for (Application application : plan.scope().applications()) {
            try {
                release(application);
            } catch (IOException failed) {
                if (!goal.request().undo()) {
                    throw failed;
                }
                // The application has run on this data, and no other command could end the hold.
                out.accept(
                        "Warning: the release command has failed, so the next apply repeats it: "
                                + failed.getMessage());
            }
        }
        advance(plan.releases().isEmpty() ? List.of() : issued);
    }

    private void step(String title) throws IOException {
        cluster.confirmLock();
        out.accept(title);
    }

    /** Saves the parts that a goal changes, and returns the state that records them. */
    private RestoreState save(RestoreGoal goal)
            throws CommandFailure, IOException, InterruptedException {
        step("Saving the present state");
        RestoreAdmin restores = cluster.restores();
        Moment held = Moment.at(DATABASE, System.currentTimeMillis());
        Optional<Moment> database = Optional.empty();
        boolean lacksWrites = false;
        if (goal.database().isPresent()) {
            lacksWrites =
                    goal.request().server()
                            && Health.database(cluster.snapshot())
                                    .filter(DatabaseStatus::hasPrimary)
                                    .isEmpty();
            database =
                    Optional.of(
                            lacksWrites
                                    ? restores.find(Moment.at(DATABASE, 0))
                                    : restores.save(DATABASE));
        }
        List<Moment> keys = new ArrayList<>();
        for (Moment each : goal.keys()) {
            keys.add(restores.save(each.job()));
        }
        RestoreGoal before =
                new RestoreGoal(
                        goal.request().inverse(database.orElse(held)),
                        database,
                        save(goal.files()),
                        save(goal.secrets()),
                        keys);
        return state().changing(goal, before, lacksWrites);
    }

    private Optional<Moment> save(Optional<Moment> part)
            throws CommandFailure, IOException, InterruptedException {
        return part.isEmpty() ? part : Optional.of(cluster.restores().save(part.get().job()));
    }

    /** Restores the databases, and returns the positions that their counters have had. */
    private List<Counters> replaceRows(
            RestorePlan plan, RestoreState changing, boolean resumed, Commitment commitment)
            throws CommandFailure, IOException, InterruptedException {
        RestoreRequest request = plan.goal().request();
        Moment moment = plan.goal().database().orElseThrow();
        RestoreAdmin restores = cluster.restores();
        List<String> names = request.server() ? List.of() : plan.scope().databases();
        List<Counters> issued = new ArrayList<>();
        if (!request.server() || (!resumed && !changing.lacksWrites())) {
            issued.add(restores.counters(DATABASE, names));
        }
        step("Restoring the database");
        if (request.server()) {
            RestoreAdmin.Staged staged = restores.stageServer(moment);
            commitment.commit();
            restores.replaceServer(staged);
        } else {
            options.databases().replace(moment, names, commitment);
        }
        Optional<Moment> before = changing.before().flatMap(RestoreGoal::database);
        if (changing.lacksWrites()) {
            issued.add(
                    new LostNumbers(restores, out)
                            .estimate(before.filter(_ -> !request.isLatest())));
        } else if (resumed) {
            step("Reading the counters of the state before the restore");
            issued.add(restores.countersAt(before.orElseThrow(), names));
        }
        // PostgreSQL logs numbers of a sequence in advance, and a recovery skips them.
        int aheadSteps =
                switch (site.database().orElseThrow().engine().protocol()) {
                    case POSTGRESQL -> 32;
                    case MYSQL, RESP -> 0;
                };
        Counters reset = restores.counters(DATABASE, names).resetIn(issued.getLast(), aheadSteps);
        if (!reset.all().isEmpty()) {
            issued.add(reset.withMargin());
        }
        return issued;
    }

    private void advance(List<Counters> issued)
            throws CommandFailure, IOException, InterruptedException {
        for (Counters counters : issued) {
            cluster.restores().advance(DATABASE, counters);
        }
    }

    /** The journal must not keep the command of a release that a rollback has replaced. */
    private void release(Application application)
            throws CommandFailure, IOException, InterruptedException {
        cluster.local()
                .record(journal ->
                        journal.without(PlatformOperation.RunRelease.key(application.name())));
        Optional<PlatformOperation.RunRelease> command =
                new ApplicationChange(cluster, application.name(), out).releaseCommand();
        if (command.isPresent()) {
            PlatformSnapshot snapshot = cluster.snapshot();
            String machine =
                    application.on().stream()
                            .filter(name -> Health.isOnline(snapshot, name))
                            .findFirst()
                            .orElse(command.get().machine());
            step("Running the release command of %s on %s".formatted(application.name(), machine));
            new OperationRunner(cluster, List.of(), line -> out.accept(Applier.INDENT + line))
                    .perform(new PlatformOperation.RunRelease(machine, command.get().task()));
        }
    }
}
