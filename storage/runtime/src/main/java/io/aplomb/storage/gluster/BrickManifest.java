package io.aplomb.storage.gluster;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.aplomb.host.file.PinnedFile;
import io.aplomb.linux.FileNodes;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * The list of the entries of a brick in use, for another brick of its set that has stopped. Of a
 * name that has changed since then, it has only the name. Any other directory is followed by its
 * own entries, and then by an end mark.
 *
 * <p>Gluster records a name before it changes it, and keeps the record until that other brick has
 * returned. Each entry is therefore examined first, and its record afterwards. An operation that
 * fails also leaves a record, for which no heal comes, so a record counts only if the directory
 * awaits a heal. A directory is read through a descriptor, so that a rename cannot hide its
 * entries.
 */
public final class BrickManifest {
    /** Each level takes descriptors and stack. No path with more levels is practical. */
    private static final int MAX_DEPTH = 500;

    private static final int TYPE_BITS = 0170000;
    private static final int DIRECTORY = 0040000;
    private static final int REGULAR_FILE = 0100000;

    private final BrickFiles files;
    private final String counters;
    private final DataOutput out;

    /**
     * An entry.
     *
     * @param attributes a text with its mode, owner and extended attributes, and with the size and
     *     time of a regular file
     * @param pending whether a heal will copy its contents and attributes
     */
    record Entry(Identity identity, String attributes, boolean pending) {}

    /** What no heal corrects in an entry whose name has no record. */
    record Identity(UUID gfid, int type) {
        boolean isDirectory() {
            return type == DIRECTORY;
        }
    }

    private BrickManifest(BrickFiles files, String counters, DataOutput out) {
        this.files = files;
        this.counters = counters;
        this.out = out;
    }

    /**
     * Writes the manifest of a brick.
     *
     * @param counters the attribute that counts the changes which the stopped brick has missed
     */
    public static void write(BrickFiles files, String counters, DataOutput out) throws IOException {
        try (PinnedFile top = PinnedFile.beneath(files.root(), Path.of(""))) {
            new BrickManifest(files, counters, out).writeEntries(top, BrickFiles.TOP_GFID, 0);
        }
    }

    private void writeEntries(PinnedFile directory, UUID gfid, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new IOException("directories are nested more than %d deep".formatted(MAX_DEPTH));
        }
        Path records = files.changedNamesOf(gfid);
        BrickFiles.forEachEntry(
                directory.path(),
                entry -> {
                    if (depth > 0 || !BrickFiles.isInternal(entry)) {
                        writeEntry(directory, entry, records.resolve(entry.getFileName()), depth);
                    }
                });
        out.writeShort(0);
    }

    private void writeEntry(PinnedFile directory, Path file, Path record, int depth)
            throws IOException {
        byte[] path = BrickFiles.bytes(file);
        Optional<Entry> entry = examine(file);
        try (PinnedFile pinned = PinnedFile.entry(path)) {
            boolean changed = exists(record) && awaitsNames(directory);
            if (entry.isEmpty()) {
                return;
            }
            byte[] name = BrickFiles.lastName(path);
            Identity identity = entry.get().identity();
            out.writeShort(name.length);
            out.write(name);
            out.writeBoolean(changed);
            if (changed) {
                return;
            }
            out.writeLong(identity.gfid().getMostSignificantBits());
            out.writeLong(identity.gfid().getLeastSignificantBits());
            out.writeInt(identity.type());
            out.writeUTF(entry.get().attributes());
            out.writeBoolean(files.isPending(identity.gfid()));
            if (identity.isDirectory()) {
                writeEntries(pinned, identity.gfid(), depth + 1);
            }
        }
    }

    private boolean awaitsNames(PinnedFile directory) throws IOException {
        return BrickFiles.awaitsNames(directory.path().resolve("."), counters);
    }

    /** Fails if the answer is unknown, since a wrong one would lose a file. */
    private static boolean exists(Path file) throws IOException {
        try {
            Files.getLastModifiedTime(file, NOFOLLOW_LINKS);
            return true;
        } catch (NoSuchFileException _) {
            return false;
        }
    }

    /** Returns the name of the next entry; no bytes at the end of a directory. */
    static byte[] readName(DataInput in) throws IOException {
        byte[] name = new byte[in.readUnsignedShort()];
        in.readFully(name);
        return name;
    }

    /** Returns the entry whose name has just been read; nothing if that name has changed. */
    static Optional<Entry> readEntry(DataInput in) throws IOException {
        return in.readBoolean()
                ? Optional.empty()
                : Optional.of(
                        new Entry(
                                new Identity(new UUID(in.readLong(), in.readLong()), in.readInt()),
                                in.readUTF(),
                                in.readBoolean()));
    }

    /** Describes a file; nothing if it does not exist, or is unknown to Gluster. */
    static Optional<Entry> examine(Path file) throws IOException {
        Map<String, Object> found;
        try {
            found =
                    Files.readAttributes(
                            file, "unix:mode,uid,gid,size,lastModifiedTime", NOFOLLOW_LINKS);
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
        int mode = (int) Objects.requireNonNull(found.get("mode"));
        StringBuilder text = new StringBuilder("mode ").append(Integer.toOctalString(mode));
        text.append(", owner ").append(found.get("uid")).append(':').append(found.get("gid"));
        if ((mode & TYPE_BITS) == REGULAR_FILE) {
            FileTime modified = (FileTime) Objects.requireNonNull(found.get("lastModifiedTime"));
            text.append(", size ").append(found.get("size"));
            text.append(", time ").append(modified.toInstant().getEpochSecond());
        }
        text.append(", attributes ").append(hashAttributes(BrickFiles.bytes(file)));
        return BrickFiles.gfid(file)
                .map(gfid ->
                        new Entry(new Identity(gfid, mode & TYPE_BITS), text.toString(), false));
    }

    /** Includes the ACLs. Gluster's own attributes and SELinux's labels belong to each brick. */
    private static int hashAttributes(byte[] path) throws IOException {
        int hash = 0;
        for (String name : FileNodes.attributeNames(path)) {
            if (!name.startsWith("trusted.") && !name.equals("security.selinux")) {
                byte[] value = FileNodes.attribute(path, name, FileNodes.MAX_ATTRIBUTE_BYTES);
                hash += Objects.hash(name, Arrays.hashCode(value));
            }
        }
        return hash;
    }
}
