package io.aplomb.cluster.store;

import io.aplomb.cluster.store.StoreDirectory.Marker;
import io.aplomb.cluster.store.StoreDirectory.Seed;
import io.aplomb.cluster.store.ratis.GroupFiles.SnapshotFile;
import io.aplomb.cluster.store.ratis.SegmentFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the next generation of a cluster from the data of one node. */
final class Rebuild {
    private static final Logger LOG = LoggerFactory.getLogger(Rebuild.class);

    private Rebuild() {}

    static StoreIdentity nextGeneration(
            StoreSettings settings, Marker old, ReplicatedStateMachine machine) throws IOException {
        StoreDirectory directory = new StoreDirectory(settings.directory());
        StoreIdentity identity = old.identity();
        ClientSessions sessions = new ClientSessions();
        long index = -1;
        Optional<SnapshotFile> latest = directory.files(identity).latestSnapshot();
        if (latest.isPresent()) {
            Snapshot snapshot = decode(latest.get().file(), identity);
            sessions.decode(snapshot.sessions());
            machine.restore(snapshot.machine());
            index = latest.get().index();
        }
        List<SegmentFile> segments = LogCheck.checkAndRepair(directory.log(identity), identity);
        EntryApplier applier = new EntryApplier(sessions, machine);
        for (SegmentFile segment : segments) {
            for (LogEntryProto entry : segment.entries()) {
                if (entry.getIndex() > index) {
                    if (entry.getIndex() != index + 1) {
                        throw new StoreDamagedException(
                                segment.file(), "entries are missing before it", identity);
                    }
                    index = entry.getIndex();
                    apply(applier, entry);
                }
            }
        }
        long term = Math.max(1, directory.term(identity));
        StoreIdentity next =
                new StoreIdentity(
                        identity.clusterId(), next(identity.generation()), identity.self());
        byte[] seed = new Snapshot(sessions.encode(), machine.snapshot()).encode();
        directory.create(
                new Marker(next, new Members(List.of(settings.self()), List.of())),
                Optional.of(new Seed(term, Math.max(0, index), seed)));
        LOG.warn(
                "{}: generation {} starts with this node alone, at index {}",
                identity.self(),
                next.generation(),
                index);
        return next;
    }

    /**
     * Returns the next generation number, which is the time in seconds since the epoch. If two
     * nodes each start a generation, the later one has the higher number and wins.
     */
    private static long next(long generation) {
        return Math.max(generation + 1, System.currentTimeMillis() / 1000);
    }

    private static void apply(EntryApplier applier, LogEntryProto entry) {
        if (entry.hasStateMachineLogEntry()) {
            applier.apply(
                    entry.getTerm(),
                    entry.getIndex(),
                    CommandEnvelope.decode(
                            entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer()));
        }
    }

    private static Snapshot decode(Path file, StoreIdentity identity) throws IOException {
        try {
            return Snapshot.decode(Files.readAllBytes(file));
        } catch (IOException broken) {
            throw new StoreDamagedException(file, String.valueOf(broken.getMessage()), identity);
        }
    }
}
