package io.aplomb.platform.cli;

import io.aplomb.base.command.Arguments;
import io.aplomb.base.command.UsageException;
import io.aplomb.cluster.cli.Subcommands;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.rpc.Json;
import io.aplomb.platform.apply.DaemonCluster;
import io.aplomb.platform.apply.RestoreRun;
import io.aplomb.platform.apply.RunLock;
import io.aplomb.platform.model.Database;
import io.aplomb.platform.plan.RunValue;
import io.aplomb.platform.restore.RestorePlan;
import io.aplomb.platform.restore.RestoreRequest;
import io.aplomb.storage.backup.Moment;
import io.aplomb.storage.backup.cli.BackupTool;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The command {@code aplomb backup restore} over a platform's database, which takes the steps of
 * {@code aplomb restore --server}.
 */
public record BackupRestoreCommand(
        Map<String, String> environment, PrintStream out, PrintStream err) {
    /**
     * Runs the arguments after {@code backup} if they replace the database of a platform.
     *
     * @param daemon runs any other command line
     */
    public int run(List<String> line, ToIntFunction<List<String>> daemon) {
        Optional<Arguments> command = overDatabase(line);
        Map<String, String> variables = new HashMap<>(environment);
        command.flatMap(it -> it.value(StateDirectory.OPTION))
                .ifPresent(path -> variables.put(StateDirectory.VARIABLE, path));
        if (command.isEmpty() || !Files.exists(StateDirectory.of(variables).socket())) {
            return daemon.applyAsInt(line);
        }
        try {
            RestoreCommand restore =
                    new RestoreCommand(variables, command.get().has(Subcommands.JSON) ? err : out);
            DaemonCluster cluster = restore.cluster();
            if (cluster.local().read(RunValue.REVISIONS).all().isEmpty()
                    || !cluster.local().canStore(RunValue.RESTORE)) {
                return daemon.applyAsInt(line);
            }
            return replaceServer(restore, cluster, command.get()) ? 0 : daemon.applyAsInt(line);
        } catch (CommandFailure failed) {
            failed.lines().forEach(err::println);
        } catch (IOException failed) {
            err.println("Error: " + failed.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return 1;
    }

    private static Optional<Arguments> overDatabase(List<String> line) {
        try {
            return Optional.of(BackupTool.syntax().parse(line))
                    .filter(command -> command.name().equals("restore") && !command.lacksName())
                    .filter(command ->
                            command.list(PlatformSpec.CONFIRM)
                                    .equals(List.of("db:" + Database.SET)))
                    .filter(command ->
                            Stream.of("--table", "--path", "--into", "--machines")
                                    .noneMatch(command::has))
                    .filter(command ->
                            command.operands().size() < 2 || !command.has(PlatformSpec.TIME));
        } catch (UsageException _) {
            return Optional.empty(); // The daemon reports it.
        }
    }

    /** The command's confirmation covers the rows, but neither the files nor a secret. */
    private boolean replaceServer(RestoreCommand restore, DaemonCluster cluster, Arguments command)
            throws CommandFailure, IOException, InterruptedException {
        Moment moment =
                new Moment(
                        command.operand(0, ""),
                        command.operand(1, ""),
                        RestoreCommand.time(command, PlatformSpec.TIME));
        try (RunLock _ = cluster.lock("restore")) {
            RestoreRun run =
                    restore.prepare(
                            cluster,
                            each ->
                                    each.alternative().isEmpty()
                                            && !each.name().equals(RestorePlan.EARLIER));
            List<String> applications = RestoreCommand.withDatabases(run.site());
            if (run.site().backups().isEmpty() || applications.isEmpty()) {
                return false;
            }
            try {
                run.restore(
                        new RestoreRequest(
                                applications, moment, true, List.of(RestoreRequest.FILES), false));
            } catch (RestoreRun.UnconfirmedException refused) {
                throw new IOException(
                        refused.getMessage()
                                + "\n  these options belong to: aplomb restore --server --keep files --time TIME",
                        refused);
            }
        }
        if (command.has(Subcommands.JSON)) {
            out.println(Json.write(Map.of("result", "the database is restored")));
        }
        return true;
    }
}
