package io.aplomb.platform.node;

import io.aplomb.host.account.SystemAccount;
import io.aplomb.platform.compile.Artifact;
import io.aplomb.platform.model.Account;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The form in which a file or directory travels to the machines. Unlike ZIP and tar it has no times
 * and no owners, so equal contents give equal bytes.
 *
 * <p>It begins with the name of the account that may read the copy. Each entry then has its kind in
 * a byte, and its path. A file continues with its size in eight bytes and its contents, and a
 * symbolic link with its target. Texts are in modified UTF-8.
 */
public final class Archive {
    private static final int DIRECTORY = 'd';
    private static final int FILE = 'f';
    private static final int PROGRAM = 'x';
    private static final int LINK = 'l';

    /** The digest names versions, and is no defense against an attacker: only root can upload. */
    private static final int DIGEST_BYTES = 8;

    private static final int BUFFER_BYTES = 64 << 10;

    private Archive() {}

    /** An archive that is produced each time that it is written. */
    public interface Content {
        /** Writes the archive, and leaves the stream open. */
        void writeTo(OutputStream out) throws IOException;
    }

    /** Returns the archive of a file or directory. */
    public static Content of(SourceTree source, String reader) {
        return out -> write(source, reader, out);
    }

    /** Returns the digest of the archive of a file or directory. */
    public static String digest(SourceTree source, String reader) throws IOException {
        return digest(of(source, reader));
    }

    /** Returns the digest of an archive. */
    public static String digest(Content archive) throws IOException {
        DigestOutputStream out = digesting();
        archive.writeTo(out);
        return text(out);
    }

    /** Returns the size of an archive, for which it is produced once. */
    public static long sizeBytes(Content archive) throws IOException {
        var counter =
                new OutputStream() {
                    long count;

                    @Override
                    public void write(int single) {
                        count++;
                    }

                    @Override
                    public void write(byte[] bytes, int from, int length) {
                        count += length;
                    }
                };
        archive.writeTo(counter);
        return counter.count;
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

    static void write(SourceTree source, String reader, OutputStream target) throws IOException {
        write(List.of(source), reader, target);
    }

    static void write(List<SourceTree> sources, String reader, OutputStream target)
            throws IOException {
        DataOutputStream out = new DataOutputStream(target);
        out.writeUTF(reader);
        for (SourceTree source : sources) {
            source.walk(new Writer(out));
        }
    }

    /** Writes an archive for root that has some trees, each in a directory of its own. */
    public static void write(Map<String, SourceTree> directories, OutputStream target)
            throws IOException {
        DataOutputStream out = new DataOutputStream(target);
        out.writeUTF(Account.ROOT.name());
        Writer writer = new Writer(out);
        for (Map.Entry<String, SourceTree> each : directories.entrySet()) {
            writer.directory(Path.of(each.getKey()));
            SourceTree tree = each.getValue();
            new SourceTree(tree.path(), each.getKey() + "/" + tree.name(), tree.filtered())
                    .walk(writer);
        }
    }

    private record Writer(DataOutputStream out) implements SourceTree.Visitor {
        private void begin(int kind, Path entry) throws IOException {
            out.writeByte(kind);
            out.writeUTF(entry.toString());
        }

        @Override
        public void directory(Path entry) throws IOException {
            begin(DIRECTORY, entry);
        }

        @Override
        public void file(Path entry, boolean executable, long sizeBytes, InputStream contents)
                throws IOException {
            begin(executable ? PROGRAM : FILE, entry);
            out.writeLong(sizeBytes);
            copy(contents, out, sizeBytes);
        }

        @Override
        public void link(Path entry, Path target) throws IOException {
            begin(LINK, entry);
            out.writeUTF(target.toString());
        }
    }

    /**
     * Extracts an archive into an empty, private directory, without flushing it to disk. The files
     * stay root's, except a certificate for {@code nobody}. Only the reader's group can then enter
     * the directory.
     */
    public static void extract(InputStream archive, Path directory) throws IOException {
        DataInputStream in = new DataInputStream(archive);
        String name = in.readUTF();
        SystemAccount reader =
                LocalSystem.firstExisting(
                        name.equals(Artifact.DATA_PLANE) ? List.of(name, "nobody") : List.of(name));
        Set<Path> directories = new HashSet<>(Set.of(directory));
        for (int kind = in.read(); kind >= 0; kind = in.read()) {
            Path path = directory.resolve(in.readUTF()).normalize();
            if (!directories.contains(path.getParent())) {
                throw new IOException("the archive has a path outside its directory");
            }
            switch (kind) {
                case LINK -> Files.createSymbolicLink(path, Path.of(in.readUTF()));
                case DIRECTORY -> directories.add(permit(Files.createDirectory(path), "rwxr-xr-x"));
                default -> {
                    extractFile(in, path, kind == FILE ? "rw-r--r--" : "rwxr-xr-x");
                    if (name.equals(Artifact.DATA_PLANE)) {
                        LocalSystem.excludeSharedGroup(path, reader);
                    }
                }
            }
        }
        if (reader.switched()) {
            Files.setAttribute(directory, "unix:gid", reader.gid());
            permit(directory, "rwxr-x---");
        }
    }

    private static void extractFile(DataInputStream in, Path path, String permissions)
            throws IOException {
        try (FileChannel file =
                FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            copy(in, Channels.newOutputStream(file), in.readLong());
            permit(path, permissions);
        }
    }

    private static Path permit(Path path, String permissions) throws IOException {
        return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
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
