package io.aplomb.vip.vrrp.sim;

import io.aplomb.vip.vrrp.wire.Datagram;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;

/**
 * Simulated clock and network. Each segment is a separate link, on which machines reach each other
 * if they are in the same partition. Datagrams are lost, delayed, reordered and duplicated.
 */
final class SimulatedNetwork {

    /** More events than any schedule needs; stops an advert storm. */
    private static final int MAX_EVENTS = 2_000_000;

    private record Due(long atNs, long number, Runnable action) implements Comparable<Due> {
        @Override
        public int compareTo(Due other) {
            int byTime = Long.compare(atNs, other.atNs);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    final Random random;
    private final PriorityQueue<Due> queue = new PriorityQueue<>();
    private final List<SimulatedMachine> machines = new ArrayList<>();
    private final int[][] partitions;
    private final long[][][] lastArrivalNs;
    private long nowNs;
    private long events;
    private long maxDelayNs;
    private int lostPercent;
    private int duplicatePercent;

    SimulatedNetwork(Random random, int segments, int machineCount) {
        this.random = random;
        partitions = new int[segments][machineCount];
        lastArrivalNs = new long[segments][machineCount][machineCount];
    }

    void attach(SimulatedMachine machine) {
        machines.add(machine);
    }

    long nowNs() {
        return nowNs;
    }

    void at(long atNs, Runnable action) {
        queue.add(new Due(Math.max(atNs, nowNs), events++, action));
        if (events > MAX_EVENTS) {
            throw new AssertionError("a storm of events");
        }
    }

    void runUntil(long endNs) {
        while (!queue.isEmpty() && queue.peek().atNs() <= endNs) {
            Due due = queue.remove();
            nowNs = due.atNs();
            due.action().run();
        }
        nowNs = endNs;
    }

    void runFor(long ns) {
        runUntil(nowNs + ns);
    }

    void setImpairment(int lost, int doubled, long delayNs) {
        lostPercent = lost;
        duplicatePercent = doubled;
        maxDelayNs = delayNs;
    }

    void partition(int segment) {
        Arrays.setAll(partitions[segment], machine -> random.nextInt(2));
    }

    void heal() {
        for (int[] segment : partitions) {
            Arrays.fill(segment, 0);
        }
    }

    void send(int from, int segment, Datagram datagram) {
        for (SimulatedMachine machine : machines) {
            boolean reachable =
                    machine.index != from
                            && partitions[segment][machine.index] == partitions[segment][from];
            if (reachable && random.nextInt(100) >= lostPercent) {
                deliverLater(from, machine, segment, datagram);
                if (random.nextInt(100) < duplicatePercent) {
                    deliverLater(from, machine, segment, datagram);
                }
            }
        }
    }

    private void deliverLater(int from, SimulatedMachine to, int segment, Datagram datagram) {
        long arrivalNs = nowNs + random.nextLong(maxDelayNs + 1);
        long[] lastNs = lastArrivalNs[segment][from];
        if (lostPercent == 0) {
            arrivalNs = Math.max(arrivalNs, lastNs[to.index]);
        }
        lastNs[to.index] = arrivalNs;
        at(arrivalNs, () -> to.receive(segment, datagram));
    }
}
