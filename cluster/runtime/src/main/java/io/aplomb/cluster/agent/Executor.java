package io.aplomb.cluster.agent;

import io.aplomb.base.Clock;
import io.aplomb.cluster.controller.AgentName;
import io.aplomb.cluster.controller.OperationRequest;
import io.aplomb.cluster.controller.OperationResult;
import java.io.Closeable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Local executor of the one-off and recurring resource operations that the cluster requests. It
 * reports their results to a listener.
 *
 * <p>{@link OperationSchedule} makes the decisions. One dispatcher thread applies them and notifies
 * the listener. Each running operation has its own thread, because agents block in system calls.
 *
 * <p>Thread-safe. Only {@link #debug} and {@link #stopAll} wait for an agent.
 */
public final class Executor implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(Executor.class);
    private static final long STOP_TIMEOUT_MS = 5_000;

    private final Clock clock;
    private final Agents agents;
    private final ExecutorListener listener;
    private final HeldResources heldResources;
    private final MainProcessWatch processes;
    private final AgentOutputHistory outputs = new AgentOutputHistory();
    private final Map<Long, Interruption> interruptions = new ConcurrentHashMap<>();

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    /** Guarded by the lock, as are the next two fields. */
    private final OperationSchedule schedule;

    private final Deque<ScheduleEffect> effects = new ArrayDeque<>();
    private boolean closing;

    private final ExecutorService operations =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("agent-", 0).factory());
    private final Thread dispatcher =
            Thread.ofPlatform().name("executor").daemon().unstarted(this::run);

    private Executor(
            Clock clock, Agents agents, ExecutorListener listener, OperationSchedule schedule) {
        this.clock = clock;
        this.agents = agents;
        this.listener = listener;
        this.schedule = schedule;
        this.heldResources = new HeldResources(listener);
        this.processes =
                new MainProcessWatch(
                        agents.paths(), agents.exitWatcher(), listener, this::monitorNow);
    }

    /**
     * Starts an executor. The processes that it runs inherit the namespaces of the calling thread.
     *
     * @param limit the maximum number of concurrent operations (node-action-limit)
     * @param firstCallId the call ID of the first request
     */
    public static Executor start(
            Clock clock, Agents agents, ExecutorListener listener, int limit, long firstCallId) {
        OperationSchedule schedule =
                new OperationSchedule(
                        bound -> ThreadLocalRandom.current().nextLong(bound), limit, firstCallId);
        Executor executor = new Executor(clock, agents, listener, schedule);
        executor.dispatcher.start();
        return executor;
    }

    /** Returns Pacemaker's default for node-action-limit: twice the number of processors. */
    public static int defaultLimit() {
        return 2 * Runtime.getRuntime().availableProcessors();
    }

    /** Submits a request. Its results are reported to the listener. */
    public void execute(OperationRequest request) {
        updateSchedule(() -> schedule.submit(request, now()));
    }

    /**
     * Cancels a recurring operation or a request that has not started. If one is found, the
     * listener receives {@link OperationResult.Status#CANCELLED} for it.
     *
     * @return whether one was found
     */
    public boolean cancel(String resource, String operation, long intervalMs) {
        lock.lock();
        try {
            List<ScheduleEffect> more = new ArrayList<>();
            boolean found = schedule.cancel(resource, operation, intervalMs, now(), more);
            add(more);
            return found;
        } finally {
            lock.unlock();
        }
    }

    /** Sets the maximum number of concurrent operations. Values below 1 count as 1. */
    public void limit(int maxConcurrent) {
        updateSchedule(() -> schedule.limit(Math.max(1, maxConcurrent), now()));
    }

    /** Runs the monitors of a resource immediately. */
    public void monitorNow(String resource) {
        updateSchedule(() -> schedule.monitorNow(resource, now()));
    }

    /** Returns the requests that are currently running. */
    public List<OperationRequest> running() {
        lock.lock();
        try {
            return schedule.running();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the recurring requests. */
    public List<OperationRequest> recurring() {
        lock.lock();
        try {
            return schedule.recurring();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the resources that this node holds, in start order. */
    public List<String> held() {
        return heldResources.all().stream().map(held -> held.call().resource()).toList();
    }

    /** Returns the output of the most recent agent runs for a resource, oldest first. */
    public List<PastRun> outputs(String resource) {
        return outputs.of(resource);
    }

    /**
     * Runs an operation outside the cluster's control, for debugging, and waits for it to finish.
     *
     * @param resource the resource name, which agents use to name their state files
     * @param trace whether to enable agent tracing
     */
    public AgentResult debug(
            AgentName agent,
            String resource,
            String operation,
            Map<String, String> parameters,
            boolean trace,
            long timeoutMs)
            throws InterruptedException {
        Map<String, String> all = new LinkedHashMap<>(parameters);
        if (trace) {
            all.put("trace_ra", "1");
            all.put(OcfEnvironment.TRACE_FILE, "/dev/stderr");
        }
        return performWithTimeout(
                agents.of(agent), new AgentCall(resource, agent, operation, timeoutMs, all));
    }

    /**
     * Cancels all recurring operations and stops every resource of this node, dependents first.
     * Used when the node leaves the cluster. Blocks until all stops have finished.
     *
     * @return the resources that could not be stopped
     */
    public List<String> stopAll() throws InterruptedException {
        for (OperationRequest request : recurring()) {
            boolean _ = cancel(request.resource(), request.operation(), request.intervalMs());
        }
        return new StopAll(heldResources.all(), operations, this::stop).run();
    }

    private boolean stop(HeldResources.HeldResource held) throws InterruptedException {
        AgentCall call = held.call().withOperation("stop");
        AgentResult result = performWithTimeout(held.agent(), call);
        heldResources.after(held.agent(), call, result, false);
        LOG.info("stop of {} finished: {} {}", call.resource(), result.rc(), result.exitReason());
        return result.rc() == Ocf.SUCCESS;
    }

    /** Runs an operation with its timeout on the calling thread, bypassing the schedule. */
    private static AgentResult performWithTimeout(Agent agent, AgentCall call)
            throws InterruptedException {
        Interruption interruption = new Interruption();
        try (TimeLimit limit = new TimeLimit(interruption, call.timeoutMs())) {
            AgentResult result = agent.perform(call, interruption);
            return limit.isExpired()
                    ? new AgentResult(
                            Ocf.GENERIC_ERROR,
                            OperationResult.Status.TIMEOUT,
                            OperationSchedule.timeoutReason(call.timeoutMs()),
                            result.output())
                    : result;
        }
    }

    private void updateSchedule(Supplier<List<ScheduleEffect>> input) {
        lock.lock();
        try {
            add(input.get());
        } finally {
            lock.unlock();
        }
    }

    private void add(List<ScheduleEffect> more) {
        effects.addAll(more);
        changed.signal();
    }

    private ClockReading now() {
        return new ClockReading(
                TimeUnit.NANOSECONDS.toMillis(clock.monotonicNs()),
                TimeUnit.MILLISECONDS.toSeconds(clock.wallMs()));
    }

    private void run() {
        try {
            while (true) {
                List<ScheduleEffect> due = awaitEffects();
                if (due.isEmpty()) {
                    return;
                }
                due.forEach(this::perform);
            }
        } catch (InterruptedException interrupted) {
            LOG.debug("the executor is stopping");
        }
    }

    /** Waits for effects to apply. Returns an empty list once this executor is closed. */
    private List<ScheduleEffect> awaitEffects() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!closing) {
                effects.addAll(schedule.advance(now()));
                if (!effects.isEmpty()) {
                    List<ScheduleEffect> due = List.copyOf(effects);
                    effects.clear();
                    return due;
                }
                awaitChange();
            }
            return List.of();
        } finally {
            lock.unlock();
        }
    }

    /** Waits for a change or the next deadline. May return early, so the caller must loop. */
    @SuppressWarnings("WaitNotInLoop")
    private void awaitChange() throws InterruptedException {
        long nextMs = schedule.nextDueMs();
        if (nextMs == Long.MAX_VALUE) {
            changed.await();
        } else {
            long nextNs = TimeUnit.MILLISECONDS.toNanos(nextMs) - clock.monotonicNs();
            long _ = changed.awaitNanos(nextNs);
        }
    }

    private void perform(ScheduleEffect effect) {
        switch (effect) {
            case ScheduleEffect.Start(long run, OperationRequest request) -> {
                Interruption interruption = new Interruption();
                interruptions.put(run, interruption);
                launch(run, request, interruption);
            }
            case ScheduleEffect.Abort(long run, boolean force) -> {
                Interruption interruption = interruptions.get(run);
                if (interruption != null) {
                    interruption.abort(force);
                }
            }
            case ScheduleEffect.Report(OperationResult result) -> {
                log(result);
                listener.result(result);
            }
        }
    }

    private void launch(long run, OperationRequest request, Interruption interruption) {
        try {
            operations.execute(() -> runOperation(run, request, interruption));
        } catch (RejectedExecutionException | OutOfMemoryError noThread) {
            interruptions.remove(run);
            AgentResult result =
                    AgentResult.failed(
                            "cannot start a thread for the operation: " + noThread.getMessage());
            updateSchedule(() -> schedule.finished(run, result, now()));
        }
    }

    private static void log(OperationResult result) {
        if (result.succeeded() || result.status() == OperationResult.Status.CANCELLED) {
            LOG.info(
                    "{}: {} after {} ms",
                    result.request().key(),
                    result.status(),
                    result.executedMs());
        } else {
            LOG.warn(
                    "{}: {}, exit code {} after {} ms: {}",
                    result.request().key(),
                    result.status(),
                    result.rc(),
                    result.executedMs(),
                    result.exitReason());
        }
    }

    private void runOperation(long run, OperationRequest request, Interruption interruption) {
        AgentCall call = AgentCall.of(request);
        long startNs = clock.monotonicNs();
        Agent agent = agents.of(request.agent());
        AgentResult result =
                trackResult(agent, call, invokeAgent(agent, call, interruption), request.isProbe());
        outputs.record(
                new PastRun(
                        request.resource(),
                        request.operation(),
                        request.intervalMs(),
                        result.rc(),
                        result.exitReason(),
                        TimeUnit.MILLISECONDS.toSeconds(clock.wallMs()),
                        TimeUnit.NANOSECONDS.toMillis(clock.monotonicNs() - startNs),
                        result.output().text(),
                        result.output().error()));
        interruptions.remove(run);
        updateSchedule(() -> schedule.finished(run, result, now()));
        processes.after(agent, call, result);
    }

    private AgentResult invokeAgent(Agent agent, AgentCall call, Interruption interruption) {
        try {
            interruption.attachThread();
            heldResources.before(agent, call);
            processes.before(call);
            return agent.perform(call, interruption);
        } catch (InterruptedException ended) {
            return AgentResult.failed("the operation was aborted");
        } catch (RuntimeException | Error defect) {
            return internalError(call, defect);
        } finally {
            interruption.detachThread();
        }
    }

    /**
     * Reports the consequences of a result to the watchdog and returns the result, or a failure if
     * reporting fails.
     */
    private AgentResult trackResult(
            Agent agent, AgentCall call, AgentResult result, boolean probe) {
        try {
            heldResources.after(agent, call, result, probe);
            return result;
        } catch (RuntimeException | Error defect) {
            return internalError(call, defect);
        }
    }

    private static AgentResult internalError(AgentCall call, Throwable defect) {
        LOG.error("internal error in {} of {}", call.operation(), call.resource(), defect);
        return AgentResult.failed("defect: " + defect);
    }

    /** Aborts the running operations and starts no new ones. Resources are left running. */
    @Override
    public void close() {
        lock.lock();
        try {
            closing = true;
            changed.signal();
        } finally {
            lock.unlock();
        }
        try {
            dispatcher.join(STOP_TIMEOUT_MS);
            operations.shutdown();
            interruptions.values().forEach(each -> each.abort(true));
            if (!operations.awaitTermination(STOP_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                LOG.warn("an agent does not end");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        processes.close();
    }
}
