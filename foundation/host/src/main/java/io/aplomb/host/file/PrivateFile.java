package io.aplomb.host.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Opens files that only their owner may use. Lock files need this, because read access is enough to
 * take a shared lock and so block the owner.
 */
public final class PrivateFile {
    private static final Set<PosixFilePermission> OWNER_ONLY =
            PosixFilePermissions.fromString("rw-------");

    private PrivateFile() {}

    /** Opens a file, which is created if it is missing and given mode 0600 if it has another. */
    public static FileChannel open(Path file, StandardOpenOption mode) throws IOException {
        if (Files.exists(file) && !Files.getPosixFilePermissions(file).equals(OWNER_ONLY)) {
            Files.setPosixFilePermissions(file, OWNER_ONLY);
        }
        return FileChannel.open(
                file,
                Set.of(StandardOpenOption.CREATE, mode),
                PosixFilePermissions.asFileAttribute(OWNER_ONLY));
    }
}
