package io.aplomb.storage.gluster;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.file.FileTrees;
import io.aplomb.linux.FileNodes;
import io.aplomb.storage.program.FixedPath;
import io.aplomb.storage.program.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;

/**
 * A new tree that is prepared beside a brick in use, and then appears in its top directory with one
 * rename. Each brick of the set must get the same tree. They derive the same GFIDs from its names,
 * so Gluster takes the trees for copies of each other. Only root can reach the tree, in both
 * places.
 */
public record BrickSeed(BrickFiles brick) {
    /** The directory that appears in the volume. */
    public static final String NAME = ".aplomb-restore";

    private static final Duration SYNC_LIMIT = Duration.ofDays(1);

    /** The range of names that a directory's replica set holds. With one set, that is all. */
    private static final String LAYOUT = "trusted.glusterfs.dht";

    private static final int LAYOUT_BYTES = 16;

    private Path directory() {
        return brick.root().resolveSibling("." + brick.root().getFileName() + ".aplomb-seed");
    }

    /** Returns whether a tree has been begun, and neither placed nor discarded. */
    public boolean exists() {
        return Files.exists(directory(), NOFOLLOW_LINKS);
    }

    /** Returns a new, empty directory for the files. It will be {@code new} in {@link #NAME}. */
    public Path create() throws IOException {
        FixedPath.require(brick.root());
        discard();
        Files.createDirectory(
                directory(),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        if (!Files.getAttribute(directory(), "unix:dev")
                .equals(Files.getAttribute(brick.root(), "unix:dev"))) {
            throw new IOException("the brick is a mount point");
        }
        return Files.createDirectory(directory().resolve("new"));
    }

    /**
     * Gives the entries their GFIDs and handles, flushes them, and returns their number.
     *
     * @param top the GFID of {@link #NAME}, which must be new
     */
    public long complete(UUID top) throws IOException, InterruptedException {
        byte[] layout = FileNodes.attribute(BrickFiles.bytes(brick.root()), LAYOUT, LAYOUT_BYTES);
        BrickFiles.setGfid(directory(), top);
        Files.createSymbolicLink(
                brick.prepareHandle(top),
                BrickFiles.directoryHandleTarget(BrickFiles.TOP_GFID, Path.of(NAME)));
        long entries = completeDirectory(directory(), top, layout);
        DurableNames.prepare(directory());
        Program.SYNC.run(SYNC_LIMIT, "-f", directory().toString());
        return entries - 1;
    }

    /** The order of the names decides which name of a file determines its GFID. */
    private long completeDirectory(Path directory, UUID gfid, byte[] layout) throws IOException {
        if (layout.length > 0) {
            FileNodes.setAttribute(BrickFiles.bytes(directory), LAYOUT, layout);
        }
        long entries = 0;
        for (Path entry : FileTrees.children(directory)) {
            byte[] path = BrickFiles.bytes(entry);
            byte[] name = BrickFiles.lastName(path);
            UUID own =
                    UUID.nameUUIDFromBytes(
                            (gfid + "/" + HexFormat.of().formatHex(name))
                                    .getBytes(StandardCharsets.US_ASCII));
            if (FileTrees.isDirectory(entry)) {
                BrickFiles.setGfid(entry, own);
                Files.createSymbolicLink(
                        brick.prepareHandle(own), BrickFiles.directoryHandleTarget(gfid, entry));
                entries += completeDirectory(entry, own, layout);
            } else if (BrickFiles.gfid(entry).isEmpty()) {
                BrickFiles.setGfid(entry, own);
                Files.createLink(brick.prepareHandle(own), entry);
            }
            entries++;
        }
        return entries;
    }

    /** Makes the completed tree appear in the brick. */
    public void place(UUID top) throws IOException {
        if (!BrickFiles.gfid(directory()).equals(Optional.of(top))) {
            throw new IOException("the prepared files have been discarded");
        }
        // Without an option, this fails if the name has been taken.
        Files.move(directory(), brick.root().resolve(NAME));
        AtomicFile.syncDirectory(brick.root());
    }

    /** Deletes a tree that has not been placed, with its handles. */
    public void discard() throws IOException {
        discard(directory());
    }

    private void discard(Path entry) throws IOException {
        for (Path each : FileTrees.children(entry)) {
            discard(each);
        }
        Optional<UUID> gfid = BrickFiles.gfid(entry);
        if (gfid.isPresent()) {
            Files.deleteIfExists(brick.handle(gfid.get()));
        }
        Files.deleteIfExists(entry);
    }
}
