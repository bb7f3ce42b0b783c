package io.aplomb.cluster.store;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Ratis's gRPC transport, with entries and snapshots from a leader led through a {@link LogGate}.
 * Heartbeats and votes go past it.
 *
 * <p>When a partition heals, the entries that waited in TCP arrive together with the snapshot that
 * the leader has sent since. Ratis 3.3.0 installs it under the feet of the thread that writes them
 * (SegmentedRaftLogWorker.syncWithSnapshot), and the follower shuts down, or waits for ever for a
 * write that was dropped.
 *
 * <p>Public only because Ratis makes it by its name.
 */
public final class GatedGrpc implements RpcType {
    /** Frees gRPC's threads when the disk hangs; the leader sends again. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @Override
    public String name() {
        return GatedGrpc.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new GrpcFactory(parameters) {
            @Override
            public GrpcServices newRaftServerRpc(RaftServer server) {
                return super.newRaftServerRpc(gated(server, new LogGate(TIMEOUT)));
            }
        };
    }

    /** A dynamic proxy, for few of the interface's many methods are concerned. */
    static RaftServer gated(RaftServer server, LogGate gate) {
        return (RaftServer)
                Proxy.newProxyInstance(
                        RaftServer.class.getClassLoader(),
                        new Class<?>[] {RaftServer.class},
                        new Calls(server, gate));
    }

    private record Calls(RaftServer server, LogGate gate) implements InvocationHandler {
        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
                throws Throwable {
            Object request = arguments == null ? null : arguments[0];
            if (request instanceof InstallSnapshotRequestProto chunk) {
                return gate.pass(() -> completedFuture(server.installSnapshot(chunk))).join();
            }
            if (request instanceof AppendEntriesRequestProto append
                    && append.getEntriesCount() > 0) {
                var reply = gate.pass(() -> server.appendEntriesAsync(append));
                return method.getReturnType().isInstance(reply) ? reply : reply.join();
            }
            try {
                return method.invoke(server, arguments);
            } catch (InvocationTargetException failed) {
                throw failed.getCause();
            }
        }
    }
}
