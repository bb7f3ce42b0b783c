package io.aplomb.balancer.protocol.tcp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.aplomb.balancer.listener.InputBuffers;
import io.aplomb.balancer.listener.SessionContext;
import io.aplomb.balancer.transport.Deadline;
import io.aplomb.balancer.transport.Loop;
import io.aplomb.balancer.transport.PipelineErrors;
import io.aplomb.balancer.upstream.ServerHandler;
import io.aplomb.base.Check;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.net.ProtocolException;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The connection that runs the {@link BarrierRounds} for all sessions of one event loop that have
 * the same Valkey server and password. A round releases the {@link HeldReplies} that had arrived
 * when it began. If the connection fails, so do the sessions, because a new one could reach a
 * server that has restarted. Confined to its event loop.
 *
 * <pre>
 *  NEW -> IDLE <-> CONFIRMING -> HANDED_OVER -> CLOSED
 * </pre>
 */
final class Barrier extends ServerHandler {
    private static final long CONNECT_LIMIT_MS = 5_000;

    /** Sessions whose clients have given up would otherwise accumulate while writes block. */
    private static final long ROUND_LIMIT_MS = 60_000;

    /**
     * The time for which a connection is kept for the next session, or a session after a handover.
     */
    private static final long LINGER_MS = 5_000;

    private static final long BUSY_PAUSE_MS = 10;

    /** The replies of a round have some tens of bytes for each replica. */
    private static final int MAX_REPLY_BYTES = 64 << 10;

    private enum State {
        /** No reply has needed a connection yet. */
        NEW,
        /** No round is under way. */
        IDLE,
        /** A round is under way, or waits for the connection. */
        CONFIRMING,
        /** The successor has every write, so the server's last replies need no round. */
        HANDED_OVER,
        CLOSED
    }

    private record Key(SocketAddress server, String password) {}

    /** The barriers of one event loop that accept sessions. */
    private record Registry(Map<Key, Barrier> barriers) {}

    private final Loop loop;
    private final Registry registry;
    private final Key key;
    private final BarrierRounds rounds;
    private final Set<HeldReplies> members = new HashSet<>();
    private final Set<HeldReplies> waiting = new LinkedHashSet<>();
    private final Deadline deadline =
            new Deadline() {
                @Override
                protected void expired(long nowMs) {
                    close("");
                }
            };
    private List<HeldReplies> covered = List.of();
    private State state = State.NEW;
    private boolean scheduled;

    /** Whether the current round also covers the replies that the previous one has confirmed. */
    private boolean merged;

    private @Nullable ChannelHandlerContext context;
    private @Nullable ByteBuf input;

    private Barrier(Loop loop, Registry registry, Key key) {
        this.loop = loop;
        this.registry = registry;
        this.key = key;
        this.rounds = new BarrierRounds(key.password());
    }

    /** Returns the barrier of a session, which must {@link #leave} it. */
    static Barrier join(
            SessionContext session, SocketAddress server, String password, HeldReplies member) {
        Registry registry = session.local(Registry.class, _ -> new Registry(new HashMap<>()));
        Barrier barrier =
                registry.barriers()
                        .computeIfAbsent(
                                new Key(server, password),
                                key -> new Barrier(session.loop(), registry, key));
        barrier.members.add(member);
        if (barrier.state == State.IDLE) {
            session.loop().disarm(barrier.deadline);
        }
        return barrier;
    }

    void leave(HeldReplies member) {
        members.remove(member);
        waiting.remove(member);
        if (members.isEmpty() && state == State.IDLE) {
            loop.armIn(deadline, LINGER_MS);
        } else if (members.isEmpty()) {
            // The server may be gone, and the next session must not wait for this round.
            close("");
        }
    }

    /** Includes a session in the next round. */
    void await(HeldReplies member) {
        waiting.add(member);
        schedule();
    }

    /** A round begins after the loop has read its other connections, so that it covers them too. */
    private void schedule() {
        if (!scheduled && state != State.CONFIRMING && !waiting.isEmpty()) {
            scheduled = true;
            loop.execute(this::begin);
        }
    }

    private void begin() {
        scheduled = false;
        if (waiting.isEmpty()) {
            return;
        }
        covered = List.copyOf(waiting);
        waiting.clear();
        covered.forEach(HeldReplies::cover);
        switch (state) {
            case NEW -> {
                state = State.CONFIRMING;
                loop.armIn(deadline, CONNECT_LIMIT_MS);
                covered.getFirst().dial(this);
            }
            case IDLE -> {
                state = State.CONFIRMING;
                loop.armIn(deadline, ROUND_LIMIT_MS);
                attempt();
            }
            case HANDED_OVER -> release();
            case CONFIRMING, CLOSED ->
                    throw new IllegalStateException("a round begins in " + state);
        }
    }

    private void attempt() {
        if (state == State.CONFIRMING) {
            String commands = rounds.attempt();
            ByteBuf bytes = loop.allocator().ioBuffer(commands.length());
            bytes.writeCharSequence(commands, ISO_8859_1);
            ChannelHandlerContext ctx = Check.present(context, "connection");
            ChannelFuture _ = ctx.writeAndFlush(bytes, ctx.voidPromise());
        }
    }

    /**
     * Keeps confirmed replies for one more round if others are waiting. That round is short,
     * because no released client makes the servers flush meanwhile. The two groups of clients then
     * send their next writes together, and share the flushes. They would otherwise alternate.
     */
    private void releaseOrMerge() {
        merged = !merged && !waiting.isEmpty();
        if (merged) {
            covered.stream().filter(members::contains).forEach(waiting::add);
            covered = List.of();
            schedule();
        } else {
            release();
        }
    }

    private void release() {
        List<HeldReplies> confirmed = covered;
        covered = List.of();
        confirmed.forEach(HeldReplies::release);
        schedule();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
        if (state == State.CLOSED) {
            ChannelFuture _ = ctx.close();
        }
    }

    @Override
    public void established() {
        // The route may have moved since the session was connected.
        if (state == State.CONFIRMING
                && key.server()
                        .equals(Check.present(context, "connection").channel().remoteAddress())) {
            loop.armIn(deadline, ROUND_LIMIT_MS);
            attempt();
        } else {
            close("");
        }
    }

    @Override
    public void failed(Throwable cause) {
        close("");
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) throws ProtocolException {
        ByteBuf bytes = InputBuffers.append(input, (ByteBuf) message);
        input = null;
        try {
            while (state == State.CONFIRMING) {
                RespValue reply = RespValue.read(bytes);
                if (reply == null) {
                    break;
                }
                onReply(reply);
            }
            if (bytes.readableBytes() > MAX_REPLY_BYTES) {
                close("");
            } else if (state == State.CONFIRMING && bytes.isReadable()) {
                input = bytes.retain();
            }
        } finally {
            bytes.release();
        }
    }

    private void onReply(RespValue reply) throws ProtocolException {
        switch (rounds.onReply(reply)) {
            case PENDING -> {}
            case CONFIRMED -> {
                state = State.IDLE;
                loop.disarm(deadline);
                releaseOrMerge();
            }
            case UNCONFIRMED -> attempt();
            case BUSY -> {
                Future<?> _ =
                        loop.executor()
                                .schedule(this::attempt, BUSY_PAUSE_MS, TimeUnit.MILLISECONDS);
            }
            case HANDED_OVER -> {
                state = State.HANDED_OVER;
                registry.barriers().remove(key, this);
                loop.armIn(deadline, LINGER_MS);
                release();
            }
            // The client's own login has had the same error, as for a wrong password.
            case REFUSED -> close(reply.isError() && !rounds.isLoggedIn() ? reply.text(0) : "");
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            ChannelFuture _ = ctx.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (state != State.HANDED_OVER) {
            close("");
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        PipelineErrors.report(ctx, cause);
        ChannelFuture _ = ctx.close();
    }

    /** Ends the sessions, which get an error unless it is empty. */
    private void close(String error) {
        if (state == State.CLOSED) {
            return;
        }
        state = State.CLOSED;
        registry.barriers().remove(key, this);
        loop.forget(deadline);
        waiting.clear();
        if (input != null) {
            input.release();
            input = null;
        }
        if (context != null) {
            ChannelFuture _ = context.close();
        }
        List.copyOf(members).forEach(member -> member.fail(error));
    }
}
