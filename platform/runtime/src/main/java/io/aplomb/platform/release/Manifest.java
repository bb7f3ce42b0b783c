package io.aplomb.platform.release;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The list of a release's files, whose hash is the release's digest. It has no times and no owners,
 * so equal contents give equal manifests. Immutable.
 *
 * <p>The stored form is described in docs/internals/formats.md.
 *
 * @param reader the account that may read the copy
 * @param entries a directory comes before its contents, which are sorted
 */
public record Manifest(String reader, List<Entry> entries) {
    /** The digest names versions, and is no defense against an attacker: only root can upload. */
    private static final int DIGEST_BYTES = 8;

    /** An entry has a hash of 64 digits, and a path. */
    private static final long USUAL_ENTRY_BYTES = 120;

    /** Bounds the size of an {@link #index}. The files beyond are always sent. */
    public static final int MAX_INDEXED = 160_000;

    /** The kinds of entry, with their bytes in a manifest and in an archive. */
    public enum Kind {
        DIRECTORY('d'),
        FILE('f'),
        PROGRAM('x'),
        LINK('l');

        final int code;

        Kind(int code) {
            this.code = code;
        }

        public static Kind of(int code) throws IOException {
            for (Kind kind : values()) {
                if (kind.code == code) {
                    return kind;
                }
            }
            throw new IOException("the copy is damaged, or comes from a later version of Aplomb");
        }

        public boolean hasContents() {
            return this == FILE || this == PROGRAM;
        }
    }

    /**
     * A directory, a file or a symbolic link.
     *
     * @param path relative to the release's directory
     * @param sizeBytes 0 unless it is a file
     * @param value the SHA-256 of a file in hexadecimal, the target of a link, or an empty text
     */
    public record Entry(Kind kind, String path, long sizeBytes, String value) {
        private static final long FNV_PRIME = 0x100000001b3L;

        static Entry directory(String path) {
            return new Entry(Kind.DIRECTORY, path, 0, "");
        }

        /** Returns the next entry of a stored manifest, or null at its end. */
        public static @Nullable Entry read(DataInputStream in) throws IOException {
            int code = in.read();
            return code < 0
                    ? null
                    : new Entry(Kind.of(code), in.readUTF(), in.readLong(), in.readUTF());
        }

        public void write(DataOutputStream out) throws IOException {
            out.writeByte(kind.code);
            out.writeUTF(path);
            out.writeLong(sizeBytes);
            out.writeUTF(value);
        }

        public Entry at(String other) {
            return new Entry(kind, other, sizeBytes, value);
        }

        /** Returns whether it is the file or directory of a path, or lies in that directory. */
        boolean isAtOrBelow(String top) {
            return path.startsWith(top)
                    && (path.length() == top.length() || path.charAt(top.length()) == '/');
        }

        /**
         * Returns its FNV-1a hash. A collision gives a wrong digest, and all files are then sent.
         */
        long fingerprint() {
            long hash = kind.code;
            String text = path + '\0' + value;
            for (int i = 0; i < text.length(); i++) {
                hash = (hash ^ text.charAt(i)) * FNV_PRIME;
            }
            return hash;
        }
    }

    /** Copies the list. */
    public Manifest {
        entries = List.copyOf(entries);
    }

    /** Reads a stored manifest. */
    public static Manifest read(Path file) throws IOException {
        try (DataInputStream in = open(file)) {
            String reader = in.readUTF();
            List<Entry> entries = new ArrayList<>();
            for (Entry entry = Entry.read(in); entry != null; entry = Entry.read(in)) {
                entries.add(entry);
            }
            return new Manifest(reader, entries);
        }
    }

    public static DataInputStream open(Path file) throws IOException {
        return new DataInputStream(new BufferedInputStream(Files.newInputStream(file)));
    }

    /**
     * Returns the fingerprints of a stored manifest's entries, in order and in eight bytes each.
     * With them, an {@link Archive} can refer to the entries.
     */
    public static byte[] index(Path file) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        try (DataInputStream in = open(file)) {
            in.readUTF();
            for (int count = 0; count < MAX_INDEXED; count++) {
                Entry entry = Entry.read(in);
                if (entry == null) {
                    break;
                }
                out.writeLong(entry.fingerprint());
            }
        }
        return bytes.toByteArray();
    }

    /** Returns the digest, in 16 hexadecimal digits. */
    public String digest() throws IOException {
        MessageDigest hash = Hashes.create(entries.size() * USUAL_ENTRY_BYTES);
        try (DataOutputStream out =
                new DataOutputStream(
                        new BufferedOutputStream(
                                new DigestOutputStream(OutputStream.nullOutputStream(), hash)))) {
            out.writeUTF(reader);
            for (Entry entry : entries) {
                entry.write(out);
            }
        }
        return text(hash);
    }

    public static String text(MessageDigest hash) {
        return HexFormat.of().formatHex(hash.digest(), 0, DIGEST_BYTES);
    }
}
