package io.aplomb.cluster.store.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;

/** Tests the gate with a zero timeout, so that any request that would wait is refused. */
class GatedGrpcTest {
    private static final RaftPeerId SELF = RaftPeerId.valueOf("follower");
    private static final RaftRpcRequestProto TO_SELF =
            RaftRpcRequestProto.newBuilder().setReplyId(SELF.toByteString()).build();
    private static final InstallSnapshotRequestProto SNAPSHOT =
            InstallSnapshotRequestProto.newBuilder().setServerRequest(TO_SELF).build();
    private static final AppendEntriesRequestProto HEARTBEAT =
            AppendEntriesRequestProto.newBuilder().setServerRequest(TO_SELF).build();
    private static final AppendEntriesRequestProto ENTRIES =
            HEARTBEAT.toBuilder().addEntries(LogEntryProto.getDefaultInstance()).build();

    private final List<Object> arrived = new ArrayList<>();
    private final CompletableFuture<AppendEntriesReplyProto> onDisk = new CompletableFuture<>();
    private final RaftServer server =
            GatedGrpc.gated(follower(), new LogGate(Duration.ZERO), () -> false);
    private boolean ready = true;

    private RaftServer follower() {
        return (RaftServer)
                Proxy.newProxyInstance(
                        RaftServer.class.getClassLoader(),
                        new Class<?>[] {RaftServer.class},
                        (_, method, arguments) ->
                                method.getName().equals("getId") ? SELF : answer(arguments[0]));
    }

    private Object answer(Object request) throws IOException {
        if (!ready) {
            throw new IOException("not ready");
        }
        arrived.add(request);
        return request.equals(SNAPSHOT) ? InstallSnapshotReplyProto.getDefaultInstance() : onDisk;
    }

    @Test
    void entries_untilTheyAreOnDisk_holdBackAllButHeartbeats() throws IOException {
        server.appendEntriesAsync(ENTRIES);

        assertThatIOException().isThrownBy(() -> server.installSnapshot(SNAPSHOT));
        assertThatIOException().isThrownBy(() -> server.appendEntriesAsync(ENTRIES));
        server.appendEntriesAsync(HEARTBEAT);
        onDisk.complete(AppendEntriesReplyProto.getDefaultInstance());
        server.installSnapshot(SNAPSHOT);

        assertThat(arrived).containsExactly(ENTRIES, HEARTBEAT, SNAPSHOT);
    }

    @Test
    void write_thatFailsImmediatelyOrLater_releasesTheGate() throws IOException {
        ready = false;
        assertThatIOException()
                .isThrownBy(() -> server.installSnapshot(SNAPSHOT))
                .withMessage("not ready");
        assertThatIOException()
                .isThrownBy(() -> server.appendEntriesAsync(HEARTBEAT))
                .withMessage("not ready");
        ready = true;
        onDisk.completeExceptionally(new IOException("disk full"));

        assertThat(server.appendEntriesAsync(ENTRIES)).isCompletedExceptionally();
        server.installSnapshot(SNAPSHOT);

        assertThat(arrived).containsExactly(ENTRIES, SNAPSHOT);
    }
}
