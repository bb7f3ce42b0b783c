package io.aplomb.cluster.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.linux.ProcessTable;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests the reaping of adopted orphan processes. */
@Isolated("makes the process adopt orphans")
class OrphanReaperTest {
    private static final String ORPHANS =
            "for i in 1 2 3; do setsid sleep 0.05 >/dev/null 2>&1 & echo $!; done";

    @Test
    void adoptedOrphans_areReaped_whileAnotherDeadChildIsUnreaped() throws Exception {
        OrphanReaper.adopt();
        Process other = new ProcessBuilder("/bin/sh", "-c", "exit 3").start();
        Process parent = new ProcessBuilder("/bin/sh", "-c", ORPHANS).start();
        String output =
                new String(parent.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);

        for (String orphan : output.split("\n")) {
            int pid = Integer.parseInt(orphan);
            long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
            while (ProcessTable.status(pid).isPresent()) {
                assertThat(System.nanoTime()).as("process %d is buried", pid).isLessThan(end);
                TimeUnit.MILLISECONDS.sleep(5);
            }
        }
        assertThat(parent.waitFor()).isZero();
        assertThat(other.waitFor()).isEqualTo(3);
    }
}
