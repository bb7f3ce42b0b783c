package io.aplomb.lab;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The way in which a lab's machines can be isolated on this host. */
public enum Ground {
    /** Namespaces created by this process, which has root's privileges. */
    HERE(List.of(), List.of()),

    /** Namespaces created by a process that is root in an unprivileged user namespace. That process keeps the host's network; the machines have no access to it. */
    OWN_USERS(
            List.of("unshare", "--user", "--map-root-user"),
            List.of("--user", "--preserve-credentials")),

    /** No network namespaces; see {@link Lab#onLoopback}. */
    LOOPBACK(List.of(), List.of());

    /** A command that succeeds only if network and mount namespaces can be created. */
    private static final List<String> TRIAL =
            List.of("unshare", "--net", "--mount", "ip", "link", "add", "trial", "type", "bridge");

    private final List<String> entrance;
    private final List<String> entryOptions;

    Ground(List<String> entrance, List<String> entryOptions) {
        this.entrance = List.copyOf(entrance);
        this.entryOptions = List.copyOf(entryOptions);
    }

    /** Probes for a mode in which machines can have their own networks. @throws IOException with the reason, if there is none */
    public static Ground find() throws IOException {
        String reason = "";
        for (Ground ground : List.of(HERE, OWN_USERS)) {
            reason = ground.obstacle();
            if (reason.isEmpty()) {
                return ground;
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
    public static Ground any() throws IOException {
        return whyNoNetworks().isPresent() ? LOOPBACK : find();
    }

    /** Returns a message explaining why machines cannot have networks; empty if they can. */
    public static Optional<String> whyNoNetworks() {
        try {
            var _ = find();
            return Optional.empty();
        } catch (IOException refused) {
            return Optional.of(String.valueOf(refused.getMessage()));
        }
    }

    /** Returns the command that runs a program in this mode. */
    public List<String> command(List<String> program) {
        List<String> command = new ArrayList<>(entrance);
        command.addAll(program);
        return command;
    }

    /** Returns the additional nsenter(1) options needed to enter a machine from outside. */
    public List<String> entryOptions() {
        return entryOptions;
    }

    private String obstacle() throws IOException {
        Process process = new ProcessBuilder(command(TRIAL)).redirectErrorStream(true).start();
        try (var output = process.getInputStream()) {
            String said = new String(output.readAllBytes(), StandardCharsets.UTF_8).strip();
            return process.waitFor() == 0 ? "" : said.isEmpty() ? "refused" : said;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("stopped");
        }
    }
}
