package io.aplomb.cluster.agent;

import io.aplomb.cluster.controller.OperationOrder;
import io.aplomb.cluster.controller.OperationResult;
import io.aplomb.cluster.controller.OperationResult.Status;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides when each operation runs. It is a pure state machine that takes inputs and the current
 * time and returns effects. Not thread-safe.
 *
 * <pre>
 *  request --> start delay --> queue of its resource --> running --> reported
 *                                       ^                    |
 *                                       +- interval, jitter -+  (recurring)
 * </pre>
 *
 * <p><b>Ordering.</b> The operations of one resource run one at a time, in submission order.
 * Operations of different resources run concurrently, up to a limit. When the limit is reached, new
 * requests take priority over repetitions, so that slow monitors cannot delay a stop.
 *
 * <p><b>Recurring operations.</b> A recurring operation runs immediately and then one interval after
 * the end of each run. A jitter of up to 1/{@value #JITTER_PARTS} of the interval spreads out
 * operations that were submitted together. The first result is reported, and after that only changed
 * results. A request with the same operation and interval replaces the previous one, runs immediately
 * and reports its first result. As in Pacemaker, an operation that changes the resource cancels its
 * recurring operations. That applies to every one-off operation except monitor, status, notify,
 * meta-data and validate-all.
 *
 * <p><b>Immediate monitors.</b> When a process of a resource exits, its monitors run immediately
 * instead of at the next interval, at most once per second.
 *
 * <p><b>Timeouts.</b> A run that exceeds its timeout is asked to terminate and is killed {@value
 * #GRACE_MS} ms later. A cancelled run is killed immediately.
 */
final class OperationSchedule {

    /** Time between asking a run to terminate and killing it. */
    static final long GRACE_MS = 1_000;

    /** Timeout for requests that specify none. This is Pacemaker's default. */
    static final long DEFAULT_TIMEOUT_MS = 20_000;

    /** The jitter added to an interval is less than the interval divided by this number. */
    static final int JITTER_PARTS = 10;

    /** Minimum time between immediate monitors, so that a crash-looping process cannot make them run continuously. */
    static final long STIMULUS_GAP_MS = 1_000;

    private static final Set<String> CHANGE_NOTHING =
            Set.of("monitor", "notify", "meta-data", "validate-all", "status");

    private final LongUnaryOperator random;
    private final Map<String, Lane> lanes = new LinkedHashMap<>();
    private final Map<Long, Running> runs = new HashMap<>();
    private int limit;
    private long lastCallId;
    private long lastRun;
    private long lastTicket;

    /** Creates an empty schedule. @param random returns a number from 0 (inclusive) to its argument (exclusive), which is at least 1 @param limit the maximum number of concurrent runs, at least 1 @param firstCallId the call ID of the first request */
    OperationSchedule(LongUnaryOperator random, int limit, long firstCallId) {
        this.random = random;
        this.limit = limit;
        this.lastCallId = firstCallId - 1;
    }

    /** Scheduling state of one request. */
    private static final class Job {
        private final OperationOrder order;
        private final long callId;

        /** Time of the next run. Valid only while the job waits outside the queue. */
        private long dueMs;

        private long queuedMs;
        private long ticket;
        private Place place = Place.WAITS;

        /** Whether to run again as soon as the current run finishes. */
        private boolean again;

        private @Nullable Outcome reported;

        Job(OperationOrder order, long callId, long dueMs) {
            this.order = order;
            this.callId = callId;
            this.dueMs = dueMs;
        }

        boolean recurring() {
            return order.intervalMs() > 0;
        }

        boolean is(String operation, long intervalMs) {
            return order.intervalMs() == intervalMs && order.operation().equals(operation);
        }
    }

    private enum Place {
        /** Waiting until it is due. */
        WAITS,
        /** Waiting for earlier operations of its resource, or for a free slot. */
        QUEUED,
        RUNS,
        /** Still running, but cancelled or replaced. */
        ENDING
    }

    /** The parts of a result that determine whether it has changed. */
    private record Outcome(int rc, Status status, String exitReason) {}

    /** The jobs of one resource. */
    private static final class Lane {
        private final Deque<Job> queue = new ArrayDeque<>();
        private final List<Job> waiting = new ArrayList<>();
        private @Nullable Running running;
        private long stimulatedMs = Long.MIN_VALUE / 2;

        boolean isEmpty() {
            return queue.isEmpty() && waiting.isEmpty() && running == null;
        }

        Stream<Job> all() {
            Running now = running;
            return Stream.of(
                            queue.stream(),
                            waiting.stream(),
                            now == null ? Stream.<Job>empty() : Stream.of(now.job))
                    .flatMap(jobs -> jobs);
        }
    }

    private static final class Running {
        private final long run;
        private final Lane lane;
        private final Job job;
        private final Moment begun;

        /** Time at which the next timeout step (terminate, then kill) is due. */
        private long limitMs;

        private boolean timedOut;
        private boolean killed;

        Running(long run, Lane lane, Job job, Moment begun) {
            this.run = run;
            this.lane = lane;
            this.job = job;
            this.begun = begun;
            this.limitMs = begun.ms() + timeoutMs(job.order);
        }
    }

    private static long timeoutMs(OperationOrder order) {
        return order.timeoutMs() > 0 ? order.timeoutMs() : DEFAULT_TIMEOUT_MS;
    }

    /** Submits a request. */
    List<ScheduleEffect> submit(OperationOrder order, Moment now) {
        List<ScheduleEffect> effects = new ArrayList<>();
        Lane lane = lanes.computeIfAbsent(order.resource(), _ -> new Lane());
        if (order.intervalMs() > 0) {
            replace(lane, order);
        } else if (!CHANGE_NOTHING.contains(order.operation())) {
            for (Job former : lane.all().filter(Job::recurring).toList()) {
                end(lane, former, effects, now);
            }
        }
        Job job = new Job(order, ++lastCallId, now.ms() + order.startDelayMs());
        job.queuedMs = now.ms();
        if (order.startDelayMs() > 0) {
            lane.waiting.add(job);
        } else {
            queue(lane, job, now.ms());
        }
        beginWhatMay(effects, now);
        return effects;
    }

    /** Drops the job that a new request replaces. Its result is not reported, because the submitter waits for that of the new request. */
    private static void replace(Lane lane, OperationOrder order) {
        lane.all()
                .filter(former -> former.is(order.operation(), order.intervalMs()))
                .toList()
                .forEach(
                        former -> {
                            lane.queue.remove(former);
                            lane.waiting.remove(former);
                            if (former.place == Place.RUNS) {
                                former.place = Place.ENDING;
                                former.reported = null;
                                former.again = false;
                            }
                        });
    }

    /** Cancels a recurring operation or a request that has not started. {@link Status#CANCELLED} is reported once it is no longer running. @return whether one was found */
    boolean cancel(
            String resource,
            String operation,
            long intervalMs,
            Moment now,
            List<ScheduleEffect> effects) {
        Lane lane = lanes.get(resource);
        if (lane == null) {
            return false;
        }
        List<Job> found =
                lane.all()
                        .filter(job -> job.is(operation, intervalMs))
                        .filter(job -> job.recurring() || job.place != Place.RUNS)
                        .filter(job -> job.place != Place.ENDING)
                        .toList();
        found.forEach(job -> end(lane, job, effects, now));
        dropIfEmpty(resource, lane);
        return !found.isEmpty();
    }

    private void end(Lane lane, Job job, List<ScheduleEffect> effects, Moment now) {
        Running running = lane.running;
        if (running != null && running.job == job) {
            if (job.place == Place.RUNS) {
                job.place = Place.ENDING;
                job.reported = CANCELLED;
                effects.add(new ScheduleEffect.End(running.run, true));
                running.killed = true;
                running.limitMs = Long.MAX_VALUE;
            }
            return;
        }
        lane.queue.remove(job);
        lane.waiting.remove(job);
        effects.add(
                new ScheduleEffect.Report(
                        result(job, CANCELLED, now.ms() - job.queuedMs, 0, now.epochS())));
    }

    private static final Outcome CANCELLED = new Outcome(Ocf.UNKNOWN, Status.CANCELLED, "");

    /** Runs the recurring monitors of a resource now. A monitor that is already running may have missed the triggering event, so it runs once more. */
    List<ScheduleEffect> stimulate(String resource, Moment now) {
        List<ScheduleEffect> effects = new ArrayList<>();
        Lane lane = lanes.get(resource);
        if (lane == null) {
            return effects;
        }
        long atMs =
                lane.stimulatedMs > now.ms()
                        ? lane.stimulatedMs
                        : Math.max(now.ms(), lane.stimulatedMs + STIMULUS_GAP_MS);
        lane.stimulatedMs = atMs;
        lane.all()
                .filter(job -> job.recurring() && job.order.operation().equals("monitor"))
                .toList()
                .forEach(
                        job -> {
                            switch (job.place) {
                                case WAITS -> job.dueMs = Math.min(job.dueMs, atMs);
                                case RUNS -> job.again = true;
                                case QUEUED, ENDING -> {}
                            }
                        });
        effects.addAll(advance(now));
        return effects;
    }

    /** Records that a run has finished. */
    List<ScheduleEffect> finished(long run, AgentAnswer answer, Moment now) {
        List<ScheduleEffect> effects = new ArrayList<>();
        Running running = runs.remove(run);
        if (running == null) {
            throw new IllegalStateException("unknown run " + run);
        }
        Lane lane = running.lane;
        Job job = running.job;
        lane.running = null;
        long executedMs = now.ms() - running.begun.ms();
        long queuedMs = Math.max(0, running.begun.ms() - job.queuedMs);
        if (job.place == Place.ENDING) {
            if (job.reported != null) { // cancelled, not replaced
                effects.add(
                        new ScheduleEffect.Report(
                                result(
                                        job,
                                        CANCELLED,
                                        queuedMs,
                                        executedMs,
                                        running.begun.epochS())));
            }
        } else {
            Outcome outcome = outcome(running, answer);
            if (!outcome.equals(job.reported)) {
                job.reported = outcome;
                effects.add(
                        new ScheduleEffect.Report(
                                result(
                                        job,
                                        outcome,
                                        queuedMs,
                                        executedMs,
                                        running.begun.epochS())));
            }
            if (job.recurring()) {
                waitForNext(lane, job, now);
            }
        }
        dropIfEmpty(job.order.resource(), lane);
        effects.addAll(advance(now));
        return effects;
    }

    private void waitForNext(Lane lane, Job job, Moment now) {
        long interval = job.order.intervalMs();
        long jitterMs = random.applyAsLong(Math.max(1, interval / JITTER_PARTS));
        job.place = Place.WAITS;
        job.dueMs =
                job.again ? Math.max(now.ms(), lane.stimulatedMs) : now.ms() + interval + jitterMs;
        job.again = false;
        lane.waiting.add(job);
    }

    private static Outcome outcome(Running running, AgentAnswer answer) {
        if (running.timedOut) {
            return new Outcome(
                    Ocf.GENERIC_ERROR, Status.TIMEOUT, tooLong(timeoutMs(running.job.order)));
        }
        return new Outcome(answer.rc(), answer.status(), answer.exitReason());
    }

    /** Returns Pacemaker's exit reason for a timeout. */
    static String tooLong(long timeoutMs) {
        return "Resource agent did not complete within "
                + (timeoutMs % 1000 == 0 ? timeoutMs / 1000 + "s" : timeoutMs + "ms");
    }

    private static OperationResult result(
            Job job, Outcome outcome, long queuedMs, long executedMs, long epochS) {
        return new OperationResult(
                job.order,
                job.callId,
                outcome.rc(),
                outcome.status(),
                outcome.exitReason(),
                queuedMs,
                executedMs,
                epochS,
                epochS);
    }

    /** Handles expired timeouts and starts the operations that are due. */
    List<ScheduleEffect> advance(Moment now) {
        List<ScheduleEffect> effects = new ArrayList<>();
        for (Running running : runs.values()) {
            if (running.limitMs <= now.ms()) {
                pressOn(running, effects, now);
            }
        }
        for (Lane lane : lanes.values()) {
            for (Job job : lane.waiting.stream().filter(job -> job.dueMs <= now.ms()).toList()) {
                lane.waiting.remove(job);
                queue(lane, job, now.ms());
            }
        }
        beginWhatMay(effects, now);
        return effects;
    }

    private static void pressOn(Running running, List<ScheduleEffect> effects, Moment now) {
        effects.add(new ScheduleEffect.End(running.run, running.timedOut));
        running.killed = running.timedOut;
        running.limitMs = running.killed ? Long.MAX_VALUE : now.ms() + GRACE_MS;
        running.timedOut = true;
    }

    private void queue(Lane lane, Job job, long nowMs) {
        job.place = Place.QUEUED;
        job.queuedMs = nowMs;
        job.ticket = ++lastTicket;
        lane.queue.add(job);
    }

    private void beginWhatMay(List<ScheduleEffect> effects, Moment now) {
        while (runs.size() < limit) {
            Lane lane = next();
            if (lane == null) {
                return;
            }
            Job job = lane.queue.remove();
            job.place = Place.RUNS;
            Running running = new Running(++lastRun, lane, job, now);
            lane.running = running;
            runs.put(running.run, running);
            effects.add(new ScheduleEffect.Begin(running.run, job.order));
        }
    }

    /** Returns the resource whose operation should start next: new requests before repetitions, then in arrival order. */
    private @Nullable Lane next() {
        Lane best = null;
        Job first = null;
        for (Lane lane : lanes.values()) {
            Job head = lane.queue.peek();
            if (head != null && lane.running == null && (first == null || before(head, first))) {
                best = lane;
                first = head;
            }
        }
        return best;
    }

    private static boolean before(Job one, Job other) {
        boolean repetition = one.reported != null;
        boolean otherRepetition = other.reported != null;
        return repetition == otherRepetition ? one.ticket < other.ticket : otherRepetition;
    }

    private void dropIfEmpty(String resource, Lane lane) {
        if (lane.isEmpty()) {
            lanes.remove(resource, lane);
        }
    }

    /** Returns the time in milliseconds at which {@link #advance} next has work, or {@code Long.MAX_VALUE} if never. */
    long nextDueMs() {
        long next = Long.MAX_VALUE;
        for (Running running : runs.values()) {
            next = Math.min(next, running.limitMs);
        }
        for (Lane lane : lanes.values()) {
            for (Job job : lane.waiting) {
                next = Math.min(next, job.dueMs);
            }
        }
        return next;
    }

    /** Sets the maximum number of concurrent runs. Runs in progress are not affected. */
    List<ScheduleEffect> limit(int most, Moment now) {
        limit = most;
        return advance(now);
    }

    /** Returns the requests that are currently running. */
    List<OperationOrder> running() {
        return runs.values().stream().map(running -> running.job.order).toList();
    }

    /** Returns the recurring requests. */
    List<OperationOrder> recurring() {
        return lanes.values().stream()
                .flatMap(Lane::all)
                .filter(job -> job.recurring() && job.place != Place.ENDING)
                .map(job -> job.order)
                .toList();
    }

    /** Returns whether a resource has no queued or running operation. Jobs that are not yet due do not count. */
    boolean isIdle(String resource) {
        Lane lane = lanes.get(resource);
        return lane == null || (lane.running == null && lane.queue.isEmpty());
    }
}
