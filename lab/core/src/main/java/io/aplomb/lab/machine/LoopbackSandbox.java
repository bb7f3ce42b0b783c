package io.aplomb.lab.machine;

import io.aplomb.lab.loopback.LoopbackRewriter;
import io.aplomb.linux.ProcessStatus;
import io.aplomb.linux.ProcessTable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sandbox without namespaces. Programs run directly on the host, an environment variable marks the
 * machine they belong to, and {@link LoopbackRewriter} maps its addresses and files.
 */
final class LoopbackSandbox implements Sandbox {
    /** Inherited by every process of a machine. Its value is the machine's directory. */
    private static final String MARKER_VARIABLE = "APLOMB_MACHINE";

    /**
     * Programs that would see or affect the whole host; a wrapper script confines them to the
     * machine.
     */
    private static final List<String> WRAPPED_PROGRAMS =
            List.of("hostname", "pkill", "pgrep", "killall");

    private static final List<String> DIRECTORIES =
            List.of("run/lock", "srv", "tmp", "var/lib", "var/log", "usr/local/bin");

    /** Processes forked during one round of killing are caught by the next. */
    private static final int KILL_ROUNDS = 500;

    private static final int PAUSE_MS = 10;

    private final String name;
    private final Path directory;
    private final LoopbackRewriter rewriter;
    private final String address;

    /** Kills the machine's remaining processes if this process dies. */
    private @Nullable Process cleanupProcess;

    /**
     * @param directory the machine's directory, whose {@code root} serves as its {@code /}
     */
    LoopbackSandbox(String name, Path directory, LoopbackRewriter rewriter, String address) {
        this.name = name;
        this.directory = directory;
        this.rewriter = rewriter;
        this.address = address;
    }

    private Path root() {
        return directory.resolve("root");
    }

    @Override
    public long open() throws IOException {
        deleteTree(root().resolve("run"));
        for (String each : DIRECTORIES) {
            Files.createDirectories(root().resolve(each));
        }
        Path programs = root().resolve("usr/local/bin");
        for (String program : WRAPPED_PROGRAMS) {
            install("loopback-programs", programs.resolve(program));
        }
        Path script = directory.resolve("guard");
        install("loopback-guard", script);
        Process started =
                new ProcessBuilder("setsid", "sh", script.toString(), marker())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("boot.log").toFile())
                        .start();
        cleanupProcess = started;
        return started.pid();
    }

    private static void install(String script, Path target) throws IOException {
        try (InputStream in = LoopbackSandbox.class.getResourceAsStream(script)) {
            Files.copy(
                    Objects.requireNonNull(in, script),
                    target,
                    StandardCopyOption.REPLACE_EXISTING);
        }
        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Deletes a directory tree, as a reboot does with /run. */
    private static void deleteTree(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            try (Stream<Path> all = Files.walk(directory)) {
                for (Path each : all.toList().reversed()) {
                    Files.delete(each);
                }
            }
        }
    }

    private String marker() {
        return MARKER_VARIABLE + "=" + directory;
    }

    @Override
    public void unplug() {
        // There is no cable. Traffic stops when the machine's programs are killed, which happens
        // next.
    }

    @Override
    public void close() throws IOException {
        Process cleanup = cleanupProcess;
        if (cleanup == null) {
            return;
        }
        for (int round = 0; round < KILL_ROUNDS; round++) {
            List<Long> left = processes();
            if (left.isEmpty()) {
                cleanupProcess = null;
                cleanup.destroyForcibly();
                LabMachine.awaitExit(name, cleanup);
                return;
            }
            Signal.KILL.send(left);
            pause();
        }
        throw new IOException(name + " does not stop; remaining processes: " + processes());
    }

    private static void pause() throws IOException {
        try {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while a machine was stopping");
        }
    }

    @Override
    public <T> T call(Callable<T> work) throws IOException {
        try {
            return work.call();
        } catch (IOException | RuntimeException failure) {
            throw failure;
        } catch (Exception failure) {
            throw new IOException(failure);
        }
    }

    @Override
    public List<String> enterCommand(List<String> options) {
        return List.of("env", marker(), "APLOMB_MACHINE_NAME=" + name);
    }

    @Override
    public List<String> adaptArguments(List<String> arguments) {
        return rewriter.rewriteArguments(arguments);
    }

    @Override
    public boolean entersByChild() {
        return false;
    }

    /**
     * Returns the marked processes and all members of their sessions, since a program may overwrite
     * its environment. Sessions led by an unmarked process, such as the terminal of {@code lab
     * exec}, are excluded.
     */
    @Override
    public List<Long> processes() throws IOException {
        List<ProcessStatus> running =
                ProcessTable.pids().stream()
                        .map(ProcessTable::running)
                        .flatMap(Optional::stream)
                        .toList();
        Set<Integer> runningPids = new HashSet<>();
        Set<Integer> marked = new HashSet<>();
        for (ProcessStatus each : running) {
            runningPids.add(each.pid());
            if (ProcessTable.environment(each.pid()).contains(marker())) {
                marked.add(each.pid());
            }
        }
        Set<Integer> sessions = new HashSet<>();
        for (ProcessStatus each : running) {
            if (marked.contains(each.pid())
                    && (marked.contains(each.session()) || !runningPids.contains(each.session()))) {
                sessions.add(each.session());
            }
        }
        List<Long> found = new ArrayList<>();
        for (ProcessStatus each : running) {
            if (marked.contains(each.pid()) || sessions.contains(each.session())) {
                found.add((long) each.pid());
            }
        }
        found.sort(null);
        return found;
    }

    @Override
    public boolean holds(String candidate) {
        return cleanupProcess != null && candidate.equals(address);
    }

    @Override
    public Path file(Path path) {
        return Path.of(rewriter.rewrite(path.toString()));
    }
}
