package io.aplomb.cluster.store;

import io.aplomb.cluster.store.ratis.SnapshotStateMachine;
import io.aplomb.host.file.AtomicFile;
import io.aplomb.host.file.AtomicFile.Mode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapter from a {@link ReplicatedStateMachine} to the state machine interface of Ratis. One Ratis
 * thread applies entries and takes and restores snapshots. Notifications may arrive on any thread,
 * often with Ratis's lock held, and are only forwarded.
 */
final class RatisStateMachine extends SnapshotStateMachine {
    private static final Logger LOG = LoggerFactory.getLogger(RatisStateMachine.class);

    /** Internal callbacks, none of which may block. */
    interface Watcher {
        void leaderChanged();

        void withoutLeader();

        /** Called after this node has applied a committed entry. */
        void applied();

        /** Called when Ratis has shut down this node's division. */
        void stopped();
    }

    private final StoreIdentity identity;
    private final ReplicatedStateMachine machine;
    private final StoreEventDispatcher events;
    private final Watcher watcher;
    private final ClientSessions sessions = new ClientSessions();
    private final TreeMap<Long, CompletableFuture<Void>> waiting =
            new TreeMap<>(); // guarded by itself
    private volatile RaftServer.@Nullable Division division;

    RatisStateMachine(
            StoreIdentity identity,
            ReplicatedStateMachine machine,
            StoreEventDispatcher events,
            Watcher watcher) {
        this.identity = identity;
        this.machine = machine;
        this.events = events;
        this.watcher = watcher;
    }

    @Override
    protected void readSnapshot(Path file, TermIndex last) throws IOException {
        try {
            Snapshot snapshot = Snapshot.decode(Files.readAllBytes(file));
            sessions.decode(snapshot.sessions());
            machine.restore(snapshot.machine());
        } catch (ReplicatedStateMachine.IncompatibleDataException incompatible) {
            events.broken(String.valueOf(incompatible.getMessage()));
            throw new IOException(incompatible.getMessage(), incompatible);
        } catch (IOException broken) {
            throw new StoreDamagedException(file, String.valueOf(broken.getMessage()), identity);
        }
        setLastAppliedTermIndex(last);
        completeWaiters();
    }

    @Override
    protected void snapshotInstalled(TermIndex last) {
        events.restored(last.getTerm(), last.getIndex());
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = Objects.requireNonNull(transaction.getLogEntry());
        byte[] result =
                apply(
                        entry.getTerm(),
                        entry.getIndex(),
                        entry.getStateMachineLogEntry().getLogData());
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        completeWaiters();
        watcher.applied();
        return CompletableFuture.completedFuture(Message.valueOf(ByteString.copyFrom(result)));
    }

    private byte[] apply(long term, long index, ByteString data) {
        EntryApplier applier = new EntryApplier(sessions, machine);
        try {
            ApplyResult result =
                    applier.apply(term, index, CommandEnvelope.decode(data.asReadOnlyByteBuffer()));
            applier.newlyApplied()
                    .ifPresent(command -> events.applied(term, index, command, result.reply()));
            return result.encode();
        } catch (ReplicatedStateMachine.IncompatibleDataException incompatible) {
            events.broken(String.valueOf(incompatible.getMessage()));
            throw incompatible;
        } catch (RuntimeException failure) {
            LOG.error("the command at {} could not be applied", index, failure);
            events.broken(
                    "the command at index "
                            + index
                            + " could not be applied: "
                            + failure
                            + ". This is a bug, and it will affect every node.");
            throw failure;
        }
    }

    /** Returns the index of the last entry in the log, committed or not, in eight bytes. */
    @Override
    public CompletableFuture<Message> query(Message request) {
        long last = Objects.requireNonNull(division()).getRaftLog().getNextIndex() - 1;
        return CompletableFuture.completedFuture(
                Message.valueOf(
                        ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(0, last))));
    }

    /**
     * Returns a future that completes, on the applying thread, once all entries up to the index are
     * applied.
     */
    CompletableFuture<Void> applied(long index) {
        synchronized (waiting) {
            return getLastAppliedTermIndex().getIndex() >= index
                    ? CompletableFuture.completedFuture(null)
                    : waiting.computeIfAbsent(index, any -> new CompletableFuture<>()).copy();
        }
    }

    private void completeWaiters() {
        List<CompletableFuture<Void>> reached;
        synchronized (waiting) {
            var passed = waiting.headMap(getLastAppliedTermIndex().getIndex(), true);
            reached = List.copyOf(passed.values());
            passed.clear();
        }
        reached.forEach(one -> one.complete(null));
    }

    @Override
    protected void writeSnapshot(Path file) throws IOException {
        AtomicFile.write(
                file, new Snapshot(sessions.encode(), machine.snapshot()).encode(), Mode.DEFAULT);
    }

    private RaftServer.@Nullable Division division() {
        RaftServer.Division found = division;
        if (found == null && getServer().isDone()) {
            try {
                found = getServer().join().getDivision(getGroupId());
                division = found;
            } catch (IOException gone) {
                return null;
            }
        }
        return found;
    }

    private long term() {
        RaftServer.Division of = division();
        return of == null ? 0 : of.getInfo().getCurrentTerm();
    }

    @Override
    public void notifyLeaderReady() {
        events.leads(term());
        watcher.leaderChanged();
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        events.steppedDown(term());
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId self, RaftPeerId leader) {
        if (leader.equals(self.getPeerId())) {
            return; // reported when the leader is ready
        }
        events.follows(Optional.of(RatisConversions.memberId(leader)), term());
        watcher.leaderChanged();
    }

    @Override
    public void notifyConfigurationChanged(
            long term, long index, RaftConfigurationProto configuration) {
        super.notifyConfigurationChanged(term, index, configuration);
        RaftServer.Division of = division();
        if (of != null && configuration.getOldPeersCount() == 0) {
            events.membersChanged(RatisConversions.members(of.getRaftConf()));
        }
    }

    @Override
    public void notifyExtendedNoLeader(RoleInfoProto role) {
        watcher.withoutLeader();
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        events.broken(
                "the log could not be written: "
                        + cause
                        + ". Free some disk space or replace the disk.");
        watcher.stopped();
    }

    /** Ratis shuts down a node when the others report that it is not a member. */
    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean wholeServer) {
        if (!wholeServer) {
            events.removed();
        }
    }

    @Override
    public void close() {
        super.close();
        watcher.stopped();
    }
}
