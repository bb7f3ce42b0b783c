package io.aplomb.platform.cli;

import io.aplomb.base.ShellQuoting;
import io.aplomb.base.ShellTokenizer;
import io.aplomb.base.command.UsageException;
import io.aplomb.console.access.Caller;
import io.aplomb.console.access.Sessions;
import io.aplomb.console.access.TokenStore;
import io.aplomb.console.audit.AuditEntry;
import io.aplomb.console.audit.AuditLog;
import io.aplomb.daemon.access.MachineAccess;
import io.aplomb.daemon.console.ConsoleCommand;
import io.aplomb.host.events.EventJournal;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.host.time.SystemClock;
import io.aplomb.platform.apply.LocalSession;
import io.aplomb.platform.remote.Ssh;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The forced command of a colleague's ssh key. It runs as root, and its input is not trusted: no
 * shell reads the requested command, and only what {@link PermittedCommands} returns is started.
 *
 * @param program the launcher of Aplomb
 */
record KeyLogin(Map<String, String> environment, String program, PrintStream err) {
    /** The time within which a command that only reads ends after its key or its connection has. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** Runs the requested command for the credential that has a hash, and returns its exit code. */
    int run(String hash) throws IOException, InterruptedException {
        MachineAccess access = new MachineAccess(environment, _ -> {});
        // Without the daemon, this machine would not learn that a key has been removed.
        if (!access.isMember() || !Files.exists(StateDirectory.of(environment).socket())) {
            throw new IOException("Aplomb is not running on " + EventJournal.nodeName(environment));
        }
        TokenStore tokens = access.tokens();
        Caller caller =
                tokens.holderOfHash(hash)
                        .orElseThrow(() -> new IOException("this key has been removed"));
        List<String> line =
                new ArrayList<>(
                        ShellTokenizer.of(environment.getOrDefault("SSH_ORIGINAL_COMMAND", "")));
        boolean named = line.indexOf("aplomb") == 0 && line.remove("aplomb");
        AuditLog.Author author =
                new AuditLog.Author(
                        caller.name(),
                        caller.role().label(),
                        environment.getOrDefault("SSH_CONNECTION", "").split(" ", 2)[0]);
        String what = "ssh " + ShellQuoting.line(line);
        PermittedCommands.Permitted permitted;
        try {
            permitted = PermittedCommands.check(caller.role(), line);
        } catch (UsageException refused) {
            // Each command from another computer first tries whether it has a shell.
            if (named) {
                access.audit().record(author, SystemClock.nowMs(), what, "refused");
            }
            err.println("Error: " + refused.getMessage());
            return Ssh.RESTRICTED;
        }
        ProcessBuilder command = command(permitted.arguments(), caller, hash, author.from());
        if (!permitted.changes()) {
            return whileAdmitted(command.start(), () -> tokens.holderOfHash(hash));
        }
        AuditLog audit = access.audit();
        AuditEntry entry = audit.begin(author, SystemClock.nowMs(), what);
        int code = command.start().waitFor();
        audit.end(entry, code == 0 ? "done" : "not done");
        return code;
    }

    private ProcessBuilder command(
            List<String> arguments, Caller caller, String hash, String client) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(program).directory(new File("/")).inheritIO();
        builder.command().addAll(arguments);
        if (arguments.contains(ConsoleCommand.STDIO)) {
            builder.command().add(ConsoleCommand.CREDENTIAL + "=" + hash);
        } else if (arguments.equals(List.of(ConsoleCommand.NAME))) {
            throw new IOException(
                    "run 'aplomb console' on your own computer, in the directory of the platform file");
        } else {
            builder.redirectInput(new File("/dev/null"));
        }
        builder.environment().put("SUDO_USER", caller.name());
        builder.environment().put(LocalSession.AUTHOR, caller.name() + "@" + client);
        return builder;
    }

    /** Without a terminal, sshd sends no signal when a connection ends; its own process exits. */
    private int whileAdmitted(Process process, Sessions.Owner owner)
            throws IOException, InterruptedException {
        Optional<ProcessHandle> sshd = ProcessHandle.current().parent();
        try {
            while (!process.waitFor(CHECK_INTERVAL)) {
                if (owner.caller().isEmpty()) {
                    throw new IOException("this key has been removed");
                } else if (!ProcessHandle.current().parent().equals(sshd)) {
                    throw new IOException("the connection has ended");
                }
            }
            return process.exitValue();
        } finally {
            process.destroy();
        }
    }
}
