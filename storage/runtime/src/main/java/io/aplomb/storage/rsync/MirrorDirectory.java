package io.aplomb.storage.rsync;

import io.aplomb.host.control.PlatformJson;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.storage.mirror.Mark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Optional;

/**
 * A directory of a mirror, with the subdirectory that holds its mark and its kept files. Only the
 * daemon's user can enter that subdirectory, and it is never copied. Thread-safe.
 */
record MirrorDirectory(Path path) {

    static final String METADATA = ".aplomb-mirror";

    /** A time that only a file system with nanosecond resolution can store. */
    private static final Instant PRECISE_TIME = Instant.ofEpochSecond(1_700_000_001, 123_456_789);

    Path metadata() {
        return path.resolve(METADATA);
    }

    private Path markFile() {
        return metadata().resolve("mark.json");
    }

    /**
     * Returns the mark, or empty if there is none. One that another user has made does not count.
     */
    Optional<Mark> mark() throws IOException {
        if (!hasMetadata() || !Files.exists(markFile())) {
            return Optional.empty();
        }
        return Optional.of(PlatformJson.read(Files.readString(markFile()), Mark.class));
    }

    private boolean hasMetadata() throws IOException {
        return Files.isDirectory(metadata(), LinkOption.NOFOLLOW_LINKS)
                && Files.getOwner(metadata(), LinkOption.NOFOLLOW_LINKS)
                        .equals(Files.getOwner(Path.of("/proc/self")));
    }

    void write(Mark mark) throws IOException {
        if (!hasMetadata()) {
            Files.createDirectory(
                    metadata(),
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------")));
        }
        AtomicFile.write(
                markFile(),
                PlatformJson.write(mark).getBytes(StandardCharsets.UTF_8),
                AtomicFile.Mode.PRIVATE);
    }

    /**
     * Marks a directory that is new to a mirror.
     *
     * @throws IOException also if its times are too coarse to show two changes within a second
     */
    void initialize(Mark mark) throws IOException {
        write(mark);
        Files.setLastModifiedTime(markFile(), FileTime.from(PRECISE_TIME));
        if (!Files.getLastModifiedTime(markFile()).toInstant().equals(PRECISE_TIME)) {
            Files.delete(markFile());
            throw new IOException(
                    "the file system of %s does not store times in nanoseconds".formatted(path));
        }
    }

    /** Returns whether the directory has anything but the metadata and an empty lost+found. */
    boolean hasFiles() throws IOException {
        for (Path each : FileTrees.children(path)) {
            boolean ignored =
                    each.equals(metadata())
                            || (each.endsWith("lost+found") && FileTrees.children(each).isEmpty());
            if (!ignored) {
                return true;
            }
        }
        return false;
    }
}
