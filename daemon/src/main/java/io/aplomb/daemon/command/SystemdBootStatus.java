package io.aplomb.daemon.command;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * Detects whether systemd starts the daemon at boot, from the symbolic link that {@code systemctl
 * enable} creates.
 */
final class SystemdBootStatus {
    /** The directory that contains the links. */
    static final Path SYSTEM = Path.of("/etc/systemd/system");

    private static final String UNIT = "aplomb.service";

    private SystemdBootStatus() {}

    /**
     * Returns whether the daemon's unit is enabled.
     *
     * @param units {@link #SYSTEM}, except in tests
     */
    static boolean isEnabled(Path units) {
        try (DirectoryStream<Path> wants = Files.newDirectoryStream(units, "*.wants")) {
            for (Path directory : wants) {
                if (Files.exists(directory.resolve(UNIT), LinkOption.NOFOLLOW_LINKS)) {
                    return true;
                }
            }
            return false;
        } catch (IOException missing) {
            // a machine without systemd
            return false;
        }
    }
}
