package io.aplomb.progres.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;

/**
 * Makes a directory tree readable by all users and its programs executable. Tomcat's archive
 * restricts its files to the owner, but the demo may be run by a different user from the one who
 * built it.
 */
public final class MakeReadable {

    private MakeReadable() {}

    /**
     * @param arguments the directory
     * @throws IOException if it cannot be read or changed
     */
    public static void main(String[] arguments) throws IOException {
        try (Stream<Path> all = Files.walk(Path.of(arguments[0]))) {
            for (Path path : all.toList()) {
                boolean executable =
                        Files.getPosixFilePermissions(path)
                                .contains(PosixFilePermission.OWNER_EXECUTE);
                Files.setPosixFilePermissions(
                        path,
                        PosixFilePermissions.fromString(executable ? "rwxr-xr-x" : "rw-r--r--"));
            }
        }
    }
}
