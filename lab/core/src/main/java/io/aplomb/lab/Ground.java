package io.aplomb.lab;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Where on this computer a lab's machines can be made. */
public enum Ground {
    /** Here: this process has the rights, as root has them. */
    HERE(List.of(), List.of()),

    /**
     * In a process that is root of an ordinary user's own user namespace. It keeps this computer's
     * network, its machines have none of it.
     */
    OWN_USERS(
            List.of("unshare", "--user", "--map-root-user"),
            List.of("--user", "--preserve-credentials")),

    /** Here, without networks: {@link Lab#onLoopback}. */
    LOOPBACK(List.of(), List.of());

    /** What only works where networks and mounts can be made. */
    private static final List<String> TRIAL =
            List.of("unshare", "--net", "--mount", "ip", "link", "add", "trial", "type", "bridge");

    private final List<String> entrance;
    private final List<String> entryOptions;

    Ground(List<String> entrance, List<String> entryOptions) {
        this.entrance = List.copyOf(entrance);
        this.entryOptions = List.copyOf(entryOptions);
    }

    /**
     * Finds out by trying where machines can have networks.
     *
     * @throws IOException with the reason, when they can nowhere
     */
    public static Ground find() throws IOException {
        String reason = "";
        for (Ground ground : List.of(HERE, OWN_USERS)) {
            reason = ground.obstacle();
            if (reason.isEmpty()) {
                return ground;
            }
        }
        throw new IOException(
                "this user may not make networks of its own here: "
                        + reason
                        + ". Where a kernel refuses that to ordinary users (sysctl"
                        + " kernel.apparmor_restrict_unprivileged_userns,"
                        + " user.max_user_namespaces), root still may");
    }

    /** The best there is: {@link #LOOPBACK} needs nothing. */
    public static Ground any() throws IOException {
        return whyNoNetworks().isPresent() ? LOOPBACK : find();
    }

    /** Why machines can have no networks, for people; empty when they can. */
    public static Optional<String> whyNoNetworks() {
        try {
            var _ = find();
            return Optional.empty();
        } catch (IOException refused) {
            return Optional.of(String.valueOf(refused.getMessage()));
        }
    }

    /** The command that does the same there. */
    public List<String> command(List<String> program) {
        List<String> command = new ArrayList<>(entrance);
        command.addAll(program);
        return command;
    }

    /** What nsenter(1) needs beside, to get into a machine from outside. */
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
