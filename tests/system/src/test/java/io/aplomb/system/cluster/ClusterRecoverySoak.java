package io.aplomb.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabMachine;
import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import io.aplomb.system.cluster.lab.ClusterLab;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands with which one machine continues after the majority is lost. */
@RunsClusters
class ClusterRecoverySoak {
    @TempDir private Path directory;

    @Test
    void majorityLost_remainingMachineContinues() throws Exception {
        try (ClusterLab lab = formed(3)) {
            LabMachine n1 = lab.machine("n1");
            lab.runOrFail(n1, "property", "set", "stonith-enabled=false");
            lab.runOrFail(n1, "resource", "create", "d", "ocf:pacemaker:Dummy", "--wait=60");
            lab.machine("n2").powerOff();
            lab.machine("n3").powerOff();
            lab.awaitStatus(n1, "No quorum: 1 of 3 voters");
            assertThat(lab.run(n1, "quorum", "unblock", "--force").output())
                    .contains("aplomb cluster recover n1");
            lab.runOrFail(n1, "cluster", "stop", "--force");
            assertThat(lab.run(n1, "cluster", "recover", "n1", "n2", "--force").output())
                    .contains("2 of 3 voters are a majority");
            lab.runOrFail(n1, "cluster", "recover", "n1", "--force");
            lab.runOrFail(n1, "cluster", "start", "--wait=60");
            lab.awaitStatus(n1, "Online: [ n1 ]");
            lab.awaitStatus(n1, "Started n1");
        }
    }

    @Test
    void oneOfTwoNeverStarts_theOtherContinuesOnOperatorCommand() throws Exception {
        try (ClusterLab lab = formed(2)) {
            LabMachine n1 = lab.machine("n1");
            LabMachine n2 = lab.machine("n2");
            lab.runOrFail(n1, "property", "set", "stonith-enabled=false");
            lab.runOrFail(n1, "resource", "create", "d", "ocf:pacemaker:Dummy", "--wait=60");
            n1.powerOff();
            n2.powerOff();
            lab.bootAgain(n1);
            lab.awaitDaemon(n1);
            lab.runOrFail(n1, "cluster", "start");
            lab.awaitStatus(n1, "No quorum: 1 of 2 voters");
            assertThat(lab.run(n1, "quorum", "unblock").exitCode()).isEqualTo(1);
            lab.runOrFail(n1, "quorum", "unblock", "--force");
            lab.awaitStatus(n1, "Started n1");

            lab.bootAgain(n2);
            lab.awaitDaemon(n2);
            lab.runOrFail(n2, "cluster", "start");
            lab.awaitStatus(n2, "Online: [ n1 n2 ]");
        }
    }

    /** Returns a cluster that does not start at boot. */
    private ClusterLab formed(int machines) throws Exception {
        List<String> names = List.of("n1", "n2", "n3").subList(0, machines);
        ClusterLab lab = ClusterLab.boot(directory, Launcher.built(), names, List.of("192.168.1."));
        lab.form("members");
        lab.pcs(lab.machine("n1"), "cluster disable --all");
        return lab;
    }
}
