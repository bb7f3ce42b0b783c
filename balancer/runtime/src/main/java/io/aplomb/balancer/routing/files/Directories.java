package io.aplomb.balancer.routing.files;

import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.balancer.site.DirectoryPage;
import io.aplomb.linux.FileCalls;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Operations on directories, for the {@link FileThreads}. Names hold bytes, one per character. */
public final class Directories {
    /** Bound on the memory of one listing. */
    private static final int MAX_ENTRIES = 100_000;

    private Directories() {}

    /** Returns a path without symbolic links, or an empty string if it does not exist. */
    public static String realPath(String path) {
        try {
            return ByteStrings.encodeUtf8(
                    Path.of(ByteStrings.decodeUtf8(path)).toRealPath().toString());
        } catch (IOException | InvalidPathException failed) {
            return "";
        }
    }

    /** Returns the entries of a directory, or nothing if it is unreadable or too large. */
    public static Optional<List<DirectoryPage.Entry>> list(String path) {
        List<DirectoryPage.Entry> entries = new ArrayList<>();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(Path.of(ByteStrings.decodeUtf8(path)))) {
            for (Path file : files) {
                if (entries.size() == MAX_ENTRIES) {
                    return Optional.empty();
                }
                String name = ByteStrings.encodeUtf8(file.getFileName().toString());
                FileCalls.Status status = FileThreads.calls().status(path + "/" + name);
                if (status != null) {
                    entries.add(
                            new DirectoryPage.Entry(
                                    name,
                                    status.isDirectory(),
                                    status.sizeBytes(),
                                    status.modifiedSecond()));
                }
            }
            return Optional.of(entries);
        } catch (IOException | InvalidPathException | DirectoryIteratorException failed) {
            return Optional.empty();
        }
    }
}
