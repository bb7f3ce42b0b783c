package io.aplomb.balancer.transport;

import io.aplomb.balancer.netty.FlushQueue;
import io.aplomb.balancer.netty.Registrations;
import io.aplomb.balancer.netty.SpareBuffers;
import io.aplomb.linux.ProcessTable;
import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.IoRegistration;
import io.netty.util.concurrent.ThreadAwareExecutor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Factory for the I/O handlers of the event loops. It gives each a clock and a flush queue that
 * follow its rounds: poll, handle all events, run tasks.
 */
final class LoopIoHandlerFactory implements IoHandlerFactory {

    private final IoHandlerFactory handlers;
    private final Pipes pipes;
    private final SocketBudget sockets;
    private final Map<ThreadAwareExecutor, Round> byLoop = new ConcurrentHashMap<>();

    /** Per-loop state used in every round. */
    record Round(
            LoopClock clock,
            FlushQueue flushes,
            Deque<Runnable> endOfRoundTasks,
            Registrations registrations,
            Pipes.Pool pipes,
            RunQueue queue,
            SocketBudget sockets) {

        private void end() {
            flushes.sendAll();
            for (Runnable task = endOfRoundTasks.poll();
                    task != null;
                    task = endOfRoundTasks.poll()) {
                try {
                    task.run();
                } catch (RuntimeException | Error bug) { // must not terminate the loop
                    PipelineErrors.reportBug("a task has failed", bug);
                }
            }
        }
    }

    LoopIoHandlerFactory(IoHandlerFactory handlers, Pipes pipes, SocketBudget sockets) {
        this.sockets = sockets;
        this.pipes = pipes;
        this.handlers = handlers;
    }

    @Override
    public IoHandler newHandler(ThreadAwareExecutor loop) {
        Round round = byLoop.computeIfAbsent(loop, _ -> newRound());
        return new RoundHandler(handlers.newHandler(loop), round);
    }

    private Round newRound() {
        FlushQueue flushes = new FlushQueue();
        RunQueue queue = new RunQueue(flushes::sendAll, System::nanoTime);
        LoopClock clock = new LoopClock();
        return new Round(
                clock,
                flushes,
                new ArrayDeque<>(),
                new Registrations(new RegistrationOwner(queue, sockets, clock)),
                pipes.new Pool(),
                queue,
                sockets);
    }

    @Override
    public boolean isChangingThreadSupported() {
        return handlers.isChangingThreadSupported();
    }

    Round of(ThreadAwareExecutor loop) {
        Round round = byLoop.get(loop);
        if (round == null) {
            throw new IllegalArgumentException("not a loop of this group");
        }
        return round;
    }

    /** Connects a loop's registrations to its run queue and the socket count. */
    private record RegistrationOwner(RunQueue queue, SocketBudget sockets, LoopClock clock)
            implements Registrations.Owner {

        @Override
        public boolean defersEvents() {
            return queue.isActive();
        }

        @Override
        public void defer(int descriptor, Runnable handling) {
            queue.add(descriptor, handling);
        }

        @Override
        public void delivering() {
            clock.step();
        }

        @Override
        public void registered(int descriptor) {
            sockets.opened();
            queue.forget(descriptor); // the number may have belonged to another socket
        }

        @Override
        public void unregistered() {
            sockets.closed();
        }
    }

    /** Context for {@code busy-polling}, which polls the kernel without blocking. */
    private enum BusyPolling implements IoHandlerContext {
        INSTANCE;

        @Override
        public boolean canBlock() {
            return false;
        }

        @Override
        public long delayNanos(long nowNs) {
            return 0;
        }

        @Override
        public long deadlineNanos() {
            return 0;
        }
    }

    /** I/O handler that wraps each run of its delegate in a round. */
    private record RoundHandler(IoHandler events, Round round) implements IoHandler {

        @Override
        public int run(IoHandlerContext context) {
            // Data that tasks wrote since the last round must not wait for the next event.
            round.end();
            round.registrations.commit();
            round.clock.startRound();
            SpareBuffers.current().startRound();
            int handled = events.run(round.queue.pollsBusily() ? BusyPolling.INSTANCE : context);
            round.queue.run();
            round.end();
            return handled;
        }

        @Override
        public void initialize() {
            round.clock.runsOn(ProcessTable.currentThreadId());
            events.initialize();
        }

        @Override
        public void prepareToDestroy() {
            round.flushes.sendAll();
            events.prepareToDestroy();
        }

        @Override
        public void destroy() {
            events.destroy();
            round.pipes.close();
        }

        @Override
        public IoRegistration register(IoHandle handle) throws Exception {
            return round.registrations.register(events, handle);
        }

        @Override
        public void wakeup() {
            events.wakeup();
        }

        @Override
        public boolean isCompatible(Class<? extends IoHandle> type) {
            return events.isCompatible(type);
        }
    }
}
