package io.aplomb.platform.node;

import io.aplomb.platform.release.Manifest;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;

/**
 * The change of an interrupted {@link Extraction} into a release to which the next attempt can
 * refer. Nothing of it has been flushed, so its manifest may end anywhere, and name files that a
 * power cut has emptied.
 */
final class ArrivedFiles {
    private ArrivedFiles() {}

    /** Moves the directory, and writes a manifest with the entries that seem to be complete. */
    static void collect(Extraction.Release partial, Extraction.Release arrived) throws IOException {
        Files.move(partial.directory(), arrived.directory(), StandardCopyOption.ATOMIC_MOVE);
        Files.createFile(
                arrived.manifest(),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        try (DataInputStream in = Manifest.open(partial.manifest());
                DataOutputStream out =
                        new DataOutputStream(
                                new BufferedOutputStream(
                                        Files.newOutputStream(arrived.manifest())))) {
            out.writeUTF(in.readUTF());
            for (Manifest.Entry entry = next(in); entry != null; entry = next(in)) {
                Path file = arrived.directory().resolve(entry.path());
                if (!entry.kind().hasContents()
                        || (Files.isRegularFile(file) && Files.size(file) == entry.sizeBytes())) {
                    entry.write(out);
                }
            }
        }
    }

    private static Manifest.@Nullable Entry next(DataInputStream in) {
        try {
            return Manifest.Entry.read(in);
        } catch (IOException _) {
            return null;
        }
    }
}
