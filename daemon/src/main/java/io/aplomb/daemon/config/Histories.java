package io.aplomb.daemon.config;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** The histories of a machine's documents, one directory each. Not thread-safe. */
final class Histories {

    /** Far more than a machine needs; the least recently used history is evicted. */
    static final int MAX_HISTORIES = 100;

    private final Path directory;
    private final AtomicFileOperations disk;
    private final InstantSource clock;

    /**
     * @param directory the parent directory; created if missing
     */
    Histories(Path directory, AtomicFileOperations disk, InstantSource clock) throws IOException {
        this.directory = directory;
        this.disk = disk;
        this.clock = clock;
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory.toAbsolutePath().resolveSibling(""));
            // Configurations may contain passwords.
            Path _ =
                    Files.createDirectories(
                            directory,
                            PosixFilePermissions.asFileAttribute(
                                    PosixFilePermissions.fromString("rwx------")));
        }
    }

    /**
     * Returns the history of a file.
     *
     * @param file an absolute path
     */
    VersionHistory of(Path file) throws IOException {
        // The name keeps the directory recognizable; the hash separates files with the same name.
        UUID path = UUID.nameUUIDFromBytes(file.toString().getBytes(StandardCharsets.UTF_8));
        Path own = directory.resolve(file.getFileName() + "-" + path);
        if (!Files.isDirectory(own)) {
            evictOldest();
            Files.createDirectory(own);
        }
        Files.setLastModifiedTime(own, FileTime.from(clock.instant()));
        return new VersionHistory(own, disk);
    }

    private void evictOldest() throws IOException {
        List<Path> oldestFirst;
        try (Stream<Path> all = Files.list(directory)) {
            oldestFirst =
                    all.filter(Files::isDirectory)
                            .sorted(Comparator.comparingLong(each -> each.toFile().lastModified()))
                            .toList();
        }
        int tooMany = oldestFirst.size() + 1 - MAX_HISTORIES;
        for (Path each : oldestFirst.subList(0, Math.max(0, tooMany))) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(each)) {
                for (Path file : files) {
                    Files.delete(file);
                }
            }
            Files.delete(each);
        }
    }
}
