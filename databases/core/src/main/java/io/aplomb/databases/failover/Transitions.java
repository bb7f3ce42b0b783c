package io.aplomb.databases.failover;

import io.aplomb.api.platform.ServerProblem;
import io.aplomb.api.platform.ServerProblem.Effect;
import io.aplomb.api.platform.ServerProblems;
import io.aplomb.base.RefusedException;
import io.aplomb.databases.model.Durability;
import io.aplomb.databases.model.HistoryEntry.Kind;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Member.State;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.Position;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.Voters;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The state machine of a replica set. Pure.
 *
 * <p>Any node applies a change to the latest state and commits the result with a compare-and-set.
 * The result includes the decisions that follow from the change, so there is no coordinator that
 * could fail between two steps.
 */
public final class Transitions {
    private Transitions() {}

    /**
     * Returns the state after a change and its consequences, which equals {@code set} if a report
     * is outdated.
     *
     * @throws RefusedException if an administrator's request is impossible
     */
    public static ReplicaSet apply(ReplicaSet set, Change change, Facts facts)
            throws RefusedException {
        if (set.isGalera()) {
            return GaleraTransitions.apply(set, change, facts);
        }
        ReplicaSet changed = changed(set, change, facts);
        if (facts.paused()) {
            return changed;
        }
        ReplicaSet current = withLostNodes(changed, facts);
        if (!(current.phase() instanceof Phase.Electing electing)) {
            return current;
        }
        long ageMs = set.phase() instanceof Phase.Electing ? facts.phaseAgeMs() : 0;
        return new Election(current, electing, facts.nowMs(), ageMs).decided();
    }

    static ReplicaSet changed(ReplicaSet set, Change change, Facts facts) throws RefusedException {
        long nowMs = facts.nowMs();
        return switch (change) {
            case Change.Advance _, Change.Synced _, Change.View _ -> set;
            case Change.Started it -> set.withMember(it.node(), each -> started(set, each, it));
            case Change.Left it -> set.withMember(it.node(), each -> each.with(State.OFFLINE));
            case Change.Initialized it -> initialized(set, it, nowMs);
            case Change.Report it -> it.epoch() == set.epoch() ? reported(set, it, nowMs) : set;
            case Change.Diverged it ->
                    set.withEvent(nowMs, Kind.DIVERGED, it.node(), it.description());
            case Change.PrimaryFailed it ->
                    it.epoch() == set.epoch() ? primaryLost(set, it.reason(), nowMs) : set;
            case Change.Restartable it -> it.epoch() == set.epoch() ? restartable(set, true) : set;
            case Change.Frozen it -> it.epoch() == set.epoch() ? frozen(set, it) : set;
            case Change.SetVoters it -> it.epoch() == set.epoch() ? voters(set, it, nowMs) : set;
            case Change.Opened it -> it.epoch() == set.epoch() ? opened(set, nowMs) : set;
            case Change.HandedOver it -> it.epoch() == set.epoch() ? handedOver(set, it) : set;
            case Change.SwitchoverCancelled it -> cancelled(set, it, nowMs);
            case Change.Switchover it -> Requests.switchover(set, it, facts);
            case Change.Failover it -> Requests.failover(set, it, facts);
            case Change.AddMember it -> Requests.add(set, it.node(), facts);
            case Change.RemoveMember it -> Requests.remove(set, it.node(), facts);
            case Change.Request it -> Requests.work(set, it, facts);
            case Change.Completed it -> set.withMember(it.node(), each -> completed(each, it));
            case Change.SetOption it -> Requests.setOption(set, it);
            case Change.FoundVersion it -> set.with(set.settings().withFoundVersion(it.version()));
            case Change.SetParameters it ->
                    set.with(set.settings().withParameters(it.parameters()));
            case Change.OfSite it -> SiteTransitions.changed(set, it, nowMs);
            case Change.OfUpgrade it -> UpgradeTransitions.changed(set, it, facts);
            case Change.SetTags it -> set.withMember(it.node(), each -> each.with(it.tags()));
        };
    }

    private static Member started(ReplicaSet set, Member member, Change.Started it) {
        Member.Status known = member.status();
        if (known.session() == it.session() && known.state() != State.OFFLINE) {
            return member;
        }
        // Its machine may have lost its power since, and with it rows that are not crash-safe.
        boolean outdated =
                !set.isGalera() && !it.node().equals(set.primary()) && set.isFrozen(it.node());
        ServerProblems problems =
                ServerProblems.NONE.withIf(outdated, ServerProblem.Kind.POSITION_OUTDATED);
        return member.with(new Member.Status(State.JOINING, it.session(), known.epoch(), problems));
    }

    /**
     * Returns the set with a replica's position. The report also replaces what the status says
     * about the replica's promotion, because the election decides by the status.
     */
    private static ReplicaSet frozen(ReplicaSet set, Change.Frozen it) {
        if (!(set.phase() instanceof Phase.Electing electing)) {
            return set;
        }
        ReplicaSet changed = set.with(electing.withFrozen(it.node(), it.position()));
        Member member = set.member(it.node());
        boolean hindered = it.problems().has(Effect.PREVENTS_PROMOTION);
        if (member.state() == State.OFFLINE || (!hindered && member.canBePromoted())) {
            return changed;
        }
        // A node of cluster version 4 would take any other problem for a failure to join.
        ServerProblems obstacles =
                it.problems().filter(kind -> kind.has(Effect.PREVENTS_PROMOTION));
        return changed.withMember(it.node(), each -> each.with(State.JOINING).with(obstacles));
    }

    private static Member completed(Member member, Change.Completed it) {
        return member.request() == it.request() ? member.with(Member.Request.NONE) : member;
    }

    private static ReplicaSet initialized(ReplicaSet set, Change.Initialized it, long nowMs) {
        return set.phase() instanceof Phase.Initializing
                ? set.withIdentity(it.identity())
                        .with(new Phase.Promoting())
                        .withEvent(nowMs, Kind.CREATED, set.primary(), "the first primary")
                : set;
    }

    private static ReplicaSet reported(ReplicaSet set, Change.Report it, long nowMs) {
        Member.Status known = set.member(it.node()).status();
        if (known.state() == State.OFFLINE) {
            return set;
        }
        boolean attached = it.state() == State.STREAMING || it.state() == State.LAGGING;
        long epoch = attached ? it.epoch() : known.epoch();
        Member.Status status = new Member.Status(it.state(), known.session(), epoch, it.problems());
        ReplicaSet changed = set.withMember(it.node(), each -> each.with(status));
        // The texts are compared, because a set in format 2 can lose the kinds.
        String shown = known.problems().text();
        String added =
                it.problems().all().stream()
                        .map(ServerProblem::text)
                        .filter(text -> !shown.contains(text))
                        .collect(Collectors.joining("; "));
        return added.isEmpty() ? changed : changed.withEvent(nowMs, Kind.PROBLEM, it.node(), added);
    }

    private static ReplicaSet primaryLost(ReplicaSet set, String reason, long nowMs) {
        return switch (set.phase()) {
            case Phase.Initializing _, Phase.Electing _, Phase.Suspended _, Phase.Standby _ -> set;
            case Phase.Promoting _, Phase.Serving _, Phase.SwitchingOver _ ->
                    withoutStaleVoters(set)
                            .with(
                                    new Phase.Electing(
                                            Phase.Cause.FAILURE, reason, "", Map.of(), false))
                            .withEvent(nowMs, Kind.PRIMARY_LOST, set.primary(), reason);
        };
    }

    /**
     * Returns the set of a cache without the voters that have reported a failure. No client's write
     * waits for a voter there, so such a replica may lack any number of writes.
     */
    private static ReplicaSet withoutStaleVoters(ReplicaSet set) {
        if (!Durability.mayLoseWrites(set.settings())) {
            return set;
        }
        Voters voters = set.voters();
        Set<String> kept = new TreeSet<>(voters.nodes());
        kept.removeIf(node ->
                set.member(node).state() != State.OFFLINE && !set.member(node).canBePromoted());
        return set.with(new Voters(kept, voters.synchronous() && !kept.isEmpty(), voters.floor()));
    }

    static ReplicaSet restartable(ReplicaSet set, boolean restartable) {
        return set.phase() instanceof Phase.Electing it
                ? set.with(
                        new Phase.Electing(
                                it.cause(), it.reason(), it.preferred(), it.frozen(), restartable))
                : set;
    }

    private static ReplicaSet voters(ReplicaSet set, Change.SetVoters it, long nowMs) {
        if (set.phase() instanceof Phase.Electing || set.isPassive()) {
            return set;
        }
        Voters before = set.voters();
        ReplicaSet changed =
                set.with(new Voters(it.nodes(), it.synchronous(), before.floor()))
                        .withMembers(each ->
                                before.nodes().contains(each.node())
                                                && !it.nodes().contains(each.node())
                                        ? removedVoter(each)
                                        : each);
        if (before.synchronous() && !it.synchronous()) {
            return withAloneEvent(changed, nowMs);
        }
        return !before.synchronous() && it.synchronous()
                ? changed.withEvent(
                        nowMs,
                        Kind.PROTECTED,
                        set.primary(),
                        Durability.mayLoseWrites(set.settings())
                                ? "a replica is up to date"
                                : "a replica has every write")
                : changed;
    }

    /**
     * A removed voter attaches again before it reports, which can take minutes if it must first
     * apply its relay log. Its last report must not make it a voter, or give it reads, by then.
     */
    private static Member removedVoter(Member member) {
        return member.state() == State.STREAMING ? member.with(State.LAGGING) : member;
    }

    static ReplicaSet withAloneEvent(ReplicaSet set, long nowMs) {
        String text = "no replica acknowledges writes, so there is no automatic failover";
        return set.withEvent(nowMs, Kind.ALONE, set.primary(), text);
    }

    private static ReplicaSet opened(ReplicaSet set, long nowMs) {
        return set.phase() instanceof Phase.Promoting
                ? set.with(new Phase.Serving())
                        .withEvent(nowMs, Kind.SERVING, set.primary(), "accepts writes")
                : set;
    }

    private static ReplicaSet handedOver(ReplicaSet set, Change.HandedOver it) {
        if (!(set.phase() instanceof Phase.SwitchingOver step)) {
            return set;
        }
        if (step.target().isEmpty()) {
            return set.with(new Phase.Suspended(Optional.of(it.position())));
        }
        Map<String, Position> frozen = Map.of(set.primary(), it.position());
        return set.with(
                new Phase.Electing(
                        Phase.Cause.SWITCHOVER, "switchover", step.target(), frozen, true));
    }

    private static ReplicaSet cancelled(ReplicaSet set, Change.SwitchoverCancelled it, long nowMs) {
        return it.epoch() == set.epoch() && set.phase() instanceof Phase.SwitchingOver
                ? set.with(new Phase.Serving())
                        .withEvent(nowMs, Kind.SWITCHOVER_CANCELLED, set.primary(), it.reason())
                : set;
    }

    static ReplicaSet withLostNodes(ReplicaSet set, Facts facts) {
        ReplicaSet current =
                set.withMembers(each -> isOnline(each, facts) ? each : each.with(State.OFFLINE));
        if (set.isPassive()) {
            return current;
        }
        Member primary = current.member(set.primary());
        if (primary.state() != State.OFFLINE) {
            return current;
        }
        String reason =
                isOnline(primary, facts) ? "the cluster has stopped it" : "its node is offline";
        return primaryLost(current, reason, facts.nowMs());
    }

    private static boolean isOnline(Member member, Facts facts) {
        return Objects.equals(facts.sessions().get(member.node()), member.status().session());
    }
}
