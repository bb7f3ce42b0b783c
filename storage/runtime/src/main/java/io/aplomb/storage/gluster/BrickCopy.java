package io.aplomb.storage.gluster;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.aplomb.host.file.FileTrees;
import io.aplomb.storage.gluster.BrickManifest.Entry;
import io.aplomb.storage.program.RawNames;
import java.io.DataInput;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * A copy of the files of a brick in use, which becomes a brick by a comparison with the {@link
 * BrickManifest} of its source. The entries with unchanged names get their handles. All others are
 * deleted, because a client may have disturbed their copying; Gluster's heals bring them. Only root
 * may be able to reach the copy. Not thread-safe.
 */
public final class BrickCopy {
    private final BrickFiles files;
    private final DataInput manifest;
    private long entries;

    private BrickCopy(BrickFiles files, DataInput manifest) {
        this.files = files;
        this.manifest = manifest;
    }

    /**
     * Completes a copy that has no handles, and returns the number of its entries.
     *
     * @param manifest one that was begun after the end of the copying
     * @throws IOException also if the copy lacks an entry of the manifest, or differs from it
     */
    public static long complete(BrickFiles files, DataInput manifest) throws IOException {
        if (!BrickFiles.gfid(files.root()).equals(Optional.of(BrickFiles.TOP_GFID))) {
            throw new IOException("the copy lacks the attributes of the top directory");
        }
        BrickCopy copy = new BrickCopy(files, manifest);
        files.prepareHandle(BrickFiles.TOP_GFID);
        copy.completeDirectory(files.root(), BrickFiles.TOP_GFID);
        return copy.entries;
    }

    private void completeDirectory(Path directory, UUID gfid) throws IOException {
        long kept = 0;
        for (byte[] name = BrickManifest.readName(manifest);
                name.length > 0;
                name = BrickManifest.readName(manifest)) {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException();
            }
            Path file = RawNames.resolve(directory, name);
            Entry wanted = BrickManifest.readEntry(manifest).orElse(null);
            if (wanted == null) {
                // A heal reads the records of this brick and of one other, which may lack this one.
                Path records = Files.createDirectories(files.changedNamesOf(gfid));
                Files.write(records.resolve(file.getFileName()), new byte[0]);
                continue;
            }
            requireEqual(file, wanted);
            UUID own = wanted.identity().gfid();
            Path handle = files.prepareHandle(own);
            if (wanted.identity().isDirectory()) {
                Files.createSymbolicLink(handle, BrickFiles.directoryHandleTarget(gfid, file));
                completeDirectory(file, own);
            } else if (Files.exists(handle, NOFOLLOW_LINKS)) {
                // Each name of a file has been copied separately.
                Files.delete(file);
                Files.createLink(file, handle);
            } else {
                BrickFiles.forgetNames(file, gfid, /* own= */ false);
                Files.createLink(handle, file);
            }
            kept++;
        }
        entries += kept;
        deleteOthers(directory, gfid, kept);
    }

    private void requireEqual(Path file, Entry wanted) throws IOException {
        Optional<Entry> found =
                BrickManifest.examine(file)
                        .filter(each -> each.identity().equals(wanted.identity()));
        if (found.isEmpty()) {
            throw new IOException("the copy lacks " + files.root().relativize(file));
        }
        if (!wanted.pending() && !found.get().attributes().equals(wanted.attributes())) {
            throw new IOException(
                    "the copy of %s has %s instead of %s"
                            .formatted(
                                    files.root().relativize(file),
                                    found.get().attributes(),
                                    wanted.attributes()));
        }
    }

    /** Deletes the entries to which no handle leads, and requires that the others remain. */
    private void deleteOthers(Path directory, UUID gfid, long kept) throws IOException {
        long[] remaining = {0};
        BrickFiles.forEachEntry(
                directory,
                file -> {
                    if (hasHandle(file, gfid)) {
                        remaining[0]++;
                    } else if (!file.equals(files.internal())) {
                        FileTrees.delete(file);
                    }
                });
        if (remaining[0] != kept) {
            throw new IOException(
                    "%d entries of %s have a handle, instead of %d"
                            .formatted(remaining[0], files.root().relativize(directory), kept));
        }
    }

    private boolean hasHandle(Path file, UUID parent) throws IOException {
        Optional<Path> handle = BrickFiles.gfid(file).map(files::handle);
        if (handle.isEmpty() || !Files.exists(handle.get(), NOFOLLOW_LINKS)) {
            return false;
        }
        return FileTrees.isDirectory(file)
                ? Files.readSymbolicLink(handle.get())
                        .equals(BrickFiles.directoryHandleTarget(parent, file))
                : inode(handle.get()).equals(inode(file));
    }

    private static Object inode(Path file) throws IOException {
        return Files.getAttribute(file, "unix:ino", NOFOLLOW_LINKS);
    }
}
