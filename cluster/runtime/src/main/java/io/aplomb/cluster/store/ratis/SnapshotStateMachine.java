package io.aplomb.cluster.store.ratis;

import io.aplomb.host.file.AtomicFile;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ratis state machine whose snapshot is a single file. It implements the life cycle and the
 * snapshot storage that Ratis expects. Ratis calls the abstract methods from one thread at a time.
 */
public abstract class SnapshotStateMachine extends BaseStateMachine {
    private final Logger log = LoggerFactory.getLogger(getClass());
    private final SimpleStateMachineStorage snapshots = new SimpleStateMachineStorage();
    private volatile @Nullable GroupFiles files;

    /** The last applied entry that has set the membership. */
    private volatile LogEntryProto configuration = LogEntryProto.getDefaultInstance();

    protected SnapshotStateMachine() {}

    /** Replaces the state with that of a snapshot, and records its last entry as applied. */
    protected abstract void readSnapshot(Path file, TermIndex last) throws IOException;

    /** Writes the current state to a file, atomically and durably. */
    protected abstract void writeSnapshot(Path file) throws IOException;

    /** Called after a snapshot from the leader has been read. */
    protected abstract void snapshotInstalled(TermIndex last);

    @Override
    public final void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage)
            throws IOException {
        super.initialize(server, groupId, storage);
        files = new GroupFiles(storage.getStorageDir().getRoot().toPath());
        getLifeCycle()
                .startAndTransition(
                        () -> {
                            snapshots.init(storage);
                            load(snapshots.getLatestSnapshot());
                        },
                        IOException.class);
    }

    private boolean load(@Nullable SingleFileSnapshotInfo latest) throws IOException {
        if (latest == null) {
            return false;
        }
        readSnapshot(latest.getFile().getPath(), latest.getTermIndex());
        return true;
    }

    /** Remembers the membership for the next snapshot. An overriding method must call this one. */
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto members) {
        configuration =
                LogEntryProto.newBuilder()
                        .setTerm(term)
                        .setIndex(index)
                        .setConfigurationEntry(members)
                        .build();
    }

    /**
     * Syncs a snapshot that has been received. Ratis does not, although it will now delete the
     * previous snapshot and the log. {@link #reinitialize} follows.
     */
    @Override
    public final void pause() {
        try {
            Objects.requireNonNull(files).syncReceivedSnapshots();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public final void reinitialize() throws IOException {
        AtomicFile.syncDirectory(Objects.requireNonNull(files).directory());
        if (load(snapshots.loadLatestSnapshot())) {
            snapshotInstalled(getLastAppliedTermIndex());
        }
        if (getLifeCycleState() == LifeCycle.State.PAUSED) {
            getLifeCycle().transition(LifeCycle.State.STARTING);
            getLifeCycle().transition(LifeCycle.State.RUNNING);
        }
    }

    @Override
    public final StateMachineStorage getStateMachineStorage() {
        return snapshots;
    }

    @Override
    public final long takeSnapshot() throws IOException {
        TermIndex last = getLastAppliedTermIndex();
        File file = snapshots.getSnapshotFile(last.getTerm(), last.getIndex());
        try {
            Objects.requireNonNull(files).updateConfiguration(configuration);
            writeSnapshot(file.toPath());
            FileInfo info = new FileInfo(file.toPath(), MD5FileUtil.computeAndSaveMd5ForFile(file));
            snapshots.updateLatestSnapshot(new SingleFileSnapshotInfo(info, last));
        } catch (IOException | IllegalStateException unwritten) {
            // The log still has all entries. It grows until a snapshot succeeds.
            log.warn("{}: cannot write a snapshot: {}", file, unwritten.toString());
            throw new IOException(unwritten);
        }
        return last.getIndex();
    }

    @Override
    public void close() {
        getLifeCycle().checkStateAndClose();
    }
}
