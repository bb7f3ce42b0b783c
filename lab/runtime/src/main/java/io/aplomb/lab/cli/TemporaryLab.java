package io.aplomb.lab.cli;

import io.aplomb.base.command.Arguments;
import io.aplomb.host.process.StateDirectory;
import io.aplomb.lab.IsolationMode;
import io.aplomb.linux.Processes;
import io.aplomb.platform.cli.PlatformBackup;
import io.aplomb.platform.model.LabPart;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The lab in which one command restores a platform's backups. It has real data and secrets, so it
 * publishes no port, and is removed with the command. Only after SIGKILL does it remain, until the
 * next such command. Not thread-safe.
 */
final class TemporaryLab implements AutoCloseable {
    private final LabPlatforms platforms;
    private final LabDirectories labs;
    private final String name;
    private final FileChannel lock;
    private final Thread atExit = new Thread(this::removeQuietly);

    private TemporaryLab(
            LabPlatforms platforms, LabDirectories labs, String name, FileChannel lock) {
        this.platforms = platforms;
        this.labs = labs;
        this.name = name;
        this.lock = lock;
    }

    /**
     * Reserves a name for a lab.
     *
     * @throws IOException if this computer is not suitable, or another command uses the name
     */
    static TemporaryLab reserve(LabPlatforms platforms, String name) throws IOException {
        if (Processes.getuid() != 0) {
            throw new IOException(
                    "a restore in a lab needs root, because the data belongs to several accounts\n  repeat the command with: sudo -E");
        } else if (Files.exists(StateDirectory.of(platforms.environment()).membership())) {
            throw new IOException(
                    "this machine belongs to a cluster, which a lab would disturb\n  run the command on another computer");
        }
        LabDirectories labs =
                LabDirectories.of(platforms.environment()).create(IsolationMode.best());
        FileChannel lock =
                FileChannel.open(
                        labs.directory(name + ".lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
        TemporaryLab lab = new TemporaryLab(platforms, labs, name, lock);
        try {
            if (lock.tryLock() == null) {
                throw new IOException(
                        "another %s is running on this computer; wait for its end".formatted(name));
            } else if (labs.isUp(name) && !Files.exists(lab.work())) {
                throw new IOException(
                        "a lab named %1$s is up; remove it: aplomb lab down %1$s".formatted(name));
            }
            lab.remove();
        } catch (IOException refused) {
            lock.close();
            throw refused;
        }
        Runtime.getRuntime().addShutdownHook(lab.atExit);
        return lab;
    }

    /** Opens the backups that a command line names. */
    PlatformBackup openBackup(Arguments command) throws IOException, InterruptedException {
        return PlatformBackup.open(command, labs.uniqueName(name), platforms.out());
    }

    Path directory() {
        return labs.directory(name);
    }

    /**
     * Returns a path beside the lab's directory, which outlives the lab. Only root can reach it.
     */
    Path sibling(String suffix) {
        return labs.directory(name + "." + suffix);
    }

    /** Returns the directory for the copy of the backups. */
    Path work() {
        return directory().resolve(RebuildRehearsal.WORK);
    }

    /** Creates the machines of a platform file. Only the client is on. */
    void create(Path file, Set<LabPart> kept) throws IOException {
        PrintStream silent =
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        if (new LabStart(labs, platforms, silent, platforms.err())
                .boot(
                        file.toString(),
                        name,
                        new LabOptions(IsolationMode.best(), false, kept, true))
                .isEmpty()) {
            throw new IOException("the lab has not started");
        }
        Files.createDirectories(work());
    }

    /** Boots machines, and waits for their daemons. */
    void start(Collection<String> machines) throws IOException, InterruptedException {
        send("start", machines);
    }

    /** Cuts the power of machines. None gets the time to react to the end of another. */
    void cutPower(Collection<String> machines) throws IOException, InterruptedException {
        send("pause", machines);
        send("kill", machines);
    }

    /** Returns the directory with the files that a machine has written. */
    Path disk(String machine) {
        return directory().resolve(machine).resolve("root");
    }

    private void send(String request, Collection<String> machines)
            throws IOException, InterruptedException {
        SocketLabControl control = new SocketLabControl(directory());
        List<Callable<String>> calls = new ArrayList<>();
        machines.forEach(machine -> calls.add(() -> control.ask(List.of(request, machine))));
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<String> call : threads.invokeAll(calls)) {
                call.get();
            }
        } catch (ExecutionException failed) {
            throw new IOException(Objects.requireNonNull(failed.getCause()).getMessage(), failed);
        }
    }

    /** Removes the lab. The name stays reserved. The shutdown hook may call this meanwhile. */
    synchronized void remove() throws IOException {
        if (labs.isUp(name)) {
            platforms.out().println("Removing the lab");
            var _ = LabControlProtocol.ask(LabDirectories.socket(directory()), List.of("down"));
            LabStart.awaitEnd(directory());
        }
    }

    private void removeQuietly() {
        try {
            remove();
        } catch (IOException failed) {
            platforms
                    .err()
                    .printf(
                            "Warning: %s%n  the lab has your data and secrets; remove it: aplomb lab down %s%n",
                            failed.getMessage(), name);
        }
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            removeQuietly();
            // Once the lock is released, the name may be that of another command's lab.
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException _) {
            // The JVM is exiting, and has started the hook.
        }
    }
}
