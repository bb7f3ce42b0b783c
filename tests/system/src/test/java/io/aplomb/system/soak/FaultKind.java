package io.aplomb.system.soak;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** The kinds of fault, each with its frequency. Kinds that take long are rare. */
enum FaultKind {
    PAUSE_NODE(14),
    PAUSE_ALL(7),
    PAUSE_DAEMON(10),
    PAUSE_DAEMON_LONG(3),
    DAEMON_TIMEOUT(1),
    KILL_DAEMON(7),
    RESTART_DAEMON(5),
    KILL_WATCHDOG(5),
    CLEAN_STOP(4),
    CRASH_SERVICE(8),
    OVERLOAD(3),
    BLACKOUT_NODE(14),
    BLACKOUT_ALL(7),
    CARRIER_LOSS_NODE(8),
    CARRIER_LOSS_ALL(4),
    SLOW_LINK(6),
    PARTIAL_PARTITION(7),
    PARTIAL_PARTITION_LONG(1),
    ONE_WAY_LINK(7),
    ONE_WAY_NODE(4),
    ISOLATION(6),
    POWER_LOSS(5),
    POWER_LOSS_ALL(2),
    WIPE(2),
    ADD_AND_REMOVE_MEMBER(2),
    FULL_DISK(2),
    MAINTENANCE(6);

    /** The number of times that the kind occurs in one round. */
    private final int weight;

    FaultKind(int weight) {
        this.weight = weight;
    }

    /** Returns the kind with a {@link #label}. */
    static FaultKind labelled(String label) {
        return valueOf(label.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** Returns a sequence of shuffled rounds, so that a long run is certain to have every kind. */
    static List<FaultKind> sequence(Collection<FaultKind> kinds, int length, Random random) {
        List<FaultKind> round = new ArrayList<>();
        kinds.forEach(kind -> round.addAll(Collections.nCopies(kind.weight, kind)));
        List<FaultKind> sequence = new ArrayList<>();
        while (sequence.size() < length) {
            Collections.shuffle(round, random);
            sequence.addAll(round);
        }
        return sequence.subList(0, length);
    }

    /** Returns the name in options and output, such as {@code pause-node}. */
    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Injects a fault of this kind and undoes it. */
    Impact inject(Trial trial) throws Exception {
        return switch (this) {
            case PAUSE_NODE -> ProcessFaults.pauseNode(trial);
            case PAUSE_ALL -> ProcessFaults.pauseAll(trial);
            case PAUSE_DAEMON -> ProcessFaults.pauseDaemon(trial);
            case PAUSE_DAEMON_LONG -> ProcessFaults.pauseDaemonLong(trial);
            case DAEMON_TIMEOUT -> ProcessFaults.daemonTimeout(trial);
            case KILL_DAEMON -> ProcessFaults.killDaemon(trial);
            case RESTART_DAEMON -> ProcessFaults.restartDaemon(trial);
            case KILL_WATCHDOG -> ProcessFaults.killWatchdog(trial);
            case CLEAN_STOP -> ProcessFaults.cleanStop(trial);
            case CRASH_SERVICE -> ProcessFaults.crashService(trial);
            case OVERLOAD -> ProcessFaults.overload(trial);
            case BLACKOUT_NODE -> NetworkFaults.blackoutNode(trial);
            case BLACKOUT_ALL -> NetworkFaults.blackoutAll(trial);
            case CARRIER_LOSS_NODE -> NetworkFaults.carrierLossNode(trial);
            case CARRIER_LOSS_ALL -> NetworkFaults.carrierLossAll(trial);
            case SLOW_LINK -> NetworkFaults.slowLink(trial);
            case PARTIAL_PARTITION -> NetworkFaults.partialPartition(trial);
            case PARTIAL_PARTITION_LONG -> NetworkFaults.partialPartitionLong(trial);
            case ONE_WAY_LINK -> NetworkFaults.oneWayLink(trial);
            case ONE_WAY_NODE -> NetworkFaults.oneWayNode(trial);
            case ISOLATION -> NetworkFaults.isolation(trial);
            case POWER_LOSS -> MachineFaults.powerLoss(trial);
            case POWER_LOSS_ALL -> MachineFaults.powerLossAll(trial);
            case WIPE -> MachineFaults.wipe(trial);
            case ADD_AND_REMOVE_MEMBER -> MachineFaults.addAndRemoveMember(trial);
            case FULL_DISK -> MachineFaults.fullDisk(trial);
            case MAINTENANCE -> MachineFaults.maintenance(trial);
        };
    }
}
