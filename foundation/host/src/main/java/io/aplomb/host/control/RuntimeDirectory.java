package io.aplomb.host.control;

import io.aplomb.host.process.StateLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Locates the runtime directory that holds the control sockets of a machine's processes. */
public final class RuntimeDirectory {

    /** The environment variable that names the directory; {@value #OFF} disables it. */
    public static final String VARIABLE = "APLOMB_RUN";

    /** The value that disables control sockets. */
    public static final String OFF = "off";

    /** The name of the directory inside a node's state directory; {@code run} is for agents. */
    public static final String NODE_SUBDIRECTORY = "control";

    private static final String NAME = "aplomb";
    private static final Path SYSTEM_DIRECTORY = Path.of("/run/aplomb");
    private static final Path TEMPORARY = Path.of("/tmp");

    private RuntimeDirectory() {}

    /**
     * Returns the runtime directory for an environment: the value of {@value #VARIABLE}, else
     * {@value #NODE_SUBDIRECTORY} in the node's state directory, else the system-wide directory for
     * root and a per-user one for others.
     *
     * @return empty if control sockets are disabled
     */
    public static Optional<Path> of(Map<String, String> environment) {
        Optional<Optional<Path>> named = named(environment);
        if (named.isPresent()) {
            return named.get();
        }
        if (isRoot()) {
            return Optional.of(SYSTEM_DIRECTORY);
        }
        String runtime = environment.getOrDefault("XDG_RUNTIME_DIR", "");
        return Optional.of(
                runtime.isEmpty()
                        ? TEMPORARY.resolve(NAME + "-" + System.getProperty("user.name", ""))
                        : Path.of(runtime, NAME));
    }

    /**
     * Returns the directory in which to look for processes. Unless the environment names it, it
     * must be private, so that no other user can pose as a process of this one.
     */
    static Optional<Path> trusted(Map<String, String> environment) {
        Optional<Path> directory = of(environment);
        try {
            if (directory.isPresent() && named(environment).isEmpty()) {
                checkPrivate(directory.get());
            }
            return directory;
        } catch (IOException missingOrForeign) {
            return Optional.empty();
        }
    }

    /**
     * Returns the directory set by the environment. The outer optional is empty if none is set, the
     * inner one if sockets are disabled.
     */
    private static Optional<Optional<Path>> named(Map<String, String> environment) {
        String named = environment.getOrDefault(VARIABLE, "");
        if (!named.isEmpty()) {
            return Optional.of(
                    named.equals(OFF)
                            ? Optional.empty()
                            : Optional.of(Path.of(named).toAbsolutePath()));
        }
        Optional<Path> state = StateLocation.ofNode(environment);
        return state.isEmpty()
                ? Optional.empty()
                : Optional.of(state.map(path -> path.resolve(NODE_SUBDIRECTORY)));
    }

    private static boolean isRoot() {
        return System.getProperty("user.name", "").equals("root");
    }

    /**
     * Creates the directory if it is missing.
     *
     * @throws IOException if that fails, or if other users could place sockets in it; in /tmp
     *     another user may have created it first
     */
    public static void create(Path directory) throws IOException {
        if (!Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            Path parent = directory.getParent();
            if (parent != null) {
                Files.createDirectories(parent);
            }
            String permissions = directory.equals(SYSTEM_DIRECTORY) ? "rwxr-xr-x" : "rwx------";
            Files.createDirectories(
                    directory,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString(permissions)));
        }
        checkPrivate(directory);
    }

    private static void checkPrivate(Path directory) throws IOException {
        PosixFileAttributes attributes =
                Files.readAttributes(
                        directory, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        Set<PosixFilePermission> open = attributes.permissions();
        String owner = attributes.owner().getName();
        boolean own = owner.equals(System.getProperty("user.name", "")) || owner.equals("root");
        if (!attributes.isDirectory()
                || !own
                || open.contains(PosixFilePermission.GROUP_WRITE)
                || open.contains(PosixFilePermission.OTHERS_WRITE)) {
            throw new IOException(directory + " is not private to this user");
        }
    }
}
