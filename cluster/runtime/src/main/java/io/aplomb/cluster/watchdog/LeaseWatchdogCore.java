package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.cluster.watchdog.LeaseWatchdogSettings.SelfFence;
import io.aplomb.cluster.watchdog.TrackedResource.Stage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Decision logic of the lease watchdog, which maps (state, event, time) to effects.
 *
 * <pre>
 *             lease                deadline passes, or the daemon dies
 *  no lease ---------&gt; leased ---------------------------------&gt; stop round: all removals, then
 *                        ^                                        steps, dependents first
 *                        | lease                                       |
 *                        +---------------- all stopped &lt;---------------+
 *                                                                      | a stop failed, or the margin expired
 *                                                                      v
 *                                                                   self-fencing
 * </pre>
 *
 * <p>A resource that is registered without a lease is stopped immediately. A stop round always runs
 * to completion, even if a new lease arrives, because a partial stop is worse than a complete one.
 * The daemon is notified of what was stopped.
 *
 * <p>The caller must deliver {@link WatchdogEvent.Tick} after the events that had arrived by that
 * time, so that a renewal written to the pipe before the deadline counts.
 */
final class LeaseWatchdogCore {

    /** If the machine still runs this long after a reset attempt, the next method is tried. */
    private static final long FENCING_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private static final int NO_FENCING = -1;

    private final Map<String, TrackedResource> held = new LinkedHashMap<>();
    private final List<WatchdogEffect> effects = new ArrayList<>();
    private LeaseWatchdogSettings settings = LeaseWatchdogSettings.DEFAULT;

    private boolean leased;
    private boolean hadValidLease;
    private boolean lapsed;
    private long deadlineNs;
    private LeaseExpiryPolicy policy = LeaseExpiryPolicy.STOP;

    private boolean inRound;
    private long roundSinceNs;
    private boolean overdue;

    private boolean orphaned;
    private boolean shuttingDown;
    private boolean suicide;
    private int fencing = NO_FENCING;
    private long fencingUntilNs;
    private long runs;

    /** Processes an event and returns its effects. The time must never decrease. */
    List<WatchdogEffect> on(WatchdogEvent event, long nowNs) {
        switch (event) {
            case WatchdogEvent.CommandReceived(WatchdogCommand command) ->
                    handleCommand(command, nowNs);
            case WatchdogEvent.Orphaned _ -> orphaned(nowNs);
            case WatchdogEvent.Removed(String id, boolean succeeded) ->
                    removed(id, succeeded, nowNs);
            case WatchdogEvent.StepEnded(long run, int rc) -> stepEnded(run, rc, nowNs);
            case WatchdogEvent.FencingEnded(int method, int rc) -> fencingEnded(method, rc, nowNs);
            case WatchdogEvent.Tick _ -> onTick(nowNs);
        }
        List<WatchdogEffect> result = List.copyOf(effects);
        effects.clear();
        return result;
    }

    /**
     * Returns when the next {@link WatchdogEvent.Tick} is due, or {@link Long#MAX_VALUE} if never.
     */
    long dueNs() {
        long due = leased && !lapsed ? deadlineNs : Long.MAX_VALUE;
        if (inRound && !overdue) {
            due = Math.min(due, marginEndNs());
        }
        if (inRound && held.values().stream().anyMatch(TrackedResource::isKillable)) {
            due = Math.min(due, gracefulStopEndNs());
        }
        if (fencing != NO_FENCING) {
            due = Math.min(due, fencingUntilNs);
        }
        for (TrackedResource tracked : held.values()) {
            due = Math.min(due, tracked.stepDeadlineNs);
        }
        return due;
    }

    /**
     * Returns whether to feed the hardware watchdog. It is fed while this machine holds no resource
     * without a lease, or can still stop them all within the margin.
     */
    boolean shouldFeed(long nowNs) {
        if (fencing != NO_FENCING) {
            return false;
        }
        if (inRound) {
            return nowNs < marginEndNs();
        }
        return hasValidLease(nowNs)
                || held.values().stream().noneMatch(LeaseWatchdogCore::hasFailed);
    }

    private boolean hasValidLease(long nowNs) {
        return leased && !orphaned && nowNs < deadlineNs;
    }

    private long marginEndNs() {
        return roundSinceNs + TimeUnit.MILLISECONDS.toNanos(settings.stopMarginMs());
    }

    private long gracefulStopEndNs() {
        return roundSinceNs + TimeUnit.MILLISECONDS.toNanos(settings.gracefulStopMs());
    }

    private void handleCommand(WatchdogCommand command, long nowNs) {
        switch (command) {
            case WatchdogCommand.Configure(LeaseWatchdogSettings changed) -> settings = changed;
            case WatchdogCommand.Lease(long untilNs, LeaseExpiryPolicy lapsePolicy) ->
                    lease(untilNs, lapsePolicy, nowNs);
            case WatchdogCommand.Register(LeasedResource leasedResource) ->
                    register(leasedResource, nowNs);
            case WatchdogCommand.Release(String id) -> release(id, nowNs);
            case WatchdogCommand.Mark(long number) -> emit(new WatchdogReport.Acknowledged(number));
            case WatchdogCommand.StopAll _ -> {
                leased = false;
                startRound(LeaseExpiryPolicy.STOP, nowNs, nowNs);
            }
            case WatchdogCommand.Shutdown _ -> {
                shuttingDown = true;
                if (!inRound) {
                    effects.add(new WatchdogEffect.Exit(true));
                }
            }
        }
    }

    private void lease(long untilNs, LeaseExpiryPolicy lapsePolicy, long nowNs) {
        leased = true;
        deadlineNs = untilNs;
        policy = lapsePolicy;
        if (nowNs < untilNs) {
            hadValidLease = true;
            lapsed = false;
            if (!inRound) {
                clearFailures();
            }
        }
    }

    /** Clears the failed stops, because a valid lease allows those resources to run again. */
    private void clearFailures() {
        held.values().stream()
                .filter(LeaseWatchdogCore::hasFailed)
                .forEach(tracked -> tracked.settle(Stage.ACTIVE));
    }

    private void register(LeasedResource leasedResource, long nowNs) {
        drop(leasedResource.id());
        held.put(leasedResource.id(), new TrackedResource(leasedResource));
        if (orphaned || !leased || (lapsed && policy != LeaseExpiryPolicy.FREEZE)) {
            startRound(leased && !orphaned ? policy : LeaseExpiryPolicy.STOP, nowNs, nowNs);
        }
    }

    private void release(String id, long nowNs) {
        drop(id);
        proceed(nowNs);
    }

    private void drop(String id) {
        TrackedResource old = held.remove(id);
        if (old != null && old.run != TrackedResource.NO_RUN) {
            effects.add(new WatchdogEffect.Abort(old.run));
        }
    }

    private void orphaned(long nowNs) {
        orphaned = true;
        emit(new WatchdogReport.Lapsed(LeaseExpiryPolicy.STOP, 0));
        startRound(LeaseExpiryPolicy.STOP, nowNs, nowNs);
    }

    private void onTick(long nowNs) {
        for (TrackedResource tracked : List.copyOf(held.values())) {
            if (tracked.stage == Stage.RUNNING && nowNs >= tracked.stepDeadlineNs) {
                effects.add(new WatchdogEffect.Abort(tracked.run));
                failed(tracked, WatchdogReport.TIMED_OUT, nowNs);
            }
        }
        if (leased && !lapsed && nowNs >= deadlineNs) {
            lapse(nowNs);
        }
        killRemaining(nowNs);
        proceed(nowNs);
        if (inRound && !overdue && nowNs >= marginEndNs()) {
            overdue = true;
            emit(new WatchdogReport.Message("not all resources were stopped in time"));
            startSelfFencing(nowNs);
        }
        if (fencing != NO_FENCING && nowNs >= fencingUntilNs) {
            fence(fencing + 1, nowNs);
        }
    }

    private void lapse(long nowNs) {
        lapsed = true;
        if (!hadValidLease && held.isEmpty()) {
            // A node that has not joined yet has nothing to stop.
            return;
        }
        emit(new WatchdogReport.Lapsed(policy, ms(nowNs - deadlineNs)));
        if (policy == LeaseExpiryPolicy.SUICIDE && !settings.selfFence().isEmpty()) {
            suicide = true;
            held.values().forEach(this::remove);
            startSelfFencing(nowNs);
        } else if (policy != LeaseExpiryPolicy.FREEZE) {
            if (inRound) {
                // A lease that arrived during the round gives the resources it covered a new
                // margin.
                roundSinceNs = deadlineNs;
                overdue = false;
            }
            startRound(policy, deadlineNs, nowNs);
        }
    }

    /** Applies a policy to every resource that is not already being stopped. */
    private void startRound(LeaseExpiryPolicy roundPolicy, long sinceNs, long nowNs) {
        if (!inRound) {
            inRound = true;
            overdue = false;
            roundSinceNs = sinceNs;
        }
        for (TrackedResource tracked : held.values()) {
            boolean keeps =
                    roundPolicy == LeaseExpiryPolicy.DEMOTE && isDemotable(tracked, held.size());
            if (tracked.stage == Stage.ACTIVE && !(keeps && tracked.demoted)) {
                tracked.queue(keeps);
                if (!keeps) {
                    remove(tracked);
                }
            }
        }
        killRemaining(nowNs);
        proceed(nowNs);
    }

    /**
     * Kills all resources that have not stopped gracefully in time, simultaneously as in a power
     * failure, because other nodes start them as soon as the lease margin expires. Their stop steps
     * then run to clean up.
     */
    private void killRemaining(long nowNs) {
        if (!inRound || nowNs < gracefulStopEndNs()) {
            return;
        }
        List<StopStep.Target> processes = new ArrayList<>();
        for (TrackedResource tracked : held.values()) {
            if (tracked.isKillable()) {
                if (tracked.run != TrackedResource.NO_RUN) {
                    effects.add(new WatchdogEffect.Abort(tracked.run));
                }
                tracked.kill();
                processes.addAll(tracked.resource.processes());
            }
        }
        if (!processes.isEmpty()) {
            effects.add(new WatchdogEffect.Kill(processes));
        }
    }

    /**
     * Returns whether a resource can keep running demoted, which requires the same of its
     * dependencies.
     *
     * @param depth the remaining recursion depth, which guards against cycles
     */
    private boolean isDemotable(TrackedResource tracked, int depth) {
        if (tracked.resource.demote().isEmpty() || depth < 0) {
            return false;
        }
        for (String need : tracked.resource.dependencies()) {
            TrackedResource needed = held.get(need);
            if (needed != null && !isDemotable(needed, depth - 1)) {
                return false;
            }
        }
        return true;
    }

    private void remove(TrackedResource tracked) {
        tracked.removed = null;
        if (!tracked.resource.removals().isEmpty()) {
            effects.add(
                    new WatchdogEffect.Remove(tracked.resource.id(), tracked.resource.removals()));
        }
    }

    /**
     * Starts every step that is not blocked by a dependent resource, and ends the round when none
     * is left.
     */
    private void proceed(long nowNs) {
        if (!inRound) {
            return;
        }
        boolean more = true;
        while (more) {
            more = false;
            for (TrackedResource tracked : List.copyOf(held.values())) {
                if (tracked.stage == Stage.WAITING && !isNeeded(tracked.resource.id())) {
                    startNext(tracked, nowNs);
                    more = true;
                }
            }
            if (!more && isAny(Stage.WAITING) && !isAny(Stage.RUNNING)) {
                // The dependencies form a cycle. No order is correct, but any is better than not
                // stopping.
                held.values().stream()
                        .filter(tracked -> tracked.stage == Stage.WAITING)
                        .findFirst()
                        .ifPresent(tracked -> startNext(tracked, nowNs));
                more = true;
            }
        }
        if (held.values().stream().noneMatch(tracked -> tracked.stage.isInProgress())) {
            endRound(nowNs);
        }
    }

    private boolean isAny(Stage stage) {
        return held.values().stream().anyMatch(tracked -> tracked.stage == stage);
    }

    private boolean isNeeded(String id) {
        return held.values().stream()
                .anyMatch(
                        tracked ->
                                tracked.stage.isInProgress()
                                        && tracked.resource.dependencies().contains(id));
    }

    private void startNext(TrackedResource tracked, long nowNs) {
        List<StopStep> steps = tracked.steps();
        if (tracked.next < steps.size()) {
            StopStep step = steps.get(tracked.next);
            tracked.next++;
            tracked.markRunning(runs, nowNs + TimeUnit.MILLISECONDS.toNanos(step.timeoutMs()));
            effects.add(new WatchdogEffect.Run(runs, step));
            runs++;
        } else if (tracked.removed == null) {
            tracked.markRunning(TrackedResource.NO_RUN, Long.MAX_VALUE);
        } else {
            settle(tracked, tracked.removed ? 0 : WatchdogReport.NOT_REMOVED, nowNs);
        }
    }

    private void removed(String id, boolean succeeded, long nowNs) {
        TrackedResource tracked = held.get(id);
        if (tracked == null) {
            return;
        }
        tracked.removed = succeeded;
        if (tracked.stage == Stage.RUNNING && tracked.run == TrackedResource.NO_RUN) {
            settle(tracked, succeeded ? 0 : WatchdogReport.NOT_REMOVED, nowNs);
            proceed(nowNs);
        }
    }

    private void stepEnded(long run, int rc, long nowNs) {
        for (TrackedResource tracked : List.copyOf(held.values())) {
            if (tracked.run == run) {
                if (rc == 0) {
                    settle(tracked, rc, nowNs);
                } else {
                    failed(tracked, rc, nowNs);
                }
            }
        }
        proceed(nowNs);
    }

    /**
     * Handles a failed step by trying the next one, falling back from demote to stop, or giving up.
     */
    private void failed(TrackedResource tracked, int rc, long nowNs) {
        if (tracked.next < tracked.steps().size()) {
            startNext(tracked, nowNs);
        } else if (tracked.demoting) {
            tracked.settle(Stage.ACTIVE);
            tracked.queue(false);
            remove(tracked);
        } else {
            settle(tracked, rc, nowNs);
        }
    }

    private void settle(TrackedResource tracked, int rc, long nowNs) {
        long sinceMs = ms(nowNs - roundSinceNs);
        String id = tracked.resource.id();
        if (tracked.demoting && rc == 0) {
            tracked.demoted = true;
            tracked.settle(Stage.ACTIVE);
            emit(new WatchdogReport.Demoted(id, sinceMs));
        } else {
            tracked.settle(rc == 0 ? Stage.DONE : Stage.FAILED);
            emit(new WatchdogReport.Stopped(id, rc, sinceMs));
        }
    }

    private void endRound(long nowNs) {
        inRound = false;
        held.values().removeIf(tracked -> tracked.stage == Stage.DONE);
        int failures = (int) held.values().stream().filter(LeaseWatchdogCore::hasFailed).count();
        emit(new WatchdogReport.AllStopped(failures, ms(nowNs - roundSinceNs)));
        boolean unsafe = failures > 0 && !hasValidLease(nowNs);
        if (unsafe) {
            startSelfFencing(nowNs);
        } else {
            clearFailures();
        }
        if ((orphaned || shuttingDown) && fencing == NO_FENCING) {
            effects.add(new WatchdogEffect.Exit(!unsafe));
        }
    }

    private static boolean hasFailed(TrackedResource tracked) {
        return tracked.stage == Stage.FAILED;
    }

    private void startSelfFencing(long nowNs) {
        if (fencing == NO_FENCING && !settings.selfFence().isEmpty()) {
            fence(0, nowNs);
        }
    }

    /**
     * Tries a self-fencing method, wrapping around after the last one, for as long as fencing is
     * still necessary.
     */
    private void fence(int number, long nowNs) {
        List<SelfFence> methods = settings.selfFence();
        boolean reason = suicide || inRound || isAny(Stage.FAILED);
        if (!reason) {
            fencing = NO_FENCING;
            if (orphaned || shuttingDown) {
                effects.add(new WatchdogEffect.Exit(true));
            }
            return;
        }
        fencing = number % methods.size();
        fencingUntilNs = nowNs + FENCING_TIMEOUT_NS;
        SelfFence method = methods.get(fencing);
        emit(new WatchdogReport.SelfFencing(method.toString()));
        effects.add(new WatchdogEffect.Fence(fencing, method));
    }

    /**
     * Tries the next method after a failure. After the last method, the fencing timeout serves as a
     * pause.
     */
    private void fencingEnded(int method, int rc, long nowNs) {
        boolean last = method == settings.selfFence().size() - 1;
        if (method == fencing && rc != 0 && !last) {
            fence(method + 1, nowNs);
        }
    }

    private void emit(WatchdogReport report) {
        effects.add(new WatchdogEffect.Report(report));
    }

    private static long ms(long ns) {
        return TimeUnit.NANOSECONDS.toMillis(ns);
    }

    /** Returns the IDs of the registered resources, for tests. */
    Set<String> ids() {
        return Set.copyOf(held.keySet());
    }
}
