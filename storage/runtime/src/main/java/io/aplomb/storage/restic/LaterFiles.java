package io.aplomb.storage.restic;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.aplomb.linux.FileNodes;
import io.aplomb.storage.program.RawNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The files of a later snapshot that existed at some time. They complete the extracted files of a
 * snapshot from before that time. Immutable.
 *
 * @param earlier the snapshot that has been extracted
 */
public record LaterFiles(String earlier, String snapshot, Supplement supplement, long timeMs) {
    /**
     * Adds the files that a directory lacks, or has in an older version. It follows no link.
     *
     * @param copy a directory that no other account can enter
     * @return the added files that were modified after the time, as relative paths
     */
    public List<Path> addTo(Restic restic, Path copy) throws IOException, InterruptedException {
        try (ScratchDirectory work = ScratchDirectory.create(copy, ".aplomb-later")) {
            Path later = Files.createDirectory(work.path().resolve("files"));
            FileNodes.removeDefaultAcl(RawNames.bytes(later));
            restic.extractDifferent(earlier, snapshot, supplement, later);
            List<Path> tooNew = new ArrayList<>();
            new Merge(timeMs, supplement.createdBy(timeMs, later), work.path(), tooNew)
                    .directory(later, copy);
            return tooNew.stream().map(later::relativize).toList();
        }
    }

    private record Merge(long timeMs, Set<Path> created, Path replaced, List<Path> tooNew) {
        void directory(Path from, Path to) throws IOException {
            FileTime modified = modified(to);
            for (Path entry : entries(from)) {
                Path known = to.resolve(entry.getFileName());
                if (isDirectory(entry) && isDirectory(known)) {
                    directory(entry, known);
                } else if (!Files.exists(known, NOFOLLOW_LINKS)) {
                    if (removeLater(entry)) {
                        Files.move(entry, known);
                    }
                } else if (modified(entry).compareTo(modified(known)) > 0
                        && (isDirectory(entry) || isUnmodified(entry))
                        && removeLater(entry)) {
                    Files.move(known, replaced.resolve(UUID.randomUUID().toString()));
                    Files.move(entry, known);
                }
            }
            Files.setLastModifiedTime(to, modified);
        }

        private boolean isUnmodified(Path entry) throws IOException {
            return modified(entry).toMillis() <= timeMs;
        }

        /**
         * Removes the files that were created after the time, and such directories unless they have
         * older files. Returns whether the entry remains.
         */
        private boolean removeLater(Path entry) throws IOException {
            boolean remains = isUnmodified(entry) || created.contains(entry);
            if (isDirectory(entry)) {
                FileTime modified = modified(entry);
                for (Path each : entries(entry)) {
                    remains |= removeLater(each);
                }
                Files.setLastModifiedTime(entry, modified);
            } else if (remains && !isUnmodified(entry)) {
                tooNew.add(entry);
            }
            if (!remains) {
                Files.delete(entry);
            }
            return remains;
        }
    }

    private static boolean isDirectory(Path entry) {
        return Files.isDirectory(entry, NOFOLLOW_LINKS);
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
