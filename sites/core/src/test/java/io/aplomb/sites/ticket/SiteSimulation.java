package io.aplomb.sites.ticket;

import io.aplomb.base.RefusedException;
import io.aplomb.sites.model.Arbitration;
import io.aplomb.sites.model.Configuration;
import io.aplomb.sites.model.Divergence;
import io.aplomb.sites.model.Lease;
import io.aplomb.sites.model.Link;
import io.aplomb.sites.model.Machine;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.PairingCodec;
import io.aplomb.sites.model.Site;
import io.aplomb.sites.model.Step;
import io.aplomb.sites.model.Ticket;
import io.aplomb.sites.model.Writes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * Two sites and an arbitrator on a virtual clock, with lost, delayed and repeated messages, outages
 * and administrators. A site is one node, and its data is a count of writes.
 */
final class SiteSimulation {

    private static final long TICK_MS = 1_000;
    private static final Lease LEASE = new Lease(30, 50);
    private static final Machine ARBITRATOR = new Machine("arbiter", "", "");

    /** A site learns of its lease's end at most this late, as with a daemon that is away. */
    private static final long LATE_MS = 30_000;

    /** The time for which a site that boots waits for the other. */
    private static final long CONTACT_MS = 10_000;

    /** The error of a reported period: a daemon may be away just before the power is lost. */
    private static final long TOLERANCE_MS = LATE_MS + Divergences.MAX_INTERVAL_MS + 2 * TICK_MS;

    /** A mistake that the simulation makes on purpose, to show that its checks find it. */
    enum PlantedFault {
        NONE,
        /** A renewal is taken to last beyond the lease's margin. */
        LEASE_TOO_LONG,
        /** A site that boots acts on its committed step at once. */
        NO_CHECK_AFTER_A_BOOT,
        /** The standby site takes a log that is one write short for the whole. */
        DRAINED_TOO_EARLY
    }

    private final PlantedFault planted;
    private final boolean reckless;
    private final List<Overlap> overlaps = new ArrayList<>();
    private final Random random;
    private final List<Node> nodes;
    private final Set<String> cuts = new HashSet<>();

    /** The messages on their way, by the tick in which they arrive. */
    private final Map<Long, List<Delivery>> network = new HashMap<>();

    private final List<String> violations = new ArrayList<>();
    private Arbiter arbiter;
    private long nowMs;
    private long writes;
    private boolean calm;
    private int takeovers;
    private int forcedTakeovers;

    private record Delivery(String link, Runnable action) {}

    /** A period in which a site wrote although the other had a later ticket. */
    private record Overlap(long epoch, long fromMs, long untilMs) {}

    private final class Node {
        Pairing state;
        LeaseClock clock = new LeaseClock();
        Optional<Situation.Peer> peer = Optional.empty();
        Optional<Arbiter.Answer> answer = Optional.empty();
        long peerAtMs;
        long peerLog;
        long answerAtMs;
        long stepAtMs;
        long pausedUntilMs;
        long log;
        boolean writing;
        boolean confirmed = true;
        long offUntilMs;
        long staleFromMs;
        long staleUntilMs;

        /** The epoch of a ticket, granted by hand, that was superseded when the site booted. */
        long outdatedEpoch;

        Node(Pairing state) {
            this.state = state;
        }

        Node other() {
            return nodes.getFirst() == this ? nodes.getLast() : nodes.getFirst();
        }

        boolean isSuperseded() {
            return other().state.step().holdsTicket()
                    && other().state.ticket().epoch() > state.ticket().epoch();
        }

        void learn(Ticket ticket) {
            boolean running = confirmed && clock.state(state.ticket(), nowMs) == LeaseState.VALID;
            commit(Decisions.learned(state, ticket, running, nowMs));
        }

        /** Most commits only advance the time of the last write, which the first has encoded. */
        boolean isAnotherTimeOnly(Pairing next) {
            Writes known = state.writes();
            return known.untilMs() != 0
                    && state.with(known.withPeriod(known.epoch(), known.sinceMs(), nowMs))
                            .equals(next);
        }

        void commit(Pairing next) {
            if (next == state || next.equals(state) || nowMs < offUntilMs) {
                return;
            }
            if (!isAnotherTimeOnly(next)
                    && !PairingCodec.decode(PairingCodec.encode(next)).equals(next)) {
                violations.add("the codec has changed the state");
            }
            if (!next.progress().equals(state.progress())
                    || !next.ticket().equals(state.ticket())) {
                stepAtMs = nowMs;
            }
            if (!state.step().holdsTicket() && next.step().holdsTicket()) {
                takeovers++;
                if (!reckless && next.ticket().lossless() && log != other().log) {
                    violations.add("a switchover has lost writes");
                }
            }
            if (next.ticket().epoch() != state.ticket().epoch()) {
                if (!next.step().holdsTicket() && staleUntilMs - staleFromMs > TOLERANCE_MS) {
                    overlaps.add(new Overlap(state.ticket().epoch(), staleFromMs, staleUntilMs));
                }
                staleFromMs = 0;
                staleUntilMs = 0;
            }
            state = next;
        }
    }

    /**
     * Creates the sites.
     *
     * @param reckless whether administrators also confirm that the other site is off when it is not
     */
    SiteSimulation(long seed, boolean reckless, PlantedFault planted) {
        this.planted = planted;
        this.reckless = reckless;
        this.random = new Random(seed);
        Site main = new Site("mesrs", List.of());
        Site recovery = new Site("cerist", List.of());
        Pairing first = Pairing.create(new Link("pair", true, main, recovery), 0);
        this.nodes =
                List.of(
                        new Node(first),
                        new Node(Pairing.create(new Link("pair", false, recovery, main), 0)));
        this.arbiter = new Arbiter(first.ticket(), 0, 0);
    }

    /** Runs with faults and then without, and returns what has gone wrong. */
    List<String> run() {
        for (int tick = 0; tick < 1500; tick++) {
            calm = tick >= 1200;
            if (calm) {
                cuts.clear();
            } else if (random.nextInt(40) == 0) {
                disturb();
            }
            advance();
        }
        if (nodes.stream().filter(each -> each.state.step() == Step.ACTIVE).count() != 1
                || nodes.stream().noneMatch(each -> each.state.step() == Step.STANDBY)) {
            violations.add("no rest: " + nodes.stream().map(each -> each.state.step()).toList());
        }
        checkReports();
        return violations.stream().distinct().toList();
    }

    private void checkReports() {
        Writes reported = nodes.getFirst().state.writes();
        if (!reported.divergences().equals(nodes.getLast().state.writes().divergences())) {
            violations.add("the sites report different divergences");
        }
        if (!reckless && reported.divergences().stream().anyMatch(Divergence::isConcurrent)) {
            violations.add("two writers are reported, but there were none: " + reported);
        }
        for (Overlap each : overlaps) {
            if (reported.find(each.epoch())
                    .filter(Divergence::isConcurrent)
                    .filter(it -> it.fromMs() <= each.fromMs())
                    .filter(it -> Math.abs(it.untilMs() - each.untilMs()) <= TOLERANCE_MS)
                    .isEmpty()) {
                violations.add("not reported: %s in %s".formatted(each, reported));
            }
        }
    }

    int overlaps() {
        return overlaps.size();
    }

    int takeovers() {
        return takeovers;
    }

    int forcedTakeovers() {
        return forcedTakeovers;
    }

    private void disturb() {
        Node node = nodes.get(random.nextInt(2));
        try {
            switch (random.nextInt(reckless ? 14 : 11)) {
                case 0, 1 -> cuts.add(List.of("wan", "mesrs", "cerist").get(random.nextInt(3)));
                case 2 -> cuts.addAll(List.of("wan", node.state.name()));
                case 3 -> cuts.clear();
                case 4 -> handOver(node, random.nextInt(4) > 0);
                case 5 -> node.commit(Requests.claim(node.state));
                case 6 -> arbiter = new Arbiter(arbiter.ticket(), nowMs, random.nextLong());
                case 7 -> restart(node);
                case 8, 9 -> toggleArbitrator(node);
                case 10 -> powerOff(node);
                case 11 -> node.commit(Divergences.acknowledged(node.state, nowMs));
                default ->
                        node.commit(Requests.force(node.state, node.state.ticket().epoch(), nowMs));
            }
        } catch (RefusedException _) {
            // The administrator has chosen the wrong site.
        }
    }

    private void handOver(Node node, boolean lossless) throws RefusedException {
        if (reckless && recent(node).isEmpty()) {
            return; // the commands need an answer, and only this limits a report to one takeover
        }
        Pairing begun = Requests.handOver(node.state, lossless, nowMs);
        if (!Requests.handOver(begun, lossless, nowMs).equals(begun)) {
            violations.add("a repeated request has begun another move");
        }
        node.commit(begun);
    }

    /**
     * Takes the ticket by hand from a site that is off. One that has a lease must stay off until
     * the arbitrator knows, and one whose last ticket is unknown here may supersede the new one, so
     * only a reckless administrator does this to them.
     */
    private void forceTakeoverFrom(Node off) throws RefusedException {
        Node node = off.other();
        if (nowMs >= node.pausedUntilMs
                && off.state.ticket().lease().isEmpty()
                && off.state.ticket().epoch() <= node.state.ticket().epoch()) {
            node.commit(Requests.force(node.state, node.state.ticket().epoch(), nowMs));
            forcedTakeovers++;
        }
    }

    private void powerOff(Node node) throws RefusedException {
        node.offUntilMs = nowMs + 10_000 + random.nextLong(60_000);
        node.pausedUntilMs = node.offUntilMs;
        node.writing = false;
        node.confirmed = planted == PlantedFault.NO_CHECK_AFTER_A_BOOT;
        if (!reckless && random.nextInt(3) == 0) {
            forceTakeoverFrom(node);
        }
    }

    /** Returns whether a site that has been off may act on its step, and suspends it in time. */
    private boolean isConfirmed(Node node) {
        Ticket ticket = node.state.ticket();
        node.confirmed |=
                Decisions.isCurrent(
                        node.state,
                        node.clock.remainingMs(ticket.epoch(), nowMs) > 0,
                        recent(node));
        if (!node.confirmed && ticket.lease().isEmpty() && nowMs >= node.offUntilMs + CONTACT_MS) {
            node.commit(Decisions.restarted(node.state, nowMs));
        }
        return node.confirmed;
    }

    private Optional<Situation.Peer> recent(Node node) {
        return node.peer.filter(_ -> nowMs - node.peerAtMs < 5_000);
    }

    private void noteWrite(Node node) {
        node.log = ++writes;
        if (node.state.ticket().epoch() == node.outdatedEpoch) {
            violations.add("a site writes that was superseded before it booted");
        }
        if (node.isSuperseded()) {
            node.staleFromMs = node.staleFromMs == 0 ? nowMs : node.staleFromMs;
            node.staleUntilMs = nowMs;
        }
    }

    private void restart(Node node) {
        if (nowMs > node.pausedUntilMs + LEASE.takeoverMs()) {
            node.pausedUntilMs = nowMs + random.nextLong(LATE_MS);
            node.clock = new LeaseClock();
        }
    }

    private void toggleArbitrator(Node node) throws RefusedException {
        Configuration known = node.state.configuration();
        if (node.state.step() != Step.ACTIVE) {
            return;
        }
        if (known.arbitration().isEmpty() && node.state.ticket().lease().isEmpty()) {
            node.commit(
                    node.state.with(
                            known.withArbitration(
                                    Optional.of(
                                            new Arbitration(
                                                    ARBITRATOR, LEASE, random.nextBoolean())))));
        } else if (random.nextInt(4) == 0) {
            node.commit(node.state.with(known.withArbitration(Optional.empty())));
        } else if (known.arbitration().isPresent() && random.nextInt(4) == 0) {
            arbitrate(node, Requests.endLease(node.state));
        }
    }

    private void advance() {
        nowMs += TICK_MS;
        for (Delivery each :
                Objects.requireNonNullElse(network.remove(nowMs / TICK_MS), List.<Delivery>of())) {
            if (!cuts.contains(each.link())) {
                each.action().run();
            }
        }
        for (Node node : nodes) {
            if (nowMs < node.offUntilMs) {
                node.clock = new LeaseClock();
                boolean outdated = node.isSuperseded() && node.state.ticket().lease().isEmpty();
                node.outdatedEpoch = outdated ? node.state.ticket().epoch() : 0;
            }
            if (nowMs >= node.pausedUntilMs) {
                step(node);
            }
            if (node.writing) {
                noteWrite(node);
            }
        }
        if (!reckless && nodes.getFirst().writing && nodes.getLast().writing) {
            violations.add("both sites write");
        }
    }

    private void send(String link, Runnable action) {
        long delayMs = !calm && random.nextInt(30) == 0 ? random.nextLong(200_000) : 0;
        if (!cuts.contains(link)) {
            long tick = nowMs / TICK_MS + Math.max(1, Math.ceilDiv(delayMs, TICK_MS));
            network.computeIfAbsent(tick, _ -> new ArrayList<>()).add(new Delivery(link, action));
        }
    }

    private void step(Node node) {
        LeaseState lease = node.clock.state(node.state.ticket(), nowMs);
        if (lease == LeaseState.EXPIRED) {
            node.commit(Decisions.expired(node.state, nowMs));
        }
        if (!isConfirmed(node) && lease == LeaseState.VALID) {
            lease = LeaseState.UNKNOWN;
        }
        Step step = node.state.step();
        boolean wanted = step.mayWrite() && step != Step.FREEZING;
        node.writing = wanted && (node.writing || lease == LeaseState.VALID);
        if (!step.mayWrite() || lease == LeaseState.VALID) {
            node.commit(Decisions.next(node.state, situation(node, lease), nowMs));
        }
        exchange(node);
        if (node.state.configuration().arbitration().isPresent()) {
            arbitrate(node, Requests.toArbitrator(node.state));
        }
    }

    private Situation situation(Node node, LeaseState lease) {
        Optional<Situation.Peer> peer = recent(node);
        boolean follows =
                !node.state.step().holdsTicket()
                        && peer.filter(each -> each.ticket().equals(node.state.ticket()))
                                .isPresent();
        if (follows && random.nextBoolean()) {
            node.log = node.peerLog - (planted == PlantedFault.DRAINED_TOO_EARLY ? 1 : 0);
        }
        return new Situation(
                lease,
                peer,
                nowMs - node.peerAtMs,
                node.answer.filter(
                        _ -> nowMs - node.answerAtMs < 5_000 && node.answerAtMs >= node.stepAtMs),
                nowMs - node.stepAtMs,
                random.nextBoolean(),
                follows && (node.log == node.peerLog || planted == PlantedFault.DRAINED_TOO_EARLY)
                        ? Optional.of(Map.of("db", node.log))
                        : Optional.empty(),
                true);
    }

    private void exchange(Node node) {
        Ticket presented = node.state.ticket();
        long sentAtMs = nowMs;
        Node other = node.other();
        send(
                "wan",
                () -> {
                    if (nowMs < other.pausedUntilMs) {
                        return;
                    }
                    other.learn(presented);
                    boolean renewed = Decisions.renews(other.state, presented);
                    // A site reports that it is freezing only with the end of its log.
                    Situation.Peer report =
                            other.writing && other.state.step() == Step.FREEZING
                                    ? Situation.Peer.of(
                                            other.state.with(
                                                    other.state.progress().then(Step.STOPPING)))
                                    : Situation.Peer.of(other.state);
                    long log = other.log;
                    send(
                            "wan",
                            () -> {
                                renew(node, renewed, presented, sentAtMs);
                                node.learn(report.ticket());
                                if (sentAtMs >= node.peerAtMs) {
                                    node.peer = Optional.of(report);
                                    node.peerAtMs = sentAtMs;
                                    node.peerLog = log;
                                }
                            });
                });
    }

    private void arbitrate(Node node, Arbiter.Request request) {
        long sentAtMs = nowMs;
        send(
                node.state.name(),
                () -> {
                    arbiter = arbiter.after(request, nowMs);
                    Arbiter.Answer answer = arbiter.answer(request, nowMs);
                    send(
                            node.state.name(),
                            () -> {
                                renew(node, answer.renewed(), request.ticket(), sentAtMs);
                                node.learn(answer.ticket());
                                if (sentAtMs >= node.answerAtMs) {
                                    node.answer = Optional.of(answer);
                                    node.answerAtMs = sentAtMs;
                                }
                            });
                });
    }

    private void renew(Node node, boolean renewed, Ticket ticket, long sentAtMs) {
        if (renewed && ticket.lease().isPresent()) {
            long extraMs = planted == PlantedFault.LEASE_TOO_LONG ? LEASE.takeoverMs() : 0;
            node.clock.renewed(
                    ticket.epoch(), sentAtMs + extraMs + ticket.lease().get().seconds() * 1000);
        }
    }
}
