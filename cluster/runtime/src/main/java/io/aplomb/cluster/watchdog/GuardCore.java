package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.controller.LapsePolicy;
import io.aplomb.cluster.watchdog.GuardSettings.SelfFence;
import io.aplomb.cluster.watchdog.Held.Stage;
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
 * <p>The caller must deliver {@link GuardEvent.TimeCame} after the events that had arrived by that
 * time, so that a renewal written to the pipe before the deadline counts.
 */
final class GuardCore {

    /** If the machine still runs this long after a reset attempt, the next method is tried. */
    private static final long FENCING_PATIENCE_NS = TimeUnit.SECONDS.toNanos(30);

    private static final int NO_FENCING = -1;

    private final Map<String, Held> held = new LinkedHashMap<>();
    private final List<GuardEffect> effects = new ArrayList<>();
    private GuardSettings settings = GuardSettings.DEFAULT;

    private boolean leased;
    private boolean wasEntitled;
    private boolean lapsed;
    private long deadlineNs;
    private LapsePolicy policy = LapsePolicy.STOP;

    private boolean inRound;
    private long roundSinceNs;
    private boolean overdue;

    private boolean orphaned;
    private boolean ending;
    private boolean suicide;
    private int fencing = NO_FENCING;
    private long fencingUntilNs;
    private long runs;

    /** Processes an event and returns its effects. The time must never decrease. */
    List<GuardEffect> on(GuardEvent event, long nowNs) {
        switch (event) {
            case GuardEvent.Told(GuardOrder order) -> told(order, nowNs);
            case GuardEvent.Orphaned _ -> orphaned(nowNs);
            case GuardEvent.Removed(String id, boolean gone) -> removed(id, gone, nowNs);
            case GuardEvent.StepEnded(long run, int rc) -> stepEnded(run, rc, nowNs);
            case GuardEvent.FencingEnded(int way, int rc) -> fencingEnded(way, rc, nowNs);
            case GuardEvent.TimeCame _ -> timeCame(nowNs);
        }
        List<GuardEffect> result = List.copyOf(effects);
        effects.clear();
        return result;
    }

    /** Returns when the next {@link GuardEvent.TimeCame} is due, or {@link Long#MAX_VALUE} if never. */
    long dueNs() {
        long due = leased && !lapsed ? deadlineNs : Long.MAX_VALUE;
        if (inRound && !overdue) {
            due = Math.min(due, marginEndNs());
        }
        if (inRound && held.values().stream().anyMatch(Held::isKillable)) {
            due = Math.min(due, orderEndNs());
        }
        if (fencing != NO_FENCING) {
            due = Math.min(due, fencingUntilNs);
        }
        for (Held one : held.values()) {
            due = Math.min(due, one.limitNs);
        }
        return due;
    }

    /** Returns whether to feed the hardware watchdog. It is fed while this machine holds no resource without a lease, or can still stop them all within the margin. */
    boolean feeds(long nowNs) {
        if (fencing != NO_FENCING) {
            return false;
        }
        if (inRound) {
            return nowNs < marginEndNs();
        }
        return isEntitled(nowNs) || held.values().stream().noneMatch(GuardCore::hasFailed);
    }

    private boolean isEntitled(long nowNs) {
        return leased && !orphaned && nowNs < deadlineNs;
    }

    private long marginEndNs() {
        return roundSinceNs + TimeUnit.MILLISECONDS.toNanos(settings.stopMarginMs());
    }

    private long orderEndNs() {
        return roundSinceNs + TimeUnit.MILLISECONDS.toNanos(settings.orderMs());
    }

    private void told(GuardOrder order, long nowNs) {
        switch (order) {
            case GuardOrder.Configure(GuardSettings changed) -> settings = changed;
            case GuardOrder.Lease(long untilNs, LapsePolicy then) -> lease(untilNs, then, nowNs);
            case GuardOrder.Keep(Hold hold) -> keep(hold, nowNs);
            case GuardOrder.Release(String id) -> release(id, nowNs);
            case GuardOrder.Mark(long number) -> tell(new GuardReport.Seen(number));
            case GuardOrder.StopAll _ -> {
                leased = false;
                begin(LapsePolicy.STOP, nowNs, nowNs);
            }
            case GuardOrder.Done _ -> {
                ending = true;
                if (!inRound) {
                    effects.add(new GuardEffect.End(true));
                }
            }
        }
    }

    private void lease(long untilNs, LapsePolicy then, long nowNs) {
        leased = true;
        deadlineNs = untilNs;
        policy = then;
        if (nowNs < untilNs) {
            wasEntitled = true;
            lapsed = false;
            if (!inRound) {
                forgetFailures();
            }
        }
    }

    /** Clears the failed stops, because a valid lease allows those resources to run again. */
    private void forgetFailures() {
        held.values().stream().filter(GuardCore::hasFailed).forEach(one -> one.settle(Stage.KEPT));
    }

    private void keep(Hold hold, long nowNs) {
        drop(hold.id());
        held.put(hold.id(), new Held(hold));
        if (orphaned || !leased || (lapsed && policy != LapsePolicy.FREEZE)) {
            begin(leased && !orphaned ? policy : LapsePolicy.STOP, nowNs, nowNs);
        }
    }

    private void release(String id, long nowNs) {
        drop(id);
        proceed(nowNs);
    }

    private void drop(String id) {
        Held old = held.remove(id);
        if (old != null && old.run != Held.NO_RUN) {
            effects.add(new GuardEffect.Abort(old.run));
        }
    }

    private void orphaned(long nowNs) {
        orphaned = true;
        tell(new GuardReport.Lapsed(LapsePolicy.STOP, 0));
        begin(LapsePolicy.STOP, nowNs, nowNs);
    }

    private void timeCame(long nowNs) {
        for (Held one : List.copyOf(held.values())) {
            if (one.stage == Stage.RUNNING && nowNs >= one.limitNs) {
                effects.add(new GuardEffect.Abort(one.run));
                failed(one, GuardReport.TIMED_OUT, nowNs);
            }
        }
        if (leased && !lapsed && nowNs >= deadlineNs) {
            lapse(nowNs);
        }
        killLeft(nowNs);
        proceed(nowNs);
        if (inRound && !overdue && nowNs >= marginEndNs()) {
            overdue = true;
            tell(new GuardReport.Remark("not all resources were stopped in time"));
            fenceUnlessUnderWay(nowNs);
        }
        if (fencing != NO_FENCING && nowNs >= fencingUntilNs) {
            fence(fencing + 1, nowNs);
        }
    }

    private void lapse(long nowNs) {
        lapsed = true;
        if (!wasEntitled && held.isEmpty()) {
            // A node that has not joined yet has nothing to stop.
            return;
        }
        tell(new GuardReport.Lapsed(policy, ms(nowNs - deadlineNs)));
        if (policy == LapsePolicy.SUICIDE && !settings.selfFence().isEmpty()) {
            suicide = true;
            held.values().forEach(this::remove);
            fenceUnlessUnderWay(nowNs);
        } else if (policy != LapsePolicy.FREEZE) {
            if (inRound) {
                // A lease that arrived during the round gives the resources it covered a new
                // margin.
                roundSinceNs = deadlineNs;
                overdue = false;
            }
            begin(policy, deadlineNs, nowNs);
        }
    }

    /** Applies a policy to every resource that is not already being stopped. */
    private void begin(LapsePolicy by, long sinceNs, long nowNs) {
        if (!inRound) {
            inRound = true;
            overdue = false;
            roundSinceNs = sinceNs;
        }
        for (Held one : held.values()) {
            boolean keeps = by == LapsePolicy.DEMOTE && isDemotable(one, held.size());
            if (one.stage == Stage.KEPT && !(keeps && one.demoted)) {
                one.wait(keeps);
                if (!keeps) {
                    remove(one);
                }
            }
        }
        killLeft(nowNs);
        proceed(nowNs);
    }

    /** Kills all resources that have not stopped gracefully in time, simultaneously as in a power failure, because other nodes start them as soon as the lease margin expires. Their stop steps then run to clean up. */
    private void killLeft(long nowNs) {
        if (!inRound || nowNs < orderEndNs()) {
            return;
        }
        List<Step.Target> processes = new ArrayList<>();
        for (Held one : held.values()) {
            if (one.isKillable()) {
                if (one.run != Held.NO_RUN) {
                    effects.add(new GuardEffect.Abort(one.run));
                }
                one.kill();
                processes.addAll(one.hold.processes());
            }
        }
        if (!processes.isEmpty()) {
            effects.add(new GuardEffect.Kill(processes));
        }
    }

    /** Returns whether a resource can keep running demoted, which requires the same of its dependencies. @param depth the remaining recursion depth, which guards against cycles */
    private boolean isDemotable(Held one, int depth) {
        if (one.hold.demote().isEmpty() || depth < 0) {
            return false;
        }
        for (String need : one.hold.needs()) {
            Held needed = held.get(need);
            if (needed != null && !isDemotable(needed, depth - 1)) {
                return false;
            }
        }
        return true;
    }

    private void remove(Held one) {
        one.removed = null;
        if (!one.hold.removals().isEmpty()) {
            effects.add(new GuardEffect.Remove(one.hold.id(), one.hold.removals()));
        }
    }

    /** Starts every step that is not blocked by a dependent resource, and ends the round when none is left. */
    private void proceed(long nowNs) {
        if (!inRound) {
            return;
        }
        boolean more = true;
        while (more) {
            more = false;
            for (Held one : List.copyOf(held.values())) {
                if (one.stage == Stage.WAITING && !isNeeded(one.hold.id())) {
                    startNext(one, nowNs);
                    more = true;
                }
            }
            if (!more && isAny(Stage.WAITING) && !isAny(Stage.RUNNING)) {
                // The dependencies form a cycle. No order is correct, but any is better than not
                // stopping.
                held.values().stream()
                        .filter(one -> one.stage == Stage.WAITING)
                        .findFirst()
                        .ifPresent(one -> startNext(one, nowNs));
                more = true;
            }
        }
        if (held.values().stream().noneMatch(one -> one.stage.isOpen())) {
            endRound(nowNs);
        }
    }

    private boolean isAny(Stage stage) {
        return held.values().stream().anyMatch(one -> one.stage == stage);
    }

    private boolean isNeeded(String id) {
        return held.values().stream()
                .anyMatch(one -> one.stage.isOpen() && one.hold.needs().contains(id));
    }

    private void startNext(Held one, long nowNs) {
        List<Step> steps = one.steps();
        if (one.next < steps.size()) {
            Step step = steps.get(one.next);
            one.next++;
            one.runs(runs, nowNs + TimeUnit.MILLISECONDS.toNanos(step.limitMs()));
            effects.add(new GuardEffect.Run(runs, step));
            runs++;
        } else if (one.removed == null) {
            one.runs(Held.NO_RUN, Long.MAX_VALUE);
        } else {
            settle(one, one.removed ? 0 : GuardReport.NOT_REMOVED, nowNs);
        }
    }

    private void removed(String id, boolean gone, long nowNs) {
        Held one = held.get(id);
        if (one == null) {
            return;
        }
        one.removed = gone;
        if (one.stage == Stage.RUNNING && one.run == Held.NO_RUN) {
            settle(one, gone ? 0 : GuardReport.NOT_REMOVED, nowNs);
            proceed(nowNs);
        }
    }

    private void stepEnded(long run, int rc, long nowNs) {
        for (Held one : List.copyOf(held.values())) {
            if (one.run == run) {
                if (rc == 0) {
                    settle(one, rc, nowNs);
                } else {
                    failed(one, rc, nowNs);
                }
            }
        }
        proceed(nowNs);
    }

    /** Handles a failed step by trying the next one, falling back from demote to stop, or giving up. */
    private void failed(Held one, int rc, long nowNs) {
        if (one.next < one.steps().size()) {
            startNext(one, nowNs);
        } else if (one.demoting) {
            one.settle(Stage.KEPT);
            one.wait(false);
            remove(one);
        } else {
            settle(one, rc, nowNs);
        }
    }

    private void settle(Held one, int rc, long nowNs) {
        long sinceMs = ms(nowNs - roundSinceNs);
        String id = one.hold.id();
        if (one.demoting && rc == 0) {
            one.demoted = true;
            one.settle(Stage.KEPT);
            tell(new GuardReport.Demoted(id, sinceMs));
        } else {
            one.settle(rc == 0 ? Stage.DONE : Stage.FAILED);
            tell(new GuardReport.Stopped(id, rc, sinceMs));
        }
    }

    private void endRound(long nowNs) {
        inRound = false;
        held.values().removeIf(one -> one.stage == Stage.DONE);
        int failures = (int) held.values().stream().filter(GuardCore::hasFailed).count();
        tell(new GuardReport.AllStopped(failures, ms(nowNs - roundSinceNs)));
        boolean unsafe = failures > 0 && !isEntitled(nowNs);
        if (unsafe) {
            fenceUnlessUnderWay(nowNs);
        } else {
            forgetFailures();
        }
        if ((orphaned || ending) && fencing == NO_FENCING) {
            effects.add(new GuardEffect.End(!unsafe));
        }
    }

    private static boolean hasFailed(Held one) {
        return one.stage == Stage.FAILED;
    }

    private void fenceUnlessUnderWay(long nowNs) {
        if (fencing == NO_FENCING && !settings.selfFence().isEmpty()) {
            fence(0, nowNs);
        }
    }

    /** Tries a self-fencing method, wrapping around after the last one, for as long as fencing is still necessary. */
    private void fence(int number, long nowNs) {
        List<SelfFence> ways = settings.selfFence();
        boolean reason = suicide || inRound || isAny(Stage.FAILED);
        if (!reason) {
            fencing = NO_FENCING;
            if (orphaned || ending) {
                effects.add(new GuardEffect.End(true));
            }
            return;
        }
        fencing = number % ways.size();
        fencingUntilNs = nowNs + FENCING_PATIENCE_NS;
        SelfFence way = ways.get(fencing);
        tell(new GuardReport.SelfFencing(way.toString()));
        effects.add(new GuardEffect.Fence(fencing, way));
    }

    /** Tries the next method after a failure. After the last method, the fencing timeout serves as a pause. */
    private void fencingEnded(int way, int rc, long nowNs) {
        boolean last = way == settings.selfFence().size() - 1;
        if (way == fencing && rc != 0 && !last) {
            fence(way + 1, nowNs);
        }
    }

    private void tell(GuardReport report) {
        effects.add(new GuardEffect.Tell(report));
    }

    private static long ms(long ns) {
        return TimeUnit.NANOSECONDS.toMillis(ns);
    }

    /** Returns the IDs of the registered resources, for tests. */
    Set<String> ids() {
        return Set.copyOf(held.keySet());
    }
}
