package io.aplomb.monitoring.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.event.Event;
import io.aplomb.api.event.EventKind;
import io.aplomb.api.event.EventTime;
import io.aplomb.api.event.Measurement;
import io.aplomb.monitoring.incident.Timeline.Entry;
import io.aplomb.monitoring.incident.Timeline.Outage;
import io.aplomb.monitoring.incident.Timeline.Step;
import io.aplomb.testkit.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TimelineTest {

    private static final long NS_PER_MS = 1_000_000;
    private static final long START_MS = 1_800_000_000_000L;
    private static final String URL = "http://10.0.0.100/";

    private final List<Event> events = new ArrayList<>();

    /** Creates an event at a millisecond offset. All machines share one kernel, as in a lab. */
    private void at(long ms, String node, String component, EventKind kind, String subject) {
        at(ms, node, component, kind, subject, Map.of());
    }

    private void at(
            long ms,
            String node,
            String component,
            EventKind kind,
            String subject,
            Map<Measurement, Long> measurements) {
        EventTime time = new EventTime(START_MS + ms, ms * NS_PER_MS, "kernel");
        events.add(new Event(time, node, component, kind, subject, "", measurements));
    }

    private void operation(long ms, String node, String resource, String name) {
        at(ms, node, "cluster", EventKind.OPERATION_BEGUN, resource);
        EventTime time = new EventTime(START_MS + ms + 1, (ms + 1) * NS_PER_MS, "kernel");
        events.add(
                new Event(
                        time, node, "cluster", EventKind.OPERATION_DONE, resource, name, Map.of()));
    }

    private Timeline only() {
        List<Timeline> all = Timeline.of(events);
        assertThat(all).hasSize(1);
        return all.getFirst();
    }

    private static List<String> phases(Timeline timeline) {
        return timeline.steps().stream()
                .map(step ->
                        "%s %d %d"
                                .formatted(
                                        step.phase(),
                                        step.atNs() / NS_PER_MS,
                                        step.costNs() / NS_PER_MS))
                .toList();
    }

    private void stop(long ms, String node, String resource) {
        EventTime time = new EventTime(START_MS + ms, ms * NS_PER_MS, "kernel");
        events.add(
                new Event(
                        time,
                        node,
                        "cluster",
                        EventKind.OPERATION_BEGUN,
                        resource,
                        "stop",
                        Map.of()));
        operation(ms + 1, node, resource, "stop");
    }

    @Test
    void standby_isPlanned_unlessAnotherServerFails() {
        at(1_000, "n1", "cluster", EventKind.CONFIGURATION, "");
        stop(1_100, "n2", "web-n2-8080");
        at(2_000, "n1", "proxy", EventKind.SERVER_DOWN, "web/n2-8080");
        assertThat(only().orderly()).isTrue();

        at(2_500, "n1", "proxy", EventKind.SERVER_DOWN, "web/n1-8080");
        assertThat(only().orderly()).isFalse();
    }

    @Test
    void switchover_isPlanned_andHasOneOutage() {
        at(1_000, "n1", "cluster", EventKind.SWITCHOVER_STARTED, "database");
        for (String node : List.of("n1", "n2")) {
            at(1_100, node, "proxy", EventKind.SERVER_DOWN, "database/primary");
            at(1_101, node, "proxy", EventKind.NO_SERVER, "database");
            at(1_900, node, "proxy", EventKind.SERVERS_BACK, "database");
        }
        at(1_800, "n2", "cluster", EventKind.PRIMARY_SERVING, "database");

        assertThat(only().orderly()).isTrue();
        assertThat(only().outages())
                .containsExactly(
                        new Outage(EventKind.SWITCHOVER_STARTED, "database", OptionalLong.of(800)));
    }

    @Test
    void standbyOfAPrimary_countsFromTheLossOfItsRoute() {
        at(1_000, "n1", "cluster", EventKind.CONFIGURATION, "");
        at(1_030, "n1", "proxy", EventKind.NO_SERVER, "database");
        at(1_440, "n2", "cluster", EventKind.SWITCHOVER_STARTED, "database");
        at(2_370, "n1", "cluster", EventKind.PRIMARY_SERVING, "database");
        at(2_380, "n1", "proxy", EventKind.SERVERS_BACK, "database");

        assertThat(only().orderly()).isTrue();
        assertThat(only().outages()).map(Outage::ms).containsExactly(OptionalLong.of(1_340));
    }

    @Test
    void release_withPausesBetweenItsInstances_isOnePlannedChange() {
        for (int number = 1; number <= 2; number++) {
            long ms = number * 20_000L;
            at(ms, "n1", "cluster", EventKind.CONFIGURATION, "");
            at(ms + 50, "n1", "proxy", EventKind.SERVER_SET_ASIDE, "web/n" + number + "-8080");
            stop(ms + 100, "n" + number, "web-n" + number + "-8080");
            operation(ms + 900, "n" + number, "web-n" + number + "-8080", "start");
        }

        assertThat(only().orderly()).isTrue();
        assertThat(only().entries()).hasSameSizeAs(events);
    }

    @Test
    void lackOfServers_thatTwoBalancersReport_isOneOutage() {
        for (int number = 1; number <= 2; number++) {
            at(1_000 + number, "n" + number, "proxy", EventKind.NO_SERVER, "web");
            at(2_000 + number, "n" + number, "proxy", EventKind.SERVERS_BACK, "web");
        }

        assertThat(only().outages()).hasSize(1);
    }

    @Test
    void returnOfALostNode_leavesItsTakeoverUnchanged() {
        at(1_000, "n2", "cluster", EventKind.NODE_LOST, "n1");
        at(1_100, "n2", "proxy", EventKind.SERVER_FAILING, "web/n1-8080");
        operation(4_000, "n2", "address", "start");
        Timeline before = only();

        at(50_000, "n2", "cluster", EventKind.NODE_UP, "n1");
        operation(51_000, "n1", "web-n1-8080", "start");
        operation(52_000, "n2", "clock", "start");

        assertThat(only().entries()).hasSameSizeAs(events);
        assertThat(phases(only())).isEqualTo(phases(before));
        assertThat(only().outages()).isEqualTo(before.outages());
    }

    @Test
    void masterDies_outageIsDetectionPlusTakeover() {
        at(1_000, "client", "probe", EventKind.ANSWERS_STOPPED, URL);
        Map<Measurement, Long> silence = Map.of(Measurement.SILENT_MS, 310L);
        at(1_300, "lb2", "vrrp", EventKind.MASTER_LOST, "VI_1", silence);
        at(1_302, "lb2", "vrrp", EventKind.ADDRESS_HELD, "VI_1");
        Map<Measurement, Long> outage = Map.of(Measurement.OUTAGE_MS, 305L);
        at(1_305, "client", "probe", EventKind.ANSWERS_BACK, URL, outage);

        Timeline timelines = only();

        assertThat(timelines.orderly()).isFalse();
        assertThat(timelines.goesOn()).isFalse();
        assertThat(timelines.beginMs()).as("the last word").isEqualTo(START_MS + 990);
        assertThat(phases(timelines))
                .containsExactly("CAUSE 0 0", "DETECTION 310 310", "ADDRESS 312 2", "ANSWER 315 3");
        assertThat(timelines.outage())
                .contains(new Outage(EventKind.ANSWERS_STOPPED, URL, OptionalLong.of(305)));
    }

    @Test
    void masterResigns_isAnOrderlyChange() {
        at(0, "client", "probe", EventKind.PROBE_STARTED, URL);
        at(60_000, "lb1", "vrrp", EventKind.PROCESS_STOPPED, "aplomb vrrp");
        at(60_001, "lb2", "vrrp", EventKind.MASTER_RESIGNED, "VI_1");
        at(60_002, "lb2", "vrrp", EventKind.ADDRESS_HELD, "VI_1");

        Timeline timelines = only();

        assertThat(timelines.orderly()).isTrue();
        assertThat(timelines.untroubled()).containsExactly(URL);
        assertThat(timelines.outages())
                .containsExactly(new Outage(EventKind.MASTER_RESIGNED, "VI_1", OptionalLong.of(1)));
    }

    @Test
    void injectedFault_isTheCauseAndTheStart() {
        at(0, "lab", "lab", EventKind.ACT, "web1 is killed");
        at(5, "lb1", "proxy", EventKind.SERVER_FAILING, "app/web1");
        at(900, "lb1", "proxy", EventKind.SERVER_DOWN, "app/web1");
        at(2_000, "lab", "lab", EventKind.ACT, "web1 is started");
        at(3_000, "lb1", "proxy", EventKind.SERVER_UP, "app/web1");

        List<Timeline> all = Timeline.of(events);

        assertThat(all).hasSize(2);
        assertThat(phases(all.getFirst())).containsExactly("CAUSE 0 0", "DETECTION 900 900");
        assertThat(all.getFirst().absences().getFirst().backMs()).hasValue(2_100);
        assertThat(phases(all.getLast())).containsExactly("CAUSE 0 0");
    }

    @Test
    void probeInFlight_whenFaultIsInjected_joinsThatIncident() {
        at(0, "client", "probe", EventKind.PROBE_STARTED, URL);
        at(9_990, "client", "probe", EventKind.ANSWERS_STOPPED, URL);
        at(10_000, "lab", "lab", EventKind.ACT, "lb1 is killed");
        Map<Measurement, Long> outage = Map.of(Measurement.OUTAGE_MS, 310L);
        at(10_300, "client", "probe", EventKind.ANSWERS_BACK, URL, outage);

        assertThat(phases(only())).containsExactly("CAUSE 0 0", "ANSWER 300 300");
        assertThat(only().outage())
                .contains(new Outage(EventKind.ANSWERS_STOPPED, URL, OptionalLong.of(310)));
    }

    @Test
    void ordinaryEvents_makeNoIncident() {
        at(0, "lb1", "proxy", EventKind.PROCESS_STARTED, "aplomb proxy");
        at(10, "lb1", "vrrp", EventKind.ADDRESS_HELD, "VI_1");
        at(20, "n1", "cluster", EventKind.NODE_UP, "n1");
        at(30, "n1", "cluster", EventKind.LEADER, "n1");
        at(40, "n1", "cluster", EventKind.OPERATION_BEGUN, "web");
        at(50, "n1", "cluster", EventKind.OPERATION_DONE, "web");
        at(60, "lb1", "proxy", EventKind.SERVER_FAILING, "app/web1");
        assertThat(Timeline.of(events)).isEmpty();
    }

    @Test
    void machineThatReturns_isNoIncident() {
        at(0, "n2", "proxy", EventKind.SERVER_DOWN, "app/n1");
        at(100, "n2", "cluster", EventKind.NODE_LOST, "n1");
        at(600_000, "lab", "lab", EventKind.REPAIR, "n1 is started");
        at(603_000, "n1", "proxy", EventKind.PROCESS_STARTED, "aplomb proxy");
        at(603_100, "n1", "proxy", EventKind.SERVER_FAILING, "app/n1");
        at(604_000, "n1", "proxy", EventKind.SERVER_DOWN, "app/n1");
        at(605_000, "n2", "cluster", EventKind.NODE_UP, "n1");
        at(609_000, "n1", "proxy", EventKind.SERVER_UP, "app/n1");
        at(609_100, "n2", "proxy", EventKind.SERVER_UP, "app/n1");

        assertThat(only().absences()).allMatch(absence -> absence.backMs().isPresent());

        at(620_000, "n1", "proxy", EventKind.SERVER_DOWN, "app/n1");
        assertThat(Timeline.of(events)).as("a new failure after the start").hasSize(2);
    }

    @Test
    void machineThatReturns_afterItsServerWasDrained_isNoIncident() {
        at(0, "n2", "proxy", EventKind.SERVER_SET_ASIDE, "app/n1-8080");
        at(600_000, "n1", "proxy", EventKind.PROCESS_STARTED, "aplomb proxy");
        at(601_000, "n1", "proxy", EventKind.SERVER_DOWN, "app/n1-8080");

        assertThat(Timeline.of(events)).isEmpty();
    }

    @Test
    void machineThatReturns_withTheOnlyBalancerAndABrick_isNoIncident() {
        at(0, "n2", "cluster", EventKind.NODE_LOST, "n1");
        at(600_000, "n1", "proxy", EventKind.PROCESS_STARTED, "aplomb proxy");
        at(600_100, "n1", "proxy", EventKind.SERVER_DOWN, "app/n1-8080");
        at(601_000, "n2", "cluster", EventKind.NODE_UP, "n1");
        at(601_100, "n1", "proxy", EventKind.SERVER_DOWN, "app/n1-8081");
        at(601_101, "n1", "proxy", EventKind.NO_SERVER, "app");
        at(602_000, "n1", "cluster", EventKind.BRICK_DOWN, "files");
        at(604_000, "n1", "cluster", EventKind.BRICK_UP, "files");
        operation(605_000, "n1", "app-n1-8080", "start");
        at(606_000, "n1", "proxy", EventKind.SERVER_UP, "app/n1-8080");
        at(606_001, "n1", "proxy", EventKind.SERVERS_BACK, "app");
        assertThat(only().entries()).hasSize(1);

        at(620_000, "n1", "cluster", EventKind.BRICK_DOWN, "files");
        at(640_000, "n1", "proxy", EventKind.SERVER_DOWN, "app/n1-8080");
        at(640_001, "n1", "proxy", EventKind.NO_SERVER, "app");
        assertThat(Timeline.of(events))
                .as("failures after the start")
                .extracting(Timeline::goesOn)
                .containsExactly(false, false, true);
    }

    @Test
    void balancerThatReturns_andHadReportedAServerFirst_isNoIncident() {
        at(0, "n1", "proxy", EventKind.SERVER_DOWN, "app/n3-8080");
        at(100, "n2", "proxy", EventKind.SERVER_DOWN, "app/n3-8080");
        at(600_000, "n1", "proxy", EventKind.PROCESS_STARTED, "aplomb proxy");
        at(601_000, "n1", "proxy", EventKind.SERVER_DOWN, "app/n3-8080");

        assertThat(only().entries()).hasSize(2);
    }

    @Test
    void killedInstance_reportedByTwoBalancersAndTheCluster_isOneIncident() {
        at(0, "lb1", "proxy", EventKind.SERVER_DOWN, "app/n1-8080");
        at(6_000, "lb2", "proxy", EventKind.SERVER_FAILING, "app/n1-8080");
        at(6_200, "lb2", "proxy", EventKind.SERVER_DOWN, "app/n1-8080");
        at(12_000, "n1", "cluster", EventKind.RESOURCE_FAILED, "app-n1-8080");
        operation(18_000, "n1", "app-n1-8080", "start");
        at(19_000, "lb1", "proxy", EventKind.SERVER_UP, "app/n1-8080");
        at(19_100, "lb2", "proxy", EventKind.SERVER_UP, "app/n1-8080");

        assertThat(only().absences()).hasSize(1);
        assertThat(only().outage().orElseThrow().ms()).hasValue(6_001);

        at(30_000, "n1", "cluster", EventKind.RESOURCE_FAILED, "app-n1-8080");
        assertThat(Timeline.of(events)).as("a failure after the recovery").hasSize(2);
    }

    @Test
    void machines_killedTogether_areOneIncident() {
        at(0, "lab", "lab", EventKind.ACT, "n1 is killed");
        at(10, "lab", "lab", EventKind.ACT, "n2 is killed");

        assertThat(only().entries()).hasSize(2);
    }

    @Test
    void lostMachine_isListedWithoutItsServers() {
        at(0, "lb1", "proxy", EventKind.SERVER_DOWN, "app/n1-8080");
        at(10, "lb1", "proxy", EventKind.SERVER_DOWN, "app/n10-8080");
        at(100, "n2", "cluster", EventKind.NODE_LOST, "n1");

        assertThat(only().absences())
                .extracting(absence -> absence.event().subject())
                .containsExactly("app/n10-8080", "n1");
    }

    @Test
    void resource_thatStartsAgainOnItsMachine_wasNotTakenOver() {
        at(0, "n2", "cluster", EventKind.NODE_LOST, "n1");
        operation(100, "n2", "database", "notify");
        operation(4_000, "n1", "app-n1-8080", "start");
        assertThat(only().outages()).isEmpty();

        operation(200, "n2", "address", "start");
        assertThat(only().outages())
                .containsExactly(new Outage(EventKind.NODE_LOST, "n1", OptionalLong.of(201)));
    }

    @Test
    void longOutage_endsItsOwnIncidentNotTheLatest() {
        at(0, "lb1", "proxy", EventKind.SERVER_DOWN, "app/web1");
        at(1, "lb1", "proxy", EventKind.NO_SERVER, "app");
        assertThat(only().goesOn()).isTrue();

        at(3_600_000, "lb2", "vrrp", EventKind.MASTER_LOST, "VI_1");
        at(3_601_000, "lb1", "proxy", EventKind.SERVERS_BACK, "app");
        List<Timeline> all = Timeline.of(events);

        assertThat(all).hasSize(2);
        assertThat(all.getFirst().goesOn()).isFalse();
        assertThat(all.getFirst().outages())
                .containsExactly(
                        new Outage(EventKind.NO_SERVER, "app", OptionalLong.of(3_600_999)));
    }

    @Test
    void decision_reportedBySeveralNodes_isOneEvent() {
        for (String node : List.of("n1", "n2")) {
            Map<Measurement, Long> agreed = Map.of(Measurement.AGREED_MS, START_MS + 5);
            at(node.equals("n1") ? 7 : 6, node, "cluster", EventKind.NODE_LOST, "n3", agreed);
        }
        assertThat(only().entries()).hasSize(1);
        assertThat(only().entries().getFirst().event().node()).isEqualTo("n2");
    }

    /** A node that loses its lease because another one failed also leaves gracefully. */
    @Test
    void eventAfterDetection_isNotTheCause() {
        at(200, "n2", "cluster", EventKind.PEER_LOST, "n1", Map.of(Measurement.SILENT_MS, 200L));
        at(3_000, "n2", "cluster", EventKind.NODE_LEFT, "n2");
        assertThat(only().orderly()).isFalse();
        assertThat(phases(only())).containsExactly("CAUSE 0 0", "DETECTION 200 200");
        assertThat(only().steps().getFirst().event().subject()).isEqualTo("n1");
    }

    @Test
    void requests_aroundAnIncident_areSummedUp() {
        at(0, "lb1", "proxy", EventKind.REQUESTS_SAVED, "app", Map.of(Measurement.RETRIED, 4L));
        at(1_000, "lb1", "proxy", EventKind.SERVER_DOWN, "app/web1");
        at(1_100, "lb1", "proxy", EventKind.REQUESTS_LOST, "app", Map.of(Measurement.FAILED, 1L));
        at(60_000, "lb1", "proxy", EventKind.REQUESTS_LOST, "app", Map.of(Measurement.FAILED, 9L));
        assertThat(only().requests())
                .isEqualTo(Map.of(Measurement.RETRIED, 4L, Measurement.FAILED, 1L));
    }

    /** The second machine's wall clock is stepped by ten seconds in between. */
    @Test
    void clockThatIsSet_doesNotChangeTheOrderOfAMachine() {
        for (int i = 0; i < 10; i++) {
            long wallMs = START_MS + 100L * i - (i < 5 ? 0 : 10_000);
            EventTime time = new EventTime(wallMs, 100L * i * NS_PER_MS, "other");
            String subject = "n" + i;
            events.add(
                    new Event(time, "n1", "cluster", EventKind.NODE_LOST, subject, "", Map.of()));
        }
        assertThat(only().entries().stream().map(entry -> entry.event().subject()))
                .containsExactly("n0", "n1", "n2", "n3", "n4", "n5", "n6", "n7", "n8", "n9");
    }

    @Test
    void anyHistory_inAnyOrder_givesTheSameTimelines() {
        Seeds.of(300).forEach(TimelineTest::compareOrders);
    }

    private static void compareOrders(int seed) {
        Random random = new Random(seed);
        List<Event> history = history(random);
        List<Timeline> timelines = Timeline.of(history);
        timelines.forEach(TimelineTest::assertConsistent);

        List<Event> twice = new ArrayList<>(history);
        twice.addAll(history.subList(0, history.size() / 2));
        Collections.shuffle(twice, random);
        assertThat(Timeline.of(twice).equals(timelines)).isTrue();
    }

    private static List<Event> history(Random random) {
        EventKind[] kinds = EventKind.values();
        List<Event> history = new ArrayList<>();
        long ns = 0;
        for (int i = 0; i < 60; i++) {
            ns += (long) (Math.pow(10, 3 + 7.5 * random.nextDouble()));
            int kernel = random.nextInt(3);
            long skewMs = random.nextInt(3);
            EventTime time =
                    new EventTime(
                            START_MS + ns / NS_PER_MS + skewMs,
                            ns + kernel * 5_000_000_000L,
                            "kernel" + kernel);
            EventKind kind = kinds[random.nextInt(kinds.length)];
            Map<Measurement, Long> measurements =
                    random.nextInt(4) == 0
                            ? Map.of(Measurement.SILENT_MS, (long) random.nextInt(2_000))
                            : Map.of();
            String subject = "s" + random.nextInt(3);
            history.add(new Event(time, "n" + kernel, "vrrp", kind, subject, "", measurements));
        }
        return history;
    }

    /**
     * Asserts that a timeline has a start, has an end or is ongoing, and is in chronological order.
     */
    private static void assertConsistent(Timeline timelines) {
        assertThat(timelines.entries()).isNotEmpty();
        long beforeNs = Long.MIN_VALUE;
        Map<String, Long> ofKernel = new HashMap<>();
        for (Entry entry : timelines.entries()) {
            assertThat(entry.atNs()).isGreaterThanOrEqualTo(beforeNs);
            beforeNs = entry.atNs();
            EventTime time = entry.event().at();
            Long before = ofKernel.put(time.boot(), time.monotonicNs());
            assertThat(time.monotonicNs()).isGreaterThanOrEqualTo(before == null ? 0 : before);
        }
        long sumNs = 0;
        for (Step step : timelines.steps()) {
            assertThat(step.costNs()).isNotNegative();
            sumNs += step.costNs();
            assertThat(step.atNs()).isEqualTo(sumNs);
        }
        if (timelines.goesOn()) {
            assertThat(timelines.outages()).anyMatch(outage -> outage.ms().isEmpty());
        }
    }
}
