package io.aplomb.vip.vrrp.router;

import io.aplomb.base.Check;
import io.aplomb.base.net.IpAddress;
import io.aplomb.vip.vrrp.wire.Advert;
import io.aplomb.vip.vrrp.wire.Delivery.Multicast;
import io.aplomb.vip.vrrp.wire.Vrrp;
import java.util.ArrayList;
import java.util.List;

/**
 * State machine of one virtual router. It takes events and the current time and returns effects,
 * and uses no sockets, threads or clocks. Not thread-safe. See {@link State} for the diagram.
 *
 * <h2>Election (RFC 9568 section 6.4)</h2>
 *
 * <p>A Backup restarts the Master down timer on every advert that it accepts: one with at least its
 * own priority, or any advert if preemption is off. It ignores lower-priority adverts, so the timer
 * expires; Skew_Time makes that happen sooner for a higher priority. A Master yields immediately to
 * a higher priority, or to an equal priority from a higher address. On a lower-priority advert it
 * stays Master, answers with an advert (section 1.2, change 5) and announces the addresses again.
 *
 * <h2>keepalived extensions</h2>
 *
 * <p>The effective priority depends on the tracked items and replaces the RFC's Priority
 * everywhere. With {@code preempt_delay}, a Backup accepts a lower-priority Master for that long
 * after its first advert and then lets the timer expire. A router leaves FAULT through BACKUP.
 *
 * <h2>Manual handover</h2>
 *
 * <p>On an operator's request the Master resigns and waits long enough for any Backup to take over,
 * even one that missed the resignation. It does not preempt the new Master, whatever its priority,
 * because the addresses would otherwise move straight back. If no router takes over, it becomes
 * Master again.
 *
 * <h2>Advert timing</h2>
 *
 * <p>Adverts are due at whole multiples of the interval after the first one, so they do not drift.
 * After a pause of the machine, the router sends one immediately and restarts the schedule.
 */
public final class VirtualRouter {

    private static final long UNSET = Long.MIN_VALUE;

    private final List<Effect> out = new ArrayList<>();
    private final Timers timers = new Timers(out::add);
    private final Counters counters = new Counters();
    private final MasterRole role = new MasterRole(out::add, timers, counters);
    private final RouterHealth health;
    private final MasterDownTimer master;

    private RouterConfig config;
    private ElectionOptions election;
    private State state = State.INITIALIZE;
    private boolean started;
    private long latestNs = Long.MIN_VALUE;
    private long sinceNs;
    private int priority;

    private long preemptAtNs = UNSET;

    private HandoverState handoverState = HandoverState.NO;

    private boolean grouped;
    private Readiness groupReadiness = Readiness.READY;
    private boolean wantsMaster;

    /** Progress of a manual handover since this router was last Master. */
    private enum HandoverState {
        NO,
        /** No other router has taken over yet. */
        WAITING,
        /** Another router has taken over. */
        TAKEN
    }

    public VirtualRouter(RouterConfig config) {
        this.config = config;
        election = config.election().effective();
        health = new RouterHealth(config);
        priority = health.priority();
        master = new MasterDownTimer(config.wire().version(), config.wire().interval().ns());
    }

    /**
     * Handles an event and returns the resulting effects.
     *
     * @param nowNs the time on a monotonic clock
     * @throws IllegalStateException for a member of a sync group, whose events must go to the group
     */
    public List<Effect> on(Event event, long nowNs) {
        Check.state(!grouped, "events for a member must go to its sync group");
        handle(event, nowNs);
        return drain();
    }

    public State state() {
        return state;
    }

    public RouterConfig config() {
        return config;
    }

    /**
     * Returns the earliest timer deadline, or MAX_VALUE if none, for callers that keep no timers
     * themselves.
     */
    public long nextTimerNs() {
        return timers.nextNs();
    }

    public RouterStatus status() {
        List<String> faults = new ArrayList<>(health.faults());
        if (faults.isEmpty() && groupReadiness == Readiness.FAULTY) {
            faults.add("sync group");
        }
        return new RouterStatus(
                config.name(),
                state,
                sinceNs,
                priority,
                state == State.MASTER ? health.source() : master.lastSender(),
                state == State.MASTER ? priority : master.lastSenderPriority(),
                master.downNs(priority, election.downAdverts()),
                faults,
                counters.snapshot());
    }

    // Called by SyncGroup. A router outside a group performs these steps itself.

    void becomeMember() {
        Check.state(!grouped, "the router already belongs to a sync group");
        grouped = true;
    }

    /** Detaches the router from its group. It keeps its state until the next event. */
    void leaveGroup(long nowNs) {
        grouped = false;
        groupReadiness = Readiness.READY;
        if (wantsMaster) {
            wantsMaster = false;
            timers.set(Timer.MASTER_DOWN, nowNs);
        }
    }

    void handle(Event event, long nowNs) {
        Check.argument(nowNs >= latestNs, "the clock went back");
        latestNs = nowNs;
        switch (event) {
            case Event.Startup() -> startup(nowNs);
            case Event.Shutdown() -> shutdown(nowNs);
            case Event.AdvertReceived(Advert advert, IpAddress sender, long receivedNs) ->
                    onAdvert(
                            advert,
                            sender,
                            Math.clamp(receivedNs, Math.min(sinceNs, nowNs), nowNs));
            case Event.TimerExpired(Timer timer) -> expire(timer, nowNs);
            case Event.LinkChanged(boolean up) -> link(up, nowNs);
            case Event.SourceChanged(var address) -> {
                health.source(address);
                applyReadiness(nowNs);
            }
            case Event.TrackedChanged(var item, var status) -> {
                health.tracked(config, item, status);
                reevaluate(nowNs);
            }
            case Event.PriorityChanged(int base) ->
                    reload(config.with(config.election().withPriority(base)), nowNs);
            case Event.AddressesLost(var lost) -> {
                if (state == State.MASTER) {
                    role.restore(self(), lost);
                }
            }
            case Event.Reload(RouterConfig next) -> reload(next, nowNs);
            case Event.HandOver() -> handOver(nowNs);
        }
    }

    List<Effect> drain() {
        List<Effect> effects = List.copyOf(out);
        out.clear();
        return effects;
    }

    Readiness readiness() {
        return health.readiness();
    }

    boolean isStarted() {
        return started;
    }

    boolean wantsMaster() {
        return wantsMaster;
    }

    /** Applies the group's readiness, which is the worst among its members. */
    void applyGroupReadiness(Readiness worst, long nowNs) {
        groupReadiness = worst;
        applyReadiness(nowNs);
    }

    /** Becomes Master because all members are eligible. */
    void promote(long nowNs) {
        if (state == State.BACKUP) {
            becomeMaster(nowNs);
        }
    }

    /**
     * Steps down because another member yielded. Sends no priority 0 advert: the router that took
     * over that member takes this one too, and a resignation would trigger a third router.
     */
    void stepDown(long nowNs) {
        if (state == State.MASTER) {
            role.leave(self(), false);
            becomeBackup(nowNs);
        }
    }

    /** Announces the addresses again because another member received a lower-priority advert. */
    void repairCaches(long nowNs) {
        if (state == State.MASTER) {
            role.repairCaches(self(), nowNs);
        }
    }

    // Events handled in any state.

    /**
     * Starts the router (RFC 9568 section 6.4.1), first removing addresses that a killed
     * predecessor left behind.
     */
    private void startup(long nowNs) {
        if (started) {
            return;
        }
        started = true;
        sinceNs = nowNs;
        joinMulticast();
        out.add(new Effect.RemoveAddresses(config.allAddresses()));
        applyReadiness(nowNs);
    }

    /** Stops the router (RFC 9568 sections 6.4.2 and 6.4.3). */
    private void shutdown(long nowNs) {
        if (!started) {
            return;
        }
        State from = state;
        if (from == State.MASTER) {
            role.leave(self(), true);
        }
        timers.cancelAll();
        started = false;
        wantsMaster = false;
        state = State.INITIALIZE;
        sinceNs = nowNs;
        leaveMulticast(config);
        out.add(new Effect.NotifyStop(from, priority));
    }

    private void link(boolean up, long nowNs) {
        health.link(up);
        if (up && started) {
            // The interface may have been recreated under the same name, without multicast
            // memberships.
            joinMulticast();
        }
        applyReadiness(nowNs);
    }

    private void reload(RouterConfig next, long nowNs) {
        Check.argument(
                config.canReloadAs(next), "the configuration is for a different virtual router");
        LocalRouter former = self();
        config = next;
        election = next.election().effective();
        if (started && !former.config().wire().delivery().equals(next.wire().delivery())) {
            leaveMulticast(former.config());
            joinMulticast();
        }
        if (state == State.MASTER) {
            role.reload(former, self(), nowNs);
        }
        master.ownInterval(next.wire().interval().ns());
        reevaluate(nowNs);
        if (state == State.BACKUP) {
            armMasterDown();
        }
    }

    /** Recomputes priority and faults after the tracked items or their weights may have changed. */
    private void reevaluate(long nowNs) {
        health.evaluate(config);
        int before = priority;
        priority = health.priority();
        if (before != priority) {
            if (started) {
                out.add(new Effect.NotifyPriority(state, before, priority));
            }
            if (state == State.BACKUP) {
                armMasterDown();
            }
        }
        applyReadiness(nowNs);
    }

    /** Enters or leaves FAULT, and leaves INITIALIZE once the router is ready. */
    private void applyReadiness(long nowNs) {
        if (!started) {
            return;
        }
        switch (health.readiness().worse(groupReadiness)) {
            case FAULTY -> {
                if (state != State.FAULT) {
                    fail(nowNs);
                }
            }
            case WAITING -> {}
            case READY -> {
                if (state == State.INITIALIZE || state == State.FAULT) {
                    elect(nowNs);
                }
            }
        }
    }

    private void fail(long nowNs) {
        if (state == State.MASTER) {
            role.leave(self(), true);
        }
        timers.cancelAll();
        wantsMaster = false;
        counters.count(RouterCounter.FAULTS);
        enter(State.FAULT, nowNs);
    }

    /**
     * Enters the election (RFC 9568 section 6.4.1): the address owner becomes Master immediately,
     * other routers start as Backup.
     */
    private void elect(long nowNs) {
        boolean immediately = election.isOwner() && election.startAsMaster();
        if (immediately && !grouped) {
            becomeMaster(nowNs);
            return;
        }
        becomeBackup(nowNs);
        wantsMaster = immediately;
    }

    private void onAdvert(Advert advert, IpAddress sender, long receivedNs) {
        counters.count(RouterCounter.ADVERTS_RECEIVED);
        if (advert.resigns()) {
            counters.count(RouterCounter.RESIGNATIONS_RECEIVED);
        }
        switch (state) {
            case INITIALIZE, FAULT -> {}
            case BACKUP -> onAdvertAsBackup(advert, sender, receivedNs);
            case MASTER -> onAdvertAsMaster(advert, sender, receivedNs);
        }
    }

    private void expire(Timer timer, long nowNs) {
        long dueNs = timers.deadlineNs(timer);
        if (!timers.expire(timer, nowNs)) {
            return;
        }
        switch (timer) {
            case MASTER_DOWN -> onMasterDown(nowNs);
            case ADVERT -> role.advertise(self(), dueNs, nowNs);
            case ANNOUNCE_AGAIN -> role.announceAgain(self());
            case ANNOUNCE_AFTER_LOWER -> role.announceAfterLower(self());
            case ANNOUNCE_REFRESH -> role.refreshAnnouncements(self(), nowNs);
        }
    }

    // BACKUP, RFC 9568 section 6.4.2.

    private void onAdvertAsBackup(Advert advert, IpAddress sender, long receivedNs) {
        master.recordAdvert(advert, sender);
        if (advert.resigns()) {
            master.onResignation(receivedNs);
            armMasterDown();
            return;
        }
        boolean lower = advert.priority() < priority;
        if (handoverState != HandoverState.NO) {
            handoverState = HandoverState.TAKEN;
        } else if (election.preempt() && lower && !isWithinPreemptDelay(receivedNs)) {
            return;
        }
        wantsMaster = false;
        follow(advert, sender, receivedNs);
        if (!lower) {
            preemptAtNs = UNSET;
        } else if (preemptAtNs == UNSET) {
            preemptAtNs = receivedNs + election.preemptDelayNs();
        }
    }

    private void follow(Advert advert, IpAddress sender, long receivedNs) {
        master.follow(
                advert, sender, receivedNs, master.deadlineNs(priority, election.downAdverts()));
        armMasterDown();
    }

    /**
     * Returns whether keepalived's {@code preempt_delay} is still running. It starts at the first
     * advert from a lower-priority Master.
     */
    private boolean isWithinPreemptDelay(long nowNs) {
        return election.preemptDelayNs() > 0 && (preemptAtNs == UNSET || nowNs < preemptAtNs);
    }

    private void onMasterDown(long nowNs) {
        if (grouped) {
            wantsMaster = true;
        } else {
            becomeMaster(nowNs);
        }
    }

    private void armMasterDown() {
        if (wantsMaster) {
            return;
        }
        // After a handover, wait one interval longer than a Backup that missed the resignation.
        int adverts = election.downAdverts() + (handoverState == HandoverState.WAITING ? 1 : 0);
        timers.set(Timer.MASTER_DOWN, master.deadlineNs(priority, adverts));
    }

    // MASTER, RFC 9568 section 6.4.3.

    private void onAdvertAsMaster(Advert advert, IpAddress sender, long receivedNs) {
        if (advert.resigns()) {
            role.onResignation(self(), receivedNs);
            return;
        }
        int rank = Integer.compare(advert.priority(), priority);
        if (rank == 0 && priority == Vrrp.PRIORITY_OWNER) {
            out.add(new Effect.Report(Incident.OWNER_CONFLICT, sender, priority));
        }
        if (rank == 0) {
            rank = sender.compareTo(self().requireSource());
        }
        if (rank > 0) {
            yieldTo(advert, sender, receivedNs);
        } else if (rank < 0) {
            role.onLowerPriorityAdvert(self(), advert, sender, sinceNs, receivedNs);
        } else {
            out.add(new Effect.Report(Incident.SAME_ADDRESS, sender, priority));
        }
    }

    private void yieldTo(Advert advert, IpAddress sender, long nowNs) {
        counters.count(RouterCounter.HIGHER_MASTER_HEARD);
        if (election.higherPrioritySendAdvert()) {
            role.sendAdvert(self());
        }
        role.leave(self(), false);
        master.recordAdvert(advert, sender);
        becomeBackup(nowNs);
        follow(advert, sender, nowNs);
    }

    private void handOver(long nowNs) {
        if (state == State.MASTER) {
            role.leave(self(), true);
            handoverState = HandoverState.WAITING;
            becomeBackup(nowNs);
        }
    }

    // Transitions.

    private void becomeMaster(long nowNs) {
        handoverState = HandoverState.NO;
        timers.cancel(Timer.MASTER_DOWN);
        wantsMaster = false;
        role.enter(self(), nowNs);
        enter(State.MASTER, nowNs);
    }

    private void becomeBackup(long nowNs) {
        wantsMaster = false;
        preemptAtNs = UNSET;
        master.reset(config.wire().interval().ns(), nowNs);
        armMasterDown();
        enter(State.BACKUP, nowNs);
    }

    private void enter(State next, long nowNs) {
        out.add(new Effect.Notify(state, next, priority));
        state = next;
        sinceNs = nowNs;
    }

    private LocalRouter self() {
        return new LocalRouter(config, priority, health.source());
    }

    private void joinMulticast() {
        if (config.wire().delivery() instanceof Multicast(IpAddress group)) {
            out.add(new Effect.JoinGroup(group));
        }
    }

    private void leaveMulticast(RouterConfig of) {
        if (of.wire().delivery() instanceof Multicast(IpAddress group)) {
            out.add(new Effect.LeaveGroup(group));
        }
    }
}
