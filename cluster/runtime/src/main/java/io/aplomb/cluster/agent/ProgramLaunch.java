package io.aplomb.cluster.agent;

import io.aplomb.cluster.secret.SecretExpansion;
import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.linux.AppendedFiles;
import io.aplomb.linux.ChildProcess;
import io.aplomb.linux.ChildProcess.Command;
import io.aplomb.linux.ControlGroup;
import io.aplomb.linux.Descriptors;
import io.aplomb.linux.ProcessTable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The start of a foreground program or of its health command, with the permissions of its account.
 *
 * <p>Three programs replace one another in the new process. A shell joins the control group,
 * setpriv(1) changes the user, and env(1) changes the directory and sets the environment. Until
 * then each variable is the value of another with a meaningless name, so it neither affects a
 * process of root's nor appears in a command line.
 */
final class ProgramLaunch {
    /** A log file larger than this is rotated when the program starts. */
    private static final long MAX_LOG_BYTES = 10 << 20;

    private static final String JOIN = "echo 0 >\"$0\" && exec \"$@\"";
    private static final String ADJUST = "echo \"$0\" >/proc/self/oom_score_adj; exec \"$@\"";
    private static final String CARRIER = "APLOMB_VARIABLE_";

    private final AgentCall call;
    private final SecretExpansion secrets;
    private final AgentPaths paths;
    private final ProcessParameters wanted;
    private final Optional<ControlGroup> group;
    private final SystemAccount account;

    ProgramLaunch(AgentContext context, ProcessParameters wanted, Optional<ControlGroup> group)
            throws IOException {
        this(context.call(), context.paths(), context.secrets(), wanted, group);
    }

    ProgramLaunch(
            AgentCall call,
            AgentPaths paths,
            SecretExpansion secrets,
            ProcessParameters wanted,
            Optional<ControlGroup> group)
            throws IOException {
        this.call = call;
        this.paths = paths;
        this.secrets = secrets;
        this.wanted = wanted;
        this.group = group;
        this.account = wanted.account();
    }

    /** Starts the program, with its output appended to its log. */
    ChildProcess start() throws IOException {
        return start(List.of());
    }

    /** Starts the program as the last arguments of a wrapper, which runs as the daemon's user. */
    ChildProcess start(List<String> wrapper) throws IOException {
        Path log =
                wanted.log().isEmpty()
                        ? paths.state().resolve("agent-logs").resolve(call.resource() + ".log")
                        : Path.of(wanted.log()).toAbsolutePath();
        Path directory = parent(log);
        if (SystemAccount.isRootOnly(directory)) {
            SystemAccount _ = SystemAccount.createDirectories(directory);
        }
        SystemAccount writer = account.actingIn(directory);
        writer.run(() -> rotate(log));
        if (SystemAccount.hasRootOnlyEntries(directory) && SystemAccount.isRootOnly(log)) {
            return ChildProcess.start(
                    command(wrapper, wanted.command(), environment(), log.toString()));
        }
        int descriptor = writer.call(() -> AppendedFiles.openPrivate(log));
        try {
            return ChildProcess.start(
                    command(
                            wrapper,
                            wanted.command(),
                            environment(),
                            "/proc/self/fd/" + descriptor));
        } finally {
            Descriptors.close(descriptor);
        }
    }

    private static void rotate(Path log) throws IOException {
        Path _ = Files.createDirectories(parent(log));
        if (Files.isRegularFile(log) && Files.size(log) > MAX_LOG_BYTES) {
            Path _ =
                    Files.move(
                            log,
                            log.resolveSibling(log.getFileName() + ".1"),
                            StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** Returns whether a process has yet to execute the program itself. */
    static boolean isPreparing(int pid) {
        // The command line is empty for a moment during execve(2).
        return ProcessTable.find(pid)
                .map(process -> String.join("", process.commandLine()))
                .filter(line -> line.isEmpty() || line.contains("${" + CARRIER))
                .isPresent();
    }

    /** Writes the PID file for other programs, if one is wanted. */
    void writePidFile(int pid) throws IOException {
        if (!wanted.pidFile().isEmpty()) {
            Path file = Path.of(wanted.pidFile()).toAbsolutePath();
            byte[] text = (pid + "\n").getBytes(StandardCharsets.US_ASCII);
            account.actingIn(parent(file))
                    .run(() ->
                            AtomicFile.write(
                                    file,
                                    text,
                                    AtomicFile.Mode.DEFAULT,
                                    AtomicFile.Option.NO_SYNC));
        }
    }

    /** Returns the health command. It has no mark, so it is never taken for a main process. */
    Command healthCommand() throws IOException {
        Map<String, String> environment = environment();
        environment.remove(OcfEnvironment.RESOURCE);
        environment.remove(OcfEnvironment.MARK);
        return command(List.of(), wanted.health(), environment, null);
    }

    /** Returns the program's command, for a caller that supplies the standard streams. */
    Command command() throws IOException {
        return command(List.of(), wanted.command(), environment(), null);
    }

    private Map<String, String> environment() throws InvalidParameterException {
        Map<String, String> environment = OcfEnvironment.common(paths, call.resource());
        if (!wanted.user().isEmpty()) {
            environment.putAll(account.environment());
        }
        if (account.switched()) {
            environment.put("PATH", paths.searchPath());
        }
        // Without a locale, Ruby and Java take text and file names for ASCII.
        environment.put("LANG", "C.UTF-8");
        environment.putAll(wanted.revealedEnvironment(secrets));
        return environment;
    }

    private Command command(
            List<String> wrapper,
            List<String> program,
            Map<String, String> environment,
            @Nullable String log)
            throws InvalidParameterException {
        String name = program.getFirst();
        String executable = paths.executable(name).map(Path::toString).orElse(name);
        List<String> arguments = new ArrayList<>();
        group.ifPresent(each ->
                arguments.addAll(List.of("/bin/sh", "-c", JOIN, each.membersFile().toString())));
        arguments.addAll(wrapper);
        ProcessParameters.oomScoreAdj(call)
                .ifPresent(value -> arguments.addAll(List.of("/bin/sh", "-c", ADJUST, value)));
        if (!ProcessParameters.outgoing(call).isEmpty()
                && ProcessParameters.portRules(call).isEmpty()) {
            // A set-user-ID sendmail would hand the mail to a server outside the control group. A
            // container with port rules needs newuidmap first, and Podman then sets this flag.
            arguments.addAll(List.of("setpriv", "--no-new-privs", "--"));
        }
        arguments.addAll(account.commandPrefix());
        if (arguments.isEmpty()) {
            return new Command(executable, program, environment, wanted.directory(), log);
        }
        Map<String, String> carriers = new HashMap<>(Map.of("PATH", paths.searchPath()));
        // The env of uutils 0.8, which Ubuntu 26.04 has, needs -S and its text in one argument.
        StringBuilder assignments = new StringBuilder("-S--");
        for (Map.Entry<String, String> each : environment.entrySet()) {
            String carrier = CARRIER + carriers.size();
            carriers.put(carrier, each.getKey() + '=' + each.getValue());
            assignments.append(" ${").append(carrier).append('}');
        }
        arguments.addAll(List.of("env", "-i", "-C", wanted.directory(), assignments.toString()));
        if (name.contains("=")) {
            arguments.addAll(
                    List.of("/usr/bin/nice", "-n0", "--")); // env would take it for a variable
        }
        arguments.add(wanted.environment().containsKey("PATH") ? executable : name);
        arguments.addAll(program.subList(1, program.size()));
        String first = arguments.getFirst();
        return new Command(
                paths.executable(first).map(Path::toString).orElse(first),
                arguments,
                carriers,
                "/",
                log);
    }

    private static Path parent(Path file) {
        return Objects.requireNonNullElse(file.getParent(), file);
    }
}
