package io.aplomb.monitoring.hardware;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the parsers of hardware status. HardwareSoak runs them on a real kernel's output. */
class HardwareStatusTest {
    private static final String BOND =
            """
            Ethernet Channel Bonding Driver: v6.1.0

            Bonding Mode: IEEE 802.3ad Dynamic link aggregation
            MII Status: %s
            MII Polling Interval (ms): 100

            802.3ad info
            Active Aggregator Info:
            \tAggregator ID: 1
            \tNumber of ports: 2

            Slave Interface: eth0
            MII Status: up
            Link Failure Count: 0
            Aggregator ID: 1
            Partner Churn State: none

            Slave Interface: eth1
            MII Status: %s
            Link Failure Count: 1
            Aggregator ID: %d
            Partner Churn State: %s
            """;

    private static String text(DeviceHealth device) {
        return "%s %s: %s".formatted(device.name(), device.level(), device.description());
    }

    @Test
    void mdstat_givesTheLevelOfEachArray() {
        String mdstat =
                """
                Personalities : [raid0] [raid1] [raid6] [raid5] [raid4]
                md0 : active (auto-read-only) raid1 sdb1[1] sda1[0]
                      1046528 blocks super 1.2 [2/2] [UU]
                      bitmap: 0/1 pages [0KB], 65536KB chunk

                md1 : active raid1 sdc2[2] sdb2[1](W)(F) sda2[0]
                      1046528 blocks super 1.2 [2/1] [U_]
                      [=>...................]  recovery =  8.5% (89600/1046528) finish=0.3min speed=44800K/sec

                md2 : active raid5 sdc3[3](F) sdb3[1](F) sda3[0]
                      2093056 blocks super 1.2 level 5, 512k chunk, algorithm 2 [3/1] [U__]

                md3 : active raid6 sdb4[1] sda4[0]
                      2093056 blocks super 1.2 level 6, 512k chunk, algorithm 2 [4/2] [UU__]

                md4 : broken raid0 sdb5[1] sda5[0]
                      2093056 blocks super 1.2 512k chunks

                md126 : inactive sdd1[0](S)
                      1046528 blocks super 1.2

                md127 : inactive sdf[1](S) sde[0](S)
                      10402 blocks super external:imsm

                unused devices: <none>
                """;

        assertThat(SoftwareRaid.parse(mdstat))
                .map(HardwareStatusTest::text)
                .containsExactly(
                        "md0 HEALTHY: 2 of 2 disks",
                        "md1 DEGRADED: 1 of 2 disks, faulty: sdb2, rebuilding",
                        "md2 FAILED: 1 of 3 disks, faulty: sdc3 sdb3",
                        "md3 DEGRADED: 2 of 4 disks",
                        "md4 FAILED: broken",
                        "md126 DEGRADED: inactive");
    }

    @Test
    void bond_countsTheLinksThatCanCarryTraffic() {
        assertThat(bond(2, "up", "up", 1, "none")).isEqualTo("bond0 HEALTHY: 2 of 2 links");
        assertThat(bond(2, "up", "up", 2, "none")).isEqualTo("bond0 HEALTHY: 2 of 2 links");
        assertThat(bond(3, "up", "up", 1, "none")).isEqualTo("bond0 DEGRADED: 2 of 3 links");
        assertThat(List.of(bond(2, "up", "down", 1, "none"), bond(2, "up", "up", 2, "churned")))
                .containsOnly("bond0 DEGRADED: 1 of 2 links, unusable: eth1");
        assertThat(bond(2, "down", "down", 1, "none")).startsWith("bond0 FAILED: 0 of 2 links");
    }

    private static String bond(
            int links, String bond, String member, int aggregator, String churn) {
        return text(Bonds.parse("bond0", BOND.formatted(bond, member, aggregator, churn), links));
    }

    @Test
    void multipath_countsTheActivePaths() {
        String status =
                """
                san1: 0 2097152 multipath 2 0 0 0 2 1 A 0 1 2 8:16 A 0 0 1 E 0 1 2 8:32 A 3 0 1
                san2: 0 2097152 multipath 2 0 0 0 1 1 A 0 2 0 8:48 F 1 8:64 A 0
                san3: 0 2097152 multipath 2 0 0 0 1 1 A 0 1 0 8:80 A 0
                san4: 0 2097152 multipath 2 0 0 0 1 1 E 0 2 0 8:96 F 1 8:112 F 1
                """;

        assertThat(Multipath.parse(status, 2))
                .map(HardwareStatusTest::text)
                .containsExactly(
                        "san1 HEALTHY: 2 of 2 paths",
                        "san2 DEGRADED: 1 of 2 paths, failed: 8:48",
                        "san3 DEGRADED: 1 of 2 paths",
                        "san4 FAILED: 0 of 2 paths, failed: 8:96 8:112");
        assertThat(Multipath.parse("No devices found\n", 2)).isEmpty();
    }

    @Test
    void sensors_areComparedWithTheirOwnLimits() {
        String files =
                """
                fan1_input=0 fan1_min=300 fan2_input=0 fan2_min=0 fan3_fault=1 in0_input=900 in0_alarm=1
                temp1_input=45000 temp1_max=80000 temp1_crit=100000 temp1_crit_alarm=1
                temp2_input=85000 temp2_max=80000 temp2_crit=100000
                temp3_input=100000 temp3_crit=100000 temp4_input=30000 temp4_max=0
                """;
        Map<String, String> attributes =
                Stream.of(files.strip().split("\\s", -1))
                        .map(each -> each.split("=", -1))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));

        assertThat(new SensorChip("chip", attributes).sensors())
                .map(HardwareStatusTest::text)
                .containsExactly(
                        "chip/fan1 DEGRADED: below 300 RPM",
                        "chip/fan2 HEALTHY: within its limits",
                        "chip/fan3 DEGRADED: fault",
                        "chip/in0 DEGRADED: alarm",
                        "chip/temp1 HEALTHY: within its limits",
                        "chip/temp2 DEGRADED: at or above 80 degrees",
                        "chip/temp3 FAILED: at or above 100 degrees",
                        "chip/temp4 HEALTHY: within its limits");
    }

    @Test
    void ups_failsOnlyWhenThePowerIsAboutToBeCut() {
        assertThat(ups("OL CHRG", 50)).isEqualTo("ups HEALTHY: on line");
        assertThat(ups("OL CHRG LB", 0)).isEqualTo("ups DEGRADED: battery low");
        assertThat(ups("OL RB", 0)).isEqualTo("ups DEGRADED: replace the battery");
        assertThat(ups("OB DISCHRG", 40)).isEqualTo("ups DEGRADED: on battery");
        assertThat(ups("OB LB CAL", 0)).isEqualTo("ups DEGRADED: on battery, battery low");
        assertThat(ups("WAIT", 0)).isEqualTo("ups DEGRADED: status unknown");
        assertThat(List.of(ups("OB LB", 0), ups("OB", 41)))
                .containsOnly("ups FAILED: on battery, battery low");
        assertThat(ups("FSD OL", 0)).isEqualTo("ups FAILED: forced shutdown");
    }

    private static String ups(String status, int minChargePercent) {
        List<String> lines =
                List.of("VAR ups battery.charge \"40\"", "VAR ups ups.status \"" + status + '"');
        return text(UpsStatus.parse(lines).health("ups", minChargePercent, 0));
    }
}
