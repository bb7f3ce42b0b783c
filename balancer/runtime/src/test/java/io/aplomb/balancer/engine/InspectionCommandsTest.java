package io.aplomb.balancer.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.testkit.ScriptedServer;
import org.junit.jupiter.api.Test;

/**
 * Tests commands whose output is specific to Aplomb. cli-settings.vtc covers those shared with
 * HAProxy.
 */
class InspectionCommandsTest {
    @Test
    void showErrors_junkResponse_isKeptOverAReload() throws Exception {
        try (var origin = ScriptedServer.answering("junk\1\r\n\r\n");
                var proxy = new ControlledServer("server a " + ControlledServer.address(origin))) {
            assertThat(proxy.get("/")).startsWith("HTTP/1.1 502");
            proxy.reload("");
            assertThat(proxy.command("show errors be"))
                    .contains(
                            "backend be (#2): invalid response",
                            "server a (#1), event #0",
                            "00000  junk\\x01\\r\\n");
            assertThat(proxy.command("show errors be request; show errors fe"))
                    .doesNotContain("junk");
        }
    }

    @Test
    void internalsCommands_describeThisProcess() throws Exception {
        try (var proxy = new ControlledServer("")) {
            assertThat(proxy.command("show threads")).contains("housekeeping");
            assertThat(proxy.command("show activity")).contains("housekeeping: cpu_ms=");
            proxy.server().startupLogs("a warning\n");
            assertThat(proxy.command("show startup-logs")).isEqualTo("a warning");
        }
    }
}
