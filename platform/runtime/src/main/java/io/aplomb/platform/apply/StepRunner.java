package io.aplomb.platform.apply;

import io.aplomb.platform.compile.Desired;
import io.aplomb.platform.compile.Operation;
import io.aplomb.platform.plan.Health;
import io.aplomb.platform.plan.Observed;
import io.aplomb.platform.plan.Step;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The execution of single steps.
 *
 * @param overwrite the data directories, as {@code NODE:DIRECTORY}, that a replica may replace
 */
record StepRunner(
        Cluster cluster,
        Source source,
        Desired desired,
        List<String> overwrite,
        Consumer<String> progress) {
    /** Long enough for a new server to fail two checks. */
    private static final int WATCH_S = 3;

    /** The commands have waited for the copies, unless they were interrupted. */
    private static final Duration DATABASE_LIMIT = Duration.ofMinutes(10);

    private static final int SECRET_BYTES = 16;

    /** The refusal to remove a backup job that the administrator has removed already. */
    private static final String NO_JOB = "there is no job '";

    void run(Step step) throws IOException, InterruptedException {
        Instances instances = new Instances(cluster, desired, progress);
        switch (step) {
            case Step.Run it -> run(it);
            case Step.Perform it -> perform(it.operation());
            case Step.Forget it -> forget(it);
            case Step.GenerateSecret it ->
                    cluster.run(List.of("secret", "set", it.name()), Map.of("-", randomText()));
            case Step.AwaitDatabase _ ->
                    cluster.await(DATABASE_LIMIT, () -> Health.databaseProblem(cluster.snapshot()));
            case Step.CreateAccount it -> cluster.machine(it.machine()).createAccount(it.account());
            case Step.Upload it ->
                    cluster.machine(it.machine())
                            .upload(
                                    source.tree(it.artifact().source()),
                                    it.artifact().reader(),
                                    it.artifact().digest());
            case Step.OwnDirectory it -> {
                cluster.machine(it.machine()).own(it.path(), it.owners());
                cluster.local().record(it.key(), it.entry());
            }
            case Step.CreateFile it -> {
                cluster.machine(it.machine()).createFile(it.path());
                cluster.local().record(it.key(), it.path());
            }
            case Step.Configure it -> configure(it);
            case Step.Define it -> new Definitions(cluster).install(it.definition(), 0);
            case Step.Delete it -> new Definitions(cluster).delete(it.definition().id());
            case Step.Start it -> instances.start(it.instance());
            case Step.Replace it -> instances.replace(it.instance());
            case Step.Retire it -> instances.retire(it.instance());
        }
    }

    private void run(Step.Run step) throws IOException {
        for (List<String> command : step.commands()) {
            cluster.run(command, Map.of());
        }
    }

    /** A rollout that fails has reverted itself, and its inverse then has nothing to do. */
    private void configure(Step.Configure step) throws IOException {
        Map<String, Map<String, String>> files = cluster.files();
        List<String> machines =
                step.machines().stream()
                        .filter(
                                each ->
                                        !files.getOrDefault(each, Map.of())
                                                .getOrDefault(step.file(), "")
                                                .equals(step.text()))
                        .toList();
        if (!machines.isEmpty()) {
            cluster.configure(step.file(), step.text(), machines, step.watched() ? WATCH_S : 0);
        }
    }

    /** A refusal to repeat a command counts as success only if an earlier run has begun it. */
    private void perform(Operation operation) throws IOException {
        String before = new Observer(cluster).entry(operation.key());
        cluster.local().record(operation.key(), Observed.STARTED);
        for (List<String> command : operation.commands()) {
            try {
                cluster.run(withOverwrite(command), Map.of());
            } catch (IOException refused) {
                boolean repeated =
                        !operation.repeated().isEmpty()
                                && String.valueOf(refused.getMessage())
                                        .contains(operation.repeated());
                if (repeated
                        && (before.equals(Observed.STARTED) || before.equals(operation.value()))) {
                    continue;
                }
                if (repeated) {
                    cluster.local().record(operation.key(), before);
                }
                throw refused;
            }
        }
        cluster.local().record(operation.key(), operation.value());
    }

    private List<String> withOverwrite(List<String> command) {
        String line = String.join(" ", command);
        boolean copies = line.matches("(db setup|db add|site add database \\S+ --nodes) .*");
        return copies && !overwrite.isEmpty()
                ? Stream.concat(
                                command.stream(),
                                Stream.of("--overwrite", String.join(",", overwrite)))
                        .toList()
                : command;
    }

    private void forget(Step.Forget step) throws IOException {
        String entry = new Observer(cluster).entry(step.key());
        if (entry.isEmpty()) {
            return;
        }
        cluster.local().record(step.key(), Observed.STARTED);
        try {
            cluster.run(step.command(), Map.of());
        } catch (IOException refused) {
            // After an interruption or a failure, there may be nothing to remove.
            if (!entry.equals(Observed.STARTED)
                    && !String.valueOf(refused.getMessage()).contains(NO_JOB)) {
                cluster.local().record(step.key(), entry);
                throw refused;
            }
            progress.accept(String.valueOf(refused.getMessage()));
        }
        cluster.local().record(step.key(), "");
    }

    private static String randomText() {
        byte[] bytes = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
