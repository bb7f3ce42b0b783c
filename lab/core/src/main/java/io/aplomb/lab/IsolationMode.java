package io.aplomb.lab;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The way in which a lab's machines can be isolated on this host. */
public enum IsolationMode {
    /** Namespaces created by this process, which has root's privileges. */
    HERE(List.of(), List.of()),

    /**
     * Namespaces created by a process that is root in an unprivileged user namespace. That process
     * keeps the host's network; the machines have no access to it.
     */
    OWN_USERS(
            List.of("unshare", "--user", "--map-root-user"),
            List.of("--user", "--preserve-credentials")),

    /** No network namespaces; see {@link Lab#onLoopback}. */
    LOOPBACK(List.of(), List.of());

    /** A command that succeeds only if network and mount namespaces can be created. */
    private static final List<String> PROBE_COMMAND =
            List.of("unshare", "--net", "--mount", "ip", "link", "add", "trial", "type", "bridge");

    private final List<String> commandPrefix;
    private final List<String> entryOptions;

    IsolationMode(List<String> commandPrefix, List<String> entryOptions) {
        this.commandPrefix = List.copyOf(commandPrefix);
        this.entryOptions = List.copyOf(entryOptions);
    }

    /**
     * Probes for a mode in which machines can have their own networks.
     *
     * @throws IOException with the reason, if there is none
     */
    public static IsolationMode find() throws IOException {
        String reason = "";
        for (IsolationMode mode : List.of(HERE, OWN_USERS)) {
            reason = mode.probeError();
            if (reason.isEmpty()) {
                return mode;
            }
        }
        throw new IOException(
                "this user may not create network namespaces here: "
                        + reason
                        + ". If the kernel denies this to unprivileged users (sysctl"
                        + " kernel.apparmor_restrict_unprivileged_userns,"
                        + " user.max_user_namespaces), run as root");
    }

    /** Returns the best available mode; {@link #LOOPBACK} always works. */
    public static IsolationMode best() throws IOException {
        return whyNoNetworks().isPresent() ? LOOPBACK : find();
    }

    /** Returns a message explaining why machines cannot have networks; empty if they can. */
    public static Optional<String> whyNoNetworks() {
        try {
            find();
            return Optional.empty();
        } catch (IOException refused) {
            return Optional.of(String.valueOf(refused.getMessage()));
        }
    }

    /** Returns the command that runs a program in this mode. */
    public List<String> command(List<String> program) {
        List<String> command = new ArrayList<>(commandPrefix);
        command.addAll(program);
        return command;
    }

    /** Returns the additional nsenter(1) options needed to enter a machine from outside. */
    public List<String> entryOptions() {
        return entryOptions;
    }

    private String probeError() throws IOException {
        Process process =
                new ProcessBuilder(command(PROBE_COMMAND)).redirectErrorStream(true).start();
        try (var output = process.getInputStream()) {
            String message = new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
            return process.waitFor() == 0 ? "" : message.isEmpty() ? "refused" : message;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("stopped");
        }
    }
}
