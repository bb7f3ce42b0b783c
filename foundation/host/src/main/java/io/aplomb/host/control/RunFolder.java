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

/** Where the processes of a machine have their desks. */
public final class RunFolder {

    /** Names the folder; {@value #OFF} has none. */
    public static final String VARIABLE = "APLOMB_RUN";

    /** No folder at all. */
    public static final String OFF = "off";

    /** There is a {@code run} already, which is for agents. */
    private static final String FOLDER_OF_NODE = "desks";

    private static final String NAME = "aplomb";
    private static final Path OF_MACHINE = Path.of("/run/aplomb");
    private static final Path OF_USERS = Path.of("/run/user");
    private static final Path TEMPORARY = Path.of("/tmp");

    /** Of people who are logged in; a machine has far fewer. */
    private static final int MAX_FOLDERS = 256;

    private RunFolder() {}

    /**
     * That of the processes that an environment starts: what {@value #VARIABLE} says, else {@code
     * desks} in the state directory of the node, else that of the machine for root and one of their
     * own for others.
     *
     * @return empty where there is to be none
     */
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

    /** Those to look for processes in: root sees the processes of all users. */
    static List<Path> all(Map<String, String> environment) {
        List<Path> folders = new ArrayList<>(of(environment).stream().toList());
        if (isRoot() && named(environment).isEmpty()) {
            folders.addAll(inside(OF_USERS, "*", NAME));
            folders.addAll(inside(TEMPORARY, NAME + "-*", ""));
        }
        return folders;
    }

    /** Empty where the environment leaves it open; an empty one inside for no folder at all. */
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

    /**
     * Makes the folder where it is not there.
     *
     * @throws IOException when that is refused, or others could put their own processes there: in
     *     /tmp somebody may have been quicker
     */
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
            throw new IOException(folder + " is not this user's alone");
        }
    }
}
