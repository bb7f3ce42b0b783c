package io.aplomb.system.storage;

import static io.aplomb.system.storage.DrbdLab.MOUNT;
import static io.aplomb.system.storage.DrbdLab.NODES;

import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests Pacemaker's usual recipe for DRBD, with the unmodified agents and fence handler. The build
 * does not run it; see tests/soak/README.md.
 */
@RunsClusters
class DrbdAgentsSoak {
    private static final String RESOURCE =
            """
            resource r0 {
                device /dev/drbd0; disk /dev/sdb1; meta-disk internal;
                on node1 { address 192.168.1.10:7788; }
                on node2 { address 192.168.1.11:7788; }
                net { ping-timeout 20; ping-int 3; connect-int 3; }
                disk { fencing resource-and-stonith; }
                handlers {
                    fence-peer "/usr/lib/drbd/crm-fence-peer.sh";
                    after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh";
                }
            }
            """;

    /** Shell agents are slow under emulation. */
    private static final String TIMEOUTS = " op start timeout=240s stop timeout=240s";

    private static final String BAN = "drbd-fence-by-handler-r0";

    @Test
    void recipe_linkCutThenPrimaryLosesPower_losesNoFile(@TempDir Path directory) throws Exception {
        try (DrbdLab lab = DrbdLab.boot(directory, Launcher.built(), false)) {
            configure(lab);
            lab.await(
                    "the file system is mounted",
                    () -> lab.run("pcs status").matches("(?s).*Filesystem\\):\\s+Started.*"));
            String primary =
                    lab.sh("node1", "drbdadm role r0").startsWith("Primary") ? "node1" : "node2";
            String secondary = DrbdLab.other(primary);
            lab.sh(primary, "mkdir %1$s/files; sync %1$s".formatted(MOUNT));
            FileChecker files = lab.startWriters(MOUNT + "/files", NODES);

            lab.cutCable(primary);
            lab.await(
                    "the handler bans the peer",
                    () -> lab.run("pcs constraint --full").contains(BAN));
            lab.awaitWrite(files, primary);
            lab.reconnectCable(primary);
            lab.await("the ban is lifted", () -> !lab.run("pcs constraint --full").contains(BAN));

            lab.awaitWrite(files, primary);
            lab.powerOff(primary);
            lab.awaitWrite(files, secondary);
            lab.assertNothingLost(files, secondary);
        }
    }

    private static void configure(DrbdLab lab) throws Exception {
        lab.forwardAgents(Launcher.built());
        for (String node : NODES) {
            lab.sh(
                    node,
                    "echo '%s' >/etc/drbd.d/r0.res; drbdadm create-md r0; drbdadm up r0"
                            .formatted(RESOURCE));
        }
        lab.sh(
                "node1",
                "drbdadm wait-connect r0; drbdadm primary --force r0; mkfs.ext4 -q /dev/drbd0; drbdadm secondary r0");
        lab.await(
                "the copies are equal",
                () -> lab.sh("node1", "drbdadm dstate r0").contains("UpToDate/UpToDate"));
        lab.run("pcs resource op defaults update timeout=240s");
        lab.run(
                "pcs resource create r0 ocf:linbit:drbd drbd_resource=r0"
                        + TIMEOUTS
                        + " promote timeout=240s monitor interval=29s role=Promoted timeout=240s monitor interval=31s role=Unpromoted timeout=240s"
                        + " promotable promoted-max=1 clone-max=2 notify=true");
        lab.run(
                "pcs resource create fs ocf:heartbeat:Filesystem device=/dev/drbd0 fstype=ext4 directory="
                        + MOUNT
                        + TIMEOUTS
                        + " monitor interval=60s timeout=240s --disabled");
        lab.run("pcs constraint colocation add fs with Promoted r0-clone");
        lab.run("pcs constraint order promote r0-clone then start fs");
        lab.run("pcs resource enable fs");
    }
}
