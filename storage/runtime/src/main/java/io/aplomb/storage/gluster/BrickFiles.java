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
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
    static final int MAX_ENTRIES = 2_000;

    private static final int GFID_BYTES = 16;

    /** Those of the contents, of the attributes, and of the entries. */
    private static final int COUNTERS_BYTES = 3 * Integer.BYTES;

    /** More than a GFID, a slash and the longest name. */
    private static final int NAME_BYTES = 512;

    /** Has a directory for each pending one, with the names that another brick has missed. */
    private static final String CHANGED_NAMES = ".glusterfs/indices/entry-changes";

    /** The extended attribute with the GFID. */
    private static final String GFID = "trusted.gfid";

    /** The GFID of the top directory. */
    static final UUID TOP_GFID = new UUID(0, 1);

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

    /**
     * Returns the first pending entries of this brick without asking Gluster. Only directories have
     * their paths.
     *
     * @param brick the name of this brick
     */
    public List<HealEntry> pending(String brick) throws IOException {
        List<HealEntry> found = new ArrayList<>();
        Path top = root.toRealPath();
        forEachEntry(
                internal().resolve("indices/xattrop"),
                record -> {
                    String gfid = String.valueOf(record.getFileName());
                    if (!gfid.startsWith("xattrop") && found.size() < MAX_ENTRIES) {
                        Path handle = handle(UUID.fromString(gfid));
                        // The handle of a client's own link is a second name of that link.
                        boolean isDirectory =
                                Files.isSymbolicLink(handle) && gfid(handle).isEmpty();
                        String path =
                                isDirectory
                                        ? "/" + top.relativize(handle.toRealPath())
                                        : "<gfid:%s>".formatted(gfid);
                        found.add(new HealEntry(brick, path, gfid));
                    }
                });
        return found;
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
                        List<String> changed = changedNames(directory);
                        for (String name : changed) {
                            if (deleted.size() + links.size() < MAX_ENTRIES
                                    && Files.notExists(directory.resolve(name), NOFOLLOW_LINKS)) {
                                deleted.add(new BrickRepair.Name(path, name));
                            }
                        }
                        Set<String> recorded = Set.copyOf(changed);
                        forEachEntry(
                                directory,
                                file -> {
                                    if (deleted.size() + links.size() < MAX_ENTRIES
                                            && Files.isSymbolicLink(file)) {
                                        missedLink(path, file, recorded).ifPresent(links::add);
                                    }
                                });
                    });
        }
        return new BrickRepair.Request(directories, deleted, links);
    }

    private List<String> changedNames(Path directory) throws IOException {
        List<String> names = new ArrayList<>();
        forEachChangedName(directory, record -> names.add(String.valueOf(record.getFileName())));
        names.removeIf(name -> !isDecoded(name));
        return names;
    }

    /** Visits the records of the names in a directory that another brick has missed. */
    void forEachChangedName(Path directory, EntryVisitor visitor) throws IOException {
        Optional<UUID> gfid = gfid(directory.resolve("."));
        if (gfid.isPresent()) {
            forEachEntry(changedNamesOf(gfid.get()), visitor);
        }
    }

    /** A link in a directory that another brick lacks as a whole has no record of its name. */
    private Optional<BrickRepair.Link> missedLink(String directory, Path file, Set<String> recorded)
            throws IOException {
        String text = String.valueOf(file.getFileName());
        String target = Files.readSymbolicLink(file).toString();
        Optional<UUID> gfid = gfid(file);
        if (gfid.isEmpty()
                || !isDecoded(target)
                || !(recorded.contains(text) || isPending(gfid.get()))) {
            return Optional.empty();
        }
        return Optional.of(
                new BrickRepair.Link(
                        BrickRepair.Name.of(directory, file),
                        gfid.get().toString(),
                        target,
                        (int) Files.getAttribute(file, "unix:uid", NOFOLLOW_LINKS),
                        (int) Files.getAttribute(file, "unix:gid", NOFOLLOW_LINKS)));
    }

    /** Returns whether a text has all bytes of the name from which it was made. */
    static boolean isDecoded(String name) {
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
        ByteBuffer value = ByteBuffer.wrap(FileNodes.attribute(bytes(file), GFID, GFID_BYTES));
        return value.remaining() == GFID_BYTES
                ? Optional.of(new UUID(value.getLong(), value.getLong()))
                : Optional.empty();
    }

    static void setGfid(Path file, UUID gfid) throws IOException {
        ByteBuffer value = ByteBuffer.allocate(GFID_BYTES);
        value.putLong(gfid.getMostSignificantBits()).putLong(gfid.getLeastSignificantBits());
        FileNodes.setAttribute(bytes(file), GFID, value.array());
    }

    /** Returns whether an attribute of a directory counts changes of names that a brick lacks. */
    static boolean awaitsNames(Path directory, String counters) throws IOException {
        ByteBuffer value =
                ByteBuffer.wrap(FileNodes.attribute(bytes(directory), counters, COUNTERS_BYTES));
        return value.remaining() == COUNTERS_BYTES && value.getInt(2 * Integer.BYTES) != 0;
    }

    /**
     * A file has an attribute for each of its names, with the parent's GFID, a slash and the name.
     * A heal cannot add a name whose attribute exists. Gluster does not need the attributes.
     *
     * @param own whether to remove the attribute of this name, or those of all others
     */
    static void forgetNames(Path file, UUID parent, boolean own) throws IOException {
        byte[] path = bytes(file);
        byte[] prefix = (parent + "/").getBytes(UTF_8);
        byte[] name = lastName(path);
        byte[] value =
                ByteBuffer.allocate(prefix.length + name.length).put(prefix).put(name).array();
        for (String attribute : FileNodes.attributeNames(path)) {
            if (attribute.startsWith("trusted.gfid2path.")
                    && Arrays.equals(value, FileNodes.attribute(path, attribute, NAME_BYTES))
                            == own) {
                FileNodes.removeAttribute(path, attribute);
            }
        }
    }

    /** Returns the bytes of a path, without the final slash with which a link is followed. */
    static byte[] bytes(Path file) {
        byte[] bytes = RawNames.bytes(file);
        return bytes[bytes.length - 1] == '/' ? Arrays.copyOf(bytes, bytes.length - 1) : bytes;
    }

    /** Returns Gluster's own directory. */
    Path internal() {
        return root.resolve(".glusterfs");
    }

    /**
     * Returns whether an entry of the top directory belongs to one brick, and not to the volume.
     */
    static boolean isInternal(Path entry) {
        String name = String.valueOf(entry.getFileName());
        return name.equals(".glusterfs") || name.startsWith(".glusterfs-anonymous-inode-");
    }

    /** Returns the directory with the names in a directory that another brick has missed. */
    Path changedNamesOf(UUID directory) {
        return root.resolve(CHANGED_NAMES).resolve(directory.toString());
    }

    /** Returns whether a file is being changed, or has a change that another brick has missed. */
    boolean isPending(UUID gfid) {
        return Files.exists(internal().resolve("indices/dirty/" + gfid))
                || Files.exists(internal().resolve("indices/xattrop/" + gfid));
    }

    /** Returns the path of a handle. */
    Path handle(UUID gfid) {
        return internal().resolve(handleName(gfid));
    }

    /** Like {@link #handle}, and creates the directories above it. */
    Path prepareHandle(UUID gfid) throws IOException {
        Path handle = handle(gfid);
        Path parent = Objects.requireNonNull(handle.getParent());
        if (!Files.isDirectory(parent)) {
            Files.createDirectories(
                    parent,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------")));
        }
        return handle;
    }

    /** Returns the bytes after the last slash of a path. */
    static byte[] lastName(byte[] path) {
        int start = path.length;
        while (path[start - 1] != '/') {
            start--;
        }
        return Arrays.copyOfRange(path, start, path.length);
    }

    /** Returns the target of the symbolic link that is the handle of a directory. */
    static Path directoryHandleTarget(UUID parent, Path directory) {
        return Path.of("../..", handleName(parent)).resolve(directory.getFileName());
    }

    /** Returns the path of a handle below {@code .glusterfs}. */
    private static String handleName(UUID gfid) {
        String text = gfid.toString();
        return text.substring(0, 2) + '/' + text.substring(2, 4) + '/' + text;
    }
}
