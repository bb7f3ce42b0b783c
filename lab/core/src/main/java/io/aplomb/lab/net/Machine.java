package io.aplomb.lab.net;

import io.aplomb.linux.Namespaces;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * A machine of its own as far as the network goes: a network namespace, held by one thread, in
 * which sockets are opened and programs started. It ends with this object, or with this process.
 * Any thread may use it; what it is given is done one after the other.
 *
 * <p>Needs CAP_SYS_ADMIN and CAP_NET_ADMIN, in a user namespace at least, and the program {@code
 * ip}.
 */
public final class Machine implements AutoCloseable {

    private final String name;
    private final NetworkThread inside;

    /** Gives the namespace a process to be named by; ends when our end of its input does. */
    private final Process anchor;

    private Machine(String name, NetworkThread inside, Process anchor) {
        this.name = name;
        this.inside = inside;
        this.anchor = anchor;
    }

    /**
     * Starts one with nothing but its loopback interface.
     *
     * @throws SystemCallException EPERM without the rights
     */
    public static Machine start(String name) throws IOException {
        NetworkThread inside =
                new NetworkThread(
                        name,
                        () -> {
                            Namespaces.unshareNetwork();
                            return name;
                        });
        Machine machine =
                new Machine(name, inside, inside.call(() -> new ProcessBuilder("cat").start()));
        machine.ip("link set lo up");
        return machine;
    }

    public String name() {
        return name;
    }

    /** The process that {@code ip link set ... netns PID} knows it by. */
    public long anchorPid() {
        return anchor.pid();
    }

    /** Does something inside, and waits for it. */
    public <T> T call(Callable<T> work) throws IOException {
        return inside.call(work);
    }

    /** Starts a program inside. */
    public Process start(ProcessBuilder program) throws IOException {
        return call(program::start);
    }

    /**
     * Runs {@code ip} inside.
     *
     * @param words separated by single blanks
     * @throws IOException with what it said, when it fails
     */
    public void ip(String words) throws IOException {
        List<String> command = new ArrayList<>(List.of("ip"));
        command.addAll(List.of(words.split(" ")));
        run(command, "");
    }

    /**
     * Has {@code ip} do several things inside, one after the other.
     *
     * @throws IOException with what it said, at the first that fails
     */
    void ip(List<String> lines) throws IOException {
        run(List.of("ip", "-batch", "-"), String.join("\n", lines) + "\n");
    }

    /**
     * Runs a program inside to its end.
     *
     * @throws IOException with what it said, when it fails
     */
    void run(List<String> command, String input) throws IOException {
        Process process = start(new ProcessBuilder(command).redirectErrorStream(true));
        try (var toIt = process.outputWriter(StandardCharsets.UTF_8)) {
            toIt.write(input);
        }
        String said;
        try (var output = process.getInputStream()) {
            said = new String(output.readAllBytes(), StandardCharsets.UTF_8);
        }
        if (exitCode(process) != 0) {
            throw new IOException(
                    "%s: %s: %s".formatted(name, String.join(" ", command), said.strip()));
        }
    }

    private static int exitCode(Process process) throws IOException {
        try {
            return process.waitFor();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("stopped while waiting for " + process.pid());
        }
    }

    @Override
    public void close() {
        anchor.destroyForcibly();
        inside.close();
    }
}
