package io.aplomb.cluster.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.AgentName;
import io.aplomb.cluster.controller.OperationResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the agent classes lsb, systemd, service and stonith. CI machines have no systemd, so a
 * script that keeps unit states in files imitates the output and exit codes of systemctl.
 */
class AgentClassesTest {

    private static final String SYSTEMCTL =
            """
            #!/bin/sh
            units=@UNITS@
            echo "$*" >>"$units/calls"
            case $1 in
              daemon-reload) exit 0 ;;
              show)
                unit=$3
                if [ ! -f "$units/$unit" ]; then
                  printf 'LoadState=not-found\\nActiveState=inactive\\nSubState=dead\\nMainPID=0\\n'
                  exit 0
                fi
                read -r active sub <"$units/$unit"
                printf 'LoadState=loaded\\nActiveState=%s\\nSubState=%s\\n' "$active" "$sub"
                printf 'Result=%s\\nMainPID=0\\n' "$(cat "$units/$unit.result" 2>/dev/null)"
                if [ "$active" = deactivating ]; then echo inactive dead >"$units/$unit"; fi
                ;;
              start)
                if [ -f "$units/$2.broken" ]; then
                  echo "Job for $2 failed because the control process exited with error code." >&2
                  exit 1
                fi
                echo active running >"$units/$2" ;;
              stop) echo inactive dead >"$units/$2" ;;
            esac
            """;

    @TempDir Path home;
    private Path units;
    private ExecutorFixture fixture;
    private final Devices devices = new Devices();

    @BeforeEach
    void open() throws IOException {
        units = home.resolve("unit-states");
        Files.createDirectories(units);
        ExecutorFixture.program(
                home.resolve("bin/systemctl"), SYSTEMCTL.replace("@UNITS@", units.toString()));
        ExecutorFixture.program(
                home.resolve("init.d/old"),
                """
                #!/bin/sh
                case $1 in
                  start) touch @HOME@/old ;;
                  stop) rm -f @HOME@/old ;;
                  status) [ -e @HOME@/old ] && exit 0; exit 3 ;;
                  *) exit 3 ;;
                esac
                """
                        .replace("@HOME@", home.toString()));
        fixture = new ExecutorFixture(home, home.resolve("ocf"), devices);
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private OperationResult run(String standard, String type, String operation)
            throws InterruptedException {
        return fixture.run("x", new AgentName(standard, null, type), operation, Map.of());
    }

    @Test
    void initScript_isMonitoredByItsStatusAction() throws Exception {
        assertThat(run("lsb", "old", "monitor").rc()).isEqualTo(Ocf.NOT_RUNNING);
        assertThat(run("lsb", "old", "start").succeeded()).isTrue();
        assertThat(run("lsb", "old", "monitor").rc()).isZero();
        assertThat(run("lsb", "old", "stop").succeeded()).isTrue();
        assertThat(run("lsb", "old", "monitor").rc()).isEqualTo(Ocf.NOT_RUNNING);
        assertThat(InitScriptAgent.ofStatus(1)).isEqualTo(Ocf.NOT_RUNNING);
        assertThat(InitScriptAgent.ofStatus(4)).isEqualTo(Ocf.GENERIC_ERROR);
        assertThat(InitScriptAgent.ofAction(5)).isEqualTo(Ocf.NOT_INSTALLED);
        assertThat(InitScriptAgent.ofAction(150)).isEqualTo(Ocf.GENERIC_ERROR);
    }

    @Test
    void unit_hasAnOverrideFromStartToStop() throws Exception {
        Files.writeString(units.resolve("web.service"), "inactive dead\n");
        Path override = home.resolve("units/web.service.d/50-aplomb.conf");
        assertThat(run("systemd", "web", "monitor").rc()).isEqualTo(Ocf.NOT_RUNNING);
        assertThat(run("systemd", "web", "start").succeeded()).isTrue();
        assertThat(override).content().contains("Restart=no");
        assertThat(run("systemd", "web", "monitor").rc()).isZero();
        assertThat(run("systemd", "web", "stop").succeeded()).isTrue();
        assertThat(override).doesNotExist();
        assertThat(run("systemd", "web", "monitor").rc()).isEqualTo(Ocf.NOT_RUNNING);
        assertThat(Files.readString(units.resolve("calls")))
                .contains("daemon-reload", "start web.service", "stop web.service");
    }

    @Test
    void failedUnit_reportsTheReason() throws Exception {
        Files.writeString(units.resolve("web.service"), "inactive dead\n");
        Files.writeString(units.resolve("web.service.broken"), "");
        OperationResult started = run("systemd", "web", "start");
        assertThat(started.rc()).isEqualTo(Ocf.GENERIC_ERROR);
        assertThat(started.exitReason()).startsWith("Job for web.service failed");
        Files.writeString(units.resolve("web.service"), "failed failed\n");
        Files.writeString(units.resolve("web.service.result"), "exit-code");
        OperationResult monitor = run("systemd", "web", "monitor");
        assertThat(monitor.rc()).isEqualTo(Ocf.NOT_RUNNING);
        assertThat(monitor.exitReason()).isEqualTo("the unit is failed: exit-code");
        Files.writeString(units.resolve("web.service"), "activating auto-restart\n");
        assertThat(run("systemd", "web", "monitor").rc()).isEqualTo(Ocf.GENERIC_ERROR);
    }

    @Test
    void unitInTransition_isWaitedFor() throws Exception {
        Files.writeString(units.resolve("web.service"), "deactivating stop-sigterm\n");
        assertThat(run("systemd", "web", "monitor").rc()).isEqualTo(Ocf.NOT_RUNNING);
    }

    @Test
    void missingUnit_isNotInstalled_butStopSucceeds() throws Exception {
        assertThat(run("systemd", "web", "monitor").rc()).isEqualTo(Ocf.NOT_INSTALLED);
        assertThat(run("systemd", "web", "start").rc()).isEqualTo(Ocf.NOT_INSTALLED);
        assertThat(run("systemd", "web", "stop").succeeded()).isTrue();
        assertThat(SystemdAgent.unit("getty@tty1")).isEqualTo("getty@tty1.service");
        assertThat(SystemdAgent.unit("data.mount")).isEqualTo("data.mount");
    }

    @Test
    void service_prefersAUnitToAnInitScript() throws Exception {
        Files.writeString(units.resolve("web.service"), "active running\n");
        assertThat(run("service", "web", "monitor").rc()).isZero();
        assertThat(run("service", "old", "monitor").rc()).isEqualTo(Ocf.NOT_RUNNING);
        assertThat(run("service", "neither", "monitor").rc()).isEqualTo(Ocf.NOT_INSTALLED);
    }

    @Test
    void fenceDevice_isRegisteredWithItsParameters() throws Exception {
        AgentName name = new AgentName("stonith", null, "fence_dummy");
        Map<String, String> parameters =
                Map.of("pcmk_host_list", "a b", "CRM_meta_timeout", "20000", "ip", "x");
        assertThat(fixture.run("f", name, "monitor", parameters).rc()).isEqualTo(Ocf.NOT_RUNNING);
        assertThat(fixture.run("f", name, "start", parameters).succeeded()).isTrue();
        assertThat(devices.known).containsEntry("f", "fence_dummy {ip=x, pcmk_host_list=a b}");
        assertThat(fixture.run("f", name, "monitor", parameters).rc()).isZero();
        assertThat(fixture.held()).as("nothing for the watchdog to stop").isEmpty();
        assertThat(fixture.run("f", name, "stop", parameters).succeeded()).isTrue();
        assertThat(devices.known).isEmpty();
    }

    private static final class Devices implements FenceRegistry {
        private final Map<String, String> known = new ConcurrentHashMap<>();

        @Override
        public AgentResult register(
                String name, String agent, Map<String, String> parameters, long timeoutMs) {
            known.put(name, agent + " " + parameters);
            return AgentResult.of(Ocf.SUCCESS);
        }

        @Override
        public void unregister(String name) {
            known.remove(name);
        }

        @Override
        public boolean isRegistered(String name) {
            return known.containsKey(name);
        }

        @Override
        public AgentResult monitor(String name, long timeoutMs) {
            return AgentResult.of(Ocf.SUCCESS);
        }
    }
}
