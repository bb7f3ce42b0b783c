package io.aplomb.cluster.store.ratis;

import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.file.FileTrees;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.ProtoUtils;

/**
 * Names and formats of the files that Ratis keeps for one Raft group.
 *
 * @param directory the group's directory, which is named after its id
 */
public record GroupFiles(Path directory) {
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.(\\d+)_(\\d+)");

    /** A snapshot with the index of the last entry that it covers. */
    public record SnapshotFile(long index, Path file) {}

    /** Returns the directory of the log segments; see {@link SegmentFile}. */
    public Path log() {
        return directory.resolve("current");
    }

    /** Returns the file that holds the node's term and vote. */
    public Path metadata() {
        return log().resolve("raft-meta");
    }

    /** Returns the file that holds the membership. */
    public Path configuration() {
        return log().resolve("raft-meta.conf");
    }

    /** Returns the directory of the snapshots. */
    public Path snapshots() {
        return directory.resolve("sm");
    }

    /** Returns the file for a snapshot that ends with the given entry. */
    public Path snapshot(long term, long index) {
        return snapshots().resolve("snapshot." + term + "_" + index);
    }

    /** Returns the snapshot with the highest index. */
    public Optional<SnapshotFile> latestSnapshot() throws IOException {
        Optional<SnapshotFile> latest = Optional.empty();
        try (var files = Files.newDirectoryStream(snapshots())) {
            for (Path file : files) {
                Matcher name = SNAPSHOT.matcher(file.getFileName().toString());
                if (name.matches()) {
                    long index = Long.parseLong(name.group(2));
                    if (latest.isEmpty() || latest.get().index() < index) {
                        latest = Optional.of(new SnapshotFile(index, file));
                    }
                }
            }
        }
        return latest;
    }

    /**
     * Reads the term from {@link #metadata}.
     *
     * @throws IllegalArgumentException if the file is malformed
     */
    public long term() throws IOException {
        Properties properties = new Properties();
        try (var in = Files.newBufferedReader(metadata())) {
            properties.load(in);
        }
        return Long.parseLong(properties.getProperty("term", ""));
    }

    /** Returns the content of {@link #metadata} for a node that has not voted in the term. */
    public static byte[] encodeMetadata(long term) {
        return ("term=" + term + "\nvotedFor=\n").getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the content of {@link #configuration} for a membership set by the given entry. */
    public static byte[] encodeConfiguration(
            long term, long index, List<RaftPeer> voters, List<RaftPeer> listeners) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(
                        RaftConfigurationProto.newBuilder()
                                .addAllPeers(ProtoUtils.toRaftPeerProtos(voters))
                                .addAllListeners(ProtoUtils.toRaftPeerProtos(listeners)))
                .build()
                .toByteArray();
    }

    /**
     * Writes a membership to {@link #configuration}, if that has an older one. Ratis goes on after
     * it has failed to write the file, and a snapshot lets it delete the entry from the log.
     */
    void updateConfiguration(LogEntryProto entry) throws IOException {
        if (LogEntryProto.parseFrom(Files.readAllBytes(configuration())).getIndex()
                < entry.getIndex()) {
            AtomicFile.write(configuration(), entry.toByteArray(), AtomicFile.Mode.DEFAULT);
        }
    }

    /** Syncs the files that Ratis has received from a leader, and has not yet installed. */
    void syncReceivedSnapshots() throws IOException {
        List<Path> received = new ArrayList<>();
        FileTrees.forEachFile(directory.resolve("tmp"), received::add);
        for (Path file : received) {
            try (FileChannel channel = FileChannel.open(file)) {
                channel.force(true);
            }
        }
    }

    /** Writes the MD5 file that Ratis expects beside a snapshot. */
    public static void writeChecksum(Path snapshot) {
        MD5FileUtil.computeAndSaveMd5ForFile(snapshot.toFile());
    }
}
