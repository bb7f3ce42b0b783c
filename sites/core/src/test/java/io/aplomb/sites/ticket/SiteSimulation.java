package io.aplomb.sites.ticket;

import io.aplomb.sites.model.Arbitration;
import io.aplomb.sites.model.Configuration;
import io.aplomb.sites.model.Lease;
import io.aplomb.sites.model.Link;
import io.aplomb.sites.model.Machine;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.PairingCodec;
import io.aplomb.sites.model.Site;
import io.aplomb.sites.model.Step;
import io.aplomb.sites.model.Ticket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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

    private final Random random;
    private final List<Node> nodes;
    private final Set<String> cuts = new HashSet<>();
    private final List<Delivery> network = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();
    private Arbiter arbiter;
    private long nowMs;
    private long writes;
    private boolean calm;
    private int takeovers;

    private record Delivery(long dueMs, String link, Runnable action) {}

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

        Node(Pairing state) {
            this.state = state;
        }

        Node other() {
            return nodes.get(1 - nodes.indexOf(this));
        }

        void commit(Pairing next) {
            if (next.equals(state)) {
                return;
            }
            Pairing decoded = PairingCodec.decode(PairingCodec.encode(next));
            if (!decoded.progress().equals(state.progress())
                    || !decoded.ticket().equals(state.ticket())) {
                stepAtMs = nowMs;
            }
            if (!state.step().holdsTicket() && decoded.step().holdsTicket()) {
                takeovers++;
                if (decoded.ticket().lossless() && log != other().log) {
                    violations.add("a switchover has lost writes");
                }
            }
            state = decoded;
        }
    }

    SiteSimulation(long seed) {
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
        return violations.stream().distinct().toList();
    }

    int takeovers() {
        return takeovers;
    }

    private void disturb() {
        Node node = nodes.get(random.nextInt(2));
        try {
            switch (random.nextInt(10)) {
                case 0, 1 -> cuts.add(List.of("wan", "mesrs", "cerist").get(random.nextInt(3)));
                case 2 -> cuts.addAll(List.of("wan", node.state.name()));
                case 3 -> cuts.clear();
                case 4 -> node.commit(Requests.handOver(node.state, random.nextInt(4) > 0, nowMs));
                case 5 -> node.commit(Requests.claim(node.state));
                case 6 -> arbiter = new Arbiter(arbiter.ticket(), nowMs, random.nextLong());
                case 7 -> restart(node);
                default -> toggleArbitrator(node);
            }
        } catch (RefusedException _) {
            // The administrator has chosen the wrong site.
        }
    }

    private void restart(Node node) {
        if (nowMs > node.pausedUntilMs + LEASE.takeoverMs()) {
            node.pausedUntilMs = nowMs + random.nextLong(LATE_MS);
            node.clock = new LeaseClock();
        }
    }

    private void toggleArbitrator(Node node) {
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
        }
    }

    private void advance() {
        nowMs += TICK_MS;
        List<Delivery> due = network.stream().filter(each -> each.dueMs() <= nowMs).toList();
        network.removeIf(each -> each.dueMs() <= nowMs);
        due.stream()
                .filter(each -> !cuts.contains(each.link()))
                .forEach(each -> each.action().run());
        for (Node node : nodes) {
            if (nowMs >= node.pausedUntilMs) {
                step(node);
            }
            node.log = node.writing ? ++writes : node.log;
        }
        if (nodes.stream().allMatch(each -> each.writing)) {
            violations.add("both sites write");
        }
    }

    private void send(String link, Runnable action) {
        long delayMs = !calm && random.nextInt(30) == 0 ? random.nextLong(200_000) : 0;
        if (!cuts.contains(link)) {
            network.add(new Delivery(nowMs + delayMs, link, action));
        }
    }

    private void step(Node node) {
        LeaseState lease = node.clock.state(node.state.ticket(), nowMs);
        if (lease == LeaseState.EXPIRED) {
            node.commit(Decisions.expired(node.state, nowMs));
        }
        Step step = node.state.step();
        boolean wanted = step.mayWrite() && step != Step.FREEZING;
        node.writing = wanted && (node.writing || lease == LeaseState.VALID);
        if (!step.mayWrite() || lease == LeaseState.VALID) {
            node.commit(Decisions.next(node.state, situation(node, lease), nowMs));
        }
        exchange(node);
        if (node.state.configuration().arbitration().isPresent()) {
            arbitrate(node);
        }
    }

    private Situation situation(Node node, LeaseState lease) {
        Optional<Situation.Peer> peer = node.peer.filter(_ -> nowMs - node.peerAtMs < 5_000);
        boolean follows =
                !node.state.step().holdsTicket()
                        && peer.filter(each -> each.ticket().equals(node.state.ticket()))
                                .isPresent();
        if (follows && random.nextBoolean()) {
            node.log = node.peerLog;
        }
        return new Situation(
                lease,
                peer,
                nowMs - node.peerAtMs,
                node.answer.filter(
                        _ -> nowMs - node.answerAtMs < 5_000 && node.answerAtMs >= node.stepAtMs),
                nowMs - node.stepAtMs,
                random.nextBoolean(),
                follows && node.log == node.peerLog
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
                    other.commit(Decisions.learned(other.state, presented, nowMs));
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
                                node.commit(Decisions.learned(node.state, report.ticket(), nowMs));
                                if (sentAtMs >= node.peerAtMs) {
                                    node.peer = Optional.of(report);
                                    node.peerAtMs = sentAtMs;
                                    node.peerLog = log;
                                }
                            });
                });
    }

    private void arbitrate(Node node) {
        Arbiter.Request request = Requests.toArbitrator(node.state);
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
                                node.commit(Decisions.learned(node.state, answer.ticket(), nowMs));
                                if (sentAtMs >= node.answerAtMs) {
                                    node.answer = Optional.of(answer);
                                    node.answerAtMs = sentAtMs;
                                }
                            });
                });
    }

    private static void renew(Node node, boolean renewed, Ticket ticket, long sentAtMs) {
        if (renewed && ticket.lease().isPresent()) {
            node.clock.renewed(ticket.epoch(), sentAtMs + ticket.lease().get().seconds() * 1000);
        }
    }
}
