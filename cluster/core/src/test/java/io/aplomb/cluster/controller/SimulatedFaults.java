package io.aplomb.cluster.controller;

import io.aplomb.cluster.model.TimingProfile;
import java.util.Random;

/** Random faults for a {@link SimulatedCluster}. */
final class SimulatedFaults {
    private static final int DAEMON_PAUSE_MS = 10_000;

    private final SimulatedCluster cluster;
    private final SimulatedCluster.Shape shape;
    private final Random random;

    SimulatedFaults(SimulatedCluster cluster, SimulatedCluster.Shape shape) {
        this.cluster = cluster;
        this.shape = shape;
        this.random = cluster.random();
    }

    /** Returns the pause that a profile promises to tolerate. */
    static int toleratedMs(TimingProfile timing) {
        return switch (timing) {
            case DEFAULT -> 2_000;
            case FAST -> 150;
            case RELAXED -> 10_000;
        };
    }

    /** Injects one fault that the timing profile tolerates, and ends it. */
    void tolerable() {
        SimulatedNode node = cluster.anyNode();
        int limitMs = toleratedMs(shape.timing());
        int durationMs = random.nextBoolean() ? limitMs : random.nextInt(limitMs);
        boolean fast = shape.timing() == TimingProfile.FAST;
        int kind = random.nextInt(fast ? 8 : 10);
        cluster.log("tolerable fault " + kind + " on " + node.name());
        switch (kind) {
            case 0 -> node.pause();
            case 1 -> cluster.nodes().forEach(SimulatedNode::pause);
            case 2 -> cluster.isolate(node);
            case 3 -> cluster.nodes().forEach(cluster::isolate);
            case 4 -> {
                node.pauseDaemon();
                durationMs = random.nextInt(DAEMON_PAUSE_MS);
            }
            case 5 -> {
                node.killDaemon();
                durationMs = random.nextInt(DAEMON_PAUSE_MS);
            }
            case 6, 7 -> {
                // Any number of voters but two keeps a majority without one link.
                cutOneLink(node, kind == 6);
                durationMs = shape.voters() == 2 ? durationMs : 2 * limitMs;
            }
            case 8 -> node.killWatchdog(200 + random.nextInt(1_500));
            default -> {
                cluster.network().slow(node.name(), 100, 5);
                durationMs = 5_000;
            }
        }
        cluster.run(durationMs);
        cluster.log("it ends");
        cluster.repair();
        cluster.run(kind == 8 ? 2_000 : limitMs / 2 + 200);
    }

    private void cutOneLink(SimulatedNode node, boolean bothWays) {
        String other = cluster.anyNode().name();
        cluster.network().cutOneWay(node.name(), other);
        if (bothWays) {
            cluster.network().cutOneWay(other, node.name());
        }
    }

    /** Injects one fault of any kind, or ends one, and lets a random time pass. */
    void any() {
        SimulatedNode node = cluster.anyNode();
        int kind = random.nextInt(20);
        cluster.log("fault " + kind + " on " + node.name());
        switch (kind) {
            case 0 -> node.killDaemon();
            case 1 -> node.powerOff();
            case 2 -> node.pauseDaemon();
            case 3 -> node.pause();
            case 4, 5 -> node.resume();
            case 6 -> cluster.isolate(node);
            case 7, 8 -> cutOneLink(node, kind == 7);
            case 9 ->
                    cluster.names()
                            .forEach(other -> cluster.network().cutOneWay(other, node.name()));
            case 10, 11 -> cluster.network().heal();
            case 12 -> node.active().remove(resource());
            case 13, 14 -> node.boot();
            case 15 -> node.tell(new Input.LeaveRequested());
            case 16 ->
                    cluster.setProperty("maintenance-mode", Boolean.toString(random.nextBoolean()));
            case 17 -> changeTimingOrVoters(node);
            case 18 ->
                    cluster.network().slow(node.name(), random.nextInt(1_000), random.nextInt(60));
            default -> {
                String leader = cluster.store().leader();
                cluster.node(leader == null ? node.name() : leader).killDaemon();
            }
        }
        // Mostly around the lease time, and sometimes beyond the daemon timeout.
        cluster.run(
                random.nextInt(
                        random.nextInt(60) == 0 ? 60_000 : 2 * toleratedMs(shape.timing()) + 600));
    }

    private void changeTimingOrVoters(SimulatedNode node) {
        Membership members = cluster.state().membership();
        Member.Kind kind = members.find(node.name()).orElseThrow().kind();
        if (shape.nodes() <= 3 || kind == Member.Kind.WITNESS || random.nextBoolean()) {
            cluster.setProperty(TimingProfile.PROPERTY, random.nextBoolean() ? "fast" : "default");
        } else if (kind == Member.Kind.LISTENER) {
            cluster.setKind(node, Member.Kind.VOTER);
        } else if (members.voters() > 3) {
            cluster.setKind(node, Member.Kind.LISTENER);
        }
    }

    private String resource() {
        int which = random.nextInt(SimulatedCluster.RESOURCES + 1);
        return which == 0 ? SimulatedCluster.CLONED : "vip" + which;
    }
}
