package io.aplomb.system.soak;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.testkit.Polling;
import java.time.Duration;
import java.util.List;

/** Faults of the network. Each method undoes its fault before it returns. */
final class NetworkFaults {
    private static final int EVERYTHING = 100;
    private static final int LOSS_PERCENT = 5;
    private static final Duration ONE_WAY_DELAY = Duration.ofMillis(100);
    private static final long SLOW_MS = 5_000;

    /** Longer than the daemon timeout, after which a node that cannot reach the leader gives up. */
    private static final long LONG_PARTITION_MS = 40_000;

    private NetworkFaults() {}

    static Impact blackoutNode(Trial trial) throws Exception {
        return blackout(
                trial, List.of(trial.victim()), each -> trial.lab().dropShare(each, EVERYTHING));
    }

    static Impact blackoutAll(Trial trial) throws Exception {
        return blackout(
                trial, trial.cluster().members(), each -> trial.lab().dropShare(each, EVERYTHING));
    }

    static Impact carrierLossNode(Trial trial) throws Exception {
        return blackout(trial, List.of(trial.victim()), trial.lab()::isolate);
    }

    static Impact carrierLossAll(Trial trial) throws Exception {
        return blackout(trial, trial.cluster().members(), trial.lab()::isolate);
    }

    private static Impact blackout(Trial trial, List<LabMachine> machines, Trial.Action cut)
            throws Exception {
        // One call heals all machines.
        Trial.Action heal =
                machine -> {
                    if (machine == machines.getFirst()) {
                        trial.lab().heal();
                    }
                };
        return trial.afterBrief(machines, trial.briefly(machines, cut, heal));
    }

    static Impact slowLink(Trial trial) throws Exception {
        LabMachine victim = trial.victim();
        trial.lab().slow(victim, ONE_WAY_DELAY);
        trial.lab().dropShare(victim, LOSS_PERCENT);
        Polling.pause(SLOW_MS);
        trial.lab().heal();
        return Impact.none(trial.describe(victim));
    }

    /** Separates two nodes. Both are still heard by a majority. */
    static Impact partialPartition(Trial trial) throws Exception {
        return Impact.none(trial.describe(separate(trial, Trial.BEYOND_LEASE_MS)));
    }

    /** Separates two nodes for so long that either may give up its resources. */
    static Impact partialPartitionLong(Trial trial) throws Exception {
        List<LabMachine> ends = separate(trial, LONG_PARTITION_MS);
        return trial.lossOf(ends, trial.describe(ends));
    }

    private static List<LabMachine> separate(Trial trial, long durationMs) throws Exception {
        LabMachine one = trial.victim();
        LabMachine other = trial.oneOf(trial.cluster().others(one));
        trial.lab().loseFrames(one, other);
        trial.lab().loseFrames(other, one);
        Polling.pause(durationMs);
        trial.lab().heal();
        return List.of(one, other);
    }

    /** Drops the frames of one direction between two nodes. */
    static Impact oneWayLink(Trial trial) throws Exception {
        LabMachine victim = trial.victim();
        LabMachine other = trial.oneOf(trial.cluster().others(victim));
        boolean outgoing = trial.random().nextBoolean();
        loseFrames(trial.lab(), victim, other, outgoing);
        Polling.pause(Trial.BEYOND_LEASE_MS);
        trial.lab().heal();
        return Impact.none(
                trial.describe(victim) + (outgoing ? " to " : " from ") + trial.describe(other));
    }

    /** Drops everything that a node sends, or everything that it should receive. */
    static Impact oneWayNode(Trial trial) throws Exception {
        LabMachine victim = trial.victim();
        boolean outgoing = trial.random().nextBoolean();
        for (LabMachine other : trial.cluster().others(victim)) {
            loseFrames(trial.lab(), victim, other, outgoing);
        }
        trial.cluster().awaitEvacuation(victim);
        trial.lab().heal();
        return trial.lossOf(
                List.of(victim),
                trial.describe(victim) + (outgoing ? " cannot send" : " cannot receive"));
    }

    private static void loseFrames(
            ClusterLab lab, LabMachine victim, LabMachine other, boolean outgoing)
            throws Exception {
        lab.loseFrames(outgoing ? victim : other, outgoing ? other : victim);
    }

    /**
     * Isolates a node until it is lost, or for about as long as its lease, to race the takeover.
     */
    static Impact isolation(Trial trial) throws Exception {
        LabMachine victim = trial.victim();
        trial.lab().dropShare(victim, EVERYTHING);
        String details = trial.describe(victim);
        if (trial.random().nextBoolean()) {
            trial.cluster().awaitEvacuation(victim);
        } else {
            long durationMs = trial.random().nextLong(Trial.TOLERATED_MS, Trial.BEYOND_LEASE_MS);
            Polling.pause(durationMs);
            details += " for %d ms".formatted(durationMs);
        }
        trial.lab().heal();
        return trial.lossOf(List.of(victim), details);
    }
}
