package io.aplomb.balancer.service;

import io.aplomb.balancer.transport.LoopProgress;
import io.aplomb.linux.ThreadStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The samples of a data plane since it last passed a probe, and the decision whether it hangs. Time
 * in which it waits for a processor, a disk or the garbage collector counts only towards a much
 * longer limit. It has no clock or I/O. Not thread-safe.
 */
final class HangEvidence {
    static final long SAMPLE_MS = 200;

    /** Just above the pause of 2 s that must have no consequence. */
    private static final long HANG_MS = 2_200;

    private static final long SUSPECT_MS = 600;

    /** The limit for any other cause, such as a heap that is exhausted. */
    private static final long UNRESPONSIVE_MS = 30_000;

    /** A longer interval means that the observer was paused too. */
    private static final long MAX_INTERVAL_MS = 300;

    private Map<LoopProgress, Stall> stalls = Map.of();
    private long stoppedMs;
    private long unresponsiveMs;

    private record Stall(long lengthMs, long processorMs) {}

    /**
     * Adds a sample, and returns the cause if the process hangs.
     *
     * @param intervalMs the time since the previous sample, or since the first probe was sent
     * @param late the loops that the process has reported as late; empty if it has not answered
     * @param threads the threads of the process, by their IDs
     */
    Optional<String> add(
            long intervalMs, List<LoopProgress> late, Map<Integer, ThreadStatus> threads) {
        long observedMs = Math.min(intervalMs, MAX_INTERVAL_MS);
        unresponsiveMs += observedMs;
        // A tracer such as strace stops single threads of a process that still runs.
        boolean stopped =
                late.isEmpty()
                        && (any(threads, 'T') || any(threads, 't'))
                        && !any(threads, 'R')
                        && !any(threads, 'S');
        stoppedMs = stopped ? stoppedMs + observedMs : 0;
        if (!late.isEmpty()) {
            if (!stalls.isEmpty() && late.stream().noneMatch(stalls::containsKey)) {
                // Every late loop has made progress, so the process is only overloaded.
                unresponsiveMs = 0;
            }
            updateStalls(observedMs, late, threads);
        }
        if (stoppedMs >= HANG_MS) {
            return Optional.of("it is stopped");
        }
        if (stalls.values().stream().anyMatch(stall -> stall.lengthMs() >= HANG_MS)) {
            return Optional.of("an event loop is stuck");
        }
        return unresponsiveMs >= UNRESPONSIVE_MS
                ? Optional.of("the cause is unknown")
                : Optional.empty();
    }

    /**
     * Returns whether the process is stopped, or a loop has begun to stall. Overload causes
     * neither.
     */
    boolean isSuspect() {
        return stoppedMs > 0
                || stalls.values().stream().anyMatch(stall -> stall.lengthMs() >= SUSPECT_MS);
    }

    /** Returns the time for which the process was observed not to respond. */
    long unresponsiveMs() {
        return unresponsiveMs;
    }

    /** A loop that has made a step has another key, so its stall begins again. */
    private void updateStalls(
            long observedMs, List<LoopProgress> late, Map<Integer, ThreadStatus> threads) {
        // A sleeping loop may need a lock whose holder waits for the disk.
        boolean awaitsDisk = any(threads, 'D');
        Map<LoopProgress, Stall> next = new HashMap<>();
        for (LoopProgress loop : late) {
            ThreadStatus thread = threads.get(loop.threadId());
            if (thread == null) {
                continue;
            }
            Stall before = stalls.get(loop);
            long lengthMs = 0;
            if (before != null) {
                boolean blocked = thread.state() != 'R' && !awaitsDisk;
                long usedMs = Math.min(observedMs, thread.processorMs() - before.processorMs());
                lengthMs = before.lengthMs() + (blocked ? observedMs : usedMs);
            }
            next.put(loop, new Stall(lengthMs, thread.processorMs()));
        }
        stalls = next;
    }

    private static boolean any(Map<Integer, ThreadStatus> threads, char state) {
        return threads.values().stream().anyMatch(thread -> thread.state() == state);
    }
}
