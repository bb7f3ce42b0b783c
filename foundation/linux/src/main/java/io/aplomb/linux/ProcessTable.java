package io.aplomb.linux;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reader for process information in /proc (proc(5)). Thread-safe. Each result is a snapshot. */
public final class ProcessTable {

    private static final Path PROC = Path.of("/proc");

    private ProcessTable() {}

    /**
     * Returns the PIDs of all processes.
     *
     * @throws IOException if /proc cannot be read
     */
    public static List<Integer> pids() throws IOException {
        List<Integer> pids = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(PROC, ProcessTable::isPid)) {
            entries.forEach(entry -> pids.add(Integer.parseInt(entry.getFileName().toString())));
        }
        return pids;
    }

    private static boolean isPid(Path entry) {
        String name = entry.getFileName().toString();
        return name.length() < 10 && name.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    /** Returns the running process, or empty if it does not exist or has exited. */
    public static Optional<RunningProcess> find(int pid) {
        try {
            Optional<ProcessStatus> status = read(pid).filter(ProcessStatus::isRunning);
            if (status.isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(
                    new RunningProcess(pid, status.get().name(), splitAtNul(text(pid, "cmdline"))));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns whether a thread of a process runs, or waits for a processor or a disk. */
    public static boolean isBusy(int pid) {
        return threads(pid).values().stream()
                .anyMatch(thread -> thread.state() == 'R' || thread.state() == 'D');
    }

    /**
     * Returns the bytes that a process and its children have written, including the children that
     * it has reaped. It is 0 without the permission to trace them (proc_pid_io(5)).
     */
    public static long writtenBytes(int pid) {
        try {
            return pids().stream()
                    .flatMap(other -> status(other).stream())
                    .filter(process -> process.pid() == pid || process.parent() == pid)
                    .mapToLong(process -> ownWrittenBytes(process.pid()))
                    .sum();
        } catch (IOException _) {
            return 0;
        }
    }

    private static long ownWrittenBytes(int pid) {
        String field = "wchar: ";
        try {
            return text(pid, "io")
                    .lines()
                    .filter(line -> line.startsWith(field))
                    .mapToLong(line -> Long.parseLong(line.substring(field.length())))
                    .sum();
        } catch (IOException _) {
            return 0;
        }
    }

    /** Returns the inode numbers of the sockets that a process has open; none if it has exited. */
    public static Set<Long> sockets(int pid) {
        Set<Long> inodes = new HashSet<>();
        File[] descriptors = PROC.resolve(pid + "/fd").toFile().listFiles();
        for (File descriptor : descriptors == null ? new File[0] : descriptors) {
            try {
                String target = Files.readSymbolicLink(descriptor.toPath()).toString();
                if (target.startsWith("socket:[")) {
                    inodes.add(Long.parseLong(target.replaceAll("\\D", "")));
                }
            } catch (IOException _) {
                // The descriptor has been closed.
            }
        }
        return inodes;
    }

    /** Returns the status of a process, or empty if it does not exist. */
    public static Optional<ProcessStatus> status(int pid) {
        try {
            return read(pid);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the initial environment of a process as {@code NAME=value} entries. The list is empty
     * if the process has exited or belongs to another user.
     */
    public static List<String> environment(int pid) {
        try {
            return splitAtNul(text(pid, "environ"));
        } catch (IOException e) {
            return List.of();
        }
    }

    /**
     * Returns whether a process exists and has a real user ID. Unlike its name, arguments and
     * environment, another user cannot imitate that.
     */
    public static boolean belongsTo(int pid, int uid) {
        try {
            return text(pid, "status").contains("\nUid:\t" + Integer.toUnsignedString(uid) + "\t");
        } catch (IOException e) {
            return false;
        }
    }

    /** What a process does with a signal (signal(7)). */
    public enum Disposition {
        /** The kernel's default action applies. */
        DEFAULT,
        /** The signal is discarded. */
        IGNORED,
        /** A handler runs. */
        CAUGHT
    }

    /** Returns what a process does with a signal (1 to 64), or the default if it has exited. */
    public static Disposition disposition(int pid, int signal) {
        try {
            List<String> status = text(pid, "status").lines().toList();
            if (hasSignal(status, "SigCgt:", signal)) {
                return Disposition.CAUGHT;
            }
            return hasSignal(status, "SigIgn:", signal) ? Disposition.IGNORED : Disposition.DEFAULT;
        } catch (IOException e) {
            return Disposition.DEFAULT;
        }
    }

    private static boolean hasSignal(List<String> status, String field, int signal) {
        return status.stream()
                .filter(line -> line.startsWith(field))
                .map(line -> Long.parseUnsignedLong(line.substring(field.length()).strip(), 16))
                .anyMatch(mask -> (mask >>> (signal - 1) & 1) != 0);
    }

    /** Like {@link #status}, but also returns empty for a zombie. */
    public static Optional<ProcessStatus> running(int pid) {
        return status(pid).filter(ProcessStatus::isRunning);
    }

    /** Returns the threads of a process by their IDs; empty if it does not exist. */
    public static Map<Integer, ThreadStatus> threads(int pid) {
        Map<Integer, ThreadStatus> threads = new HashMap<>();
        try (DirectoryStream<Path> entries =
                Files.newDirectoryStream(PROC.resolve(pid + "/task"))) {
            for (Path entry : entries) {
                int id = Integer.parseInt(entry.getFileName().toString());
                thread(pid, id).ifPresent(status -> threads.put(id, status));
            }
        } catch (IOException | DirectoryIteratorException e) {
            return Map.of();
        }
        return Collections.unmodifiableMap(threads);
    }

    /** Returns the kernel's ID of the calling platform thread, or 0 if /proc is not mounted. */
    public static int currentThreadId() {
        try {
            return Integer.parseInt(
                    Files.readSymbolicLink(PROC.resolve("thread-self")).getFileName().toString());
        } catch (IOException e) {
            return 0;
        }
    }

    private static Optional<ThreadStatus> thread(int pid, int id) {
        try {
            return ThreadStatus.parse(text(pid, "task/" + id + "/stat"));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<ProcessStatus> read(int pid) throws IOException {
        return ProcessStatus.parse(pid, text(pid, "stat"));
    }

    static String text(int pid, String file) throws IOException {
        byte[] bytes = Files.readAllBytes(PROC.resolve(Integer.toString(pid)).resolve(file));
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /**
     * Splits NUL-terminated strings. A program that overwrites its arguments may omit the last NUL.
     */
    private static List<String> splitAtNul(String line) {
        if (line.isEmpty()) {
            return List.of();
        }
        String trimmed = line.endsWith("\0") ? line.substring(0, line.length() - 1) : line;
        return Arrays.asList(trimmed.split("\0", -1));
    }
}
