package io.aplomb.cluster.store.ratis;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.NetUtils;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests each use of Ratis's internals against real Ratis servers. Their election timeout is one
 * hour, so only a forced election can produce a leader.
 */
@Timeout(120)
class RatisInternalsTest {
    private static final long TERM = 7;
    private static final long INDEX = 41;

    private final RaftGroupId group = RaftGroupId.randomId();
    private final List<RaftPeer> peers = List.of(peer("a"), peer("b"));
    private final List<RaftServer> servers = new ArrayList<>();

    @TempDir private Path root;

    private record Node(
            RaftServer server, RaftServer.Division division, Machine machine, GroupFiles files) {}

    @AfterEach
    void stop() throws IOException {
        for (RaftServer server : servers) {
            server.close();
        }
    }

    @Test
    void version_isTheReviewedOne() {
        assertThat(RaftServer.class.getPackage().getImplementationVersion())
                .as("check the list in package-info.java, then change the version here and there")
                .isEqualTo("3.3.0");
    }

    @Test
    void fatalError_inRatis_doesNotExitTheProcess() {
        Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
        RatisProcess.disableGlobalSideEffects();
        assertThat(Thread.getDefaultUncaughtExceptionHandler()).isSameAs(handler);
        assertThatThrownBy(() -> ExitUtils.terminate(1, "test", null))
                .isInstanceOf(ExitUtils.ExitException.class);
        ExitUtils.clear();
    }

    @Test
    void groupFiles_writtenByAplomb_areReadByRatis() throws IOException {
        Node node = start(peers.getFirst());
        assertThat(node.division().getInfo().getCurrentTerm()).isEqualTo(TERM);
        assertThat(node.division().getRaftConf().getLogEntryIndex()).isEqualTo(INDEX);
        assertThat(node.division().getRaftConf().getCurrentPeers())
                .containsExactlyInAnyOrderElementsOf(peers);
        assertThat(node.machine().getLastAppliedTermIndex())
                .isEqualTo(TermIndex.valueOf(TERM, INDEX));
        assertThat(node.machine().getLatestSnapshot().getFiles().getFirst().getFileDigest())
                .isNotNull();
    }

    @Test
    void entry_afterAForcedElection_passesTheGateAndIsFoundOnDisk() throws Exception {
        Node leader = start(peers.getFirst());
        Node follower = start(peers.getLast());
        assertThat(ForcedElection.start(leader.server(), leader.division())).isTrue();
        leader.machine().leading.get(60, SECONDS);

        RaftClientRequest request =
                RaftClientRequest.newBuilder()
                        .setClientId(ClientId.randomId())
                        .setServerId(leader.server().getId())
                        .setGroupId(group)
                        .setType(RaftClientRequest.writeRequestType())
                        .setMessage(Message.valueOf("command"))
                        .build();
        long index =
                leader.server().submitClientRequestAsync(request).get(60, SECONDS).getLogIndex();
        assertThat(follower.machine().gated).isCompletedWithValue(true);

        GroupFiles files = leader.files();
        assertThat(files.term()).isEqualTo(TERM + 1);
        assertThat(leader.machine().takeSnapshot()).isEqualTo(index);
        assertThat(files.latestSnapshot())
                .contains(new GroupFiles.SnapshotFile(index, files.snapshot(TERM + 1, index)));
        stop();
        SegmentFile segment = SegmentFile.readAll(files.log()).getLast();
        assertThat(segment.damage()).isEmpty();
        assertThat(segment.firstIndex()).isEqualTo(INDEX + 1);
        assertThat(segment.entries())
                .extracting(entry -> entry.getStateMachineLogEntry().getLogData().toStringUtf8())
                .contains("command");
    }

    private static RaftPeer peer(String name) {
        return RaftPeer.newBuilder().setId(name).setAddress("127.0.0.1:" + Ports.free()).build();
    }

    private Node start(RaftPeer self) throws IOException {
        RatisProcess.disableGlobalSideEffects();
        Path directory = root.resolve(self.getId().toString());
        GroupFiles files = new GroupFiles(directory.resolve(group.getUuid().toString()));
        Files.createDirectories(files.log());
        Files.createDirectories(files.snapshots());
        Files.write(files.metadata(), GroupFiles.encodeMetadata(TERM));
        Files.write(
                files.configuration(),
                GroupFiles.encodeConfiguration(TERM, INDEX, peers, List.of()));
        GroupFiles.writeChecksum(Files.writeString(files.snapshot(TERM, INDEX), "state"));
        Machine machine = new Machine();
        RaftServer server =
                RaftServer.newBuilder()
                        .setServerId(self.getId())
                        .setGroup(RaftGroup.valueOf(group, peers))
                        .setStateMachine(machine)
                        .setProperties(properties(directory, self))
                        .setOption(StartupOption.RECOVER)
                        .build();
        servers.add(server);
        server.start();
        return new Node(server, server.getDivision(group), machine, files);
    }

    private static RaftProperties properties(Path directory, RaftPeer self) {
        RaftProperties to = new RaftProperties();
        RaftConfigKeys.Rpc.setType(to, new GatedGrpc());
        RaftServerConfigKeys.setStorageDir(to, List.of(directory.toFile()));
        RaftServerConfigKeys.Rpc.setTimeoutMin(to, TimeDuration.valueOf(1, TimeUnit.HOURS));
        RaftServerConfigKeys.Rpc.setTimeoutMax(to, TimeDuration.valueOf(2, TimeUnit.HOURS));
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(to, false);
        GrpcConfigKeys.setUseEpoll(to, false);
        GrpcConfigKeys.Server.setHost(to, "127.0.0.1");
        GrpcConfigKeys.Server.setPort(to, NetUtils.createSocketAddr(self.getAddress()).getPort());
        GrpcConfigKeys.Server.setBossGroupSize(to, 0);
        GrpcConfigKeys.Server.setWorkerGroupSize(to, 0);
        GrpcConfigKeys.Client.setWorkerGroupSize(to, 0);
        return to;
    }

    private static final class Machine extends SnapshotStateMachine {
        private final CompletableFuture<Boolean> leading = new CompletableFuture<>();

        /** Whether the first command from the leader arrived through the gate. */
        private final CompletableFuture<Boolean> gated = new CompletableFuture<>();

        @Override
        public TransactionContext startTransaction(LogEntryProto entry, RaftPeerRole role) {
            String gate = LogGate.class.getName();
            gated.complete(
                    StackWalker.getInstance()
                            .walk(frames -> frames.anyMatch(f -> f.getClassName().equals(gate))));
            return super.startTransaction(entry, role);
        }

        @Override
        public void notifyLeaderReady() {
            leading.complete(true);
        }

        @Override
        protected void readSnapshot(Path file, TermIndex last) {
            setLastAppliedTermIndex(last);
        }

        @Override
        protected void writeSnapshot(Path file) throws IOException {
            Files.writeString(file, "state");
        }

        @Override
        protected void snapshotInstalled(TermIndex last) {}
    }
}
