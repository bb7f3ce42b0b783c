package io.aplomb.storage.gluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.aplomb.linux.FileNodes;
import io.aplomb.storage.program.RawNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The repair of the entries that a brick has created only in part, because its disk was full.
 * Gluster cannot heal three kinds of them:
 *
 * <ul>
 *   <li>A file or directory has its GFID, but no {@linkplain BrickFiles handle}. It gets one.
 *   <li>An entry has no GFID, and a client has deleted it since. It is deleted if it is empty.
 *   <li>A symbolic link is absent after a heal has failed once. It is created. The same happens
 *       without a full disk if its owner or time has changed while the brick lacked it.
 * </ul>
 *
 * <p>The repair neither writes nor deletes the contents of a file, and leaves Gluster's record of
 * the missed changes as it is. Gluster therefore still decides which copy is good, and copies it.
 * Each step can be interrupted and repeated. Thread-safe.
 */
public final class BrickRepair {
    /** Gluster itself leaves a file without a handle while it creates, renames or deletes it. */
    private static final long SETTLE_MS = 1_000;

    /** Both other bricks of a replica set may request the same repair at the same time. */
    private static final Object LINKING = new Object();

    private final BrickFiles files;
    private int repaired;

    /**
     * An entry of a directory, whose path is that in the volume. A name that is not UTF-8 is a
     * slash, followed by its bytes in hexadecimal.
     */
    public record Name(String directory, String name) {
        /** Takes the last name of a file. */
        static Name of(String directory, Path file) {
            String text = String.valueOf(file.getFileName());
            byte[] bytes = BrickFiles.lastName(BrickFiles.bytes(file));
            return new Name(
                    directory,
                    BrickFiles.isDecoded(text) ? text : "/" + HexFormat.of().formatHex(bytes));
        }

        /** Returns the entry, given the place of its directory. */
        Path in(Path place) throws IOException {
            byte[] bytes =
                    name.matches("/(\\p{XDigit}{2})+")
                            ? HexFormat.of().parseHex(name.substring(1))
                            : name.getBytes(UTF_8);
            String text = new String(bytes, UTF_8);
            if (text.contains("/") || Set.of("", ".", "..").contains(text)) {
                throw new IOException("'%s' is not the name of a file".formatted(text));
            }
            return RawNames.resolve(place, bytes);
        }
    }

    /** A symbolic link, with its owner. */
    public record Link(Name name, String gfid, String target, int uid, int gid) {}

    /**
     * The request of a brick with pending heals to the others of its replica set.
     *
     * @param directories those that are pending, or have a pending entry
     * @param deleted the entries whose deletion another brick has missed
     * @param links the symbolic links whose creation another brick has missed
     */
    public record Request(List<String> directories, List<Name> deleted, List<Link> links) {}

    /** Work on an entry that has a GFID, and is not the file that its handle leads to. */
    private interface UnlinkedVisitor {
        void visit(Path directory, Path entry, UUID gfid) throws IOException;
    }

    private BrickRepair(BrickFiles files) {
        this.files = files;
    }

    /**
     * Repairs a brick, and returns the number of entries that it has changed.
     *
     * @throws IOException also if the disk is still full
     */
    public static int run(BrickFiles files, Request request)
            throws IOException, InterruptedException {
        BrickRepair repair = new BrickRepair(files);
        for (Name each : request.deleted()) {
            files.inDirectory(each.directory(), directory -> repair.delete(each.in(directory)));
        }
        Set<UUID> unlinked = new HashSet<>();
        repair.forEachUnlinked(request.directories(), (_, _, gfid) -> unlinked.add(gfid));
        if (!unlinked.isEmpty()) {
            Thread.sleep(SETTLE_MS);
            synchronized (LINKING) {
                repair.forEachUnlinked(
                        request.directories(),
                        (directory, entry, gfid) -> {
                            if (unlinked.contains(gfid)) {
                                repair.link(directory, entry, gfid);
                            }
                        });
            }
        }
        synchronized (LINKING) {
            for (Link each : request.links()) {
                files.inDirectory(
                        each.name().directory(),
                        directory -> repair.create(each.name().in(directory), each));
            }
        }
        return repair.repaired;
    }

    private void delete(Path entry) throws IOException {
        if (Files.exists(entry, NOFOLLOW_LINKS)
                && BrickFiles.gfid(entry).isEmpty()
                && hasNoContents(entry)) {
            Files.delete(entry);
            repaired++;
        }
    }

    private static boolean hasNoContents(Path entry) throws IOException {
        BasicFileAttributes found = attributes(entry);
        if (found.isDirectory()) {
            try (Stream<Path> entries = Files.list(entry.resolve("."))) {
                return entries.findAny().isEmpty();
            }
        }
        return !found.isRegularFile() || found.size() == 0;
    }

    private static BasicFileAttributes attributes(Path entry) throws IOException {
        return Files.readAttributes(entry, BasicFileAttributes.class, NOFOLLOW_LINKS);
    }

    private void forEachUnlinked(List<String> directories, UnlinkedVisitor visitor)
            throws IOException {
        for (String path : directories) {
            files.inDirectory(
                    path,
                    directory ->
                            BrickFiles.forEachEntry(
                                    directory,
                                    entry -> {
                                        Optional<UUID> gfid = unlinkedGfid(entry);
                                        if (gfid.isPresent()) {
                                            visitor.visit(directory, entry, gfid.get());
                                        }
                                    }));
        }
    }

    /** The handle of a directory is a symbolic link, and that of another file is a hard link. */
    private Optional<UUID> unlinkedGfid(Path entry) throws IOException {
        if (attributes(entry).isDirectory()) {
            return BrickFiles.gfid(entry)
                    .filter(gfid -> Files.notExists(files.handle(gfid), NOFOLLOW_LINKS));
        }
        return (int) Files.getAttribute(entry, "unix:nlink", NOFOLLOW_LINKS) == 1
                ? BrickFiles.gfid(entry)
                : Optional.empty();
    }

    private void link(Path directory, Path entry, UUID gfid) throws IOException {
        Path handle = files.prepareHandle(gfid);
        BasicFileAttributes found = attributes(entry);
        if (found.isDirectory()) {
            Optional<UUID> parent = BrickFiles.gfid(directory.resolve("."));
            if (parent.isEmpty()) {
                return;
            }
            Files.createSymbolicLink(handle, BrickFiles.directoryHandleTarget(parent.get(), entry));
        } else if (Files.notExists(handle, NOFOLLOW_LINKS)) {
            Files.createLink(handle, entry);
        } else if (found.isRegularFile()
                && found.size() == 0
                && Files.isRegularFile(handle, NOFOLLOW_LINKS)) {
            // Gluster has healed the file under another of its names, and has left this one empty.
            Path temporary = files.root().resolve(".glusterfs/aplomb-" + gfid);
            Files.deleteIfExists(temporary);
            Files.move(Files.createLink(temporary, handle), entry, StandardCopyOption.ATOMIC_MOVE);
            // If Gluster has just linked the entry itself, rename(2) has left both names.
            Files.deleteIfExists(temporary);
        } else {
            return;
        }
        repaired++;
    }

    /** Creates a symbolic link with its handle, to which a heal can link its other names. */
    private void create(Path entry, Link link) throws IOException {
        UUID gfid = UUID.fromString(link.gfid());
        if (Files.notExists(entry, NOFOLLOW_LINKS)
                && Files.notExists(files.handle(gfid), NOFOLLOW_LINKS)) {
            FileNodes.makeLink(BrickFiles.bytes(entry), link.target().getBytes(UTF_8));
            Files.setAttribute(entry, "unix:uid", link.uid(), NOFOLLOW_LINKS);
            Files.setAttribute(entry, "unix:gid", link.gid(), NOFOLLOW_LINKS);
            BrickFiles.setGfid(entry, gfid);
            Files.createLink(files.prepareHandle(gfid), entry);
            repaired++;
        }
    }
}
