package io.aplomb.platform.node;

import io.aplomb.host.file.AtomicFile;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * The form in which a file or directory travels to the machines. Unlike ZIP and tar it has no times
 * and no owners, so equal contents give equal bytes. Symbolic links are followed.
 *
 * <p>Each entry has its kind in a byte and its path in modified UTF-8; a file then has its size in
 * eight bytes, and its contents.
 */
public final class Archive {
    private static final int DIRECTORY = 'd';
    private static final int FILE = 'f';
    private static final int PROGRAM = 'x';

    /** The digest names versions, and is no defense against an attacker: only root can upload. */
    private static final int DIGEST_BYTES = 8;

    private static final int BUFFER_BYTES = 64 << 10;

    private Archive() {}

    /** Returns the digest of the archive of a file or directory. */
    public static String digest(Path source) throws IOException {
        DigestOutputStream out = digesting();
        write(source, out);
        return text(out);
    }

    static String digestOfArchive(Path archive) throws IOException {
        DigestOutputStream out = digesting();
        long _ = Files.copy(archive, out);
        return text(out);
    }

    private static DigestOutputStream digesting() {
        try {
            return new DigestOutputStream(
                    OutputStream.nullOutputStream(), MessageDigest.getInstance("SHA-256"));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static String text(DigestOutputStream out) {
        return HexFormat.of().formatHex(out.getMessageDigest().digest(), 0, DIGEST_BYTES);
    }

    /** Writes the archive of a source, whose path is absolute and normalized. */
    static void write(Path source, OutputStream target) throws IOException {
        Path parent = source.resolve("..").normalize();
        DataOutputStream out = new DataOutputStream(target);
        for (Path each : walk(source)) {
            boolean directory = Files.isDirectory(each);
            if (!directory && !Files.isRegularFile(each)) {
                throw new IOException(each + " is neither a file nor a directory");
            }
            out.writeByte(directory ? DIRECTORY : Files.isExecutable(each) ? PROGRAM : FILE);
            out.writeUTF(parent.relativize(each).toString());
            if (!directory) {
                long size = Files.size(each);
                out.writeLong(size);
                try (InputStream in = Files.newInputStream(each)) {
                    copy(in, out, size);
                }
            }
        }
    }

    private static List<Path> walk(Path source) throws IOException {
        try (Stream<Path> all = Files.walk(source, FileVisitOption.FOLLOW_LINKS)) {
            return all.sorted().toList();
        } catch (UncheckedIOException unreadable) {
            throw new IOException(
                    "cannot read " + source + ": " + unreadable.getMessage(), unreadable);
        }
    }

    /** Extracts an archive into an empty directory, on disk, and readable by all users. */
    static void extract(InputStream archive, Path directory) throws IOException {
        DataInputStream in = new DataInputStream(archive);
        List<Path> directories = new ArrayList<>(List.of(directory));
        for (int kind = in.read(); kind >= 0; kind = in.read()) {
            Path path = directory.resolve(in.readUTF()).normalize();
            if (!path.startsWith(directory)) {
                throw new IOException("the archive has a path outside its directory");
            }
            if (kind == DIRECTORY) {
                directories.add(Files.createDirectory(path));
            } else {
                try (FileChannel file =
                        FileChannel.open(
                                path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                    copy(in, Channels.newOutputStream(file), in.readLong());
                    file.force(true);
                }
            }
            Files.setPosixFilePermissions(
                    path,
                    PosixFilePermissions.fromString(kind == FILE ? "rw-r--r--" : "rwxr-xr-x"));
        }
        for (Path each : directories) {
            AtomicFile.syncDirectory(each);
        }
    }

    private static void copy(InputStream in, OutputStream out, long size) throws IOException {
        for (long left = size; left > 0; ) {
            byte[] part = in.readNBytes((int) Math.min(left, BUFFER_BYTES));
            if (part.length == 0) {
                throw new EOFException("a file is shorter than it was");
            }
            out.write(part);
            left -= part.length;
        }
    }
}
