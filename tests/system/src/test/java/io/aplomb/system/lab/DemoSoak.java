package io.aplomb.system.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the demo as root with GlusterFS, and checks what only an idle machine can promise. */
@Timeout(600)
@SystemTest
class DemoSoak {
    @Test
    void demo_asRoot_failsNoRequestInMovesOrCrashesOfServers(@TempDir Path directory)
            throws Exception {
        DemoRun run = DemoRun.asRoot(directory);
        run.builder().command().add("--files");
        String output = run.play();

        assertThat(output)
                .containsSubsequence(
                        "The platform is up",
                        "create the shared files on tomcat1, tomcat2",
                        "drain, update and check progres-",
                        "drain, update and check progres-",
                        "LOST IN FILES",
                        "Yes, on tomcat1: checked=",
                        "Yes, on tomcat2: checked=")
                .doesNotContain("left out: shared files", "checked=0 ", "WRONG");
        for (String event :
                List.of(
                        "move the primary",
                        "move the address",
                        "kill progres-",
                        "kill the primary")) {
            assertThat(DemoRun.failedRequests(output, event)).as(event).isZero();
        }
    }
}
