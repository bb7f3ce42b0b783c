package io.aplomb.lab.machine;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.aplomb.linux.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** A background program on a machine, together with its descendants. Thread-safe. */
public final class LabProcess {
    /** Generous even for a busy host; only failures take this long. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The state letter in /proc/PID/stat; see proc_pid_stat(5). */
    private static final char STOPPED = 'T';

    /** The process that entered the machine. */
    private final Process launcher;

    private final boolean isParent;
    private final Path log;

    /**
     * @param isParent whether the program is a child of that process rather than the process itself
     */
    LabProcess(Process launcher, boolean isParent, Path log) {
        this.launcher = launcher;
        this.isParent = isParent;
        this.log = log;
    }

    /** Returns the file that receives its output. */
    public Path logFile() {
        return log;
    }

    /** Returns its output so far. */
    public String log() throws IOException {
        return Files.readString(log);
    }

    public boolean isAlive() {
        return launcher.isAlive();
    }

    /** Returns whether it is suspended by {@link Signal#STOP}. */
    public boolean isStopped() {
        return pid().filter(pid -> isStopped(pid)).isPresent();
    }

    static boolean isStopped(long pid) {
        return ProcessTable.status((int) pid)
                .filter(status -> status.state() == STOPPED)
                .isPresent();
    }

    /** Returns its exit code, which is 128 or more after a signal; empty while it is running. */
    public Optional<Integer> exitCode() {
        return launcher.isAlive() ? Optional.empty() : Optional.of(launcher.exitValue());
    }

    /** Returns the program's host PID; empty once it has exited. */
    public Optional<Long> pid() {
        if (!isParent) {
            return launcher.isAlive() ? Optional.of(launcher.pid()) : Optional.empty();
        }
        return launcher.children().findFirst().map(ProcessHandle::pid);
    }

    /** Sends a signal to the program only. */
    public void signal(Signal signal) throws IOException {
        signal.send(pid().stream().toList());
        if (signal == Signal.CONT) {
            // nsenter stops itself when its child is stopped.
            signal.send(List.of(launcher.pid()));
        }
    }

    /** Sends SIGKILL to the program only and waits until it has exited. */
    public void kill() throws IOException {
        signal(Signal.KILL);
        awaitExit(TIMEOUT);
    }

    /** Sends SIGKILL to the program's process group and waits until the program has exited. */
    public void killAll() throws IOException {
        // As a session leader, it also leads its own process group.
        Signal.KILL.send(pid().stream().map(pid -> -pid).toList());
        awaitExit(TIMEOUT);
    }

    /** Sends SIGTERM and waits until it has exited. */
    public void stop() throws IOException {
        signal(Signal.TERM);
        awaitExit(TIMEOUT);
    }

    /** Sends SIGTERM, then kills it if it has not exited within the timeout. */
    public void stop(Duration timeout) throws IOException {
        signal(Signal.TERM);
        resumeLauncher();
        if (!waitFor(timeout)) {
            killAll();
        }
    }

    /** Resumes nsenter, which stays stopped if another process stopped and resumed its child. */
    private void resumeLauncher() throws IOException {
        if (isStopped(launcher.pid())) {
            Signal.CONT.send(List.of(launcher.pid()));
        }
    }

    private void awaitExit(Duration timeout) throws IOException {
        resumeLauncher();
        if (!waitFor(timeout)) {
            throw new IOException("%s does not exit".formatted(log.getFileName()));
        }
    }

    /** Waits for it to exit. Returns false on timeout. */
    boolean waitFor(Duration timeout) throws IOException {
        return waitFor(launcher, timeout);
    }

    /** Waits for a process to exit. Returns false on timeout. */
    static boolean waitFor(Process process, Duration timeout) throws IOException {
        try {
            process.onExit().get(timeout.toMillis(), MILLISECONDS);
            return true;
        } catch (TimeoutException late) {
            return false;
        } catch (ExecutionException impossible) {
            throw new IOException(impossible.getCause());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new java.io.InterruptedIOException(
                    "interrupted while waiting for a program to exit");
        }
    }
}
