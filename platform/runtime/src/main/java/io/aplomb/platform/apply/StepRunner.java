package io.aplomb.platform.apply;

import io.aplomb.cluster.alert.Recipient;
import io.aplomb.cluster.controller.SecretReferences;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.platform.compile.Background;
import io.aplomb.platform.compile.Definition;
import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.model.SharedFiles;
import io.aplomb.platform.plan.ClusterChange;
import io.aplomb.platform.plan.Health;
import io.aplomb.platform.plan.Journal;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.plan.SiteVersion;
import io.aplomb.platform.plan.Step;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The execution of single steps.
 *
 * @param overwrite the data directories, as {@code NODE:DIRECTORY}, that a replica may replace
 * @param undoing whether the steps are those of a rollback
 */
record StepRunner(
        Cluster cluster,
        Archives archives,
        List<String> overwrite,
        Consumer<String> progress,
        boolean undoing) {

    /** Long enough for a new server to fail two checks. */
    private static final int WATCH_S = 3;

    /** The commands have waited for the copies, unless they were interrupted. */
    private static final Duration DATABASE_LIMIT = Duration.ofMinutes(10);

    private static final int SECRET_BYTES = 16;

    void run(Step step) throws IOException, InterruptedException {
        cluster.confirmLock();
        try (Waiting _ = new Waiting(() -> reportWaiting(step))) {
            execute(step);
        } catch (CommandFailure failed) {
            throw new IOException(failed.reason(), failed);
        }
    }

    private void reportWaiting(Step step) {
        switch (step) {
            case Step.AwaitDatabase _,
                    Step.Upload _,
                    Step.RunBuild _,
                    Step.RunTask _,
                    Step.CompareErrors _,
                    Step.Watch _,
                    Step.Define _,
                    Step.Delete _,
                    Step.Start _,
                    Step.Replace _,
                    Step.Retire _ -> {
                // These steps report their progress, or the condition that they wait for.
            }
            case Step.Configure it ->
                    progress.accept("waiting for the machines to check and load " + it.file());
            default -> progress.accept("waiting for the machines to " + step.description());
        }
    }

    private void execute(Step step) throws CommandFailure, IOException, InterruptedException {
        OperationRunner operations = new OperationRunner(cluster, overwrite, progress);
        Instances instances = new Instances(cluster, progress, !undoing);
        switch (step) {
            case Step.Change it -> cluster.change(it.change());
            case Step.Link it ->
                    CommandFailure.requireNoConflict(
                            cluster.sites().ensureLink(it.address().toString()));
            case Step.Unlink it -> unlink(it);
            case Step.ConfigureNetwork it -> new NetworkChange(cluster).run(it);
            case Step.Perform it -> operations.perform(it.operation());
            case Step.Defer it -> {
                cluster.local()
                        .update(RunValue.BACKLOG, known -> known.with(it.machine(), it.steps()));
                new Definitions(cluster).install(it.ban());
            }
            case Step.Forget it -> operations.forget(it.operation());
            case Step.GenerateSecret it ->
                    cluster.change(
                            new ClusterChange.SetSecret(it.name(), Optional.of(randomText())));
            case Step.TestRecipient it -> test(it.recipient());
            case Step.AwaitDatabase _ ->
                    cluster.await(DATABASE_LIMIT, () -> Health.databaseProblem(cluster.snapshot()));
            case Step.CheckFiles it ->
                    cluster.volumes().requireCompleteWithout(SharedFiles.VOLUME, it.machine());
            case Step.CreateAccount it -> cluster.machine(it.machine()).createAccount(it.account());
            case Step.Upload it ->
                    cluster.upload(
                            it.machine(), archives.archive(it.artifact()), it.artifact(), progress);
            case Step.Adopt it ->
                    cluster.local().record(journal -> journal.with(it.operation(), true));
            case Step.InstallCertificate it ->
                    cluster.machine(it.machine())
                            .createSecretFile(it.path(), it.text(), it.readers());
            case Step.Import it -> cluster.backups().importDestination(it.spec(), it.targetMs());
            case Step.RunBuild it ->
                    new TaskRunner(cluster, progress).build(it.machine(), it.build());
            case Step.RunTask it -> new TaskRunner(cluster, progress).run(it.machine(), it.task());
            case Step.CompareErrors it -> new ErrorCheck(cluster, it).run();
            case Step.Watch it -> new BackgroundCheck(cluster, it.resources()).run();
            case Step.Configure it -> configure(it);
            case Step.Define it
                    when it.definition().id().equals(Desired.ADDRESS)
                            || it.definition().id().equals(Desired.IPV6_ADDRESS) ->
                    new EntryAddress(cluster, it.definition().id()).install(it.definition());
            case Step.Define it -> define(it);
            case Step.Delete it -> new Definitions(cluster).delete(it.definition().id());
            case Step.Start it -> instances.start(it.instance());
            case Step.Replace it -> instances.replace(it.instance());
            case Step.Retire it -> instances.retire(it.instance());
        }
    }

    private void define(Step.Define step) throws IOException {
        Definition definition = step.definition();
        new Definitions(cluster).install(definition);
        // An interrupted run may have installed a worker without the restart that gives it new
        // secrets.
        if (step.previous().equals(Optional.of(definition))
                && definition.isOfAnApplication()
                && !new Background(definition).isJob()) {
            new Definitions(cluster).restart(definition.id());
        }
    }

    private void test(Recipient recipient) throws IOException {
        Optional<String> failure = cluster.local().alerts().test(recipient);
        if (failure.isPresent()) {
            StringBuilder text =
                    new StringBuilder(failure.get() + "\n  check 'alerts' in the platform file");
            for (String secret : SecretReferences.in(recipient.value() + recipient.options())) {
                text.append("\n  to correct the secret: aplomb secret set ").append(secret);
            }
            throw new IOException(text.toString());
        }
    }

    /** The status of a link is missing while the daemon that reports it starts. */
    private void unlink(Step.Unlink step) throws CommandFailure, IOException, InterruptedException {
        if (step.peer().isPresent()) {
            cluster.sites().unlink();
        } else if (cluster.sites().isLinked()) {
            throw new IOException(
                    "nothing was changed, because the status of the site is not known yet; try again");
        }
        cluster.local().update(RunValue.SITE_VERSION, _ -> SiteVersion.NONE);
        cluster.local().record(Journal::withoutSite);
    }

    /**
     * Rolls out a file to the machines that have another text. A rollout that fails has reverted
     * itself, and its inverse then has nothing to do.
     */
    private void configure(Step.Configure step) throws IOException {
        Map<String, Map<String, String>> files = new Observer(cluster).files();
        List<String> machines =
                step.machines().stream()
                        .filter(each ->
                                !files.getOrDefault(each, Map.of())
                                        .getOrDefault(step.file(), "")
                                        .equals(step.text()))
                        .toList();
        if (!machines.isEmpty()) {
            cluster.configure(step.file(), step.text(), machines, step.watched() ? WATCH_S : 0);
        }
    }

    private static String randomText() {
        byte[] bytes = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
