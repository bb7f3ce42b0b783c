package io.aplomb.balancer.transport;

import io.aplomb.balancer.netty.FlushQueue;
import io.aplomb.balancer.netty.SpareBuffers;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ScheduledFuture;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One event loop with its index, clock and timers. A round is one iteration of the loop.
 *
 * <p>Methods must be called on the loop's own thread unless they state otherwise.
 */
public final class Loop {

    private static final long NS_PER_MS = 1_000_000;

    /**
     * A loop that does not run a task within this time is considered hung, and the caller stops
     * waiting.
     */
    private static final long TASK_TIMEOUT_MS = 1_000;

    private final int index;
    private final EventLoop executor;
    private final ByteBufAllocator allocator;
    private final LoopIoHandlerFactory.Round round;
    private final LoopClock clock;
    private final FlushQueue flushes;
    private final TimerWheel timers;

    /** The single wake-up scheduled on the executor. The next field is its time. */
    private @Nullable ScheduledFuture<?> pendingWake;

    private long wakeAtMs = Long.MAX_VALUE;

    Loop(
            int index,
            EventLoop executor,
            ByteBufAllocator allocator,
            LoopIoHandlerFactory.Round round) {
        this.index = index;
        this.executor = executor;
        this.allocator = allocator;
        this.round = round;
        this.clock = round.clock();
        this.flushes = round.flushes();
        this.timers = new TimerWheel(System.nanoTime() / NS_PER_MS);
    }

    /** Returns the loop's zero-based index in the engine. */
    public int index() {
        return index;
    }

    LoopIoHandlerFactory.Round round() {
        return round;
    }

    public FlushQueue flushes() {
        return flushes;
    }

    public RunQueue runQueue() {
        return round.queue();
    }

    public SocketBudget sockets() {
        return round.sockets();
    }

    public EventLoop executor() {
        return executor;
    }

    public ByteBufAllocator allocator() {
        return allocator;
    }

    /** Returns an empty buffer of at least this capacity, for data sent in this round. */
    public ByteBuf sendBuffer(int bytes) {
        return SpareBuffers.current().forWrite(allocator, bytes);
    }

    /**
     * Takes ownership of received bytes and returns them for sending. Small amounts are copied,
     * which is cheaper than allocating a new buffer for the next read.
     */
    public ByteBuf compact(ByteBuf read) {
        if (read.readableBytes() > SpareBuffers.SMALL_BYTES) {
            return read;
        }
        ByteBuf copy = sendBuffer(read.readableBytes()).writeBytes(read);
        read.release();
        return copy;
    }

    /**
     * Runs a task after all events of this round are handled and their output is sent. Data that
     * the task writes may be delayed until the next event.
     */
    public void afterRound(Runnable task) {
        round.endOfRoundTasks().add(task);
    }

    /**
     * Flushes the context after all events of this round are handled. A caller that closes the
     * channel earlier must flush first.
     */
    public void flushSoon(ChannelHandlerContext context) {
        flushes.add(context);
    }

    /** Returns the monotonic time in nanoseconds, which is constant during one round. */
    public long nowNs() {
        return clock.nowNs();
    }

    /** Returns the monotonic time in milliseconds, the clock used by {@link #arm}. */
    public long nowMs() {
        return clock.nowNs() / NS_PER_MS;
    }

    /** Runs a task on the loop, from any thread. */
    public void execute(Runnable task) {
        executor.execute(task);
    }

    /** Arms or moves a deadline. */
    public void arm(Deadline deadline, long dueMs) {
        timers.set(deadline, dueMs);
        if (deadline.scheduledMs < wakeAtMs) {
            wakeAt(deadline.scheduledMs);
        }
    }

    /** Arms a deadline relative to now. A duration of 0 means no limit and disarms it. */
    public void armIn(Deadline deadline, long durationMs) {
        if (durationMs > 0) {
            arm(deadline, nowMs() + durationMs);
        } else {
            timers.disarm(deadline);
        }
    }

    public void disarm(Deadline deadline) {
        timers.disarm(deadline);
    }

    /** Returns the milliseconds until a deadline expires, or -1 if it is not armed. */
    public long remainingMs(Deadline deadline) {
        return deadline.isArmed() ? Math.max(0, deadline.dueMs() - nowMs()) : -1;
    }

    /** Disarms a deadline and unlinks it from the wheel, when its owner is disposed of. */
    public void forget(Deadline deadline) {
        timers.remove(deadline);
    }

    /**
     * Runs a task on the loop and waits up to one second for it. Must not be called on an event
     * loop.
     */
    public void run(Runnable task) {
        Future<?> done = executor.submit(task);
        done.awaitUninterruptibly(TASK_TIMEOUT_MS);
    }

    /** Registers a connection whose options and handlers are set. Callable from any thread. */
    public void adopt(Channel connection) {
        ChannelFuture _ = executor.register(connection);
    }

    private void wakeAt(long atMs) {
        if (pendingWake != null) {
            pendingWake.cancel(false);
        }
        wakeAtMs = atMs;
        long delayMs = Math.max(1, atMs - nowMs());
        pendingWake = executor.schedule(this::wake, delayMs, TimeUnit.MILLISECONDS);
    }

    private void wake() {
        pendingWake = null;
        wakeAtMs = Long.MAX_VALUE;
        timers.advance(nowMs());
        long next = timers.nextWakeMs();
        if (next < wakeAtMs) {
            wakeAt(next);
        }
    }

    /** Callable from any thread, which may see slightly stale counts. */
    LoopProgress progress() {
        return new LoopProgress(clock.threadId(), clock.steps() + timers.expiries());
    }

    /** Returns the number of queued tasks. Callable from any thread. */
    public int readyTasks() {
        return ((SingleThreadEventExecutor) executor).pendingTasks();
    }

    /**
     * Returns the number of queued tasks and timers. Callable from any thread, which may see a
     * stale count.
     */
    public int tasks() {
        return readyTasks() + timers.size();
    }
}
