package io.aplomb.system.cluster;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.cluster.lab.ClusterLab;
import io.aplomb.system.cluster.lab.ConfiguredCluster;

/**
 * The steps that test that the configuration is linearizable. Clients on all machines read and
 * change it through the daemons' sockets while leaders are killed and partitioned, and the recorded
 * history is then checked. Each step waits for an observable condition, so timing affects coverage
 * but not correctness.
 */
final class ConfigurationSteps {
    private ConfigurationSteps() {}

    /** Runs the steps on a cluster whose configuration nothing else changes. */
    static void run(ClusterLab lab) throws Exception {
        try (ConfiguredCluster cluster = ConfiguredCluster.startClients(lab)) {
            cluster.awaitChanges(lab.machines(), 20);
            leaderKilled(lab, cluster);
            leaderReceivesFromOneOnly(lab, cluster);
            leaderKilled(lab, cluster);
            leaderCutOff(lab, cluster);
            cluster.assertLinearizable();
        }
    }

    private static void leaderKilled(ClusterLab lab, ConfiguredCluster cluster) throws Exception {
        LabMachine leader = cluster.leader();
        lab.daemon(leader).kill();
        cluster.awaitChanges(cluster.others(leader), 10);
        lab.startDaemon(leader);
        cluster.awaitReads();
    }

    private static void leaderReceivesFromOneOnly(ClusterLab lab, ConfiguredCluster cluster)
            throws Exception {
        LabMachine leader = cluster.leader();
        LabMachine muted = cluster.others(leader).getFirst();
        lab.loseFrames(leader, muted);
        lab.loseFrames(muted, leader);
        cluster.awaitChanges(lab.machines(), 10);
        lab.heal();
        cluster.awaitReads();
    }

    /** Isolates the leader long enough for it to report that it cannot serve requests. */
    private static void leaderCutOff(ClusterLab lab, ConfiguredCluster cluster) throws Exception {
        LabMachine leader = cluster.leader();
        lab.isolate(leader);
        cluster.awaitChanges(cluster.others(leader), 10);
        cluster.awaitFailure(leader);
        lab.heal();
        cluster.awaitReads();
    }
}
