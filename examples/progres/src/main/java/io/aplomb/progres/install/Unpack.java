package io.aplomb.progres.install;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorInputStream;

/**
 * Unpacks the PostgreSQL binaries, which are distributed as an xz-compressed tar inside a jar.
 * Written in Java because xz(1) is not installed everywhere.
 */
public final class Unpack {

    private static final int EXECUTE_BITS = 0b001_001_001;

    private Unpack() {}

    /**
     * @param arguments the directory that holds the single archive, then the target directory
     * @throws IOException if reading or writing fails
     */
    public static void main(String[] arguments) throws IOException {
        Path target = Path.of(arguments[1]);
        Path done = target.resolve("unpacked");
        Path archive = only(Path.of(arguments[0]));
        if (Files.exists(done)
                && Files.getLastModifiedTime(done).compareTo(Files.getLastModifiedTime(archive))
                        >= 0) {
            return;
        }
        try (InputStream file = new BufferedInputStream(Files.newInputStream(archive));
                var tar = new TarArchiveInputStream(new XZCompressorInputStream(file))) {
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                write(tar, entry, inside(target, entry.getName()));
            }
        }
        Files.writeString(done, archive.getFileName() + "\n");
        // The server may run under another account, whatever the umask of the build is.
        MakeReadable.main(new String[] {target.toString()});
    }

    private static Path only(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            List<Path> archives = files.filter(file -> file.toString().endsWith(".txz")).toList();
            if (archives.size() != 1) {
                throw new IOException("one archive was expected: " + archives);
            }
            return archives.getFirst();
        }
    }

    private static Path inside(Path target, String name) throws IOException {
        Path path = target.resolve(name).normalize();
        if (!path.startsWith(target)) {
            throw new IOException(name + " would lie outside of " + target);
        }
        return path;
    }

    private static void write(TarArchiveInputStream tar, TarArchiveEntry entry, Path path)
            throws IOException {
        if (entry.isDirectory()) {
            Files.createDirectories(path);
            return;
        }
        Files.createDirectories(path.resolveSibling("."));
        if (entry.isSymbolicLink()) {
            Files.deleteIfExists(path);
            Files.createSymbolicLink(path, Path.of(entry.getLinkName()));
            return;
        }
        Files.copy(tar, path, StandardCopyOption.REPLACE_EXISTING);
        if ((entry.getMode() & EXECUTE_BITS) != 0) {
            Set<PosixFilePermission> permissions =
                    EnumSet.copyOf(Files.getPosixFilePermissions(path));
            permissions.add(PosixFilePermission.OWNER_EXECUTE);
            permissions.add(PosixFilePermission.GROUP_EXECUTE);
            permissions.add(PosixFilePermission.OTHERS_EXECUTE);
            Files.setPosixFilePermissions(path, permissions);
        }
    }
}
