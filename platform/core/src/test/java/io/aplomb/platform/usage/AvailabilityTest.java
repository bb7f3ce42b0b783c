package io.aplomb.platform.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.ServiceOverview.ServedApplication;
import io.aplomb.api.platform.ServiceOverview.ServedInstance;
import io.aplomb.api.route.Route;
import io.aplomb.cluster.controller.RouteTable;
import io.aplomb.platform.alarm.Alarm;
import io.aplomb.platform.compile.Desired;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AvailabilityTest {
    private static final long START_MS = Instant.parse("2026-11-02T00:00:00Z").toEpochMilli();
    private static final Set<String> ALL = Set.of("a", "b", "c");

    private final UsageTotals totals =
            new UsageTotals(Steps.of(START_MS, START_MS + 10 * Usage.MINUTE_MS, 10));

    private static RouteTable.Entry on(String machine, Route.Role role) {
        return new RouteTable.Entry(
                1, List.of(new RouteTable.Instance(machine, "192.0.2.1", role)));
    }

    private static ServedApplication application(
            String name, String database, boolean maintenance) {
        return new ServedApplication(
                name,
                true,
                maintenance,
                database,
                List.of(new ServedInstance(name + "-c", "c", "")),
                List.of(),
                List.of());
    }

    /** The application "shop" needs the database, and "blog" does not. */
    private static Observation seen(
            int second, Set<String> present, String primary, Alarm... alarms) {
        return new Observation(
                START_MS + 1_000L * second,
                present.size() > 1,
                present,
                2_000,
                new RouteTable(
                        1,
                        Map.of(
                                Desired.ADDRESS,
                                on("c", Route.Role.STARTED),
                                "database",
                                primary.isEmpty()
                                        ? on("b", Route.Role.UNPROMOTED)
                                        : on(primary, Route.Role.PROMOTED),
                                "shop-c",
                                on("c", Route.Role.STARTED),
                                "blog-c",
                                on("c", Route.Role.STARTED))),
                List.of(application("shop", "shop", false), application("blog", "", false)),
                List.of(alarms));
    }

    private void record(String machine, Observation... seen) throws IOException {
        for (int i = 1; i < seen.length; i++) {
            Usage usage = new Usage(machine, START_MS);
            usage.add(Part.MACHINE, Metric.SWAP, 0);
            seen[i].since(seen[i - 1]).forEach(usage::add);
            UsageCodec.decode(new ByteArrayInputStream(UsageCodec.encode(usage)), totals);
        }
    }

    private List<String> periods() {
        return totals.report().availability().stream()
                .flatMap(each -> each.periods().stream())
                .map(it ->
                        "%s %s %d-%d"
                                .formatted(
                                        it.application(),
                                        it.state(),
                                        (it.fromMs() - START_MS) / 1_000,
                                        (it.toMs() - START_MS) / 1_000))
                .toList();
    }

    @Test
    void lostPrimary_isAnOutageFromItsSilenceToThePromotion_ofTheApplicationsThatNeedIt()
            throws IOException {
        Set<String> left = Set.of("b", "c");
        for (String machine : left) {
            record(
                    machine,
                    seen(0, ALL, "a"),
                    seen(30, left, ""),
                    seen(31, left, "b"),
                    seen(90, left, "b"));
        }

        assertThat(UsageText.of(totals.report()))
                .endsWith(
                        """
                        blog was available for 100 % of the 90 s in which it was observed, with 0 outage(s).

                        shop was available for 96.666 % of the 90 s in which it was observed, with 1 outage(s). The longest:
                          11-02 00:00  3 s
                        """);
    }

    @Test
    void lackOfQuorum_isAnOutage_onlyWhileNoMachineHasOne() throws IOException {
        Set<String> stale = Set.of("c");
        record("c", seen(0, stale, "c"), seen(30, stale, "c"), seen(60, stale, "c"));
        record("b", seen(0, ALL, "a"), seen(40, ALL, "a"));

        assertThat(periods())
                .containsExactly(
                        "blog UP 0-40", "blog DOWN 40-60", "shop UP 0-40", "shop DOWN 40-60");
    }

    @Test
    void alarm_countsWithoutItsDelays_andAPauseOfTheObserverProvesNothing() throws IOException {
        Alarm open = new Alarm(Alarm.Kind.APPLICATION_DOWN, "blog", "", START_MS + 25_000, 0);
        Alarm ended =
                new Alarm(
                        Alarm.Kind.APPLICATION_DOWN,
                        "blog",
                        "",
                        START_MS + 25_000,
                        START_MS + 55_000);
        record(
                "a",
                seen(0, ALL, "a"),
                seen(30, ALL, "a", open),
                seen(60, ALL, "a", ended),
                seen(300, ALL, "a", ended),
                seen(315, ALL, "a", ended));

        assertThat(periods())
                .containsExactly(
                        "blog UP 0-10",
                        "blog DOWN 10-45",
                        "blog UP 45-60",
                        "blog UP 300-315",
                        "shop UP 0-60",
                        "shop UP 300-315");
    }

    @Test
    void maintenancePage_isNeitherUpNorDown() throws IOException {
        Observation planned =
                new Observation(
                        START_MS,
                        true,
                        ALL,
                        2_000,
                        new RouteTable(1, Map.of()),
                        List.of(application("shop", "shop", true)),
                        List.of());
        record("a", planned, seen(15, ALL, "a"));

        assertThat(periods()).containsExactly("shop PLANNED 0-15");
    }
}
