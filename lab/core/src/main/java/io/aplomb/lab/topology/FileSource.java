package io.aplomb.lab.topology;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;

/** Where a placed file comes from. */
public sealed interface FileSource {

    /** Written in the topology itself. */
    record Text(String text) implements FileSource {}

    /** On this computer; a folder stands for all that is in it. */
    record Disk(Path path) implements FileSource {}

    /** Shipped with this program, by its name for {@link Class#getResourceAsStream}. */
    record Resource(String name) implements FileSource {}

    /**
     * Writes it there, with all folders above it. What begins with {@code #!} may be executed.
     *
     * @throws IOException when the source is gone or the target cannot be written
     */
    default void copyTo(Path target) throws IOException {
        Files.createDirectories(target.toAbsolutePath().getParent());
        switch (this) {
            case Text(String text) -> Files.writeString(target, text);
            case Disk(Path path) -> copyTree(path, target);
            case Resource(String name) -> {
                try (InputStream in = FileSource.class.getResourceAsStream(name)) {
                    if (in == null) {
                        throw new IOException("this program has no file " + name);
                    }
                    long _ = Files.copy(in, target, StandardCopyOption.REPLACE_EXISTING);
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
