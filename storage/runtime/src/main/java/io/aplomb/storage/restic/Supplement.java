package io.aplomb.storage.restic;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.aplomb.base.BundledText;
import io.aplomb.base.hash.Digest;
import io.aplomb.host.process.SystemPrograms;
import io.aplomb.linux.FileNodes;
import io.aplomb.storage.program.RawNames;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/**
 * What restic omits from the backup of a directory, stored as JSON in a snapshot of its own: the
 * attributes of the directory itself, sockets, the holes of sparse files, hard links between files
 * that are not regular, the targets of symbolic links that are not UTF-8, and times of creation.
 * Immutable.
 *
 * @param top a tar file, in Base64, whose only member is the directory; empty if it is unknown
 * @param specialFiles the number of files that are neither regular nor directories
 * @param createdByMs for the recent files that are new or have been modified, a time by which they
 *     existed; the names are like those of the entries
 */
public record Supplement(
        String top, long specialFiles, List<Entry> entries, Map<String, Long> createdByMs) {
    /** The supplement of a backup that has none. */
    public static final Supplement NONE = new Supplement("", 0, List.of(), Map.of());

    /** Bounds the memory that the owner of a directory can make the daemon use. */
    private static final int MAX_CHARS = 16 << 20;

    /** The size of an entry in JSON, without its names. */
    private static final int ENTRY_CHARS = 160;

    /** The same for a time of creation. */
    private static final int CREATION_CHARS = 20;

    /** A file system that compresses makes most files seem to have small holes. */
    private static final long MIN_HOLES_BYTES = 64 << 10;

    private static final int BLOCK_BYTES = 512;
    private static final String TAR =
            "tar --format=pax --numeric-owner --acls --xattrs --xattrs-include='*' --file=\"$1\" ";

    private static final String SCAN = BundledText.script(Supplement.class, "scan.sh");

    /** The patterns of Gluster's own names in the top directory of a brick. */
    static final List<String> GLUSTER_NAMES = List.of(".glusterfs", ".glusterfs-anonymous-inode-*");

    /** Enough to tell two states of one directory apart. Every commit carries the fingerprints. */
    private static final int FINGERPRINT_BYTES = 12;

    /**
     * The result of an examination.
     *
     * @param fingerprint differs after each change that restic would notice
     */
    public record Scan(Supplement supplement, String fingerprint) {}

    /**
     * A file. Each character of a name stands for one byte.
     *
     * @param type the letter of {@code find -type}
     * @param name relative to the directory
     * @param target that of a symbolic link; else empty
     * @param inode the same text for all names of a file; empty if it has one name
     */
    public record Entry(
            String type,
            String name,
            String target,
            String inode,
            int uid,
            int gid,
            int mode,
            long modifiedNs,
            long holesBytes) {}

    /** Copies the collections. The backups of cluster version 4 have no times of creation. */
    public Supplement {
        entries = List.copyOf(entries);
        createdByMs = Map.copyOf(Objects.requireNonNullElse(createdByMs, Map.of()));
    }

    /** Returns the supplement of a part of the directory, without the attributes of the top. */
    Supplement withoutTop() {
        return new Supplement("", 0, entries, createdByMs);
    }

    /** Returns those of the recent files of a copy that are known to have existed at a time. */
    Set<Path> createdBy(long timeMs, Path copy) {
        return createdByMs.entrySet().stream()
                .filter(each -> each.getValue() <= timeMs)
                .map(each -> RawNames.resolve(copy, bytes(each.getKey())))
                .collect(Collectors.toSet());
    }

    /**
     * Examines a directory.
     *
     * @param work a private directory for temporary files
     * @param previousMs the time until which an earlier backup has all files
     */
    public static Scan scan(Restic.Tree tree, Path work, long previousMs)
            throws IOException, InterruptedException {
        Path top = work.resolve("top.tar");
        Path list = work.resolve("entries");
        Path all = work.resolve("all");
        Path recent = work.resolve("recent");
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "sh",
                                "-c",
                                SCAN,
                                "sh",
                                top.toString(),
                                list.toString(),
                                all.toString(),
                                recent.toString()));
        if (tree.isBrick()) {
            command.addAll(0, Restic.WITHOUT_TRUSTED);
            command.addAll(GLUSTER_NAMES);
        }
        SystemPrograms.run(tree.inside(), command.toArray(String[]::new));
        return new Scan(
                read(tree, top, list, readCreations(recent, previousMs)), fingerprint(tree, all));
    }

    private static String fingerprint(Restic.Tree tree, Path listing) throws IOException {
        MessageDigest digest = Digest.SHA_256.create();
        digest.update((tree.path() + "\0" + tree.excluded()).getBytes(UTF_8));
        Files.copy(listing, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        return HexFormat.of().formatHex(digest.digest(), 0, FINGERPRINT_BYTES);
    }

    /** Reads whole seconds. The time of creation is 0 if it is unknown. */
    private static Map<String, Long> readCreations(Path recent, long previousMs)
            throws IOException {
        Map<String, Long> createdByMs = new HashMap<>();
        long chars = 0;
        try (Scanner fields = new Scanner(recent, ISO_8859_1).useDelimiter("\0")) {
            while (fields.hasNext() && chars < MAX_CHARS / 2) {
                long created = Long.parseLong(fields.next());
                long modified = Long.parseLong(fields.next());
                String name = fields.next();
                // A new file may be modified before restic reads it.
                boolean isWanted = created < modified || created >= previousMs / 1_000;
                if (0 < created && isWanted && name.startsWith("./")) {
                    createdByMs.put(name.substring(2), TimeUnit.SECONDS.toMillis(created + 1));
                    chars += CREATION_CHARS + name.length();
                }
            }
        }
        return createdByMs;
    }

    private static Supplement read(
            Restic.Tree tree, Path top, Path list, Map<String, Long> createdByMs)
            throws IOException {
        Path directory = tree.path();
        // Gluster gives each file of a brick a further name.
        String singleLink = tree.isBrick() ? "2" : "1";
        List<Entry> entries = new ArrayList<>();
        long specialFiles = 0;
        long chars = 0;
        try (Scanner fields = new Scanner(list, ISO_8859_1).useDelimiter("\0")) {
            while (fields.hasNext()) {
                Entry entry =
                        entry(fields.next().split(" "), fields.next(), fields.next(), singleLink);
                boolean regular = entry.type.equals("f");
                specialFiles += regular ? 0 : 1;
                // Holes only save space, so they must not make a backup fail.
                boolean wanted =
                        regular
                                ? entry.holesBytes >= MIN_HOLES_BYTES && chars < MAX_CHARS / 2
                                : isOmitted(entry);
                if (wanted
                        && !isExcluded(
                                RawNames.resolve(directory, bytes(entry.name)), tree.excluded())) {
                    entries.add(entry);
                    chars += ENTRY_CHARS + entry.name.length() + entry.target.length();
                }
                if (chars > MAX_CHARS) {
                    throw new IOException(
                            directory
                                    + " has too many sockets or unusual links; leave them out with --exclude");
                }
            }
        }
        return new Supplement(
                Base64.getEncoder().encodeToString(Files.readAllBytes(top)),
                specialFiles,
                entries,
                createdByMs);
    }

    private static Entry entry(String[] fields, String name, String target, String singleLink) {
        return new Entry(
                fields[0],
                name,
                target,
                fields[2].equals(singleLink) ? "" : fields[1],
                Integer.parseUnsignedInt(fields[3]),
                Integer.parseUnsignedInt(fields[4]),
                Integer.parseInt(fields[5], 8),
                new BigDecimal(fields[6]).movePointRight(9).longValue(),
                Math.max(0, Long.parseLong(fields[7]) - BLOCK_BYTES * Long.parseLong(fields[8])));
    }

    private static boolean isOmitted(Entry entry) {
        return entry.type.equals("s") || !entry.inode.isEmpty() || !isUtf8(entry.target);
    }

    private static boolean isUtf8(String name) {
        return Arrays.equals(new String(bytes(name), UTF_8).getBytes(UTF_8), bytes(name));
    }

    private static byte[] bytes(String name) {
        return name.getBytes(ISO_8859_1);
    }

    /**
     * Returns whether one of the patterns excludes the file. A pattern of restic matches a file or
     * one of its parents, at any depth unless it is absolute.
     */
    private static boolean isExcluded(Path file, List<String> patterns) {
        for (String pattern : patterns) {
            String glob =
                    (pattern.startsWith("/") ? "" : "**/")
                            + pattern.replaceFirst("/$", "")
                                    .replace("/**/", "/{,**/}")
                                    .replace("[^", "[!");
            try {
                if (FileSystems.getDefault()
                        .getPathMatcher("glob:" + glob + "{,/**}")
                        .matches(file)) {
                    return true;
                }
            } catch (PatternSyntaxException _) {
                // restic reports an invalid pattern.
            }
        }
        return false;
    }

    /** Returns the size of the holes of all sparse files. */
    public long holesBytes() {
        return entries.stream()
                .filter(each -> each.type.equals("f"))
                .mapToLong(Entry::holesBytes)
                .sum();
    }

    /**
     * Corrects the files that restic has extracted. The source may have changed between the scan
     * and the backup, so an entry that does not fit the copy is ignored.
     *
     * @param copy a directory that no other account can enter
     * @param punchHoles whether restic has filled the holes
     */
    void apply(Path copy, boolean punchHoles) throws IOException, InterruptedException {
        Map<String, Path> firstNames = new HashMap<>();
        Path root = copy.toRealPath();
        for (Entry entry : entries) {
            Path file = RawNames.resolve(root, bytes(entry.name));
            Path parent = Objects.requireNonNullElse(file.getParent(), file);
            if (!file.normalize().equals(file)
                    || !parent.startsWith(root)
                    || !Files.isDirectory(parent)
                    || !parent.toRealPath().equals(parent)
                    || !fits(entry, file)) {
                continue;
            }
            if (entry.type.equals("f")) {
                if (punchHoles) {
                    punchHoles(file);
                }
                continue;
            }
            FileTime modified = Files.getLastModifiedTime(parent);
            Path first = entry.inode.isEmpty() ? null : firstNames.putIfAbsent(entry.inode, file);
            if (first != null) {
                Files.deleteIfExists(file);
                Files.createLink(file, first);
            } else if (entry.type.equals("s") || !isUtf8(entry.target)) {
                create(entry, file);
            }
            setModified(parent, modified);
        }
    }

    private static boolean fits(Entry entry, Path file) throws IOException {
        if (!Files.exists(file, NOFOLLOW_LINKS)) {
            return entry.type.equals("s");
        }
        // The letters are in the order of the file types in inode(7).
        int type = (int) Files.getAttribute(file, "unix:mode", NOFOLLOW_LINKS) >> 12;
        return entry.type.equals("?pc?d?b?f?l?s???".substring(type, type + 1));
    }

    private static void create(Entry entry, Path file) throws IOException {
        Files.deleteIfExists(file);
        if (entry.type.equals("s")) {
            FileNodes.makeSocket(RawNames.bytes(file));
        } else {
            FileNodes.makeLink(RawNames.bytes(file), bytes(entry.target));
        }
        Files.setAttribute(file, "unix:uid", entry.uid, NOFOLLOW_LINKS);
        Files.setAttribute(file, "unix:gid", entry.gid, NOFOLLOW_LINKS);
        if (entry.type.equals("s")) {
            Files.setAttribute(file, "unix:mode", entry.mode);
        }
        setModified(file, FileTime.from(entry.modifiedNs, TimeUnit.NANOSECONDS));
    }

    /**
     * Makes a file sparse, and keeps its modification time. An argument of a program cannot have
     * arbitrary bytes, so printf(1) makes the name.
     */
    private static void punchHoles(Path file) throws IOException, InterruptedException {
        FileTime modified = Files.getLastModifiedTime(file);
        StringBuilder escaped = new StringBuilder();
        for (byte each : RawNames.bytes(file)) {
            escaped.append("\\%03o".formatted(each & 0xff));
        }
        // A file system without holes refuses, and the content is right anyway.
        SystemPrograms.run(
                "sh",
                "-c",
                "name=$(printf \"$1.\"); fallocate --dig-holes -- \"${name%.}\" || true",
                "sh",
                escaped.toString());
        setModified(file, modified);
    }

    private static void setModified(Path file, FileTime time) throws IOException {
        Files.getFileAttributeView(file, BasicFileAttributeView.class, NOFOLLOW_LINKS)
                .setTimes(time, null, null);
    }

    /**
     * Gives a directory the saved owner, mode, time, ACLs and extended attributes.
     *
     * @param prefix the beginning of the command line
     * @param work a private directory for a temporary file
     */
    void applyTop(List<String> prefix, Path directory, Path work)
            throws IOException, InterruptedException {
        if (!top.isEmpty()) {
            Path tar = Files.write(work.resolve("top.tar"), Base64.getDecoder().decode(top));
            String script =
                    TAR + "--extract --same-permissions --no-recursion --directory=\"$2\" .";
            SystemPrograms.run(
                    prefix, "sh", "-c", script, "sh", tar.toString(), directory.toString());
        }
    }
}
