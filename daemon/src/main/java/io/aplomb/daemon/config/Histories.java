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

    private final Path folder;
    private final Disk disk;
    private final InstantSource clock;

    /** @param folder the parent directory; created if missing */
    Histories(Path folder, Disk disk, InstantSource clock) throws IOException {
        this.folder = folder;
        this.disk = disk;
        this.clock = clock;
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder.toAbsolutePath().resolveSibling(""));
            // Configurations may contain passwords.
            Path _ =
                    Files.createDirectories(
                            folder,
                            PosixFilePermissions.asFileAttribute(
                                    PosixFilePermissions.fromString("rwx------")));
        }
    }

    /** Returns the history of a file. @param file an absolute path */
    History of(Path file) throws IOException {
        // The name keeps the directory recognizable; the hash separates files with the same name.
        UUID path = UUID.nameUUIDFromBytes(file.toString().getBytes(StandardCharsets.UTF_8));
        Path own = folder.resolve(file.getFileName() + "-" + path);
        if (!Files.isDirectory(own)) {
            makeRoom();
            Files.createDirectory(own);
        }
        Files.setLastModifiedTime(own, FileTime.from(clock.instant()));
        return new History(own, disk);
    }

    private void makeRoom() throws IOException {
        List<Path> longestFirst;
        try (Stream<Path> all = Files.list(folder)) {
            longestFirst =
                    all.filter(Files::isDirectory)
                            .sorted(Comparator.comparingLong(each -> each.toFile().lastModified()))
                            .toList();
        }
        int tooMany = longestFirst.size() + 1 - MAX_HISTORIES;
        for (Path each : longestFirst.subList(0, Math.max(0, tooMany))) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(each)) {
                for (Path file : files) {
                    Files.delete(file);
                }
            }
            Files.delete(each);
        }
    }
}
