package io.aplomb.cluster.watchdog;

import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.cluster.lease.LeasePhase;
import io.aplomb.cluster.lease.LeaseStatus;
import io.aplomb.cluster.watchdog.LeaseWatchdogSettings.SelfFence;
import io.aplomb.cluster.watchdog.TrackedResource.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Decision logic of the lease watchdog, which maps (state, event, time) to effects. It maintains
 * one invariant: a guarded resource runs only while the lease permits it.
 *
 * <pre>
 *  lease                                   guarded resources
 *  valid, or any under the policy FREEZE   keep running
 *  the same, in phase RELEASING            orderly round
 *  none, expired or surrendered            emergency round --failure, or margin over--&gt; self-fencing
 * </pre>
 *
 * <p>A round always runs to completion, even if a new lease arrives, because a partial stop is
 * worse than a complete one. Unguarded resources are never touched.
 *
 * <p>The core does not compare the lease with the clock. The caller delivers {@link
 * WatchdogEvent.Lease} at {@link #dueNs}, whenever the phase changes, and after every command that
 * affects the lease.
 */
final class LeaseWatchdogCore {

    /** If the machine still runs this long after a reset attempt, the next method is tried. */
    private static final long FENCING_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    /** The age of the last keepalive at which the daemon cannot be trusted to cancel a start. */
    private static final long DAEMON_UNRESPONSIVE_NS = TimeUnit.MILLISECONDS.toNanos(300);

    private static final int NO_FENCING = -1;

    private final List<WatchdogEffect> effects = new ArrayList<>();
    private final StopRound round = new StopRound(effects::add);
    private LeaseWatchdogSettings settings = LeaseWatchdogSettings.DEFAULT;
    private LeaseStatus.OwnLease lease = WatchdogState.NO_LEASE;
    private LeaseExpiryPolicy policy = LeaseExpiryPolicy.STOP;

    /** Whether this process has its state but has not seen the lease yet. */
    private boolean awaitingLease;

    /** When this process took over. The stop margin does not begin earlier. */
    private long initializedNs;

    private int daemonPid;
    private long keepaliveNs;
    private Set<String> starting = Set.of();

    /** Whether everything must stop for the rest of the session, regardless of the policy. */
    private boolean surrendered;

    private boolean stopReported;
    private boolean overdue;
    private boolean exiting;
    private boolean suicide;
    private int fencing = NO_FENCING;
    private long fencingUntilNs;

    /** Processes an event and returns its effects. The time must never decrease. */
    List<WatchdogEffect> on(WatchdogEvent event, long nowNs) {
        switch (event) {
            case WatchdogEvent.CommandReceived(WatchdogCommand command) -> handle(command, nowNs);
            case WatchdogEvent.Lease update -> updateLease(update, nowNs);
            case WatchdogEvent.Detached _ -> {
                daemonPid = 0;
                setStarting(Set.of());
            }
            case WatchdogEvent.Abandoned _ -> {
                surrendered = true;
                exiting = true;
            }
            case WatchdogEvent.Removed(String id, boolean succeeded) ->
                    round.removed(id, succeeded, nowNs);
            case WatchdogEvent.StepEnded(long run, int rc) -> round.stepEnded(run, rc, nowNs);
            case WatchdogEvent.FencingEnded(int method, int rc) -> fencingEnded(method, rc, nowNs);
        }
        if (!awaitingLease) {
            enforce(nowNs, nowNs);
            advance(nowNs);
        }
        List<WatchdogEffect> result = List.copyOf(effects);
        effects.clear();
        return result;
    }

    /** Returns when the next event is due, or {@link Long#MAX_VALUE} if never. */
    long dueNs() {
        long due =
                Math.min(round.stepDeadlineNs(), lease.held() ? lease.untilNs() : Long.MAX_VALUE);
        if (round.isEmergency() && !overdue) {
            due = Math.min(due, marginEndNs());
        }
        if (round.hasKillable()) {
            due = Math.min(due, gracefulStopEndNs());
        }
        if (daemonPid != 0 && hasForbiddenStart()) {
            due = Math.min(due, keepaliveNs + DAEMON_UNRESPONSIVE_NS);
        }
        return fencing == NO_FENCING ? due : Math.min(due, fencingUntilNs);
    }

    /**
     * Returns whether to feed the hardware watchdog. It is fed while this machine holds no guarded
     * resource without a lease, or can still stop them all within the margin.
     */
    boolean shouldFeed(long nowNs) {
        if (fencing != NO_FENCING) {
            return false;
        }
        return round.isEmergency() ? nowNs < marginEndNs() : !hasUnsafeFailure();
    }

    boolean isStopping() {
        return round.isInProgress();
    }

    LeaseWatchdogSettings settings() {
        return settings;
    }

    List<LeasedResource> resources() {
        return round.resources();
    }

    /** Returns the IDs of the registered resources. */
    Set<String> ids() {
        return resources().stream().map(LeasedResource::id).collect(Collectors.toSet());
    }

    private void handle(WatchdogCommand command, long nowNs) {
        switch (command) {
            case WatchdogCommand.Attach(int pid) -> {
                daemonPid = pid;
                keepaliveNs = nowNs;
                exiting = false;
            }
            case WatchdogCommand.Initialize(WatchdogState state, _) -> {
                settings = state.settings();
                state.resources().forEach(round::register);
                initializedNs = nowNs;
                awaitingLease = true;
            }
            case WatchdogCommand.Configure(LeaseWatchdogSettings changed) -> settings = changed;
            case WatchdogCommand.Register(LeasedResource resource) -> round.register(resource);
            case WatchdogCommand.Release(String id) -> round.release(id);
            case WatchdogCommand.Starting(Set<String> ids) -> setStarting(ids);
            case WatchdogCommand.Keepalive _ -> keepaliveNs = nowNs;
            case WatchdogCommand.Surrender _ -> {
                surrendered = true;
                if (!round.isInProgress()) {
                    round.clearFailures();
                }
            }
            case WatchdogCommand.Shutdown _ -> exiting = true;
            case WatchdogCommand.ConfigureLease _,
                    WatchdogCommand.ConfigureNetwork _,
                    WatchdogCommand.ProbePaths _,
                    WatchdogCommand.Mark _ -> {}
        }
    }

    /** A start that has overlapped a stop may have undone it, so the resource is stopped again. */
    private void setStarting(Set<String> ids) {
        starting.stream().filter(id -> !ids.contains(id)).forEach(round::reset);
        starting = ids;
    }

    private void updateLease(WatchdogEvent.Lease update, long nowNs) {
        LeaseStatus.OwnLease before = lease;
        lease = update.own();
        policy = update.policy();
        awaitingLease = false;
        round.setUnguarded(update.unguarded());
        boolean sameSession = lease.session() == before.session();
        boolean samePhase = sameSession && lease.phase() == before.phase();
        surrendered &= sameSession;
        stopReported &= samePhase;
        if (lease.phase() == LeasePhase.EXPIRED && !samePhase) {
            expire(nowNs);
        } else if (samePhase && before.held() && !lease.held()) {
            reportLapse(policy, nowNs);
        } else if (lease.phase() == LeasePhase.ACTIVE
                && mayRun()
                && lease.held()
                && !round.isInProgress()) {
            round.clearFailures();
        }
    }

    private void expire(long nowNs) {
        // A resource that an orderly round could not stop has not been killed yet.
        round.clearFailures();
        LeaseExpiryPolicy action = expiryAction();
        if (!surrendered) {
            reportLapse(action, nowNs);
        }
        if (action == LeaseExpiryPolicy.SUICIDE && !settings.selfFence().isEmpty()) {
            suicide = true;
            round.guarded().forEach(round::remove);
            startSelfFencing(nowNs);
        }
        enforce(lease.untilNs(), nowNs);
    }

    private void reportLapse(LeaseExpiryPolicy action, long nowNs) {
        emit(
                new WatchdogReport.Lapsed(
                        action, TimeUnit.NANOSECONDS.toMillis(nowNs - lease.untilNs())));
    }

    private LeaseExpiryPolicy expiryAction() {
        boolean harmsUnguarded = policy == LeaseExpiryPolicy.SUICIDE && round.hasUnguarded();
        return surrendered || harmsUnguarded || policy == LeaseExpiryPolicy.FREEZE
                ? LeaseExpiryPolicy.STOP
                : policy;
    }

    /** Returns whether other nodes cannot be starting this node's resources. */
    private boolean mayRun() {
        return switch (lease.phase()) {
            case NONE, ACTIVE, RELEASING ->
                    !surrendered && (lease.held() || policy == LeaseExpiryPolicy.FREEZE);
            case EXPIRED, STOPPED -> false;
        };
    }

    /**
     * Queues the resources that must stop.
     *
     * @param dueNs since when they have had to stop
     */
    private void enforce(long dueNs, long nowNs) {
        if (suicide) {
            return;
        }
        if (!mayRun()) {
            round.stopAtOnce(expiryAction() == LeaseExpiryPolicy.DEMOTE, dueNs);
        } else if (lease.phase() == LeasePhase.RELEASING) {
            round.stopInOrder(nowNs);
        }
    }

    private void advance(long nowNs) {
        if (daemonPid != 0
                && hasForbiddenStart()
                && nowNs >= keepaliveNs + DAEMON_UNRESPONSIVE_NS) {
            // It could resume after another node has taken over, and complete the start.
            emit(
                    new WatchdogReport.Message(
                            "killing the unresponsive daemon, which is starting " + starting));
            effects.add(new WatchdogEffect.KillDaemon(daemonPid));
            daemonPid = 0;
        }
        round.abortOverdueSteps(nowNs);
        if (round.isEmergency() && nowNs >= gracefulStopEndNs()) {
            round.killRemaining();
        }
        round.proceed(starting, nowNs);
        checkFencing(nowNs);
        if (!round.isInProgress()) {
            reportStop();
            if (exiting && fencing == NO_FENCING) {
                effects.add(new WatchdogEffect.Exit(!hasUnsafeFailure()));
            }
        }
    }

    private boolean hasForbiddenStart() {
        return (!mayRun() || lease.phase() == LeasePhase.RELEASING)
                && round.guarded().stream().anyMatch(tracked -> starting.contains(tracked.id()));
    }

    private boolean hasUnsafeFailure() {
        return !mayRun() && round.isAny(Stage.FAILED);
    }

    /** Notifies the lease protocol that the stop which its phase demands has ended. */
    private void reportStop() {
        boolean complete = round.guarded().isEmpty();
        boolean due =
                lease.phase() == LeasePhase.RELEASING
                        || (lease.phase() == LeasePhase.EXPIRED && complete);
        if (due && !stopReported && !suicide && round.areUnguarded(starting)) {
            stopReported = true;
            effects.add(new WatchdogEffect.StopFinished(complete));
        }
    }

    private long marginEndNs() {
        return Math.max(round.sinceNs(), initializedNs)
                + TimeUnit.MILLISECONDS.toNanos(settings.stopMarginMs());
    }

    private long gracefulStopEndNs() {
        return round.sinceNs() + TimeUnit.MILLISECONDS.toNanos(settings.gracefulStopMs());
    }

    private void checkFencing(long nowNs) {
        boolean wasOverdue = overdue;
        overdue = round.isEmergency() && nowNs >= marginEndNs();
        if (overdue && !wasOverdue) {
            emit(new WatchdogReport.Message("not all resources were stopped in time"));
        }
        if (overdue || (!round.isInProgress() && hasUnsafeFailure())) {
            startSelfFencing(nowNs);
        }
        if (fencing != NO_FENCING && nowNs >= fencingUntilNs) {
            fence(fencing + 1, nowNs);
        }
    }

    private void startSelfFencing(long nowNs) {
        if (fencing == NO_FENCING) {
            fence(0, nowNs);
        }
    }

    /**
     * Tries a self-fencing method, wrapping around after the last one, for as long as fencing is
     * still necessary.
     */
    private void fence(int number, long nowNs) {
        List<SelfFence> methods = settings.selfFence();
        if (methods.isEmpty() || !(suicide || round.isInProgress() || round.isAny(Stage.FAILED))) {
            fencing = NO_FENCING;
            suicide = false;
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
}
