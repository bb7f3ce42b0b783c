package io.aplomb.lab.machine;

import io.aplomb.lab.loopback.MachineText;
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

/** Sandbox without namespaces. Programs run directly on the host, an environment variable marks the machine they belong to, and {@link MachineText} maps its addresses and files. */
final class LoopbackHousing implements Housing {
    /** Inherited by every process of a machine. Its value is the machine's directory. */
    private static final String MARK = "APLOMB_MACHINE";

    /** Programs that would see or affect the whole host; a wrapper script confines them to the machine. */
    private static final List<String> OWN_PROGRAMS =
            List.of("hostname", "pkill", "pgrep", "killall");

    private static final List<String> FOLDERS =
            List.of("run/lock", "srv", "tmp", "var/lib", "var/log", "usr/local/bin");

    /** Processes forked during one round of killing are caught by the next. */
    private static final int KILL_ROUNDS = 500;

    private static final int PAUSE_MS = 10;

    private final String name;
    private final Path folder;
    private final MachineText text;
    private final String address;

    /** Kills the machine's remaining processes if this process dies. */
    private @Nullable Process guard;

    /** @param folder the machine's directory, whose {@code root} serves as its {@code /} */
    LoopbackHousing(String name, Path folder, MachineText text, String address) {
        this.name = name;
        this.folder = folder;
        this.text = text;
        this.address = address;
    }

    private Path root() {
        return folder.resolve("root");
    }

    @Override
    public long open() throws IOException {
        empty(root().resolve("run"));
        for (String each : FOLDERS) {
            Files.createDirectories(root().resolve(each));
        }
        Path programs = root().resolve("usr/local/bin");
        for (String program : OWN_PROGRAMS) {
            install("loopback-programs", programs.resolve(program));
        }
        Path script = folder.resolve("guard");
        install("loopback-guard", script);
        Process started =
                new ProcessBuilder("setsid", script.toString(), mark())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("boot.log").toFile())
                        .start();
        guard = started;
        return started.pid();
    }

    private static void install(String script, Path target) throws IOException {
        try (InputStream in = LoopbackHousing.class.getResourceAsStream(script)) {
            long _ =
                    Files.copy(
                            Objects.requireNonNull(in, script),
                            target,
                            StandardCopyOption.REPLACE_EXISTING);
        }
        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Deletes a directory tree, as a reboot does with /run. */
    private static void empty(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            try (Stream<Path> all = Files.walk(folder)) {
                for (Path each : all.toList().reversed()) {
                    Files.delete(each);
                }
            }
        }
    }

    private String mark() {
        return MARK + "=" + folder;
    }

    @Override
    public void unplug() {
        // There is no cable. Traffic stops when the machine's programs are killed, which happens
        // next.
    }

    @Override
    public void close() throws IOException {
        Process watching = guard;
        if (watching == null) {
            return;
        }
        for (int round = 0; round < KILL_ROUNDS; round++) {
            List<Long> left = processes();
            if (left.isEmpty()) {
                guard = null;
                watching.destroyForcibly();
                LabMachine.awaitEnd(name, watching);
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
    public List<String> entrance(List<String> options) {
        return List.of("env", mark(), "APLOMB_MACHINE_NAME=" + name);
    }

    @Override
    public List<String> words(List<String> words) {
        return text.words(words);
    }

    @Override
    public boolean entersByChild() {
        return false;
    }

    /** Returns the marked processes and all members of their sessions, since a program may overwrite its environment. Sessions led by an unmarked process, such as the terminal of {@code lab exec}, are excluded. */
    @Override
    public List<Long> processes() throws IOException {
        List<ProcessStatus> running =
                ProcessTable.pids().stream()
                        .map(ProcessTable::running)
                        .flatMap(Optional::stream)
                        .toList();
        Set<Integer> there = new HashSet<>();
        Set<Integer> marked = new HashSet<>();
        for (ProcessStatus each : running) {
            there.add(each.pid());
            if (ProcessTable.environment(each.pid()).contains(mark())) {
                marked.add(each.pid());
            }
        }
        Set<Integer> sessions = new HashSet<>();
        for (ProcessStatus each : running) {
            if (marked.contains(each.pid())
                    && (marked.contains(each.session()) || !there.contains(each.session()))) {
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
    public boolean holds(String asked) {
        return guard != null && asked.equals(address);
    }

    @Override
    public Path file(Path path) {
        return Path.of(text.text(path.toString()));
    }
}
