package io.aplomb.databases.server;

import io.aplomb.host.process.ProcessRunner;
import io.aplomb.linux.IdMap;
import io.aplomb.linux.Processes;
import io.aplomb.linux.UserDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The operating system account under which a server and its programs run. Immutable.
 *
 * @param switched whether it differs from the daemon's, so that programs start through setpriv(1)
 */
public record Account(String name, int uid, int gid, boolean switched) {
    private static final int MAX_OUTPUT_BYTES = 1 << 20;
    private static final int ERROR_LINES = 3;
    private static final Duration SHORT_LIMIT = Duration.ofMinutes(1);

    /**
     * The name that root takes in a user namespace of its own. Every distribution has this user.
     */
    private static final String NESTED_NAME = "daemon";

    /**
     * Returns the named account for a daemon that is root, and otherwise the daemon's own.
     *
     * <p>Root of an unprivileged user namespace, as in a lab, cannot become another user, and
     * servers refuse to run as root. Their programs then run in a nested user namespace, in which
     * the same user has another name.
     *
     * @throws IOException if the account does not exist
     */
    public static Account of(String name) throws IOException {
        if (Processes.getuid() != 0) {
            return new Account(System.getProperty("user.name"), Processes.getuid(), -1, false);
        }
        if (IdMap.users().hasOnlyRoot()) {
            return new Account(NESTED_NAME, 0, -1, false);
        }
        UserDatabase.User user =
                UserDatabase.user(name)
                        .orElseThrow(() -> new IOException("there is no system user " + name));
        return new Account(name, user.id(), user.group(), true);
    }

    /** Returns a command line that runs a program under this account. */
    public List<String> command(List<String> program) {
        return Stream.concat(prefix().stream(), program.stream()).toList();
    }

    private List<String> prefix() {
        if (switched) {
            return List.of("setpriv", "--reuid=" + uid, "--regid=" + gid, "--init-groups", "--");
        }
        return uid == 0
                ? List.of("unshare", "--user", "--map-user=" + name, "--map-group=" + name, "--")
                : List.of();
    }

    /** Gives a file to this account, without following a symbolic link. */
    public void own(Path file) throws IOException {
        if (switched) {
            Path _ = Files.setAttribute(file, "unix:uid", uid, LinkOption.NOFOLLOW_LINKS);
            Path _ = Files.setAttribute(file, "unix:gid", gid, LinkOption.NOFOLLOW_LINKS);
        }
    }

    /** Creates a private directory of this account, and its parents, unless it exists. */
    public void createDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Path _ = Files.createDirectories(Objects.requireNonNull(directory.getParent()));
            Path _ =
                    Files.createDirectory(
                            directory,
                            PosixFilePermissions.asFileAttribute(
                                    PosixFilePermissions.fromString("rwx------")));
            own(directory);
        }
    }

    /**
     * Runs a program under this account. The account controls its directories, so root must use
     * this method, or {@link #read} and {@link #write}, for the files in them.
     *
     * @param environment additional variables
     * @return the standard output
     * @throws IOException with the program's last error lines, if it fails or exceeds the limit
     */
    public String run(
            List<String> program, Map<String, String> environment, String input, Duration limit)
            throws IOException, InterruptedException {
        ProcessRunner.Result result =
                new ProcessRunner(command(program))
                        .environment(ServerProcesses.BASE_ENVIRONMENT)
                        .addEnvironment(environment)
                        .directory("/")
                        .input(input)
                        .capture(MAX_OUTPUT_BYTES)
                        .run(limit.toMillis(), TimeUnit.MILLISECONDS);
        if (result.status() != 0) {
            List<String> lines = result.errors().strip().lines().toList();
            List<String> last =
                    lines.subList(Math.max(0, lines.size() - ERROR_LINES), lines.size());
            throw new IOException(
                    "%s failed: %s"
                            .formatted(
                                    Path.of(program.getFirst()).getFileName(),
                                    result.timedOut() ? "timed out" : String.join(" ", last)));
        }
        return result.output();
    }

    /** Runs a short program with no input. See {@link #run(List, Map, String, Duration)}. */
    public String run(String... program) throws IOException, InterruptedException {
        return run(List.of(program), Map.of(), "", SHORT_LIMIT);
    }

    /** Reads a text file with the permissions of this account. A missing file is empty. */
    public String read(Path file) throws IOException, InterruptedException {
        return Files.exists(file) ? run("cat", "--", file.toString()) : "";
    }

    /**
     * Replaces a private text file atomically and durably, with the permissions of this account.
     */
    public void write(Path file, String text) throws IOException, InterruptedException {
        String script =
                "umask 077 && dd of=\"$1.new\" conv=fsync status=none && mv \"$1.new\" \"$1\""
                        + " && sync \"${1%/*}\"";
        String _ =
                run(
                        List.of("sh", "-c", script, "sh", file.toString()),
                        Map.of(),
                        text,
                        SHORT_LIMIT);
    }
}
