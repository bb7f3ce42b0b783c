package io.aplomb.monitoring.watch;

import static io.aplomb.monitoring.watch.VirtualMon.DAY;
import static io.aplomb.monitoring.watch.VirtualMon.HOUR;
import static io.aplomb.monitoring.watch.VirtualMon.MINUTE;
import static io.aplomb.monitoring.watch.VirtualMon.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.monitoring.model.ServiceName;
import io.aplomb.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Simulation of several weeks with failures, recoveries and restarts of the monitoring. */
final class MonitoringSimulationTest {

    private static final ServiceName DATABASE = new ServiceName("db", "sql");

    private static final String PLATFORM =
            """
            hostgroup db db1 db2

            watch db
              service sql
                interval 30s
                failure_interval 10s
                randskew 5s
                monitor mysql.monitor
                period
                  alertevery 1h
                  alertafter 2
                  alert down.alert
                  upalert up.alert
            """;

    @Test
    void weeks_withFailuresOfAnyLength_areMeasuredAndAlerted() {
        Seeds.startingAt(1, 5).forEach(MonitoringSimulationTest::simulate);
    }

    private static void simulate(int seed) {
        Random random = new Random(seed);
        VirtualMon mon = new VirtualMon(PLATFORM, seed);
        long downMs = 0;
        long atMs = 0;
        int outages = 0;
        while (atMs < 7L * DAY) {
            long upMs = 10 * MINUTE + random.nextLong(12 * HOUR);
            long brokenMs = MINUTE + random.nextLong(3 * HOUR);
            atMs += upMs;
            mon.advanceTo(atMs);
            mon.failing.put(DATABASE, "db1");
            if (random.nextInt(4) == 0) {
                mon.restart();
            }
            atMs += brokenMs;
            mon.advanceTo(atMs);
            mon.failing.clear();
            downMs += brokenMs;
            outages++;
        }
        mon.advance(MINUTE);

        assertThat(measuredDownMs(mon))
                .isCloseTo(downMs, org.assertj.core.data.Offset.offset(outages * 35L * SECOND));
        List<String> kinds = mon.alertEffects().stream().map(Effect.RunAlert::kind).toList();
        assertThat(kinds.stream().filter("up"::equals).count()).isEqualTo(outages);
        assertThat(kinds.getFirst()).isEqualTo("failure");
        assertThat(String.join(" ", kinds)).doesNotContain("up up");
        assertThat(pausesMs(mon)).allMatch(ms -> ms >= HOUR);
    }

    private static long measuredDownMs(VirtualMon mon) {
        long sum = 0;
        long sinceMs = -1;
        for (VirtualMon.TimedEffect each : mon.recorded) {
            if (each.effect() instanceof Effect.Measured measured) {
                boolean down = measured.presence() == AvailabilityState.DOWN;
                if (down && sinceMs < 0) {
                    sinceMs = each.atMs();
                } else if (!down && sinceMs >= 0) {
                    sum += each.atMs() - sinceMs;
                    sinceMs = -1;
                }
            }
        }
        return sum;
    }

    /** Returns the intervals between the alerts of one outage. */
    private static List<Long> pausesMs(VirtualMon mon) {
        List<Long> pauses = new ArrayList<>();
        long lastMs = -1;
        for (VirtualMon.TimedEffect each : mon.recorded) {
            if (each.effect() instanceof Effect.RunAlert alert) {
                boolean failure = alert.kind().equals("failure");
                if (failure && lastMs >= 0) {
                    pauses.add(each.atMs() - lastMs);
                }
                lastMs = failure ? each.atMs() : -1;
            }
        }
        return pauses;
    }
}
