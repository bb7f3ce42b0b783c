package io.aplomb.platform.cli;

import io.aplomb.base.Suggestions;
import io.aplomb.base.command.Arguments;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.platform.apply.Applier;
import io.aplomb.platform.apply.DaemonCluster;
import io.aplomb.platform.apply.RestoreRun;
import io.aplomb.platform.apply.RunLock;
import io.aplomb.platform.compile.DataOperations;
import io.aplomb.platform.model.Application;
import io.aplomb.platform.model.Platform;
import io.aplomb.platform.restore.RestorePlan;
import io.aplomb.platform.restore.RestoreRequest;
import io.aplomb.storage.backup.JobReport;
import io.aplomb.storage.backup.Moment;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The command {@code aplomb restore}. */
record RestoreCommand(Map<String, String> environment, PrintStream out) {
    private static final String SERVER = "--server";
    private static final String UNDO = "--undo";

    DaemonCluster cluster() {
        return new DaemonCluster(environment, line -> out.println(Applier.INDENT + line));
    }

    RestoreRun prepare(DaemonCluster cluster, Predicate<RestorePlan.Consequence> consent)
            throws IOException {
        byte[] page = AppMaintenance.defaultPage();
        return new RestoreRun(
                cluster,
                new RestoreRun.Options(
                        (moment, names, commitment) ->
                                DatabaseCopy.replace(cluster, moment, names, commitment),
                        consent,
                        () -> page),
                out::println);
    }

    void run(Arguments command) throws IOException, InterruptedException {
        if (!command.has(UNDO) && !command.has(SERVER) && !command.has(PlatformSpec.TIME)) {
            throw new IOException("--time is required, such as 2026-12-24T17:45:00Z");
        } else if (command.has(UNDO)
                && (command.has(SERVER)
                        || command.has(PlatformSpec.TIME)
                        || !command.operands().isEmpty())) {
            throw new IOException(
                    "--undo takes the applications and the time from the last restore; remove the others");
        }
        Moment moment = Moment.at(DataOperations.DATABASE_JOB, time(command, PlatformSpec.TIME));
        PlatformCommands.requireDaemon(environment);
        DaemonCluster cluster = cluster();
        try (RunLock _ = cluster.lock("restore")) {
            RestoreRun run =
                    prepare(
                            cluster,
                            each ->
                                    PlatformCommands.isConfirmed(
                                            command.list(PlatformSpec.CONFIRM),
                                            each.name(),
                                            "With this restore, " + each.text() + "."));
            List<String> kept = command.list(PlatformSpec.KEEP);
            if (command.has(UNDO)) {
                run.undo(kept);
            } else {
                run.restore(
                        new RestoreRequest(
                                applications(command, run.site()),
                                moment,
                                command.has(SERVER),
                                kept,
                                false));
            }
        } catch (CommandFailure failed) {
            throw new IOException(failed.reason(), failed);
        }
    }

    /** Returns the time of an option, which must have passed, or 0 if it is absent. */
    static long time(Arguments command, String option) throws IOException {
        if (!command.has(option)) {
            return 0;
        }
        long timeMs =
                JobReport.parseTime(command.value(option, ""))
                        .orElseThrow(() ->
                                new IOException(
                                        "%s; it is now %s"
                                                .formatted(
                                                        JobReport.TIME_FORM,
                                                        JobReport.time(
                                                                System.currentTimeMillis()))));
        if (timeMs > System.currentTimeMillis()) {
            throw new IOException(
                    "%s is in the future; it is %s"
                            .formatted(
                                    JobReport.time(timeMs),
                                    JobReport.time(System.currentTimeMillis())));
        }
        return timeMs;
    }

    private static List<String> applications(Arguments command, Platform site) throws IOException {
        List<String> all = site.applications().stream().map(Application::name).toList();
        for (String name : command.operands()) {
            if (!all.contains(name)) {
                throw new IOException(
                        "there is no application '%s'; %s"
                                .formatted(name, Suggestions.advice(name, all)));
            }
        }
        if (command.operands().isEmpty() && command.has(SERVER)) {
            return withDatabases(site);
        } else if (command.operands().isEmpty() && all.size() > 1) {
            throw new IOException("name the application, or several of: " + String.join(", ", all));
        }
        return command.operands().isEmpty() ? all : command.operands();
    }

    static List<String> withDatabases(Platform site) {
        return site.applications().stream()
                .filter(each -> !each.databases().isEmpty())
                .map(Application::name)
                .toList();
    }
}
