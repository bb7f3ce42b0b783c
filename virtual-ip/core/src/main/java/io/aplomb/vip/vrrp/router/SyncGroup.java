package io.aplomb.vip.vrrp.router;

import io.aplomb.base.Check;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Group of virtual routers that are Master together or not at all: keepalived's {@code
 * vrrp_sync_group}. Not thread-safe.
 *
 * <p>After each event:
 *
 * <ol>
 *   <li>The worst readiness of any member applies to all. One fault moves all to FAULT, and they
 *       leave it when the last fault clears. No member starts until all have their first tracking
 *       results.
 *   <li>If one member yields, all move to BACKUP.
 *   <li>All become Master once each of them is eligible, because its own Master is silent, has
 *       resigned or has a lower priority. An eligible member stays eligible until it accepts an
 *       advert.
 * </ol>
 *
 * <p>All members are therefore in the same state, except one that a reload adds to a group in
 * MASTER: the others stay Master, and it joins them once it has its first tracking results. If each
 * of two machines has the higher priority for one member, the current Master stays and the group
 * does not oscillate.
 */
public final class SyncGroup {

    private final SequencedMap<String, VirtualRouter> members = new LinkedHashMap<>();
    private final Set<VirtualRouter> joining = new HashSet<>();
    private State state;

    /**
     * Creates a group of routers that have not started. Their events must go through the group from
     * now on.
     *
     * @param routers at least one, with unique names
     */
    public SyncGroup(List<VirtualRouter> routers) {
        this(routers, State.INITIALIZE);
    }

    /**
     * Creates a group after a reload, when some routers may be running; {@link #start} starts the
     * others.
     *
     * @param former the state of the group that this one replaces
     */
    public SyncGroup(List<VirtualRouter> routers, State former) {
        state = former;
        Check.argument(!routers.isEmpty(), "a group requires at least one member");
        for (VirtualRouter router : routers) {
            router.becomeMember();
            Check.argument(members.put(router.config().name(), router) == null, "duplicate member");
        }
    }

    /**
     * Handles an event for one member.
     *
     * @throws IllegalArgumentException for startup and shutdown, which apply to the whole group
     */
    public List<GroupEffect> on(String member, Event event, long nowNs) {
        VirtualRouter router = members.get(member);
        Check.argument(router != null, "no such member");
        boolean groupWide = event instanceof Event.Startup || event instanceof Event.Shutdown;
        Check.argument(!groupWide, "startup and shutdown apply to the whole group");
        Check.present(router, "member").handle(event, nowNs);
        return reconcile(nowNs);
    }

    /**
     * Handles an event for all members: startup, shutdown or a change of an item that the group
     * tracks.
     */
    public List<GroupEffect> onAll(Event event, long nowNs) {
        // Otherwise the first member could start before a fault of the last is known.
        propagateReadiness(nowNs);
        for (VirtualRouter router : members.values()) {
            router.handle(event, nowNs);
        }
        return reconcile(nowNs);
    }

    /**
     * Starts the members that are not running. If all others are Master, the new members become
     * Master as soon as they are ready, so that adding a member does not cause a failover.
     */
    public List<GroupEffect> start(long nowNs) {
        List<VirtualRouter> waiting =
                members.values().stream().filter(each -> each.state() == State.INITIALIZE).toList();
        boolean groupIsMaster =
                waiting.size() < members.size()
                        && members.values().stream()
                                .filter(each -> !waiting.contains(each))
                                .allMatch(each -> each.state() == State.MASTER);
        if (groupIsMaster) {
            joining.addAll(waiting);
        }
        propagateReadiness(nowNs);
        for (VirtualRouter router : members.values()) {
            router.handle(new Event.Startup(), nowNs);
        }
        return reconcile(nowNs);
    }

    /** Releases the members. Each keeps its state until its next event. */
    public void dissolve(long nowNs) {
        members.values().forEach(each -> each.leaveGroup(nowNs));
        members.clear();
        joining.clear();
    }

    /** Returns the state shared by all members. */
    public State state() {
        return state;
    }

    private List<GroupEffect> reconcile(long nowNs) {
        alignMembers(nowNs);
        List<GroupEffect> effects = new ArrayList<>();
        Set<String> contested = collect(effects);
        if (!contested.isEmpty()) {
            repairCachesExcept(contested, nowNs);
            collect(effects);
        }
        VirtualRouter first = established().findFirst().orElseThrow();
        State next = first.state();
        if (state != State.INITIALIZE && !first.isStarted()) {
            effects.add(new GroupEffect.NotifyStop(state));
        } else if (state != next) {
            effects.add(new GroupEffect.Notify(state, next));
        }
        state = next;
        return effects;
    }

    private void alignMembers(long nowNs) {
        propagateReadiness(nowNs);
        admitJoining(nowNs);
        if (established().anyMatch(each -> each.state() != State.MASTER)) {
            members.values().forEach(each -> each.stepDown(nowNs));
        }
        if (members.values().stream().allMatch(VirtualRouter::wantsMaster)) {
            members.values().forEach(each -> each.promote(nowNs));
        }
    }

    /** Returns the members that are not waiting to join. There is always at least one. */
    private Stream<VirtualRouter> established() {
        return members.values().stream().filter(each -> !joining.contains(each));
    }

    /** Admits joining members that are ready, and promotes them if the group is Master. */
    private void admitJoining(long nowNs) {
        boolean groupIsMaster = established().allMatch(each -> each.state() == State.MASTER);
        List<VirtualRouter> ready =
                joining.stream().filter(each -> each.state() != State.INITIALIZE).toList();
        ready.forEach(joining::remove);
        if (groupIsMaster) {
            ready.forEach(each -> each.promote(nowNs));
        }
    }

    private void propagateReadiness(long nowNs) {
        Readiness worst = Readiness.READY;
        for (VirtualRouter router : members.values()) {
            worst = worst.worse(router.readiness());
        }
        for (VirtualRouter router : members.values()) {
            router.applyGroupReadiness(worst, nowNs);
        }
    }

    /**
     * Collects the members' effects and returns the members that received a lower-priority advert.
     */
    private Set<String> collect(List<GroupEffect> effects) {
        Set<String> contested = new HashSet<>();
        for (Map.Entry<String, VirtualRouter> member : members.entrySet()) {
            for (Effect effect : member.getValue().drain()) {
                if (effect instanceof Effect.NotifyLowerMaster) {
                    contested.add(member.getKey());
                }
                effects.add(new GroupEffect.OfMember(member.getKey(), effect));
            }
        }
        return contested;
    }

    /**
     * Announces the other members' addresses too, because a lower-priority Master has held and
     * announced those of the whole group.
     */
    private void repairCachesExcept(Set<String> contested, long nowNs) {
        for (Map.Entry<String, VirtualRouter> member : members.entrySet()) {
            if (!contested.contains(member.getKey())) {
                member.getValue().repairCaches(nowNs);
            }
        }
    }
}
