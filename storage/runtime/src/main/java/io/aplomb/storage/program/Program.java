package io.aplomb.storage.program;

import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.linux.ProcessStatus;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.Processes;
import io.aplomb.linux.RunningProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A program that volumes need, with the Debian package that has it. */
public enum Program {
    GLUSTER("gluster", "glusterfs-server"),
    GLUSTERD("glusterd", "glusterfs-server"),
    GLUSTERFS("glusterfs", "glusterfs-client"),
    GANESHA("ganesha.nfsd", "nfs-ganesha-gluster"),
    RPCBIND("rpcbind", "rpcbind"),
    GETFATTR("getfattr", "attr"),
    CHATTR("chattr", "e2fsprogs"),
    DRBDADM("drbdadm", "drbd-utils"),
    DRBDSETUP("drbdsetup", "drbd-utils"),
    FIND("find", "findutils"),
    FINDMNT("findmnt", "util-linux"),
    STAT("stat", "coreutils"),
    SYNC("sync", "coreutils"),
    SH("sh", "dash"),
    UMOUNT("umount", "mount"),
    SYSTEMCTL("systemctl", "systemd");

    /** A list of 100,000 pending heals has about 12 MB. */
    private static final int MAX_OUTPUT_BYTES = 16 << 20;

    /** Below the 100 s for which a machine waits for another. */
    private static final long TIMEOUT_S = 90;

    /** The process that was last found for each PID file. Its checks run several times a second. */
    private static final Map<Path, Found> FOUND = new ConcurrentHashMap<>();

    private record Found(ProcessStatus status, RunningProcess process) {}

    private final String file;
    private final String debianPackage;

    Program(String file, String debianPackage) {
        this.file = file;
        this.debianPackage = debianPackage;
    }

    /** Returns the message for a program that is not installed, or nothing if it is. */
    public Optional<String> absence() {
        return path().isPresent()
                ? Optional.empty()
                : Optional.of(SystemPrograms.notInstalled(file, debianPackage));
    }

    /** Returns the program's file, if it is installed. */
    public Optional<Path> path() {
        return ProcessRunner.find(file, SystemPrograms.SEARCH_PATH);
    }

    /**
     * Runs the program, and returns its result with any exit status.
     *
     * @throws IOException if it is not installed, or does not finish in time
     */
    public ProcessRunner.Result attempt(List<String> arguments)
            throws IOException, InterruptedException {
        return attempt(arguments, TIMEOUT_S);
    }

    private ProcessRunner.Result attempt(List<String> arguments, long timeoutS)
            throws IOException, InterruptedException {
        Path path = SystemPrograms.find(file, debianPackage);
        ProcessRunner.Result result =
                SystemPrograms.runner(
                                Stream.concat(Stream.of(path.toString()), arguments.stream())
                                        .toList())
                        .capture(MAX_OUTPUT_BYTES)
                        .run(timeoutS, TimeUnit.SECONDS);
        if (result.timedOut()) {
            throw new IOException("%s did not finish within %d s".formatted(file, timeoutS));
        }
        return result;
    }

    /** Runs the program, and throws its message if it fails. */
    public void run(String... arguments) throws IOException, InterruptedException {
        run(Duration.ofSeconds(TIMEOUT_S), arguments);
    }

    /** Like {@link #run(String...)}, with another time limit. */
    public void run(Duration limit, String... arguments) throws IOException, InterruptedException {
        ProcessRunner.Result result = attempt(List.of(arguments), limit.toSeconds());
        if (result.status() != 0) {
            // Some of these programs print their errors on standard output.
            throw SystemPrograms.failure(
                    file, result.status(), result.output() + "\n" + result.errors());
        }
    }

    /** Returns the process in a PID file, if it is alive, has that name and {@link #isOwn}. */
    public static Optional<RunningProcess> process(Path pidFile, String name) {
        try {
            int pid = Integer.parseInt(Files.readString(pidFile).strip());
            ProcessStatus status =
                    ProcessTable.running(pid).filter(it -> it.name().equals(name)).orElse(null);
            Found known = FOUND.get(pidFile);
            if (status != null && known != null && known.status().isSame(status)) {
                return Optional.of(known.process());
            }
            Optional<RunningProcess> process = process(pid, name);
            // The command line is empty for a moment while a program is being executed.
            if (status != null && process.filter(it -> !it.commandLine().isEmpty()).isPresent()) {
                FOUND.put(pidFile, new Found(status, process.orElseThrow()));
            }
            return process;
        } catch (IOException | NumberFormatException _) {
            FOUND.remove(pidFile);
            return Optional.empty();
        }
    }

    private static Optional<RunningProcess> process(int pid, String name) {
        return ProcessTable.find(pid).filter(each -> each.name().equals(name) && isOwn(pid));
    }

    /** Returns the processes with a name for which {@link #isOwn} holds. */
    public static List<RunningProcess> processes(String name) throws IOException {
        return ProcessTable.pids().stream().flatMap(pid -> process(pid, name).stream()).toList();
    }

    /**
     * Returns whether a process has the daemon's real user ID. Any user can imitate a name or a
     * command line.
     */
    public static boolean isOwn(int pid) {
        try {
            return Files.readString(
                            Path.of("/proc/" + pid + "/status"), StandardCharsets.ISO_8859_1)
                    .contains("\nUid:\t" + Processes.getuid() + '\t');
        } catch (IOException _) {
            return false; // the process has exited
        }
    }
}
