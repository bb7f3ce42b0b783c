package io.aplomb.databases.server;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.file.NamedFiles;
import io.aplomb.host.process.ProcessRunner;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.linux.ProcessTable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The operating system account under which a server and its programs run. Immutable.
 *
 * @param name the name by which the server's programs know the account
 * @param system the account for all work in the server's directories
 */
public record Account(String name, SystemAccount system) {
    private static final int MAX_OUTPUT_BYTES = 1 << 20;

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
        SystemAccount system = SystemAccount.named(name);
        if (system.switched()) {
            return new Account(name, system);
        }
        return new Account(
                system.uid() == 0 ? NESTED_NAME : System.getProperty("user.name"), system);
    }

    public int uid() {
        return system.uid();
    }

    /** Returns whether the account differs from the daemon's. */
    public boolean switched() {
        return system.switched();
    }

    /** Returns whether a process is this account's. Any user can imitate its name and arguments. */
    public boolean runs(int pid) {
        return ProcessTable.belongsTo(pid, uid());
    }

    /** Returns a command line that runs a program under this account. */
    public List<String> command(List<String> program) {
        return Stream.concat(prefix().stream(), program.stream()).toList();
    }

    private List<String> prefix() {
        return uid() == 0
                ? List.of("unshare", "--user", "--map-user=" + name, "--map-group=" + name, "--")
                : system.commandPrefix();
    }

    /** See {@link SystemAccount#own}. */
    public void own(Path file) throws IOException {
        system.own(file);
    }

    /** Creates a private directory; see {@link SystemAccount#createDirectory}. */
    public void createDirectory(Path directory) throws IOException {
        system.createDirectory(directory, "rwx------");
    }

    /** Returns the account that renames or removes a file: root if only root can, else this one. */
    public SystemAccount actingOn(Path file) throws IOException {
        return system.actingIn(Objects.requireNonNull(file.getParent()));
    }

    /** Removes a directory if it exists. The account removes the contents, which it controls. */
    public void removeDirectory(Path directory, Duration limit)
            throws IOException, InterruptedException {
        if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            if (SystemAccount.isRootOnly(directory)) {
                own(directory);
            }
            run(
                    List.of("find", directory.toString(), "-mindepth", "1", "-delete"),
                    Map.of(),
                    "",
                    limit);
            actingOn(directory).run(() -> Files.delete(directory));
        }
    }

    /**
     * Runs a program under this account. The account controls its directories, so root must use
     * this method, or {@link #system}, for the files in them.
     *
     * @param environment additional variables
     * @return the standard output
     * @throws IOException with the program's last error lines, if it fails or exceeds the limit
     */
    public String run(
            List<String> program, Map<String, String> environment, String input, Duration limit)
            throws IOException, InterruptedException {
        ProcessRunner runner =
                SystemPrograms.runner(command(program))
                        .addEnvironment(environment)
                        .input(input)
                        .capture(MAX_OUTPUT_BYTES);
        return SystemPrograms.output(
                String.valueOf(Path.of(program.getFirst()).getFileName()), runner, limit);
    }

    /** Runs a short program with no input. See {@link #run(List, Map, String, Duration)}. */
    public String run(String... program) throws IOException, InterruptedException {
        return run(List.of(program), Map.of(), "", SHORT_LIMIT);
    }

    /** Reads a text file with the permissions of this account. A missing file is empty. */
    public String read(Path file) throws IOException {
        return new String(readBytes(file), StandardCharsets.UTF_8);
    }

    /** Like {@link #read}, for a binary file. */
    public byte[] readBytes(Path file) throws IOException {
        try {
            return Files.exists(file) ? NamedFiles.read(file, system) : new byte[0];
        } catch (NoSuchFileException removed) {
            return new byte[0];
        }
    }

    /**
     * Replaces a private text file atomically and durably, with the permissions of this account.
     */
    public void write(Path file, String text) throws IOException {
        byte[] content = text.getBytes(StandardCharsets.UTF_8);
        system.run(() -> AtomicFile.write(file, content, AtomicFile.Mode.PRIVATE));
    }

    /**
     * Makes the contents of a regular file durable. The program sync(1) would not do: that of
     * uutils, which Ubuntu 26.04 has, ignores its operands and waits for all file systems.
     */
    public void syncFile(Path file) throws IOException {
        try (FileChannel channel = system.open(file)) {
            channel.force(true);
        }
    }

    /** Like {@link #syncFile}, for the entries of a directory. */
    public void syncDirectory(Path directory) throws IOException {
        system.run(() -> AtomicFile.syncDirectory(directory));
    }
}
