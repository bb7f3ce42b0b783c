package io.aplomb.platform.cli;

import io.aplomb.api.platform.BackupStatus;
import io.aplomb.base.command.Arguments;
import io.aplomb.base.command.UsageException;
import io.aplomb.cluster.cli.Subcommands;
import io.aplomb.databases.cli.DatabaseTool;
import io.aplomb.databases.client.Client;
import io.aplomb.databases.client.ClientCommand;
import io.aplomb.databases.client.DatabaseAccess;
import io.aplomb.databases.client.DatabaseImport;
import io.aplomb.databases.client.ImportSource;
import io.aplomb.databases.client.Login;
import io.aplomb.databases.client.SqlClient;
import io.aplomb.host.command.CommandFailure;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.process.TerminalRelay;
import io.aplomb.platform.apply.DaemonCluster;
import io.aplomb.platform.apply.RunLock;
import io.aplomb.platform.apply.Terminal;
import io.aplomb.platform.restore.RestorePlan;
import io.aplomb.storage.backup.JobReport;
import io.aplomb.storage.backup.Moment;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The subcommands of {@code aplomb db} that run a client program. Unlike the others, they run
 * outside the daemon, because they need the user's terminal and files.
 */
public record DataCommands(Map<String, String> environment, PrintStream out, PrintStream err) {
    static final String DUMP = "dump";
    static final String IMPORT = "import";

    private static final String AT = "--at";
    private static final String DATABASE = "--database";
    private static final String PASSWORD_SECRET = "--password-secret";

    /** Returns whether the arguments after {@code db} name one of these subcommands. */
    public static boolean handles(List<String> line) {
        return DatabaseTool.CLIENT_COMMANDS.contains(DatabaseTool.syntax().select(line).name());
    }

    /** Returns the arguments of a command line, if it is that of a subcommand. */
    static Optional<Arguments> parse(Invocation invocation, String subcommand) throws IOException {
        List<String> line = invocation.tokens().subList(1, invocation.tokens().size());
        if (!invocation.command().equals("db")
                || !DatabaseTool.syntax().select(line).name().equals(subcommand)) {
            return Optional.empty();
        }
        try {
            return Optional.of(DatabaseTool.syntax().parse(line));
        } catch (UsageException invalid) {
            throw new IOException(invalid.getMessage(), invalid);
        }
    }

    /** Runs the command with the arguments after {@code db}, and returns its exit code. */
    public int run(List<String> line) {
        try {
            Arguments command = DatabaseTool.syntax().parse(line);
            if (command.has(Subcommands.JSON)) {
                throw new IOException(
                        "'aplomb db %s' prints no JSON; remove --json".formatted(command.name()));
            }
            Map<String, String> variables = new HashMap<>(environment);
            command.value(StateDirectory.OPTION)
                    .ifPresent(path -> variables.put(StateDirectory.VARIABLE, path));
            PlatformCommands.requireDaemon(variables);
            DaemonCluster cluster = new DaemonCluster(variables, err::println);
            return switch (command.name()) {
                case DUMP -> dump(cluster, command);
                case IMPORT -> importData(cluster, command);
                default -> shell(cluster, command, line);
            };
        } catch (CommandFailure failed) {
            failed.lines().forEach(err::println);
        } catch (IOException | UsageException failed) {
            err.println("Error: " + failed.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return 1;
    }

    /**
     * Returns the login that a command line names.
     *
     * @param others the number of operands that follow the optional name of the set
     */
    private static Login login(
            DatabaseAccess access, Arguments command, int others, DatabaseAccess.Use use)
            throws CommandFailure, IOException, InterruptedException {
        List<String> names = command.operands().subList(0, command.operands().size() - others);
        if (names.size() > 1) {
            throw CommandFailure.because(
                    "'%s' is not expected here".formatted(names.get(1)),
                    "  the arguments of the client follow --");
        }
        return access.login(
                names.isEmpty() ? "" : names.getFirst(), command.value(DATABASE, ""), use);
    }

    private int shell(DaemonCluster cluster, Arguments command, List<String> line)
            throws CommandFailure, IOException, InterruptedException {
        List<String> arguments =
                line.stream().dropWhile(word -> !word.equals("--")).skip(1).toList();
        boolean readOnly = command.has("--read-only") || command.has(AT);
        Login login =
                login(
                        cluster.databaseAccess(),
                        command,
                        arguments.size(),
                        readOnly ? DatabaseAccess.Use.READ_ONLY : DatabaseAccess.Use.WRITE);
        if (!command.has(AT)) {
            return runClient(Client.of(login).shell(readOnly, arguments));
        }
        try (DatabaseCopy copy = openCopy(cluster, command, login)) {
            return runClient(Client.of(copy.login(login)).shell(true, arguments));
        }
    }

    /** Restores the database of a login at the time that the command names. */
    private static DatabaseCopy openCopy(DaemonCluster cluster, Arguments command, Login login)
            throws CommandFailure, IOException, InterruptedException {
        long timeMs = RestoreCommand.time(command, AT);
        Moment moment = cluster.restores().find(Moment.at(backupJob(cluster, login.set()), timeMs));
        if (moment.timeMs() < timeMs
                && !command.list(Arguments.CONFIRM).contains(RestorePlan.EARLIER)) {
            throw new IOException(
                    "the backups have nothing between %s and %s\n  to open the earlier time, add: --confirm earlier"
                            .formatted(JobReport.time(moment.timeMs()), JobReport.time(timeMs)));
        }
        return new DatabaseCopy(cluster.restores(), moment, List.of(login));
    }

    private static String backupJob(DaemonCluster cluster, String set) throws IOException {
        return Optional.ofNullable(cluster.snapshot().cluster()).stream()
                .flatMap(overview -> overview.backups().stream())
                .filter(job -> job.source().equals("db:" + set))
                .map(BackupStatus::name)
                .min(Comparator.comparing(name -> !name.equals(set)))
                .orElseThrow(() -> new IOException("the set '%s' has no backups".formatted(set)));
    }

    private int runClient(ClientCommand program) throws IOException, InterruptedException {
        ProcessBuilder builder = program.builder();
        builder.environment().put("TERM", environment.getOrDefault("TERM", "dumb"));
        Process client = Terminal.start(builder);
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> {
                            client.descendants().forEach(ProcessHandle::destroy);
                            client.destroy();
                        }));
        return TerminalRelay.copyOutput(client);
    }

    private int dump(DaemonCluster cluster, Arguments command)
            throws CommandFailure, IOException, InterruptedException {
        DumpFile file = new DumpFile(command.operands().getLast(), err);
        file.check();
        Login login = login(cluster.databaseAccess(), command, 1, DatabaseAccess.Use.READ);
        if (command.has(AT)) {
            try (DatabaseCopy copy = openCopy(cluster, command, login)) {
                err.printf("Dumping the database %s from the backups.%n", login.database());
                file.write(SqlClient.of(copy.login(login))::dumpTo);
            }
        } else {
            SqlClient client = SqlClient.of(login);
            err.printf(
                    "Dumping the database %s from %s.%n", login.database(), login.server().node());
            file.write(client::dumpTo);
        }
        return 0;
    }

    private int importData(DaemonCluster cluster, Arguments command)
            throws CommandFailure, IOException, InterruptedException {
        ImportSource source = ImportSource.of(command.operands().getLast());
        DatabaseAccess access = cluster.databaseAccess();
        Login login = login(access, command, 1, DatabaseAccess.Use.WRITE);
        DatabaseImport run = new DatabaseImport(access, login, out::println);
        if (source instanceof ImportSource.Server server) {
            source = new ImportSource.Server(server.url(), password(access, command, server));
        } else if (command.has(PASSWORD_SECRET)) {
            throw new IOException("a file needs no password; remove " + PASSWORD_SECRET);
        }
        try (RunLock _ = cluster.lock("db import")) {
            Runtime.getRuntime().addShutdownHook(new Thread(run::cleanUp));
            run.run(
                    source,
                    (name, text) ->
                            PlatformCommands.isConfirmed(
                                    command.list(Arguments.CONFIRM), name, text));
        }
        return 0;
    }

    private static String password(
            DatabaseAccess access, Arguments command, ImportSource.Server server)
            throws CommandFailure, IOException, InterruptedException {
        Optional<String> secret = command.value(PASSWORD_SECRET);
        if (secret.isPresent()) {
            return access.sourcePassword(secret.get());
        }
        return Terminal.ask("Password for %s: ".formatted(server), true)
                .orElseThrow(() ->
                        new IOException(
                                "there is no terminal at which to ask for the password\n"
                                        + "  store it: aplomb secret set source\n  then add: --password-secret source"));
    }
}
