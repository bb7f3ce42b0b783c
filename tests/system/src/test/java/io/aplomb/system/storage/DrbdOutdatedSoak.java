package io.aplomb.system.storage;

import static io.aplomb.system.storage.DrbdLab.CREATE;
import static io.aplomb.system.storage.DrbdLab.MOUNT;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.Launcher;
import io.aplomb.system.RunsClusters;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the forced promotion of an outdated copy of a DRBD volume with NFS, on real kernels. {@link
 * DrbdSoak} has the other failures.
 */
@RunsClusters
class DrbdOutdatedSoak {
    /** An emulated machine can be silent for longer than the usual 2 s. */
    private static final String PATIENT =
            "sed -i 's/^\\s*net {/& ping-timeout 100;/' /etc/drbd.d/global_common.conf";

    @Test
    void volume_linkCutThenPrimaryLosesPower_promotesOnlyByForce(@TempDir Path directory)
            throws Exception {
        try (DrbdLab lab = DrbdLab.boot(directory, Launcher.built(), false)) {
            create(lab);
            FileChecker files = lab.startWriters(MOUNT, List.of("node1"));
            lab.awaitWrite(files, "node1");
            rotateSecret(lab);
            lab.awaitWrite(files, "node1");
            files.close();

            lab.cutCable("node1");
            lab.sh("node1", "touch %1$s/alone; sync %1$s".formatted(MOUNT));
            lab.powerOff("node1");

            lab.assertOutdated("node2");
            assertThat(lab.cluster().run(lab.cluster().machine("node2"), "doctor").output())
                    .contains("the copy on node2 is outdated since");
            String resolve = "volume resolve data --keep node2";
            assertThat(lab.ask(resolve).errors())
                    .containsPattern("outdated since \\d{4}-")
                    .contains("add --confirm loss");
            lab.run(resolve + " --confirm loss");

            lab.assertNothingLost(files, "node2");
            lab.sh("node2", "cd %s; [ ! -e alone ]; echo hello >greeting".formatted(MOUNT));
            String url = "nfs://%s//greeting?version=4".formatted(DrbdLab.ADDRESS);
            lab.await(
                    "the address serves the files",
                    () ->
                            lab.cluster()
                                    .machine(DrbdLab.WITNESS)
                                    .run("timeout", "30", "nfs-cat", url)
                                    .output()
                                    .equals("hello\n"));
        }
    }

    /** Requires that both kernels have the new secret, and that the connection has stayed. */
    private static void rotateSecret(DrbdLab lab) throws Exception {
        String secret = "drbdsetup show data | grep shared-secret";
        String connections = "dmesg | grep -c 'Peer authenticated'";
        String before = lab.sh("node1", secret);
        String connectionsBefore = lab.sh("node1", connections);

        lab.run("volume rotate data");

        assertThat(lab.sh("node1", secret)).isNotEqualTo(before).isEqualTo(lab.sh("node2", secret));
        assertThat(lab.sh("node1", connections)).isEqualTo(connectionsBefore);
    }

    private static void create(DrbdLab lab) throws Exception {
        for (String node : DrbdLab.NODES) {
            lab.cluster().machine(node).runChecked("/bin/sh", "-c", PATIENT);
        }
        lab.sh("node2", "echo precious >/dev/sdb1");
        assertThat(lab.ask(CREATE).errors()).contains("node2:/dev/sdb1 (48.0 MiB) holds data");
        assertThat(lab.sh("node2", "head -c 8 /dev/sdb1")).isEqualTo("precious");

        lab.run(CREATE + " --confirm node2:/dev/sdb1");

        assertThat(lab.awaitHealthy()).isEqualTo("node1");
    }
}
