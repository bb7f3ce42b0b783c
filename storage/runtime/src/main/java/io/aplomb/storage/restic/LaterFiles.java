package io.aplomb.storage.restic;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.aplomb.linux.FileNodes;
import io.aplomb.storage.program.RawNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The files of a later snapshot that existed at some time. They complete the extracted files of a
 * snapshot from before that time. Immutable.
 *
 * @param earlier the snapshot that has been extracted
 * @param timeMs the files that were modified after this time are left out
 */
public record LaterFiles(String earlier, String snapshot, Supplement supplement, long timeMs) {
    /**
     * Adds the files that a directory lacks, or has in an older version. It follows no link.
     *
     * @param copy a directory that no other account can enter
     */
    public void addTo(Restic restic, Path copy) throws IOException, InterruptedException {
        try (ScratchDirectory work = ScratchDirectory.create(copy, ".aplomb-later")) {
            Path later = Files.createDirectory(work.path().resolve("files"));
            FileNodes.removeDefaultAcl(RawNames.bytes(later));
            restic.extractDifferent(earlier, snapshot, supplement, later);
            merge(later, copy, work.path());
        }
    }

    private void merge(Path from, Path to, Path replaced) throws IOException {
        FileTime modified = modified(to);
        for (Path entry : entries(from)) {
            Path known = to.resolve(entry.getFileName());
            if (Files.isDirectory(entry, NOFOLLOW_LINKS)
                    && Files.isDirectory(known, NOFOLLOW_LINKS)) {
                merge(entry, known, replaced);
            } else if (!Files.exists(known, NOFOLLOW_LINKS)) {
                if (removeNewer(entry)) {
                    Files.move(entry, known);
                }
            } else if (modified(entry).compareTo(modified(known)) > 0 && removeNewer(entry)) {
                Files.move(known, replaced.resolve(UUID.randomUUID().toString()));
                Files.move(entry, known);
            }
        }
        Files.setLastModifiedTime(to, modified);
    }

    /**
     * Removes the files that were modified after the time, and such directories unless they have
     * older files. Returns whether the entry remains.
     */
    private boolean removeNewer(Path entry) throws IOException {
        FileTime modified = modified(entry);
        boolean remains = modified.toMillis() <= timeMs;
        if (Files.isDirectory(entry, NOFOLLOW_LINKS)) {
            for (Path each : entries(entry)) {
                remains |= removeNewer(each);
            }
            Files.setLastModifiedTime(entry, modified);
        }
        if (!remains) {
            Files.delete(entry);
        }
        return remains;
    }

    private static FileTime modified(Path entry) throws IOException {
        return Files.getLastModifiedTime(entry, NOFOLLOW_LINKS);
    }

    private static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }
}
