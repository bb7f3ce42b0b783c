package io.aplomb.databases.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.aplomb.api.platform.ServerProblem;
import io.aplomb.api.platform.ServerProblems;
import io.aplomb.base.RefusedException;
import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.HistoryEntry;
import io.aplomb.databases.model.Member;
import io.aplomb.databases.model.Option;
import io.aplomb.databases.model.Phase;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.ReplicaSetCodec;
import io.aplomb.databases.model.Settings;
import io.aplomb.databases.model.Voters;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A replica set on the real planners and transitions, with modelled servers, a modelled store and a
 * virtual clock. Nodes see the store late, steps are delayed, and commits can take effect long
 * after their node has given up on them.
 */
final class FailoverSimulation {
    private static final long TICK_MS = 50;
    private static final long REPLICA_TIMEOUT_MS = 5_000;
    private static final int FAULT_TICKS = 3_000;
    private static final int RECOVERY_TICKS = 6_000;

    /** The time after its last stall in which a server may still be killed for its stalls. */
    private static final long SUSPICION_MS = 2_000;

    private static final List<ServerProblem> WARNINGS =
            Stream.of(ServerProblem.Kind.values())
                    .filter(kind -> !SimulatedWatch.hasEffect(kind))
                    .map(kind -> kind.of("x", "y"))
                    .toList();

    /** A command that succeeds only if the store still has the version that it was based on. */
    private record Delayed(int version, ReplicaSet next) {}

    /** A mistake that the simulation makes on purpose, to show that its checks find it. */
    enum PlantedFault {
        NONE,
        /** A replica reports its position, but goes on receiving and acknowledging. */
        FREEZE_WITHOUT_DETACHING,
        /** An administrator's failover is forced, although no loss was accepted. */
        FORCE_WITHOUT_CONSENT,
        /** A switchover from the other site does not wait until a member has the whole log. */
        ACTIVATE_WITHOUT_DRAINING,
        /** A replica reports its position, but not that it may have lost rows. */
        FREEZE_WITHOUT_OBSTACLE,
        /**
         * The {@link PrimaryWatch} believes that a replica has every write, whether or not one has.
         */
        WATCH_WITHOUT_VOTERS
    }

    private final boolean administered;
    private final PlantedFault planted;
    private final SimulatedRemoteSite remote;
    private final Set<HistoryEntry.Kind> events = EnumSet.noneOf(HistoryEntry.Kind.class);
    private final Set<PrimaryWatch.Action> actions = new HashSet<>();
    private final Random random;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<ReplicaSet> versions = new ArrayList<>();
    private final List<Delayed> delayed = new ArrayList<>();
    private final Set<Long> acknowledged = new HashSet<>();
    private long nowMs;
    private long phaseSinceMs;
    private long counter;
    private boolean faults = true;

    /** The first epoch after the last accepted loss. Writes to an earlier primary may be lost. */
    private long protectedEpoch;

    /**
     * Creates the set.
     *
     * @param administered whether there are also manual failovers, and moves between two sites
     */
    FailoverSimulation(long seed, boolean administered, PlantedFault planted) {
        this.administered = administered;
        this.planted = planted;
        random = new Random(seed);
        remote = new SimulatedRemoteSite(this, random, planted);
        List<Member> members = new ArrayList<>();
        for (int i = 2 + random.nextInt(3); i > 0; i--) {
            SimulatedNode node = new SimulatedNode("n" + i);
            node.session = ++counter;
            nodes.add(node);
            members.add(
                    new Member(
                            node.name,
                            Member.Tags.DEFAULT,
                            Member.Status.UNKNOWN,
                            Member.Request.NONE));
        }
        Settings settings =
                new Settings("db", Engine.POSTGRESQL, Map.of())
                        .with(
                                Option.ON_LAST_REPLICA_LOST,
                                List.of("block", "auto", "continue", "continue")
                                        .get(random.nextInt(4)));
        versions.add(ReplicaSet.create(settings, nodes.getFirst().name, members));
    }

    ReplicaSet set() {
        return versions.getLast();
    }

    List<SimulatedNode> nodes() {
        return nodes;
    }

    SimulatedRemoteSite remote() {
        return remote;
    }

    /** Returns the kinds of event that the history has had. */
    Set<HistoryEntry.Kind> events() {
        return events;
    }

    /** Returns the decisions that the watches have made. */
    Set<PrimaryWatch.Action> actions() {
        return actions;
    }

    long nextWrite() {
        return ++counter;
    }

    /** Requires that no later primary lacks these writes. */
    void protect(List<Long> writes) {
        acknowledged.addAll(writes);
    }

    /** Accepts that the next epoch has only the writes of one server. */
    void acceptLoss(SimulatedNode successor) {
        acknowledged.retainAll(new HashSet<>(successor.log));
        protectedEpoch = set().epoch() + 1;
    }

    /** Runs with faults and then without, and checks that the set recovers completely. */
    void run() {
        for (int tick = 0; tick < FAULT_TICKS; tick++) {
            if (random.nextInt(40) == 0) {
                injectFault(nodes.get(random.nextInt(nodes.size())));
            }
            if (administered && random.nextInt(40) == 0) {
                failOver(nodes.get(random.nextInt(nodes.size())), random.nextBoolean());
            }
            tick();
        }
        faults = false;
        nodes.forEach(this::repair);
        for (int tick = 0; tick < RECOVERY_TICKS && !isHealthy(); tick++) {
            tick();
        }
        assertThat(isHealthy()).as("recovered: %s", set()).isTrue();
        requireAcknowledgedWrites();
    }

    private boolean isHealthy() {
        SimulatedNode primary = node(set().primary());
        return set().phase() instanceof Phase.Serving
                && remote.isStandby()
                && primary.writable
                && set().voters().synchronous()
                && set().voters().nodes().size() == nodes.size() - 1
                && nodes.stream().allMatch(each -> each == primary || each.streamsFrom(primary));
    }

    private void injectFault(SimulatedNode node) {
        switch (random.nextInt(18)) {
            case 0, 1 -> node.kill();
            case 2 -> node.isolated = true;
            case 3 -> node.unreplicated = true;
            case 4 -> node.restartDaemon();
            case 5 -> loseLease(node);
            case 6 -> request(new Change.Switchover("", 0, true));
            case 7 -> request(new Change.Request(node.name, Member.Request.RESTART));
            case 8 -> nodes.forEach(this::repair);
            case 9 -> {
                node.suspect = true;
                loseLease(node);
                node.kill();
            }
            case 10 -> node.backlogUntilMs = nowMs + random.nextInt(20_000);
            case 11 ->
                    node(set().primary()).stallMs =
                            List.of(4_000L, 8_000L, 600_000L).get(random.nextInt(3));
            case 12 -> node.diskFull = true;
            case 13, 14 ->
                    node.warnings =
                            new ServerProblems(
                                    WARNINGS.stream().filter(_ -> random.nextBoolean()).toList());
            default -> repair(node);
        }
    }

    /** A paused machine loses its session before its server is killed. */
    private void loseLease(SimulatedNode node) {
        node.session = 0;
        if (random.nextBoolean()) {
            node.kill();
        }
    }

    private void repair(SimulatedNode node) {
        node.isolated = false;
        node.unreplicated = false;
        node.diskFull = false;
        if (!faults || random.nextInt(4) == 0) {
            node.stallMs = 0;
        }
        if (node.session == 0) {
            node.kill();
            node.session = ++counter;
            node.restartDaemon();
        }
    }

    private void failOver(SimulatedNode target, boolean force) {
        request(
                new Change.Failover(
                        set().epoch(),
                        target.name,
                        force || planted == PlantedFault.FORCE_WITHOUT_CONSENT));
    }

    /** Commits a change at once, unless it is refused. */
    void request(Change change) {
        try {
            append(apply(change));
        } catch (RefusedException _) {
            // The set is in no state for it.
        }
    }

    private void tick() {
        nowMs += TICK_MS;
        for (SimulatedNode node : nodes) {
            if (node.isolated && random.nextInt(50) == 0) {
                loseLease(node);
            }
            if (node.session != 0) {
                watch(node);
            }
            if (node.isStalled(nowMs)) {
                node.stalledAtMs = nowMs;
                continue; // the thread of its steps waits too
            }
            write(node);
            receive(node);
            acknowledge(node);
            if (node.session != 0 && random.nextInt(3) > 0) {
                drive(node);
                node.workedAtMs = nowMs;
            }
        }
        if (!delayed.isEmpty() && random.nextInt(20) == 0) {
            Delayed command = delayed.removeFirst();
            if (command.version() == versions.size()) {
                append(command.next());
            }
        }
        if (administered) {
            remote.tick(faults);
        }
        request(new Change.Advance());
    }

    /** Carries out what a node's watch decides. */
    private void watch(SimulatedNode node) {
        if (!node.isolated && node.isStalled(nowMs)) {
            node.applied = versions.size();
        }
        ReplicaSet known = versions.get(node.applied - 1);
        ReplicaSet shown = known;
        if (planted == PlantedFault.WATCH_WITHOUT_VOTERS && !known.isProtected()) {
            Set<String> all =
                    known.replicas().stream().map(Member::node).collect(Collectors.toSet());
            shown = known.with(new Voters(all, true, known.voters().floor()));
        }
        PrimaryWatch.Action action = node.watch.tick(shown, nowMs).orElse(null);
        List<Change> changes =
                switch (action) {
                    case null -> List.of();
                    case PrimaryWatch.HandOver it -> it.changes(known, node.name);
                    case PrimaryWatch.Kill it -> {
                        if (nowMs - node.stalledAtMs > SUSPICION_MS + TICK_MS) {
                            fail("%s is killed, although it works", node.name);
                        }
                        if (it.reason().kind() == ServerProblem.Kind.STALLS
                                && !known.isProtected()) {
                            fail(
                                    "stalls cause a kill, although no replica has all writes that the primary of %s has",
                                    known);
                        }
                        node.kill();
                        node.step = null;
                        yield List.of(it.report(known, node.name));
                    }
                };
        if (!changes.isEmpty() && !node.isolated) {
            actions.add(action);
            changes.forEach(this::request);
        }
    }

    /** Returns the set after a change, whose election no warning may affect. */
    private ReplicaSet apply(Change change) throws RefusedException {
        ReplicaSet next = Transitions.apply(set(), change, facts());
        if (!next.equals(set()) || next.phase() instanceof Phase.Electing) {
            ReplicaSet unwarned =
                    Transitions.apply(SimulatedWatch.withoutWarnings(set()), change, facts());
            if (!roles(next).equals(roles(unwarned))) {
                fail("a warning turns %s into %s", unwarned, next);
            }
        }
        return next;
    }

    private static List<?> roles(ReplicaSet set) {
        return List.of(set.epoch(), set.primary(), set.phase(), set.voters(), set.isProtected());
    }

    /** Clients also write to servers that have no route. */
    private void write(SimulatedNode node) {
        if (node.writable && node.waiting.size() < 3 && random.nextInt(8) == 0) {
            if (node.waiting.isEmpty()) {
                node.waitingSinceMs = nowMs;
            }
            node.log.add(++counter);
            node.waiting.add(counter);
        }
    }

    private void receive(SimulatedNode node) {
        SimulatedNode source = node.upstream;
        if (source != null
                && node.log.size() < source.log.size()
                && node.streamsFrom(source)
                && random.nextInt(3) == 0) {
            node.log.addAll(
                    source.log.subList(
                            node.log.size(), Math.min(source.log.size(), node.log.size() + 2)));
        }
    }

    private void acknowledge(SimulatedNode node) {
        while (!node.waiting.isEmpty()
                && (!node.quorum.required()
                        || isReplicated(node, node.log.lastIndexOf(node.waiting.getFirst()) + 1))) {
            long id = node.waiting.removeFirst();
            node.waitingSinceMs = nowMs;
            if (node.promotedEpoch >= protectedEpoch) {
                acknowledged.add(id);
                if (node(set().primary()).log.lastIndexOf(id) < 0) {
                    fail("%s acknowledges a write that the primary of %s lacks", node.name, set());
                }
            }
        }
    }

    private boolean isReplicated(SimulatedNode primary, int length) {
        return primary.quorum.nodes().stream()
                .map(this::node)
                .anyMatch(each -> each.log.size() >= length && each.streamsFrom(primary));
    }

    private void drive(SimulatedNode node) {
        if (!node.isolated && random.nextInt(4) > 0) {
            node.applied = versions.size();
        }
        Step step = node.step;
        node.step = null;
        if (node.uncertain) {
            node.uncertain = !commit(node, new Change.Started(node.name, node.session), true);
        } else if (step != null) {
            perform(node, step);
        } else {
            boolean stalled =
                    !node.waiting.isEmpty() && nowMs - node.waitingSinceMs > REPLICA_TIMEOUT_MS;
            Step next =
                    node.watch.plan(
                            versions.get(node.applied - 1),
                            observe(node),
                            stalled,
                            node.stallMs > 0 ? node.workedAtMs : nowMs,
                            nowMs);
            node.step = next instanceof Step.Wait ? null : next;
        }
    }

    private Observation observe(SimulatedNode node) {
        if (!node.running) {
            return new Observation.Stopped();
        }
        if (!node.writable) {
            SimulatedNode source = node.upstream;
            return new Observation.Replica(
                    node.position(),
                    source != null && node.streamsFrom(source),
                    0,
                    node.problems(nowMs));
        }
        Set<String> attached = new HashSet<>();
        for (SimulatedNode each : nodes) {
            if (each.streamsFrom(node)) {
                attached.add(each.name);
            }
        }
        return new Observation.Primary(
                node.position(), node.quorum, attached, node.problems(nowMs));
    }

    private void perform(SimulatedNode node, Step step) {
        if (step instanceof Step.Commit(Change change)) {
            commit(node, change, false);
        } else if ((faults && random.nextInt(30) == 0) || !isPossible(node, step)) {
            node.planner.failed(step, "a failure", nowMs);
        } else {
            Optional<Change> result = execute(node, step);
            node.planner.succeeded(step, nowMs);
            result.ifPresent(change -> commit(node, change, false));
        }
    }

    private boolean isPossible(SimulatedNode node, Step step) {
        return switch (step) {
            case Step.Follow it ->
                    node(it.primary()).writable
                            && !(node.suspect && it.voter() && !set().needsVoter(node.name))
                            && node.reaches(node(it.primary()))
                            && it.epoch()
                                    == (node(it.primary()) == remote.primary
                                            ? remote.epoch()
                                            : set().epoch());
            case Step.SetQuorum _, Step.CommitWhenReplicated _, Step.HandOver _ -> node.writable;
            default -> true;
        };
    }

    private Optional<Change> execute(SimulatedNode node, Step step) {
        Change result = null;
        switch (step) {
            case Step.Wait _, Step.Commit _, Step.Stop _ -> throw new AssertionError(step);
            case Step.Initialize _ -> result = new Change.Initialized("data");
            case Step.CommitWhenReplicated(Change change) ->
                    result = isReplicated(node, node.log.size()) ? change : null;
            case Step.Kill _ -> node.kill();
            case Step.SetQuorum(Quorum quorum) -> {
                node.quorum = quorum;
                node.waitingSinceMs = nowMs;
            }
            case Step.Freeze(long epoch) -> {
                if (planted != PlantedFault.FREEZE_WITHOUT_DETACHING) {
                    node.kill();
                }
                node.running = true;
                ServerProblems problems =
                        planted == PlantedFault.FREEZE_WITHOUT_OBSTACLE
                                ? ServerProblems.NONE
                                : node.problems(nowMs);
                result = new Change.Frozen(node.name, epoch, node.position(), problems);
            }
            case Step.Promote it -> {
                node.upstream = null;
                node.quorum = it.quorum();
                node.promotedEpoch = it.epoch();
                node.suspect = false;
                node.running = true;
                node.writable = true;
            }
            case Step.HandOver it -> {
                nodes.forEach(this::receive);
                node.kill();
                result = new Change.HandedOver(it.epoch(), node.position());
            }
            case Step.Follow it -> {
                node.suspect &= it.voter(); // any other is cloned
                follow(node, node(it.primary()));
            }
        }
        return Optional.ofNullable(result);
    }

    private static void follow(SimulatedNode node, SimulatedNode primary) {
        node.kill();
        while (!node.isPrefixOf(primary)) {
            node.log.removeLast();
        }
        node.running = true;
        node.upstream = primary;
    }

    /** Returns whether the outcome is known. */
    private boolean commit(SimulatedNode node, Change change, boolean always) {
        ReplicaSet next;
        try {
            next = apply(change);
        } catch (RefusedException impossible) {
            throw new AssertionError(impossible);
        }
        if (node.isolated || (faults && random.nextInt(15) == 0)) {
            if (!node.isolated) {
                delayed.add(new Delayed(versions.size(), next));
            }
            node.uncertain = true;
            return false;
        }
        if (always && next.equals(set())) {
            versions.add(next);
        }
        append(next);
        node.applied = versions.size();
        return true;
    }

    private void append(ReplicaSet next) {
        ReplicaSet before = set();
        if (next.equals(before)) {
            return;
        }
        for (HistoryEntry event : next.history().reversed()) {
            if (!before.history().isEmpty()
                    && event.number() <= before.history().getLast().number()) {
                break;
            }
            events.add(event.kind());
            if (event.kind() == HistoryEntry.Kind.FAILOVER && node(next.primary()).suspect) {
                fail("rows may have been lost that the primary of %s lacks", next);
            }
            if (event.kind() == HistoryEntry.Kind.FORCED_FAILOVER
                    && planted != PlantedFault.FORCE_WITHOUT_CONSENT) {
                acceptLoss(node(next.primary()));
            }
        }
        versions.add(next);
        if (next.epoch() != before.epoch()
                || next.phase().getClass() != before.phase().getClass()) {
            phaseSinceMs = nowMs;
            assertThat(ReplicaSetCodec.decode(ReplicaSetCodec.encode(next))).isEqualTo(next);
            requireAcknowledgedWrites();
        }
    }

    private void requireAcknowledgedWrites() {
        if (!new HashSet<>(node(set().primary()).log).containsAll(acknowledged)) {
            fail("an acknowledged write is one that the primary of %s lacks", set());
        }
    }

    private Facts facts() {
        Map<String, Long> sessions = new HashMap<>();
        for (SimulatedNode each : nodes) {
            if (each.session != 0) {
                sessions.put(each.name, each.session);
            }
        }
        return new Facts(sessions, false, nowMs, nowMs - phaseSinceMs);
    }

    SimulatedNode node(String name) {
        for (SimulatedNode each : nodes) {
            if (each.name.equals(name)) {
                return each;
            }
        }
        assertThat(name).isEqualTo(remote.primary.name);
        return remote.primary;
    }
}
