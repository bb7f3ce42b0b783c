package io.aplomb.lab.cli;

import io.aplomb.linux.Processes;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Where the labs of a user are: a folder for each, with a socket at which it takes orders. */
final class LabFolders {
    /** In the environment: another place than the usual one. */
    private static final String PLACE = "APLOMB_LABS";

    private static final String SOCKET = "control";

    private final Path root;

    private LabFolders(Path root) {
        this.root = root;
    }

    /**
     * Those of this user; there may be none yet.
     *
     * @throws IOException when somebody else has made the folder
     */
    static LabFolders of(Map<String, String> environment) throws IOException {
        int user = Processes.getuid();
        Path root =
                Path.of(
                        environment.getOrDefault(
                                PLACE,
                                System.getProperty("java.io.tmpdir") + "/aplomb-labs-" + user));
        if (!Files.exists(root)) {
            return new LabFolders(root);
        }
        if (!Integer.valueOf(user).equals(Files.getAttribute(root, "unix:uid"))) {
            throw new IOException(root + " is another user's; name a place of yours in " + PLACE);
        }
        return new LabFolders(root.toRealPath());
    }

    /** The same, with room for one more. */
    LabFolders made() throws IOException {
        Files.createDirectories(
                root,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        return new LabFolders(root.toRealPath());
    }

    Path folder(String lab) {
        return root.resolve(lab);
    }

    static Path socket(Path folder) {
        return folder.resolve(SOCKET);
    }

    /** Whether a lab takes orders. */
    boolean isUp(String lab) {
        try (SocketChannel _ =
                SocketChannel.open(UnixDomainSocketAddress.of(socket(folder(lab))))) {
            return true;
        } catch (IOException nobody) {
            return false;
        }
    }

    /** The names of all labs that are up. */
    List<String> up() throws IOException {
        if (!Files.exists(root)) {
            return List.of();
        }
        List<String> names = new ArrayList<>();
        try (Stream<Path> folders = Files.list(root)) {
            folders.map(folder -> folder.getFileName().toString())
                    .sorted()
                    .filter(this::isUp)
                    .forEach(names::add);
        }
        return names;
    }
}
