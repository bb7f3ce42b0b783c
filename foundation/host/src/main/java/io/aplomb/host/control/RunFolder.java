package io.aplomb.host.control;

import io.aplomb.host.process.StateFolder;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Locates the runtime directory that holds the control sockets of a machine's processes. */
public final class RunFolder {

    /** The environment variable that names the directory; {@value #OFF} disables it. */
    public static final String VARIABLE = "APLOMB_RUN";

    /** The value that disables control sockets. */
    public static final String OFF = "off";

    /** The name {@code run} is already used for agents. */
    private static final String FOLDER_OF_NODE = "desks";

    private static final String NAME = "aplomb";
    private static final Path OF_MACHINE = Path.of("/run/aplomb");
    private static final Path OF_USERS = Path.of("/run/user");
    private static final Path TEMPORARY = Path.of("/tmp");

    /** There is one per logged-in user; real machines have far fewer. */
    private static final int MAX_FOLDERS = 256;

    private RunFolder() {}

    /** Returns the runtime directory for an environment: the value of {@value #VARIABLE}, else {@code desks} in the node's state directory, else the system-wide directory for root and a per-user one for others. @return empty if control sockets are disabled */
    public static Optional<Path> of(Map<String, String> environment) {
        Optional<Optional<Path>> named = named(environment);
        if (named.isPresent()) {
            return named.get();
        }
        if (isRoot()) {
            return Optional.of(OF_MACHINE);
        }
        String runtime = environment.getOrDefault("XDG_RUNTIME_DIR", "");
        return Optional.of(
                runtime.isEmpty()
                        ? TEMPORARY.resolve(NAME + "-" + System.getProperty("user.name", ""))
                        : Path.of(runtime, NAME));
    }

    /** Returns the directories to search for processes. Root sees those of all users. */
    static List<Path> all(Map<String, String> environment) {
        List<Path> folders = new ArrayList<>(of(environment).stream().toList());
        if (isRoot() && named(environment).isEmpty()) {
            folders.addAll(inside(OF_USERS, "*", NAME));
            folders.addAll(inside(TEMPORARY, NAME + "-*", ""));
        }
        return folders;
    }

    /** Returns the directory set by the environment. The outer optional is empty if none is set, the inner one if sockets are disabled. */
    private static Optional<Optional<Path>> named(Map<String, String> environment) {
        String named = environment.getOrDefault(VARIABLE, "");
        if (!named.isEmpty()) {
            return Optional.of(
                    named.equals(OFF)
                            ? Optional.empty()
                            : Optional.of(Path.of(named).toAbsolutePath()));
        }
        Optional<Path> state = StateFolder.ofNode(environment);
        return state.isEmpty()
                ? Optional.empty()
                : Optional.of(state.map(path -> path.resolve(FOLDER_OF_NODE)));
    }

    private static boolean isRoot() {
        return System.getProperty("user.name", "").equals("root");
    }

    private static List<Path> inside(Path folder, String pattern, String below) {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder, pattern)) {
            for (Path entry : entries) {
                Path candidate = below.isEmpty() ? entry : entry.resolve(below);
                if (found.size() < MAX_FOLDERS
                        && Files.isDirectory(candidate, LinkOption.NOFOLLOW_LINKS)) {
                    found.add(candidate);
                }
            }
        } catch (IOException nobody) {
            return found;
        }
        return found;
    }

    /** Creates the directory if it is missing. @throws IOException if that fails, or if other users could place sockets in it; in /tmp another user may have created it first */
    static void make(Path folder) throws IOException {
        if (!Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            Path parent = folder.getParent();
            if (parent != null) {
                Files.createDirectories(parent);
            }
            String permissions = folder.equals(OF_MACHINE) ? "rwxr-xr-x" : "rwx------";
            Files.createDirectories(
                    folder,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString(permissions)));
        }
        PosixFileAttributes facts =
                Files.readAttributes(folder, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        Set<PosixFilePermission> open = facts.permissions();
        String owner = facts.owner().getName();
        boolean own = owner.equals(System.getProperty("user.name", "")) || owner.equals("root");
        if (!facts.isDirectory()
                || !own
                || open.contains(PosixFilePermission.GROUP_WRITE)
                || open.contains(PosixFilePermission.OTHERS_WRITE)) {
            throw new IOException(folder + " is not private to this user");
        }
    }
}
