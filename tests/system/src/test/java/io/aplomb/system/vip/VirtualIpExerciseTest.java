package io.aplomb.system.vip;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.lab.machine.LabProcess;
import io.aplomb.system.DocumentedFile;
import io.aplomb.testkit.RequiredTool;
import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs the course exercises with the files and steps of docs/guides/vrrp.md. */
@Timeout(240)
@Execution(ExecutionMode.CONCURRENT)
@SystemTest
class VirtualIpExerciseTest {
    private static final String PAGE = "docs/guides/vrrp.md";
    private static final String WEB = "10.5.1.110";
    private static final int CLIENT = 3;

    @TempDir private Path directory;

    @Test
    void tp5_rp1Crashes_andComesBack() throws Exception {
        try (Lan lan = new Lan(directory, 3)) {
            for (int machine = 1; machine <= 3; machine++) {
                lan.ip(machine, "addr add 10.5.1.11%d/24 dev eth0".formatted(machine));
            }
            lan.serve(1);
            lan.serve(2);
            String rp1 = DocumentedFile.text(PAGE, "rp1: /etc/keepalived/keepalived.conf");
            String rp2 = DocumentedFile.text(PAGE, "rp2: /etc/keepalived/keepalived.conf");
            LabProcess first = lan.aplomb(1, rp1);
            lan.aplomb(2, rp2);
            lan.awaitOnlyHolder(1, 2, WEB);
            lan.awaitResponse(CLIENT, WEB, 1);

            lan.ip(1, "link set eth0 down");
            first.kill();
            lan.awaitOnlyHolder(2, 2, WEB);
            lan.awaitResponse(CLIENT, WEB, 2);

            lan.ip(1, "link set eth0 up");
            lan.aplomb(1, rp1);
            lan.awaitOnlyHolder(1, 2, WEB);
            lan.awaitResponse(CLIENT, WEB, 1);
        }
    }

    @Test
    void module16_proxyDies_thenTheMasterIsStopped() throws Exception {
        RequiredTool.path("killall");
        try (ExerciseLab lab = new ExerciseLab(directory)) {
            lab.start(1);
            lab.start(2);
            lab.awaitOnlyHolder(1);
            lab.awaitNotifyLog(1, "Becoming MASTER");
            assertThat(lab.responders(4)).containsExactlyInAnyOrder("web1", "web1", "web2", "web2");

            lab.run(1, "killall", "-9", "haproxy");
            lab.awaitOnlyHolder(2);
            assertThat(lab.responders(2)).containsExactlyInAnyOrder("web1", "web2");
            lab.haproxy(1);
            lab.awaitOnlyHolder(1);

            lab.run(1, "killall", "keepalived");
            lab.awaitOnlyHolder(2);
            assertThat(lab.responders(2)).containsExactlyInAnyOrder("web1", "web2");
        }
    }
}
