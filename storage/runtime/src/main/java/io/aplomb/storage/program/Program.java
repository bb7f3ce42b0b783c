package io.aplomb.storage.program;

import io.aplomb.host.process.ProcessRunner;
import io.aplomb.linux.ProcessTable;
import io.aplomb.linux.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A program that volumes need, with the Debian package that has it. */
public enum Program {
    GLUSTER("gluster", "glusterfs-server"),
    GLUSTERD("glusterd", "glusterfs-server"),
    MOUNT_GLUSTERFS("mount.glusterfs", "glusterfs-client"),
    GANESHA("ganesha.nfsd", "nfs-ganesha-gluster"),
    RPCBIND("rpcbind", "rpcbind"),
    GETFATTR("getfattr", "attr"),
    CHATTR("chattr", "e2fsprogs"),
    DRBDADM("drbdadm", "drbd-utils"),
    DRBDSETUP("drbdsetup", "drbd-utils"),
    SH("sh", "dash"),
    UMOUNT("umount", "mount"),
    SYSTEMCTL("systemctl", "systemd");

    private static final String SEARCH_PATH =
            "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /** The complete environment of the programs. */
    public static final Map<String, String> ENVIRONMENT =
            Map.of("PATH", SEARCH_PATH, "LC_ALL", "C.UTF-8");

    /** A list of 100,000 pending heals has about 12 MB. */
    private static final int MAX_OUTPUT_BYTES = 16 << 20;

    /** Below the 100 s for which a machine waits for another. */
    private static final long TIMEOUT_S = 90;

    private final String file;
    private final String debianPackage;

    Program(String file, String debianPackage) {
        this.file = file;
        this.debianPackage = debianPackage;
    }

    /** Returns the message for a program that is not installed, or nothing if it is. */
    public Optional<String> absence() {
        return path().isPresent() ? Optional.empty() : Optional.of(notInstalled());
    }

    /** Returns the program's file, if it is installed. */
    public Optional<Path> path() {
        return ProcessRunner.find(file, SEARCH_PATH);
    }

    private String notInstalled() {
        return "%s is not installed; install the package %s".formatted(file, debianPackage);
    }

    /**
     * Runs the program, and returns its result with any exit status.
     *
     * @throws IOException if it is not installed, or does not finish in time
     */
    public ProcessRunner.Result attempt(List<String> arguments)
            throws IOException, InterruptedException {
        Path path = path().orElseThrow(() -> new IOException(notInstalled()));
        ProcessRunner.Result result =
                new ProcessRunner(
                                Stream.concat(Stream.of(path.toString()), arguments.stream())
                                        .toList())
                        .environment(ENVIRONMENT)
                        .directory("/")
                        .capture(MAX_OUTPUT_BYTES)
                        .run(TIMEOUT_S, TimeUnit.SECONDS);
        if (result.timedOut()) {
            throw new IOException("%s did not finish within %d s".formatted(file, TIMEOUT_S));
        }
        return result;
    }

    /** Runs the program, and throws its message if it fails. */
    public void run(String... arguments) throws IOException, InterruptedException {
        ProcessRunner.Result result = attempt(List.of(arguments));
        if (result.status() != 0) {
            String message = (result.errors() + result.output()).strip();
            throw new IOException(
                    file
                            + ": "
                            + message.lines().findFirst().orElse("exit status " + result.status()));
        }
    }

    /** Returns the process in a PID file, if it is alive and has that name. */
    public static Optional<RunningProcess> process(Path pidFile, String name) {
        try {
            int pid = Integer.parseInt(Files.readString(pidFile).strip());
            return ProcessTable.running(pid)
                    .flatMap(_ -> ProcessTable.find(pid))
                    .filter(each -> each.name().equals(name));
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }
}
