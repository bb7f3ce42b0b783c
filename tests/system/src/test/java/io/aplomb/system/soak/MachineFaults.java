package io.aplomb.system.soak;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.lab.machine.Signal;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.system.cluster.lab.ClusterUnderLoad;
import io.aplomb.system.cluster.lab.StateDisk;
import io.aplomb.testkit.Polling;
import java.util.List;

/**
 * Faults of power and disks, and an administrator's interventions. Each method undoes its fault
 * before it returns.
 */
final class MachineFaults {
    private MachineFaults() {}

    /** The faults that are injected in maintenance mode. */
    private enum InMaintenance {
        SIGTERM,
        SIGKILL,
        CLUSTER_STOP,
        WATCHDOG_KILL,
        PAUSE,
        ISOLATION
    }

    /** Cuts a machine's power. Half of the time, it boots before the others have taken over. */
    static Impact powerLoss(Trial trial) throws Exception {
        LabMachine victim = trial.victim();
        boolean atOnce = trial.random().nextBoolean();
        victim.powerOff();
        if (!atOnce) {
            trial.cluster().awaitEvacuation(victim);
        }
        trial.lab().bootAgain(victim);
        return trial.lossOf(
                List.of(victim), trial.describe(victim) + (atOnce ? ", booted at once" : ""));
    }

    static Impact powerLossAll(Trial trial) throws Exception {
        List<LabMachine> members = trial.cluster().members();
        for (LabMachine machine : members) {
            machine.signalAll(Signal.STOP);
        }
        for (LabMachine machine : members) {
            machine.powerOff();
        }
        for (LabMachine machine : members) {
            trial.lab().bootAgain(machine);
        }
        return trial.lossOf(members, "all");
    }

    /**
     * Replaces a machine's disk with an empty one, and joins the cluster again with one command.
     */
    static Impact wipe(Trial trial) throws Exception {
        ClusterLab lab = trial.lab();
        LabMachine victim = trial.victim();
        LabMachine other = trial.oneOf(trial.cluster().others(victim));
        victim.powerOff();
        trial.cluster().awaitEvacuation(victim);
        victim.boot();
        StateDisk.create(victim);
        lab.startDaemons(List.of(victim));
        String token = lab.pcs(other, "cluster token").lines().findFirst().orElseThrow();
        lab.pcs(victim, "cluster join %s -p %s --enable".formatted(other.address(), token));
        return trial.lossOf(victim);
    }

    /** Adds the spare machine, waits for rest, and removes it. */
    static Impact addAndRemoveMember(Trial trial) throws Exception {
        ClusterUnderLoad cluster = trial.cluster();
        ClusterLab lab = trial.lab();
        List<LabMachine> members = cluster.members();
        LabMachine spare = lab.machines().getLast();
        lab.startDaemons(List.of(spare));
        lab.pcs(
                trial.victim(),
                "cluster node add %s addr=%s --start".formatted(spare.name(), spare.address()));
        cluster.expectMembers(lab.machines());
        cluster.awaitHealthy();
        cluster.expectMembers(members);
        lab.pcs(trial.victim(), "cluster node remove " + spare.name());
        lab.daemon(spare).stop();
        return Impact.none(spare.name());
    }

    /** Fills a node's disk while the others store more than it can, and then frees the space. */
    static Impact fullDisk(Trial trial) throws Exception {
        LabMachine victim = trial.victim();
        StateDisk.fill(victim);
        trial.cluster().growLog(trial.oneOf(trial.cluster().others(victim)));
        StateDisk.free(victim);
        return trial.lossOf(victim);
    }

    /**
     * Injects a fault in maintenance mode. The node may be lost, but no resource may be touched.
     */
    static Impact maintenance(Trial trial) throws Exception {
        LabMachine victim = trial.victim();
        InMaintenance fault = trial.oneOf(List.of(InMaintenance.values()));
        trial.lab().pcs(victim, "property set maintenance-mode=true");
        trial.cluster().awaitHealthy();
        inject(trial.lab(), victim, fault);
        trial.cluster().awaitHealthy();
        trial.lab().pcs(victim, "property unset maintenance-mode");
        return new Impact(
                fault + " on " + trial.describe(victim), List.of(), List.of(victim.name()), false);
    }

    private static void inject(ClusterLab lab, LabMachine victim, InMaintenance fault)
            throws Exception {
        switch (fault) {
            case SIGTERM -> lab.restartDaemon(victim, Signal.TERM);
            case SIGKILL -> lab.restartDaemon(victim, Signal.KILL);
            case CLUSTER_STOP -> {
                lab.pcs(victim, "cluster stop");
                lab.pcs(victim, "cluster start");
            }
            case WATCHDOG_KILL -> {
                lab.killWatchdog(victim);
                Polling.pause(Trial.BEYOND_LEASE_MS);
            }
            case PAUSE -> {
                victim.signalAll(Signal.STOP);
                Polling.pause(Trial.BEYOND_LEASE_MS);
                victim.signalAll(Signal.CONT);
            }
            case ISOLATION -> {
                lab.isolate(victim);
                Polling.pause(Trial.BEYOND_LEASE_MS);
                lab.heal();
            }
        }
    }
}
