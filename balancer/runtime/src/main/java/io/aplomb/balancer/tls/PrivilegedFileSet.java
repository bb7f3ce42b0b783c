package io.aplomb.balancer.tls;

import io.aplomb.base.Bytes;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Immutable set of the files that root collected for a configuration, for a process that lacks
 * permission to read them.
 */
public final class PrivilegedFileSet {

    /** The result for one path. */
    sealed interface Entry {}

    record File(FileStamp stamp, Bytes content) implements Entry {}

    /**
     * A directory listing.
     *
     * @param names the names of its regular files
     */
    record Directory(FileStamp stamp, List<Path> names) implements Entry {}

    record Missing() implements Entry {}

    /** A path that root declined or failed to read. */
    record Withheld(String reason) implements Entry {}

    private final Map<Path, Entry> entries;

    /**
     * Creates the set.
     *
     * @param entries the entries by absolute path
     */
    PrivilegedFileSet(Map<Path, Entry> entries) {
        this.entries = Map.copyOf(entries);
    }

    Map<Path, Entry> entries() {
        return entries;
    }

    /** Serializes the set in the format of {@link #read}. */
    public void write(DataOutput out) throws IOException {
        out.writeInt(entries.size());
        for (Map.Entry<Path, Entry> each : entries.entrySet()) {
            out.writeUTF(each.getKey().toString());
            write(each.getValue(), out);
        }
    }

    private static void write(Entry entry, DataOutput out) throws IOException {
        switch (entry) {
            case File(FileStamp stamp, Bytes content) -> {
                byte[] bytes = content.toArray();
                out.writeByte('f');
                write(stamp, out);
                out.writeInt(bytes.length);
                out.write(bytes);
            }
            case Directory(FileStamp stamp, List<Path> names) -> {
                out.writeByte('d');
                write(stamp, out);
                out.writeInt(names.size());
                for (Path name : names) {
                    out.writeUTF(name.toString());
                }
            }
            case Missing _ -> out.writeByte('m');
            case Withheld(String reason) -> {
                out.writeByte('w');
                out.writeUTF(reason);
            }
        }
    }

    private static void write(FileStamp stamp, DataOutput out) throws IOException {
        out.writeUTF(stamp.key());
        out.writeLong(stamp.modified().to(TimeUnit.NANOSECONDS));
        out.writeLong(stamp.sizeBytes());
    }

    /** Deserializes a set. The input comes from root, so its sizes are trusted. */
    public static PrivilegedFileSet read(DataInput in) throws IOException {
        Map<Path, Entry> entries = new HashMap<>();
        for (int left = in.readInt(); left > 0; left--) {
            entries.put(Path.of(in.readUTF()), entry(in));
        }
        return new PrivilegedFileSet(entries);
    }

    private static Entry entry(DataInput in) throws IOException {
        return switch (in.readByte()) {
            case 'f' -> new File(stamp(in), content(in));
            case 'd' -> new Directory(stamp(in), names(in));
            case 'm' -> new Missing();
            case 'w' -> new Withheld(in.readUTF());
            default -> throw new IOException("unknown entry type");
        };
    }

    private static FileStamp stamp(DataInput in) throws IOException {
        return new FileStamp(
                in.readUTF(), FileTime.from(in.readLong(), TimeUnit.NANOSECONDS), in.readLong());
    }

    private static Bytes content(DataInput in) throws IOException {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return Bytes.of(bytes);
    }

    private static List<Path> names(DataInput in) throws IOException {
        List<Path> names = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            names.add(Path.of(in.readUTF()));
        }
        return names;
    }
}
