package io.aplomb.cluster.store.ratis;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.jspecify.annotations.Nullable;

/**
 * The outgoing side of {@link GatedGrpc}, which keeps elections from waiting for the network.
 *
 * <p>A candidate that lacks a majority waits for all replies, and answers no other candidate or
 * leader until then. Requests to a suspected peer therefore fail immediately. To Raft, this is a
 * lost message.
 *
 * <p>Thread-safe.
 */
public final class VoteRequests {
    private static final Field CHANNEL =
            PrivateMembers.field(
                    "org.apache.ratis.grpc.server.GrpcServerProtocolClient", "channel");

    private final GrpcServicesImpl transport;
    private final Map<RaftPeerId, Long> suspectedUntilNs = new ConcurrentHashMap<>();
    private final Set<Pending> inFlight = ConcurrentHashMap.newKeySet();
    private volatile long withdrawnUntilNs = System.nanoTime();

    private record Pending(RaftPeerId peer, CompletableFuture<RequestVoteReplyProto> reply) {}

    private VoteRequests(GrpcServicesImpl transport) {
        this.transport = transport;
    }

    /** Returns the instance of a server that uses {@link GatedGrpc}. */
    public static VoteRequests of(RaftServer server) {
        RaftServerRpc rpc = server.getServerRpc();
        return ((Calls) Proxy.getInvocationHandler(rpc)).votes();
    }

    /** Wraps a transport so that its vote requests go through a new instance. */
    static GrpcServices wrap(GrpcServicesImpl transport) {
        return (GrpcServices)
                Proxy.newProxyInstance(
                        GrpcServices.class.getClassLoader(),
                        new Class<?>[] {GrpcServices.class},
                        new Calls(new VoteRequests(transport)));
    }

    GrpcServicesImpl transport() {
        return transport;
    }

    /**
     * Keeps this node out of the elections for a time. It refuses entries too, or a witness that
     * leads would find it up to date and hand the leadership back to it.
     */
    public void withdraw(Duration time) {
        withdrawnUntilNs = System.nanoTime() + time.toNanos();
    }

    boolean isWithdrawn() {
        return System.nanoTime() - withdrawnUntilNs < 0;
    }

    /** Fails the pending vote requests to a peer, and those that are made within the given time. */
    public void suspect(RaftPeerId peer, Duration time) {
        suspectedUntilNs.put(peer, System.nanoTime() + time.toNanos());
        for (Pending pending : inFlight) {
            if (pending.peer().equals(peer)) {
                pending.reply().completeExceptionally(new IOException(peer + " is suspected"));
            }
        }
    }

    /**
     * Starts connecting to a peer, unless there is a connection. Otherwise, gRPC would connect only
     * for the first request, and after failures would refuse requests for up to two minutes.
     *
     * @throws IOException if the peer is unknown or the server is closed
     */
    public void connect(RaftPeerId peer) throws IOException {
        ManagedChannel channel = channel(peer);
        channel.resetConnectBackoff();
        channel.getState(true);
    }

    /**
     * Returns whether the last attempt to connect to a peer failed. Starts an attempt if there was
     * none.
     *
     * @throws IOException if the peer is unknown or the server is closed
     */
    public boolean cannotConnect(RaftPeerId peer) throws IOException {
        return channel(peer).getState(true) == ConnectivityState.TRANSIENT_FAILURE;
    }

    /**
     * Returns whether a connection to a peer is established.
     *
     * @throws IOException if the peer is unknown or the server is closed
     */
    public boolean isConnected(RaftPeerId peer) throws IOException {
        return channel(peer).getState(false) == ConnectivityState.READY;
    }

    /** Replaces the connections to a peer, whose requests in progress fail. Blocks for seconds. */
    public void reconnect(RaftPeerId peer) {
        transport.getProxies().resetProxy(peer);
    }

    private ManagedChannel channel(RaftPeerId peer) throws IOException {
        Object client = transport.getProxies().getProxy(peer);
        return (ManagedChannel) PrivateMembers.read(CHANNEL, client);
    }

    private boolean isSuspected(RaftPeerId peer) {
        Long untilNs = suspectedUntilNs.get(peer);
        return untilNs != null && System.nanoTime() - untilNs < 0;
    }

    private RequestVoteReplyProto request(RequestVoteRequestProto request) throws IOException {
        RaftPeerId peer = RaftPeerId.valueOf(request.getServerRequest().getReplyId());
        CompletableFuture<RequestVoteReplyProto> reply = new CompletableFuture<>();
        Pending pending = new Pending(peer, reply);
        inFlight.add(pending);
        try {
            if (isWithdrawn()) {
                throw new IOException("this node has resigned as the leader");
            }
            if (isSuspected(peer)) {
                throw new IOException(peer + " is suspected");
            }
            Thread.ofVirtual().start(() -> send(request, reply));
            return reply.get();
        } catch (ExecutionException failed) {
            throw new IOException(failed.getCause());
        } catch (InterruptedException electionEnded) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the election has ended");
        } finally {
            inFlight.remove(pending);
        }
    }

    private void send(
            RequestVoteRequestProto request, CompletableFuture<RequestVoteReplyProto> reply) {
        try {
            reply.complete(transport.requestVote(request));
        } catch (IOException | RuntimeException failed) {
            reply.completeExceptionally(failed);
        }
    }

    private record Calls(VoteRequests votes) implements InvocationHandler {
        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
                throws Throwable {
            if (arguments != null && arguments[0] instanceof RequestVoteRequestProto request) {
                return votes.request(request);
            }
            try {
                return method.invoke(votes.transport, arguments);
            } catch (InvocationTargetException failed) {
                throw failed.getCause();
            }
        }
    }
}
