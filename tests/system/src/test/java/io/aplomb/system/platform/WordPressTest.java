package io.aplomb.system.platform;

import static io.aplomb.system.platform.ApplicationStory.SITE;
import static io.aplomb.system.platform.WordPressSite.PAGE;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.system.RunsClusters;
import io.aplomb.system.doctor.DoctorFindings;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Deploys and updates Debian's WordPress, from the example's file, replaces a machine, and runs a
 * short random drill.
 */
@RunsClusters
@Order(3)
@Isolated("its three machines need both processors")
@Timeout(1200)
class WordPressTest {
    private static final String ENTRY = "192.0.2.100";

    private static final String LISTENERS =
            "aplomb lab exec node2 ss -Hltn | awk '{ sub(/.*:/, e, $4); print $4 }' | sort -u";

    /** Prints those of some ports that the client reaches on the new machine. */
    private static final String SCAN =
            "for port in %s; do socat -u /dev/null TCP:192.0.2.12:$port,connect-timeout=2 2>/dev/null && echo $port & done; wait";

    @TempDir private Path directory;

    @Test
    void wordPress_inAReplacementAndASecondAndABrokenRelease_failsNoRequest() throws Exception {
        PlatformLab lab = new PlatformLab(directory);
        WordPressSite site = new WordPressSite(lab, directory);
        try {
            site.install();
            assertThat(
                            DoctorFindings.problems(
                                    lab.run("aplomb lab exec node1 aplomb doctor --json").output()))
                    .isEmpty();
            removeEntryAddress(lab);
            String upload = site.upload();
            replaceSecondMachine(lab);
            lab.underLoad(
                    SITE + PAGE,
                    () -> {
                        site.releaseAgain();
                        return site.releaseBroken();
                    });
            site.drill();
            assertThat(lab.onClient(SCAN.formatted(lab.must(LISTENERS).replace('\n', ' '))))
                    .isEqualTo("80\n");
            assertThat(new ApplicationStory(lab).get(upload)).contains("an upload");
        } finally {
            lab.printLogsAndRemove();
        }
    }

    /** A restart of systemd-networkd does that. */
    private static void removeEntryAddress(PlatformLab lab) throws Exception {
        String holder = "node1";
        for (String other : List.of("node2", "node3")) {
            holder = lab.must(lab.on(other, "ip -o address")).contains(ENTRY) ? other : holder;
        }
        lab.must(lab.on(holder, "ip address flush dev eth0 to " + ENTRY));
        lab.must(
                lab.on(
                        holder,
                        "for i in $(seq 600); do ip -o address | grep -F %s/ && exit; sleep 0.1; done; exit 1"
                                .formatted(ENTRY)));
        assertThat(lab.must(lab.on(holder, "aplomb resource failcount show entry")))
                .contains("No failcounts");
    }

    /** Leaves the new machine as the primary, so that its copy of the database serves the rest. */
    private static void replaceSecondMachine(PlatformLab lab) throws Exception {
        lab.reinstall("node2", "node1");
        lab.underLoad(SITE + PAGE, () -> lab.must(lab.on("node1", "aplomb machine replace node2")));
        lab.must("aplomb lab exec node2 grep -r 'an upload' /srv/files/brick/blog");
        lab.switchOver("node2");
    }
}
