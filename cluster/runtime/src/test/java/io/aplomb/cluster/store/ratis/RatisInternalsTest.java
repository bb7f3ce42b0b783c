package io.aplomb.cluster.store.ratis;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.testkit.Polling;
import io.aplomb.testkit.Ports;
import io.aplomb.testkit.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.util.ExitUtils;
import org.apache.ratis.util.NetUtils;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests each use of Ratis's internals against real Ratis servers. Their election timeout is one
 * hour, so only an early election can produce a leader.
 */
@Isolated("examines the threads of the process")
class RatisInternalsTest {
    private static final long TERM = 7;
    private static final long INDEX = 41;
    private static final TimeDuration HOUR = TimeDuration.valueOf(1, TimeUnit.HOURS);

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
    @SlowTest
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
    @SlowTest
    void entry_afterAnEarlyElection_passesTheGateAndIsFoundOnDisk() throws Exception {
        Node leader = start(peers.getFirst());
        Node follower = start(peers.getLast());
        assertThat(EarlyElection.start(leader.division())).isTrue();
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

    @Test
    @SlowTest
    void promotion_ofAListenerWhoseTimerExpires_doesNotDeadlock() throws Exception {
        RaftPeer self =
                RaftPeer.newBuilder(peer("c")).setStartupRole(RaftPeerRole.LISTENER).build();
        Node listener =
                start(
                        self,
                        configuration(INDEX, peers, List.of(self)),
                        TimeDuration.ONE_MILLISECOND);
        List<Thread> timers = ListenerTimer.threads(listener.division());
        assertThat(timers).hasSize(1);
        // Keep the server's monitor until the timer waits for it, or has ended.
        Set<Thread.State> settled = Set.of(Thread.State.BLOCKED, Thread.State.TERMINATED);
        listener.machine().underMonitor =
                () -> {
                    while (!settled.contains(timers.getFirst().getState())) {
                        Thread.onSpinWait();
                    }
                };
        RaftServer gated =
                GatedGrpc.gated(listener.server(), new LogGate(Duration.ZERO), () -> false);
        FutureTask<AppendEntriesReplyProto> reply =
                new FutureTask<>(() -> gated.appendEntries(promotion(self)));

        Thread.ofPlatform().daemon().start(reply);

        assertThat(reply.get(30, SECONDS).getServerReply().getSuccess()).isTrue();
        assertThat(listener.division().getInfo().isListener()).isFalse();
    }

    /** The only voter has logged the promotion of the listener, and has then stepped down. */
    @Test
    @SlowTest
    void promotion_thatTheListenerHasNotReceived_isCompletedAfterAnElection() throws Exception {
        RaftPeer self =
                RaftPeer.newBuilder(peers.getLast()).setStartupRole(RaftPeerRole.LISTENER).build();
        List<RaftPeer> old = List.of(peers.getFirst());
        Node listener = start(self, configuration(INDEX, old, List.of(self)), HOUR);
        LogEntryProto.Builder joint = configuration(INDEX + 1, peers, List.of()).toBuilder();
        joint.getConfigurationEntryBuilder().addAllOldPeers(ProtoUtils.toRaftPeerProtos(old));
        Node voter = start(peers.getFirst(), joint.build(), HOUR);
        assertThat(listener.division().getInfo().isListener()).isTrue();

        assertThat(EarlyElection.start(voter.division())).isTrue();

        voter.machine().leading.get(60, SECONDS);
        assertThat(listener.files().metadata()).content().contains("votedFor=a");
        Polling.await(
                "it is a voter",
                () -> listener.division().getInfo().isFollower(),
                () -> "it is still a listener");
    }

    @Test
    @SlowTest
    void cacheEviction_whenStopped_leavesNoThreadThatTheClosingLogWouldAwait() throws Exception {
        RaftServer.Division division = start(peers.getFirst()).division();
        String name = division.getMemberId() + "-cacheEviction";
        List<Thread> threads =
                Thread.getAllStackTraces().keySet().stream()
                        .filter(each -> each.getName().startsWith(name))
                        .toList();
        assertThat(threads).hasSize(1);

        CacheEviction.stop(division);

        assertThat(threads).noneMatch(Thread::isAlive);
    }

    @Test
    @SlowTest
    void entries_forAnotherMemberAtTheSameAddress_areRefused_althoughRatisAcceptsThem()
            throws Exception {
        RaftServer former = start(peers.getLast()).server();
        AppendEntriesRequestProto forSuccessor = promotion(peer("c"));
        RaftServer gated = GatedGrpc.gated(former, new LogGate(Duration.ZERO), () -> false);

        assertThatThrownBy(() -> gated.appendEntries(forSuccessor))
                .hasMessage("b has received a request for c");
        assertThat(former.appendEntries(forSuccessor).getServerReply().getSuccess()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @SlowTest
    void configuration_thatReplacesAnEntry_isAdoptedOnlyThroughTheGate(boolean gate)
            throws Exception {
        Node follower = start(peers.getLast());
        AppendEntriesRequestProto.Builder request = promotion(peer("c")).toBuilder();
        request.getServerRequestBuilder().setReplyId(follower.server().getId().toByteString());
        RaftServer server =
                gate
                        ? GatedGrpc.gated(
                                follower.server(), new LogGate(Duration.ZERO), () -> false)
                        : follower.server();
        server.appendEntries(request.build());
        request.setLeaderTerm(TERM + 1).getEntriesBuilder(0).setTerm(TERM + 1);

        assertThat(server.appendEntries(request.build()).getServerReply().getSuccess()).isTrue();

        assertThat(follower.division().getRaftConf().getCurrentPeers()).hasSize(gate ? 3 : 2);
    }

    private AppendEntriesRequestProto promotion(RaftPeer listener) throws IOException {
        List<RaftPeer> voters = new ArrayList<>(peers);
        voters.add(RaftPeer.newBuilder(listener).setStartupRole(RaftPeerRole.FOLLOWER).build());
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(
                        RaftRpcRequestProto.newBuilder()
                                .setRequestorId(peers.getFirst().getId().toByteString())
                                .setReplyId(listener.getId().toByteString())
                                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group)))
                .setLeaderTerm(TERM)
                .setPreviousLog(TermIndex.valueOf(TERM, INDEX).toProto())
                .addEntries(
                        LogEntryProto.parseFrom(
                                GroupFiles.encodeConfiguration(TERM, INDEX + 1, voters, List.of())))
                .build();
    }

    private static RaftPeer peer(String name) {
        return RaftPeer.newBuilder().setId(name).setAddress("127.0.0.1:" + Ports.free()).build();
    }

    private Node start(RaftPeer self) throws IOException {
        return start(self, configuration(INDEX, peers, List.of()), HOUR);
    }

    private static LogEntryProto configuration(
            long index, List<RaftPeer> voters, List<RaftPeer> listeners) throws IOException {
        return LogEntryProto.parseFrom(
                GroupFiles.encodeConfiguration(TERM, index, voters, listeners));
    }

    /** Starts a server whose snapshot ends with a configuration entry. */
    private Node start(RaftPeer self, LogEntryProto configuration, TimeDuration electionTimeout)
            throws IOException {
        RatisProcess.disableGlobalSideEffects();
        Path directory = root.resolve(self.getId().toString());
        GroupFiles files = new GroupFiles(directory.resolve(group.getUuid().toString()));
        Files.createDirectories(files.log());
        Files.createDirectories(files.snapshots());
        Files.write(files.metadata(), GroupFiles.encodeMetadata(TERM));
        Files.write(files.configuration(), configuration.toByteArray());
        GroupFiles.writeChecksum(
                Files.writeString(files.snapshot(TERM, configuration.getIndex()), "state"));
        Machine machine = new Machine();
        RaftServer server =
                RaftServer.newBuilder()
                        .setServerId(self.getId())
                        .setGroup(
                                RaftGroup.valueOf(
                                        group,
                                        Stream.concat(Stream.of(self), peers.stream())
                                                .distinct()
                                                .toList()))
                        .setStateMachine(machine)
                        .setProperties(properties(directory, self, electionTimeout))
                        .setOption(StartupOption.RECOVER)
                        .build();
        servers.add(server);
        server.start();
        return new Node(server, server.getDivision(group), machine, files);
    }

    private static RaftProperties properties(
            Path directory, RaftPeer self, TimeDuration electionTimeout) {
        RaftProperties to = new RaftProperties();
        RaftConfigKeys.Rpc.setType(to, new GatedGrpc());
        RaftServerConfigKeys.setStorageDir(to, List.of(directory.toFile()));
        RaftServerConfigKeys.Rpc.setTimeoutMin(to, electionTimeout);
        RaftServerConfigKeys.Rpc.setTimeoutMax(to, electionTimeout.multiply(2));
        // An early election is not repeated, so its requests must not time out on a busy computer.
        RaftServerConfigKeys.Rpc.setRequestTimeout(to, TimeDuration.ONE_MINUTE);
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(to, false);
        RaftServerConfigKeys.Log.setLogMetadataEnabled(to, false);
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

        private volatile Runnable underMonitor = () -> {};

        @Override
        public void notifyLeaderChanged(RaftGroupMemberId self, RaftPeerId leader) {
            underMonitor.run();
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
