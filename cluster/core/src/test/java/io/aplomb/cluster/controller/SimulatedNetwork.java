package io.aplomb.cluster.controller;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;

/** A simulated network whose links can be cut in one or both directions, delayed and lossy. */
final class SimulatedNetwork {
    /** The delay that TCP adds when it retransmits a segment. */
    private static final int RETRANSMISSION_MS = 300;

    private record Direction(String from, String to) {}

    private final Random random;
    private final Set<Direction> cuts = new HashSet<>();
    private String slowNode = "";
    private int delayMs;
    private int lossPercent;

    SimulatedNetwork(Random random) {
        this.random = random;
    }

    void cutOneWay(String from, String to) {
        if (!from.equals(to)) {
            cuts.add(new Direction(from, to));
        }
    }

    void cut(String one, String other) {
        cutOneWay(one, other);
        cutOneWay(other, one);
    }

    /** Delays and drops the packets from and to one node. */
    void slow(String node, int oneWayMs, int percent) {
        slowNode = node;
        delayMs = oneWayMs;
        lossPercent = percent;
    }

    void heal() {
        cuts.clear();
        slowNode = "";
    }

    /** Returns whether packets flow in both directions, as TCP requires. */
    boolean connects(String one, String other) {
        return !isCut(one, other) && !isCut(other, one);
    }

    private boolean isCut(String from, String to) {
        return !cuts.isEmpty() && cuts.contains(new Direction(from, to));
    }

    /** Returns the delay of a datagram, or -1 if it is lost. */
    int datagramMs(String from, String to) {
        boolean slow = isSlow(from, to);
        if (isCut(from, to) || (slow && random.nextInt(100) < lossPercent)) {
            return -1;
        }
        return random.nextInt(3) + (slow ? delayMs : 0);
    }

    /** Returns the delay of a message on a working TCP connection. */
    int streamMs(String from, String to) {
        int ms = 1 + random.nextInt(3);
        if (!isSlow(from, to)) {
            return ms;
        }
        return ms + delayMs + (random.nextInt(100) < lossPercent ? RETRANSMISSION_MS : 0);
    }

    private boolean isSlow(String from, String to) {
        return !from.equals(to) && (from.equals(slowNode) || to.equals(slowNode));
    }
}
