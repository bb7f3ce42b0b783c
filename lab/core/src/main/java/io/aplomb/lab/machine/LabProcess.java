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

/** A program that was started on a machine and stays, with all that it starts. Any thread. */
public final class LabProcess {
    /** Far above what a busy computer needs; only failures wait so long. */
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** In /proc/PID/stat, proc_pid_stat(5). */
    private static final char STOPPED = 'T';

    /** What entered the machine. */
    private final Process entry;

    private final boolean isParent;
    private final Path log;

    /**
     * @param isParent whether the program is a child of what entered the machine, or the same
     */
    LabProcess(Process entry, boolean isParent, Path log) {
        this.entry = entry;
        this.isParent = isParent;
        this.log = log;
    }

    /** The file of what it printed. */
    public Path logFile() {
        return log;
    }

    /** What it printed. */
    public String log() throws IOException {
        return Files.readString(log);
    }

    public boolean isAlive() {
        return entry.isAlive();
    }

    /** Whether it lives and does nothing, by {@link Signal#STOP}. */
    public boolean isStopped() {
        return pid().flatMap(pid -> ProcessTable.status(pid.intValue()))
                .filter(status -> status.state() == STOPPED)
                .isPresent();
    }

    /** Its exit code, 128 and more after a signal; empty while it runs. */
    public Optional<Integer> exitCode() {
        return entry.isAlive() ? Optional.empty() : Optional.of(entry.exitValue());
    }

    /** The program's own number, as this computer counts; empty when it has ended. */
    public Optional<Long> pid() {
        if (!isParent) {
            return entry.isAlive() ? Optional.of(entry.pid()) : Optional.empty();
        }
        return entry.children().findFirst().map(ProcessHandle::pid);
    }

    /** Sends a signal to the program alone. */
    public void signal(Signal signal) throws IOException {
        signal.send(pid().stream().toList());
        if (signal == Signal.CONT) {
            // nsenter stops itself when what it started is stopped.
            signal.send(List.of(entry.pid()));
        }
    }

    /** Kills the program alone, by SIGKILL, and waits until it is gone. */
    public void kill() throws IOException {
        signal(Signal.KILL);
        awaitEnd(LIMIT);
    }

    /** Kills the program with all that it has started in its group, and waits until it is gone. */
    public void killAll() throws IOException {
        // It leads a session, and so a group, of its own.
        Signal.KILL.send(pid().stream().map(pid -> -pid).toList());
        awaitEnd(LIMIT);
    }

    /** Asks it to end, and waits until it has. */
    public void stop() throws IOException {
        signal(Signal.TERM);
        awaitEnd(LIMIT);
    }

    /** Asks it to end, and kills it when it has not after this time. */
    public void stop(Duration patience) throws IOException {
        signal(Signal.TERM);
        if (!ends(patience)) {
            killAll();
        }
    }

    private void awaitEnd(Duration patience) throws IOException {
        if (!ends(patience)) {
            throw new IOException("%s does not end".formatted(log.getFileName()));
        }
    }

    /** Waits for its end; whether it came. */
    boolean ends(Duration patience) throws IOException {
        return ends(entry, patience);
    }

    /** Waits for a process to end; whether it has. */
    static boolean ends(Process process, Duration patience) throws IOException {
        try {
            var _ = process.onExit().get(patience.toMillis(), MILLISECONDS);
            return true;
        } catch (TimeoutException late) {
            return false;
        } catch (ExecutionException impossible) {
            throw new IOException(impossible.getCause());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new java.io.InterruptedIOException("stopped while a program was ending");
        }
    }
}
