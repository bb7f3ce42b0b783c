package io.aplomb.monitoring.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.ActionOutcome;
import io.aplomb.monitoring.cli.EmbeddedMonitor;
import io.aplomb.monitoring.hardware.DeviceHealth;
import io.aplomb.monitoring.probe.Probe.Result;
import io.aplomb.testkit.DocumentedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the selection of devices, and the parser of smartctl's output. */
final class HardwareProbesTest {
    @TempDir private Path chips;

    private Result sensors(String... arguments) throws Exception {
        return HardwareProbes.sensors(List.of(arguments), chips).check(List.of());
    }

    @Test
    void monitor_reportsTheWorstOfTheSelectedDevices() throws Exception {
        assertThat(sensors()).isEqualTo(new Result(1, "no device found\n"));
        Path chip = Files.createDirectory(chips.resolve("hwmon0"));
        Map<String, String> files =
                Map.of(
                        "name",
                        "it87",
                        "fan1_input",
                        "0",
                        "fan1_min",
                        "300",
                        "fan2_input",
                        "900",
                        "temp1_input",
                        "99000",
                        "temp1_crit",
                        "95000");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(chip.resolve(file.getKey()), file.getValue() + "\n");
        }

        assertThat(sensors().exit()).isEqualTo(2);
        assertThat(sensors().output())
                .startsWith("it87/fan1: below 300 RPM; it87/temp1: at or above 95 degrees\n");
        assertThat(sensors("-x", "it87/temp1").exit()).isEqualTo(1);
        assertThat(sensors("it87/fan2"))
                .isEqualTo(new Result(0, "\nit87/fan2: within its limits\n"));
        assertThat(sensors("it87/fan9").output()).startsWith("it87/fan9: not found\n");
    }

    @Test
    void guide_hasAValidConfiguration() throws IOException {
        byte[] text =
                DocumentedText.block("docs/guides/hardware.md", "# mon.cf")
                        .getBytes(StandardCharsets.UTF_8);

        assertThat(EmbeddedMonitor.check(chips.resolve("mon.cf"), text))
                .matches(ActionOutcome::done);
    }

    @Test
    void smartScan_namesDisksBehindAController() {
        String scan =
                """
                {"devices": [{"name": "/dev/sda", "type": "scsi"}, {"name": "/dev/nvme0", "type": "nvme"},
                  {"name": "/dev/bus/0", "type": "megaraid,4"}]}
                """;

        assertThat(SmartReport.disks(scan))
                .map(disk -> disk.name() + " " + disk.type())
                .containsExactly(
                        "/dev/sda auto", "/dev/nvme0 nvme", "/dev/bus/0:megaraid,4 megaraid,4");
    }

    @Test
    void smartReport_separatesWarningsFromPredictedFailure() {
        String ata =
                """
                {"smart_status": {"passed": %s}, "ata_smart_attributes": {"revision": 16, "table": [
                  {"id": 9, "name": "Power_On_Hours", "when_failed": "", "raw": {"value": 29610}},
                  {"id": 190, "name": "Airflow_Temperature_Cel", "when_failed": "%s", "raw": {"value": 41}},
                  {"id": 197, "name": "Current_Pending_Sector", "when_failed": "", "raw": {"value": %d}}]}}
                """;
        String nvme =
                """
                {"smart_status": {"passed": true, "nvme": {"value": 0}},
                 "nvme_smart_health_information_log": {"percentage_used": 100, "media_errors": 2}}
                """;
        String denied =
                """
                {"smartctl": {"messages": [{"string": "Permission denied", "severity": "error"}]}}
                """;

        assertThat(smart(ata.formatted(true, "past", 0))).isEqualTo("HEALTHY passed");
        assertThat(smart(ata.formatted(true, "now", 8)))
                .isEqualTo(
                        "DEGRADED Airflow_Temperature_Cel has reached its threshold, Current_Pending_Sector is 8");
        assertThat(smart(ata.formatted(false, "", 0))).startsWith("FAILED");
        assertThat(smart(nvme)).isEqualTo("DEGRADED 2 media errors, rated endurance used up");
        assertThat(smart(denied)).isEqualTo("DEGRADED Permission denied");
        assertThat(smart("smartctl 6.6: invalid option -- j"))
                .isEqualTo("DEGRADED no SMART status");
    }

    private static String smart(String json) {
        DeviceHealth disk = SmartReport.health("/dev/sda", json);
        return disk.level() + " " + disk.description();
    }
}
