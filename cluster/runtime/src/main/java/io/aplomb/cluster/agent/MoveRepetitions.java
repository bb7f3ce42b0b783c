package io.aplomb.cluster.agent;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The repetitions of an {@link AddressMove} after the start of an address. Thread-safe, if the
 * operations of one resource do not overlap.
 *
 * <p>A provider can accept a request and then fail to carry it out. It can also complete the
 * request of another node, which had timed out, after that of this one. The address then leads
 * elsewhere, and no node sees that. The node that has the address therefore repeats the command a
 * few times. A monitor that has just found the address starts it, and does not wait for it.
 *
 * <p>A repetition must not take the address from a successor. It is therefore killed when the node
 * loses its lease or the address. A thread of its own checks that, since the monitors may have
 * ended.
 */
final class MoveRepetitions {
    private static final Logger LOG = LoggerFactory.getLogger(MoveRepetitions.class);

    /** The times after the start. They are few, because providers limit the use of their APIs. */
    private static final List<Duration> DELAYS =
            List.of(Duration.ofSeconds(30), Duration.ofMinutes(2), Duration.ofMinutes(10));

    /**
     * A repetition is omitted if it is this late. The node may have been frozen, and must not take
     * the address from its successor after the last repetition there.
     */
    private static final Duration MAX_LATENESS = Duration.ofSeconds(30);

    private static final Duration RUN_LIMIT = Duration.ofSeconds(60);

    private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

    /** The time for a killed command to exit. */
    private static final Duration EXIT_LIMIT = Duration.ofSeconds(2);

    private final LongSupplier nowMs;
    private final Map<String, Schedule> byResource = new ConcurrentHashMap<>();

    private record Run(Thread thread, Interruption interruption) {}

    private static final class Schedule {
        final Deque<Long> dueMs = new ArrayDeque<>();
        @Nullable Run last;
    }

    /** Creates the repetitions of one agent, with a monotonic clock. */
    MoveRepetitions(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    /** Plans the repetitions of a command that has just succeeded, if the resource has one. */
    void plan(AgentCall call) {
        if (!call.parameter(AddressMove.PARAMETER, "").isEmpty()) {
            cancel(call);
            Schedule schedule = new Schedule();
            DELAYS.forEach(delay -> schedule.dueMs.add(nowMs.getAsLong() + delay.toMillis()));
            byResource.put(call.resource(), schedule);
        }
    }

    /**
     * Starts a repetition if one is due, and returns whether it has. Does not block.
     *
     * @param hasAddress whether the node has the address now; also called on another thread
     */
    boolean startDue(AgentContext monitor, BooleanSupplier hasAddress) {
        Schedule schedule = byResource.get(monitor.call().resource());
        if (schedule == null) {
            return false;
        }
        long atMs = nowMs.getAsLong();
        Run last = schedule.last;
        if (last != null && last.thread().isAlive()) {
            return false;
        }
        schedule.dueMs.removeIf(dueMs -> atMs - dueMs > MAX_LATENESS.toMillis());
        BooleanSupplier mayRun =
                () ->
                        nowMs.getAsLong() - atMs <= RUN_LIMIT.toMillis()
                                && monitor.cluster().holdsLease()
                                && hasAddress.getAsBoolean();
        if (schedule.dueMs.stream().noneMatch(dueMs -> dueMs <= atMs) || !mayRun.getAsBoolean()) {
            return false;
        }
        schedule.dueMs.removeIf(dueMs -> dueMs <= atMs);
        Interruption interruption = new Interruption();
        AgentContext own =
                new AgentContext(
                        monitor.call(),
                        monitor.paths(),
                        monitor.cluster(),
                        monitor.secrets(),
                        interruption);
        Thread thread = Thread.ofPlatform().daemon().name("address-move").start(() -> repeat(own));
        Run run = new Run(thread, interruption);
        schedule.last = run;
        Thread.ofPlatform().daemon().name("address-move-guard").start(() -> guard(run, mayRun));
        return true;
    }

    private static void guard(Run run, BooleanSupplier mayRun) {
        try {
            boolean ended = false;
            while (!ended && mayRun.getAsBoolean()) {
                ended = run.thread().join(CHECK_INTERVAL);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            run.interruption().abort(true);
        }
    }

    /**
     * A failure does not move the address, since some providers refuse a request without effect.
     */
    private static void repeat(AgentContext context) {
        String problem;
        try {
            problem = AddressMove.run(context) instanceof Failure failure ? failure.reason() : "";
        } catch (InvalidParameterException invalid) {
            problem = String.valueOf(invalid.getMessage());
        }
        if (!problem.isEmpty()) {
            LOG.warn(
                    "{}: in a repetition, {}",
                    context.call().resource(),
                    context.secrets().redact(problem));
        }
    }

    /** Drops the remaining repetitions of a resource, and kills one that is running. */
    void cancel(AgentCall call) {
        Schedule schedule = byResource.remove(call.resource());
        Run last = schedule == null ? null : schedule.last;
        if (last != null) {
            last.interruption().abort(true);
            try {
                boolean _ = last.thread().join(EXIT_LIMIT);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
