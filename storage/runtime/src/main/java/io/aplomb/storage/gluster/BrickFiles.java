package io.aplomb.storage.gluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.aplomb.host.file.PinnedFile;
import io.aplomb.linux.FileNodes;
import io.aplomb.storage.program.RawNames;
import io.aplomb.storage.volume.GlusterReply.HealEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The files of a brick on this machine, as Gluster stores them. Each has its identifier, the GFID,
 * in an extended attribute, and a <em>handle</em>, which is a link below {@code .glusterfs} that is
 * named after the GFID. Paths are those in the volume, and begin with a slash. Clients can create
 * symbolic links at any time, so none is followed. Thread-safe.
 */
public record BrickFiles(Path root) {
    /** Bounds the directories of one examination, and the names in its request. */
    private static final int MAX_ENTRIES = 2_000;

    private static final int GFID_BYTES = 16;

    /** Has a directory for each pending one, with the names that another brick has missed. */
    private static final String CHANGED_NAMES = ".glusterfs/indices/entry-changes";

    /** Work on one directory. */
    interface Visitor {
        /** Receives a path that leads to the directory even if a client renames it. */
        void visit(Path directory) throws IOException;
    }

    /** Work on one entry of a directory. */
    interface EntryVisitor {
        /** Receives the entry, which a client may have removed. */
        void visit(Path entry) throws IOException;
    }

    /** Returns the first directories that are pending, or have a pending entry. */
    public List<String> directoriesOf(List<HealEntry> pending) throws IOException {
        Set<String> found = new LinkedHashSet<>();
        for (HealEntry each : pending) {
            String path = each.path();
            if (path.startsWith("/") && found.size() < MAX_ENTRIES) {
                found.add(path.substring(0, Math.max(1, path.lastIndexOf('/'))));
                inDirectory(path, _ -> found.add(path));
            }
        }
        return List.copyOf(found);
    }

    /** Returns the number of names in each of the directories that exist. */
    public Map<String, Long> countNames(List<String> directories) throws IOException {
        Map<String, Long> counts = new HashMap<>();
        for (String path : directories) {
            inDirectory(
                    path,
                    directory -> {
                        counts.put(path, 0L);
                        forEachEntry(directory, _ -> counts.merge(path, 1L, Long::sum));
                    });
        }
        return counts;
    }

    /**
     * An entry of a directory.
     *
     * @param sizeBytes 0 unless it is a regular file
     */
    public record Entry(String path, boolean isDirectory, long sizeBytes) {}

    /** Returns the entries of a directory, without Gluster's own and those that are not UTF-8. */
    public List<Entry> entries(String path) throws IOException {
        List<Entry> found = new ArrayList<>();
        String prefix = path.equals("/") ? path : path + '/';
        inDirectory(
                path,
                directory ->
                        forEachEntry(
                                directory,
                                file -> found.add(entry(prefix + file.getFileName(), file))));
        found.removeIf(each -> each.path().startsWith("/.glusterfs") || !isDecoded(each.path()));
        return found;
    }

    private static Entry entry(String path, Path file) throws IOException {
        BasicFileAttributes found =
                Files.readAttributes(file, BasicFileAttributes.class, NOFOLLOW_LINKS);
        return new Entry(path, found.isDirectory(), found.isRegularFile() ? found.size() : 0);
    }

    /** Returns the sizes in bytes of those entries that exist, as {@link Entry} has them. */
    public Map<String, Long> sizes(List<String> paths) throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        for (String path : paths) {
            int slash = path.lastIndexOf('/');
            byte[] name = path.substring(slash + 1).getBytes(UTF_8);
            inDirectory(
                    path.substring(0, Math.max(1, slash)),
                    directory -> {
                        try {
                            sizes.put(
                                    path,
                                    entry(path, RawNames.resolve(directory, name)).sizeBytes());
                        } catch (NoSuchFileException _) {
                            // The result lacks it.
                        }
                    });
        }
        return sizes;
    }

    /** Describes the changes to some directories that another brick has missed. */
    public BrickRepair.Request missedChanges(List<String> directories) throws IOException {
        List<BrickRepair.Name> deleted = new ArrayList<>();
        List<BrickRepair.Link> links = new ArrayList<>();
        for (String path : directories) {
            inDirectory(
                    path,
                    directory -> {
                        for (String name : changedNames(directory)) {
                            Path file = directory.resolve(name);
                            BrickRepair.Name changed = new BrickRepair.Name(path, name);
                            if (deleted.size() + links.size() >= MAX_ENTRIES) {
                                return;
                            } else if (Files.notExists(file, NOFOLLOW_LINKS)) {
                                deleted.add(changed);
                            } else if (Files.isSymbolicLink(file)) {
                                describeLink(changed, file).ifPresent(links::add);
                            }
                        }
                    });
        }
        return new BrickRepair.Request(directories, deleted, links);
    }

    private List<String> changedNames(Path directory) throws IOException {
        List<String> names = new ArrayList<>();
        Optional<UUID> gfid = gfid(directory.resolve("."));
        if (gfid.isPresent()) {
            forEachEntry(
                    root.resolve(CHANGED_NAMES).resolve(gfid.get().toString()),
                    entry -> names.add(String.valueOf(entry.getFileName())));
        }
        names.removeIf(name -> !isDecoded(name));
        return names;
    }

    private static Optional<BrickRepair.Link> describeLink(BrickRepair.Name name, Path file)
            throws IOException {
        String target = Files.readSymbolicLink(file).toString();
        Optional<UUID> gfid = gfid(file);
        if (gfid.isEmpty() || !isDecoded(target)) {
            return Optional.empty();
        }
        return Optional.of(
                new BrickRepair.Link(
                        name,
                        gfid.get().toString(),
                        target,
                        (int) Files.getAttribute(file, "unix:uid", NOFOLLOW_LINKS),
                        (int) Files.getAttribute(file, "unix:gid", NOFOLLOW_LINKS)));
    }

    /** Returns whether a text has all bytes of the name from which it was made. */
    private static boolean isDecoded(String name) {
        return name.indexOf('\uFFFD') < 0;
    }

    /** Visits a directory. It does nothing if the path leads to none, or through a link. */
    void inDirectory(String path, Visitor visitor) throws IOException {
        Path absolute = RawNames.resolve(root, path.getBytes(UTF_8));
        PinnedFile pinned;
        try {
            pinned = PinnedFile.beneath(root, Path.of("/").relativize(absolute));
        } catch (IOException _) {
            return; // the bricks differ, or a client has changed the path
        }
        try (pinned) {
            if (Files.isDirectory(pinned.path().resolve("."))) {
                visitor.visit(pinned.path());
            }
        }
    }

    /** Visits the entries of a directory, if it exists, and skips those that vanish. */
    static void forEachEntry(Path directory, EntryVisitor visitor) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path each : entries) {
                try {
                    visitor.visit(each);
                } catch (NoSuchFileException _) {
                    // A client has removed it.
                }
            }
        } catch (NoSuchFileException _) {
            // It has no entries.
        } catch (DirectoryIteratorException failed) {
            throw new IOException(failed.getMessage(), failed);
        }
    }

    /** Returns the GFID of a file, or of a symbolic link itself; nothing if it has none. */
    static Optional<UUID> gfid(Path file) throws IOException {
        ByteBuffer value =
                ByteBuffer.wrap(FileNodes.attribute(bytes(file), "trusted.gfid", GFID_BYTES));
        return value.remaining() == GFID_BYTES
                ? Optional.of(new UUID(value.getLong(), value.getLong()))
                : Optional.empty();
    }

    /** Returns the bytes of a path, without the final slash with which a link is followed. */
    static byte[] bytes(Path file) {
        byte[] bytes = RawNames.bytes(file);
        return bytes[bytes.length - 1] == '/' ? Arrays.copyOf(bytes, bytes.length - 1) : bytes;
    }

    /** Returns the path of a handle. */
    Path handle(UUID gfid) {
        return root.resolve(".glusterfs").resolve(handleName(gfid));
    }

    /** Returns the path of a handle below {@code .glusterfs}. */
    static String handleName(UUID gfid) {
        String text = gfid.toString();
        return "%s/%s/%s".formatted(text.substring(0, 2), text.substring(2, 4), text);
    }
}
