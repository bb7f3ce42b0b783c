package io.aplomb.platform.remote;

import io.aplomb.base.ShellQuoting;
import io.aplomb.base.net.IpAddress;
import io.aplomb.base.text.TerminalFilter;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.host.process.ThisComputer;
import io.aplomb.platform.apply.Terminal;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Root on one machine, reached with the user's {@code ssh} and, for another account, with {@code
 * sudo}. The user's configuration decides the account, the keys and the jump hosts. Each method
 * blocks. Immutable.
 *
 * @param machine its name in the platform file
 * @param destination its name or its address, for {@code ssh}
 * @param sharing the options by which its commands share one connection
 * @param restricted whether the user has a colleague's key, which only runs commands of Aplomb
 */
public record Ssh(
        String machine,
        String destination,
        Map<String, String> environment,
        List<String> sharing,
        boolean restricted) {
    private static final Logger LOG = LoggerFactory.getLogger(Ssh.class);

    /** The exit code of {@code ssh} if its connection fails. */
    public static final int LOST = 255;

    /** The exit code with which a machine refuses a command to a colleague's key; EX_NOPERM. */
    public static final int RESTRICTED = 77;

    /** The time after which a machine that does not answer is given up. */
    static final Duration CONNECT_LIMIT = Duration.ofSeconds(15);

    /** A command also ends after a minute of silence. */
    private static final List<String> OPTIONS =
            List.of(
                    "-o",
                    "ConnectTimeout=" + CONNECT_LIMIT.toSeconds(),
                    "-o",
                    "ServerAliveInterval=20");

    private static final String AS_ROOT =
            "[ \"$(id -u)\" = 0 ] && exec \"$@\"; exec sudo -n -- \"$@\"";

    /** Enough for the archive of {@code aplomb report}, in Base64. */
    private static final int MAX_OUTPUT_BYTES = 128 << 20;

    /** Sends SIGTERM to the processes that have an entry in their environment. */
    private static final String TERMINATE =
            "for each in $(grep -lszxF \"$1\" /proc/[0-9]*/environ | cut -d / -f 3); do kill $each || true; done";

    /** The time for an interrupted command to end. The program of {@code app run} gets 10 s. */
    private static final Duration END_LIMIT = Duration.ofSeconds(15);

    /** The writer of a command's standard input. */
    public interface Input {
        /** No input. */
        Input NONE = _ -> {};

        /** Writes the input, without closing the stream. */
        void writeTo(OutputStream out) throws IOException;
    }

    /** The failure of a command that needs a shell, for a user who has a colleague's key. */
    static final class RestrictedException extends IOException {
        private static final long serialVersionUID = 1;

        RestrictedException(String what) {
            super(
                    what
                            + ": your key is that of a viewer or an operator, and this command needs an administrator");
        }
    }

    /** Creates the access to a machine, with a connection for each command. */
    public Ssh(String machine, String destination, Map<String, String> environment) {
        this(machine, destination, environment, List.of(), false);
    }

    /**
     * Returns the access to a machine, without connecting. It uses the machine's name if the user's
     * configuration gives that a {@code HostName}, and otherwise its address. The commands share a
     * connection, by the user's {@code ControlPath} if there is one.
     */
    public static Ssh to(String machine, IpAddress address, Map<String, String> environment)
            throws IOException, InterruptedException {
        Ssh ssh = new Ssh(machine, machine, environment);
        List<String> settings = ssh.settings();
        if (settings.stream().anyMatch(("hostname " + machine)::equalsIgnoreCase)) {
            ssh = new Ssh(machine, address.toString(), environment);
            settings = ssh.settings();
        }
        return settings.stream().anyMatch(line -> line.startsWith("controlpath "))
                ? ssh
                : new Ssh(
                        machine,
                        ssh.destination,
                        environment,
                        SharedConnections.options(ssh.destination),
                        false);
    }

    /** Returns this access for a user who has a colleague's key. */
    Ssh asRestricted() {
        return new Ssh(machine, destination, environment, sharing, true);
    }

    /**
     * Returns an access that fails instead of asking for a password or a confirmation. There is
     * none through a jump host, whose {@code ssh} would still ask.
     */
    Optional<Ssh> withoutQuestions() throws IOException, InterruptedException {
        if (settings().stream().anyMatch(line -> line.matches("proxy(jump|command) .*"))) {
            return Optional.empty();
        }
        List<String> options = new ArrayList<>(sharing);
        options.addAll(List.of("-o", "BatchMode=yes"));
        return Optional.of(new Ssh(machine, destination, environment, options, restricted));
    }

    private List<String> settings() throws IOException, InterruptedException {
        return collect("ssh", ssh(List.of("-G", destination)), Input.NONE).lines().toList();
    }

    /** Returns the command that runs a script of one line, with the usual search path of root. */
    public static List<String> script(String line, List<String> arguments) {
        String path = "PATH=$PATH:" + SystemPrograms.SEARCH_PATH;
        return Stream.concat(Stream.of("sh", "-ec", path + "; " + line, "sh"), arguments.stream())
                .toList();
    }

    /**
     * Runs a command, and returns its standard output. Secrets belong in the input, because other
     * users of both computers can read the arguments.
     *
     * @throws IOException if the connection or the command fails, with the end of its errors
     */
    public String output(List<String> command, Input input)
            throws IOException, InterruptedException {
        String text = collect("ssh to " + machine, remote(delimited(command), false), input);
        return text.substring(text.indexOf('\0') + 1);
    }

    /** The account's profile may print text, which a null character separates from the output. */
    private static List<String> delimited(List<String> command) {
        return Stream.concat(
                        Stream.of("sh", "-c", "printf '\\0'; exec \"$@\"", "sh"), command.stream())
                .toList();
    }

    /**
     * Runs a command with the standard streams of this process, and on a terminal if it has one.
     * Returns its exit code, or 255 if the connection fails. The command goes on if the connection
     * is lost, but gets SIGTERM if this process is ended by a signal.
     */
    public int attach(List<String> command) throws IOException, InterruptedException {
        if (restricted) {
            return remote(command, false).inheritIO().start().waitFor();
        }
        boolean terminal = Terminal.exists();
        String mark = "SSH_APLOMB_COMMAND=" + UUID.randomUUID();
        List<String> marked = Stream.concat(Stream.of("env", mark), command.stream()).toList();
        boolean shown = !terminal && ThisComputer.isOutputATerminal();
        // On a shared connection, ssh ends at SIGINT even if that signal was ignored.
        Ssh connection = terminal ? this : new Ssh(machine, destination, environment);
        ProcessBuilder builder =
                connection.remote(terminal ? marked : delimited(marked), terminal).inheritIO();
        // After Ctrl-C or timeout(1), ssh must remain until the command has ended.
        builder.command()
                .addAll(0, List.of("/bin/sh", "-c", "trap '' INT TERM; exec \"$@\"", "sh"));
        if (!terminal) {
            builder.redirectOutput(Redirect.PIPE).redirectError(Redirect.PIPE);
        }
        Process process = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> terminate(process, mark)));
        if (terminal) {
            return process.waitFor();
        }
        OutputStream out = new FileOutputStream(FileDescriptor.out);
        if (!shown) {
            return relay(process, out, TerminalFilter.Mode.TEXT);
        }
        // Without a terminal of its own, the command cannot know that its output reaches one.
        try (OutputStream screen = new TerminalFilter(out, TerminalFilter.Mode.SCREEN)) {
            return relay(process, screen, TerminalFilter.Mode.SCREEN);
        }
    }

    /**
     * Runs a command without input, and copies its standard output, of any size, to a stream. Its
     * errors go to those of this process. The command gets SIGPIPE if the connection ends.
     *
     * @throws IOException if the connection or the command fails
     */
    public void download(List<String> command, OutputStream out)
            throws IOException, InterruptedException {
        if (restricted) {
            throw new RestrictedException("ssh to " + machine);
        }
        ProcessBuilder builder =
                remote(delimited(script("exec \"$@\"", command)), false)
                        .redirectInput(new File("/dev/null"));
        // A shared connection would not be compressed.
        builder.command().addAll(1, List.of("-C", "-S", "none"));
        Process process = builder.start();
        try {
            int status = relay(process, out, TerminalFilter.Mode.TEXT);
            if (status != 0) {
                throw new IOException(
                        "the command on %s has failed with status %d".formatted(machine, status));
            }
        } finally {
            process.destroy();
        }
    }

    /** Returns a command without a terminal, whose standard streams the caller will use. */
    public ProcessBuilder piped(List<String> command) throws IOException {
        return remote(command, false);
    }

    /** Copies the output of a {@link #delimited} command, and returns its exit code. */
    private static int relay(Process process, OutputStream out, TerminalFilter.Mode errorMode)
            throws IOException, InterruptedException {
        try (InputStream output = process.getInputStream()) {
            Thread errors =
                    Thread.ofPlatform().daemon().start(() -> showErrors(process, errorMode));
            for (int count = 0; count < MAX_OUTPUT_BYTES && output.read() > 0; ) {
                count++;
            }
            output.transferTo(out);
            int status = process.waitFor();
            boolean _ = errors.join(END_LIMIT);
            return status;
        }
    }

    @SuppressWarnings("ClosingStandardOutputStreams") // the filter only flushes the stream
    private static void showErrors(Process process, TerminalFilter.Mode mode) {
        try (OutputStream err = new TerminalFilter(System.err, mode)) {
            process.getErrorStream().transferTo(err);
        } catch (IOException ended) {
            LOG.debug("the errors of ssh have ended: {}", ended.getMessage());
        }
    }

    /** The program ssh passes no signal on, so a second connection sends it. */
    private void terminate(Process ssh, String mark) {
        try {
            if (ssh.isAlive()) {
                output(script(TERMINATE, List.of(mark)), Input.NONE);
                boolean _ = ssh.waitFor(END_LIMIT);
            }
        } catch (IOException | InterruptedException failed) {
            LOG.warn("the command may still be running on {}: {}", machine, failed.getMessage());
        } finally {
            ssh.destroyForcibly();
        }
    }

    private ProcessBuilder remote(List<String> command, boolean terminal) throws IOException {
        List<String> asRoot = new ArrayList<>(List.of("sh", "-c", AS_ROOT, "sh"));
        asRoot.addAll(command);
        List<String> arguments = new ArrayList<>(OPTIONS);
        arguments.addAll(sharing);
        arguments.addAll(terminal ? List.of("-t", "-o", "LogLevel=ERROR") : List.of("-T"));
        arguments.addAll(
                List.of("--", destination, ShellQuoting.line(restricted ? command : asRoot)));
        return ssh(arguments);
    }

    /** {@link ProcessRunner} would take away the terminal at which ssh asks for a passphrase. */
    private ProcessBuilder ssh(List<String> arguments) throws IOException {
        String program =
                ProcessRunner.find("ssh", environment.getOrDefault("PATH", ""))
                        .orElseThrow(() ->
                                new IOException(
                                        SystemPrograms.notInstalled("ssh", "openssh-client")))
                        .toString();
        ProcessBuilder builder = new ProcessBuilder(program);
        builder.command().addAll(arguments);
        builder.environment().putAll(environment);
        return builder;
    }

    private static String collect(String what, ProcessBuilder builder, Input input)
            throws IOException, InterruptedException {
        Process process = builder.start();
        try {
            FutureTask<String> output = read(process.getInputStream());
            FutureTask<String> errors = read(process.getErrorStream());
            IOException unsent = null;
            try (OutputStream out = new BufferedOutputStream(process.getOutputStream())) {
                input.writeTo(out);
            } catch (IOException failed) {
                unsent = failed;
            }
            // If the command has ended early, its errors say more than the broken pipe does.
            if (process.waitFor() == RESTRICTED) {
                throw new RestrictedException(what);
            } else if (process.waitFor() != 0) {
                throw SystemPrograms.failure(what, process.exitValue(), errors.get());
            } else if (unsent != null) {
                throw unsent;
            }
            return output.get();
        } catch (ExecutionException unread) {
            throw new IOException(what + ": " + unread.getMessage(), unread);
        } finally {
            process.destroy();
        }
    }

    private static FutureTask<String> read(InputStream stream) {
        FutureTask<String> text =
                new FutureTask<>(() -> {
                    try (stream) {
                        return new String(
                                stream.readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8);
                    }
                });
        Thread.startVirtualThread(text);
        return text;
    }
}
