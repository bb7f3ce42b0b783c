package io.aplomb.platform.release;

import io.aplomb.platform.model.Account;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A release in the form in which it travels to a machine. Immutable.
 *
 * <p>The stream begins with the name of the account that may read the copy. Each entry of the
 * manifest then has its kind in a byte, and its path. A file continues with its size in eight bytes
 * and its contents, and a symbolic link with its target. Texts are in modified UTF-8. In place of
 * entries that the receiver has in an earlier release, there is a {@link #KEPT} or a {@link #COPY}
 * record.
 *
 * @param trees the places of the files, each with its path in the manifest as its name
 * @param copies the digests of the releases that have the same files as a directory at the top, by
 *     its name
 */
public record Archive(Manifest manifest, List<SourceTree> trees, Map<String, String> copies) {
    /** The message for files that do not give the digest of their release. */
    public static final String CHANGED = "the files have changed while they were being copied";

    /**
     * The number of an entry in the earlier manifest and a count of entries, in four bytes each.
     */
    public static final int KEPT = 'k';

    /** A directory, and the digest of the release whose entries it gets. */
    public static final int COPY = 'c';

    /** The digest, with which a stream ends if it may have such records. */
    public static final int DIGEST = 'e';

    public static final int BUFFER_BYTES = 64 << 10;

    /** In place of an entry's number in the earlier manifest: the entry is sent. */
    private static final int SENT = -1;

    /** The same, for an entry that a {@link #COPY} record covers. */
    private static final int COPIED = -2;

    /** Bytes that are produced each time that they are written. */
    public interface Content {
        /** Returns their number, or an estimate. */
        long sizeBytes();

        /** Writes them, and leaves the stream open. */
        void writeTo(OutputStream out) throws IOException;
    }

    /** Creates an archive without copies. */
    public Archive(Manifest manifest, List<SourceTree> trees) {
        this(manifest, trees, Map.of());
    }

    /** Returns the archive of a file or directory. */
    public static Archive of(FileList files, String reader) {
        return new Archive(new Manifest(reader, files.entries()), List.of(files.tree()));
    }

    /** Returns an archive for root that has some trees, each in a directory of its own. */
    public static Archive of(Map<String, FileList> directories) {
        List<Manifest.Entry> entries = new ArrayList<>();
        List<SourceTree> trees = new ArrayList<>();
        directories.forEach((name, files) -> {
            entries.add(Manifest.Entry.directory(name));
            files.entries().forEach(entry -> entries.add(entry.at(name + "/" + entry.path())));
            trees.add(new SourceTree(files.tree().path(), name + "/" + files.tree().name(), false));
        });
        return new Archive(new Manifest(Account.ROOT.name(), entries), trees);
    }

    /** Returns the stream without records, which ends after its last entry. */
    public Content whole() {
        return content(new byte[0], List.of(), false);
    }

    /**
     * Returns the stream for a receiver that has other releases.
     *
     * @param index the {@link Manifest#index} of the earlier one, or those of several in a row
     * @param held the digests of the {@link #copies} that it has
     */
    public Content changesFrom(byte[] index, List<String> held) {
        return content(index, held, true);
    }

    private Content content(byte[] index, List<String> held, boolean endsWithDigest) {
        Map<String, String> used = new HashMap<>(copies);
        used.values().retainAll(held);
        Map<Long, Integer> numbers = new HashMap<>();
        for (ByteBuffer buffer = ByteBuffer.wrap(index); buffer.remaining() >= Long.BYTES; ) {
            int number = buffer.position() / Long.BYTES;
            numbers.putIfAbsent(buffer.getLong(), number);
        }
        int[] kept = new int[manifest.entries().size()];
        long changedBytes = 0;
        int last = -1;
        Manifest.@Nullable Entry copied = null;
        for (int i = 0; i < kept.length; i++) {
            Manifest.Entry entry = manifest.entries().get(i);
            if (copied != null && entry.isAtOrBelow(copied.path())) {
                kept[i] = COPIED;
                continue;
            }
            copied = used.containsKey(entry.path()) ? entry : null;
            int number = copied == null ? numbers.getOrDefault(entry.fingerprint(), SENT) : SENT;
            // The receiver reads its manifest only once.
            kept[i] = number > last ? number : SENT;
            last = Math.max(last, number);
            changedBytes += kept[i] == SENT ? entry.path().length() + entry.sizeBytes() : 0;
        }
        long sizeBytes = changedBytes;
        return new Content() {
            @Override
            public long sizeBytes() {
                return sizeBytes;
            }

            @Override
            public void writeTo(OutputStream target) throws IOException {
                DataOutputStream out =
                        new DataOutputStream(new BufferedOutputStream(target, BUFFER_BYTES));
                write(kept, used, out);
                if (endsWithDigest) {
                    out.writeByte(DIGEST);
                    out.writeUTF(manifest.digest());
                }
                out.flush();
            }
        };
    }

    private void write(int[] kept, Map<String, String> used, DataOutputStream out)
            throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        out.writeUTF(manifest.reader());
        try (SourceTree.Opener opener = new SourceTree.Opener()) {
            for (int i = 0; i < kept.length; ) {
                int first = i++;
                if (kept[first] == SENT) {
                    Manifest.Entry entry = manifest.entries().get(first);
                    write(entry, opener, out, buffer);
                    if (used.containsKey(entry.path())) {
                        out.writeByte(COPY);
                        out.writeUTF(entry.path());
                        out.writeUTF(used.get(entry.path()));
                    }
                }
                if (kept[first] < 0) {
                    continue;
                }
                while (i < kept.length && kept[i] == kept[i - 1] + 1) {
                    i++;
                }
                out.writeByte(KEPT);
                out.writeInt(kept[first]);
                out.writeInt(i - first);
            }
        }
    }

    private void write(
            Manifest.Entry entry, SourceTree.Opener opener, DataOutputStream out, byte[] buffer)
            throws IOException {
        out.writeByte(entry.kind().code);
        out.writeUTF(entry.path());
        if (entry.kind() == Manifest.Kind.LINK) {
            out.writeUTF(entry.value());
        } else if (entry.kind().hasContents()) {
            SourceTree tree =
                    trees.stream()
                            .filter(candidate -> entry.isAtOrBelow(candidate.name()))
                            .findFirst()
                            .orElseThrow();
            try (SeekableByteChannel contents =
                    opener.open(
                            Path.of(tree.path() + entry.path().substring(tree.name().length())))) {
                if (contents.size() != entry.sizeBytes()) {
                    throw new IOException(CHANGED);
                }
                out.writeLong(entry.sizeBytes());
                copy(Channels.newInputStream(contents), out, entry.sizeBytes(), buffer);
            }
        }
    }

    public static void copy(InputStream in, OutputStream out, long sizeBytes, byte[] buffer)
            throws IOException {
        for (long left = sizeBytes; left > 0; ) {
            int count = in.read(buffer, 0, (int) Math.min(left, buffer.length));
            if (count < 0) {
                throw new EOFException("a file is shorter than it was");
            }
            out.write(buffer, 0, count);
            left -= count;
        }
    }
}
