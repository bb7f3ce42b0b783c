package io.aplomb.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.SystemTest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the demo as root, and checks what only an idle machine can promise. */
@Timeout(600)
@SystemTest
class DemoSoak {
    @Test
    void demo_asRoot_failsNoRequestInMovesOrCrashesOfServers(@TempDir Path directory)
            throws Exception {
        String output = DemoRun.asRoot(directory).play();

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
