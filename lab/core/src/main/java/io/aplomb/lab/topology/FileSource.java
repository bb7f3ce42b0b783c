package io.aplomb.lab.topology;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;

/** The source of a file that is installed on a machine. */
public sealed interface FileSource {

    /** Text given inline in the topology. */
    record Text(String text) implements FileSource {}

    /** A file or directory tree on the host. */
    record Disk(Path path) implements FileSource {}

    /** A bundled resource, named as for {@link Class#getResourceAsStream}. */
    record Resource(String name) implements FileSource {}

    /**
     * Copies the source to the target, creating parent directories. A file that starts with {@code
     * #!} is made executable.
     *
     * @throws IOException if the source is missing or the target cannot be written
     */
    default void copyTo(Path target) throws IOException {
        Files.createDirectories(target.toAbsolutePath().getParent());
        switch (this) {
            case Text(String text) -> Files.writeString(target, text);
            case Disk(Path path) -> copyTree(path, target);
            case Resource(String name) -> {
                try (InputStream in = FileSource.class.getResourceAsStream(name)) {
                    if (in == null) {
                        throw new IOException("missing bundled file " + name);
                    }
                    Files.copy(in, target, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
        if (Files.isRegularFile(target) && isScript(target)) {
            Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    private static void copyTree(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path each : (Iterable<Path>) all::iterator) {
                Path copy = to.resolve(from.relativize(each).toString());
                if (Files.isDirectory(each)) {
                    Files.createDirectories(copy);
                } else {
                    Files.copy(
                            each,
                            copy,
                            StandardCopyOption.REPLACE_EXISTING,
                            StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
    }

    private static boolean isScript(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(2), StandardCharsets.ISO_8859_1).equals("#!");
        }
    }
}
