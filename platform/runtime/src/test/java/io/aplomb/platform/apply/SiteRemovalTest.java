package io.aplomb.platform.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the removal and the replacement of a recovery site in the platform file. */
class SiteRemovalTest {
    private static final String LINKED =
            FakePlatform.FILE
                    + "recovery-site: {name: far, machines: {r1: 198.51.100.1}, address: 198.51.100.100, applications: r1, database: r1}\n";

    private FakePlatform platform;

    @BeforeEach
    void link(@TempDir Path directory) throws Exception {
        platform = new FakePlatform(directory);
        platform.cluster.data.peer = "198.51.100.1";
        platform.apply(LINKED);
    }

    @Test
    void siteThatLeavesTheFile_isUnlinkedAfterAConfirmation() throws Exception {
        assertThatThrownBy(() -> platform.apply(FakePlatform.FILE))
                .hasMessageContaining("--confirm site:other");
        assertThat(platform.cluster.log).isEmpty();

        platform.confirmed.add("site:other");
        assertThat(platform.apply(FakePlatform.FILE))
                .containsExactly(
                        "unlink the site other",
                        "remove the former ports and hosts from the firewall");

        assertThat(platform.cluster.data.peer).isEmpty();
        platform.assertConverged(FakePlatform.FILE);
    }

    @Test
    void successor_getsEverythingAgain_evenAfterAnInterruptedUnlink() throws Exception {
        var shared =
                platform.cluster.log.stream().filter(each -> each.startsWith("site ")).toList();
        platform.confirmed.add("site:other");
        platform.cluster.killedAfter = 0;
        assertThatThrownBy(() -> platform.apply(FakePlatform.FILE))
                .isInstanceOf(FakeCluster.Killed.class);
        platform.cluster.killedAfter = -1;
        String next = LINKED.replace("198.51.100.", "203.0.113.");

        platform.apply(next);
        platform.cluster.data.peer = "203.0.113.1";
        platform.apply(next);

        assertThat(platform.cluster.log)
                .containsSubsequence(shared)
                .contains("site add database database");
        platform.assertConverged(next);
    }

    @Test
    void standbySite_isNotUnlinked() {
        platform.confirmed.add("site:other");
        platform.cluster.active = false;

        assertThatThrownBy(() -> platform.apply(FakePlatform.FILE))
                .hasMessageContaining("this site is the standby of other");
        assertThat(platform.cluster.log).isEmpty();
    }

    @Test
    void linkWhoseStatusIsMissing_stays() throws Exception {
        platform.cluster.reportsSite = false;
        assertThatThrownBy(() -> platform.apply(LINKED)).hasMessageContaining("not known yet");
        assertThat(platform.cluster.log).isEmpty();

        platform.cluster.reportsSite = true;
        platform.assertConverged(LINKED);
    }

    @Test
    void linkThatWasMadeByHand_stays(@TempDir Path other) throws Exception {
        FakePlatform single = new FakePlatform(other);
        single.cluster.data.peer = "198.51.100.1";

        single.assertConverged(FakePlatform.FILE);
    }
}
