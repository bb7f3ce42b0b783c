package io.aplomb.monitoring.watch;

import static io.aplomb.monitoring.watch.VirtualMon.DAY;
import static io.aplomb.monitoring.watch.VirtualMon.HOUR;
import static io.aplomb.monitoring.watch.VirtualMon.MINUTE;
import static io.aplomb.monitoring.watch.VirtualMon.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.monitoring.model.AlertPeriod.Occasion;
import io.aplomb.monitoring.model.ServiceName;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MonitoringTest {

    private static final ServiceName HTTP = new ServiceName("web", "http");
    private static final ServiceName PING = new ServiceName("router", "ping");

    private static VirtualMon web(String service, String period) {
        return new VirtualMon(
                """
                randstart = 1s
                hostgroup web w1 w2 w3

                watch web
                  service http
                    interval 1m
                    monitor http.monitor
                    %s
                    period p: wd {Sun-Sat}
                      alert down.alert
                      upalert up.alert
                      %s
                """
                        .formatted(
                                service.isEmpty() ? "allow_empty_group" : service,
                                period.isEmpty() ? "alerts_dont_count" : period),
                1);
    }

    private static List<String> times(String alert, int count) {
        return Collections.nCopies(count, "failure web:http " + alert);
    }

    @Test
    void failure_withoutRules_isToldEachTimeAndItsEndOnce() {
        VirtualMon mon = web("", "");
        mon.pass(10 * MINUTE);
        assertThat(mon.alerts()).isEmpty();
        mon.failing.put(HTTP, "w1\nno route");
        mon.pass(3 * MINUTE);
        mon.failing.clear();
        mon.pass(5 * MINUTE);

        assertThat(mon.alerts())
                .containsExactly(
                        "failure web:http down.alert",
                        "failure web:http down.alert",
                        "failure web:http down.alert",
                        "up web:http up.alert");
        assertThat(mon.told().getLast().input()).isEqualTo("w1\nno route");
        assertThat(mon.told().getFirst().hosts()).containsExactly("w1", "w2", "w3");
    }

    @Test
    void alertevery_sameSummary_waitsAndAnotherDoesNot() {
        VirtualMon mon = web("", "alertevery 1h");
        mon.failing.put(HTTP, "w1");
        mon.pass(59 * MINUTE);
        assertThat(mon.alerts()).hasSize(1);
        mon.failing.put(HTTP, "w1 w2");
        mon.pass(MINUTE);
        assertThat(mon.alerts()).hasSize(2);
        mon.pass(3 * HOUR);
        assertThat(mon.alerts()).hasSize(5);
    }

    @Test
    void alertevery_strict_isNotResetByRecovery() {
        VirtualMon mon = web("", "alertevery 24h strict");
        for (int i = 0; i < 20; i++) {
            mon.failing.put(HTTP, "w" + i);
            mon.pass(5 * MINUTE);
            mon.failing.clear();
            mon.pass(5 * MINUTE);
        }
        assertThat(mon.alerts())
                .containsExactly("failure web:http down.alert", "up web:http up.alert");
    }

    @Test
    void alertafter_inItsThreeForms_waitsForEnough() {
        VirtualMon number = web("", "alertafter 3");
        VirtualMon time = web("", "alertafter 10m");
        VirtualMon both = web("", "alertafter 3 5m");
        for (VirtualMon mon : List.of(number, time, both)) {
            mon.failing.put(HTTP, "w1");
            mon.pass(2 * MINUTE);
            mon.failing.clear();
            mon.pass(3 * MINUTE);
            assertThat(mon.alerts()).isEmpty();
            mon.failing.put(HTTP, "w1");
            mon.pass(15 * MINUTE);
        }
        assertThat(number.alerts()).isEqualTo(times("down.alert", 13));
        assertThat(time.alerts()).isEqualTo(times("down.alert", 4));
        // Of every 6 failures within 5 minutes, the first 2 start a new count.
        assertThat(both.alerts()).isEqualTo(times("down.alert", 9));
    }

    @Test
    void numalerts_reached_endsTheAlertsOfOneFailure() {
        VirtualMon mon = web("", "numalerts 2");
        for (int i = 0; i < 2; i++) {
            mon.failing.put(HTTP, "w1");
            mon.pass(HOUR);
            mon.failing.clear();
            mon.pass(HOUR);
        }
        assertThat(mon.alerts()).hasSize(2 * 3);
    }

    @Test
    void upalert_ofAFailureThatNobodyWasTold_isSaidOnlyWithNoCompAlerts() {
        VirtualMon paired = web("", "alertafter 5");
        VirtualMon uncoupled = web("", "alertafter 5\nno_comp_alerts");
        VirtualMon late = web("", "upalertafter 10m");
        for (VirtualMon mon : List.of(paired, uncoupled, late)) {
            mon.failing.put(HTTP, "w1");
            mon.pass(2 * MINUTE);
            mon.failing.clear();
            mon.pass(5 * MINUTE);
        }
        assertThat(paired.alerts()).isEmpty();
        assertThat(uncoupled.alerts()).containsExactly("up web:http up.alert");
        assertThat(late.alerts()).doesNotContain("up web:http up.alert").hasSize(2);
    }

    @Test
    void period_thatIsOver_tellsNobody() {
        VirtualMon mon =
                new VirtualMon(
                        """
                        watch web
                          service http
                            interval 10m
                            monitor http.monitor
                            period wd {Mon-Fri} hr {7am-10pm}
                              alert day.alert
                            period wd {Sat-Sun}
                              alert weekend.alert
                        """,
                        1);
        mon.failing.put(HTTP, "web");
        mon.pass(7 * DAY);
        assertThat(mon.alerts().stream().filter(each -> each.endsWith("day.alert")))
                .hasSize(5 * 16 * 6);
        assertThat(mon.alerts().stream().filter(each -> each.endsWith("weekend.alert")))
                .hasSize(2 * 24 * 6);
    }

    private static VirtualMon behindARouter(String behaviour) {
        return new VirtualMon(
                """
                hostgroup web w1 w2

                watch router
                  service ping
                    interval 10s
                    monitor fping.monitor
                    period
                      alert router.alert
                      alertevery 1d

                watch web
                  service http
                    interval 1m
                    monitor http.monitor
                    depend router:ping
                    dep_behavior %s
                    period
                      alert web.alert
                """
                        .formatted(behaviour),
                1);
    }

    @Test
    void dependency_thatFails_holdsBackTheAlerts() {
        VirtualMon mon = behindARouter("a");
        mon.pass(MINUTE);
        mon.failing.put(PING, "router");
        mon.pass(10 * SECOND);
        mon.failing.put(HTTP, "w1 w2");
        mon.pass(HOUR);
        assertThat(mon.alerts()).containsExactly("failure router:ping router.alert");
        mon.failing.remove(PING);
        mon.pass(2 * MINUTE);
        assertThat(mon.alerts()).endsWith("failure web:http web.alert");
    }

    @Test
    void dependency_ofTheMonitor_holdsBackTheQuestions() {
        VirtualMon mon = behindARouter("m");
        mon.pass(MINUTE);
        mon.failing.put(PING, "router");
        mon.pass(10 * SECOND);
        long sinceMs = mon.now().tickMs();
        mon.pass(HOUR);
        assertThat(
                        mon.happened.stream()
                                .filter(each -> each.atMs() > sinceMs)
                                .map(VirtualMon.Happened::effect)
                                .filter(Effect.Ask.class::isInstance)
                                .map(each -> ((Effect.Ask) each).service().name())
                                .distinct())
                .containsExactly(PING);
        assertThat(mon.measured(HTTP)).endsWith(Presence.UNKNOWN);
    }

    @Test
    void dependency_ofHosts_leavesOutThoseThatFail() {
        VirtualMon mon = behindARouter("hm");
        mon.failing.put(PING, "w2 (no answer)");
        mon.pass(MINUTE);
        mon.happened.clear();
        mon.pass(MINUTE);
        assertThat(mon.happened)
                .extracting(VirtualMon.Happened::effect)
                .filteredOn(Effect.Ask.class::isInstance)
                .filteredOn(each -> ((Effect.Ask) each).service().name().equals(HTTP))
                .allSatisfy(each -> assertThat(((Effect.Ask) each).hosts()).containsExactly("w1"));
    }

    @Test
    void acknowledgement_ofAFailure_silencesItUntilItIsOver() {
        VirtualMon mon = web("unack_summary", "ackalert ack.alert");
        mon.say(new Input.Acknowledge(HTTP, "ann: on it"));
        assertThat(mon.happened.getLast().effect())
                .isEqualTo(new Effect.Reply(false, "web:http is not failing"));
        mon.failing.put(HTTP, "w1");
        mon.pass(MINUTE);
        mon.say(new Input.Acknowledge(HTTP, "ann: on it"));
        mon.pass(HOUR);
        assertThat(mon.alerts())
                .containsExactly("failure web:http down.alert", "ack web:http ack.alert");
        assertThat(mon.told().getLast().environment()).containsEntry("MON_ACK", "ann: on it");
        mon.failing.put(HTTP, "w1 w2");
        mon.pass(MINUTE);
        assertThat(mon.alerts()).hasSize(3);
    }

    @Test
    void memory_afterARestart_keepsTheFailure() {
        VirtualMon mon = web("", "alertevery 1d");
        mon.failing.put(HTTP, "w1=\tx\\\nmore");
        mon.pass(MINUTE);
        mon.say(new Input.EnableHost("w3", false));
        mon.restart();
        mon.pass(HOUR);
        mon.failing.clear();
        mon.pass(MINUTE);
        assertThat(mon.alerts())
                .containsExactly("failure web:http down.alert", "up web:http up.alert");
        assertThat(mon.told().getLast().hosts()).containsExactly("w1", "w2");
    }

    @Test
    void maintenance_ofAService_isMeasuredAsPlannedAndAlertsNobody() {
        VirtualMon mon = web("", "disablealert off.alert");
        mon.pass(MINUTE);
        mon.say(new Input.EnableService(HTTP, false, "ann"));
        mon.failing.put(HTTP, "w1");
        mon.pass(HOUR);
        assertThat(mon.alerts()).containsExactly("disable web:http off.alert");
        assertThat(mon.monitoring().views(mon.now()).getFirst().state()).isEqualTo("disabled");
        mon.failing.clear();
        mon.say(new Input.EnableService(HTTP, true, "ann"));
        assertThat(mon.measured(HTTP))
                .containsExactly(Presence.UP, Presence.PLANNED, Presence.UNKNOWN, Presence.UP);
    }

    @Test
    void service_withEnoughHostsLeft_isThereThoughItFails() {
        VirtualMon mon = web("APLOMB_HOSTS=2", "");
        mon.failing.put(HTTP, "w1:80");
        mon.pass(MINUTE);
        assertThat(mon.alerts()).hasSize(1);
        assertThat(mon.measured(HTTP)).containsExactly(Presence.UP);
        assertThat(mon.monitoring().views(mon.now())).anyMatch(ServiceView::degraded);
        mon.failing.put(HTTP, "w1:80 w3:80");
        mon.pass(MINUTE);
        assertThat(mon.monitoring().views(mon.now())).noneMatch(ServiceView::degraded);
        assertThat(mon.measured(HTTP)).containsExactly(Presence.UP, Presence.DOWN);
    }

    @Test
    void trap_forAnUnknownService_goesToTheDefaultAndItsSilenceIsAFailure() {
        VirtualMon mon =
                new VirtualMon(
                        """
                        watch default
                          service default
                            period
                              alert trap.alert

                        watch backup
                          service night
                            traptimeout 25h
                            period
                              alert late.alert
                        """,
                        1);
        mon.say(new Input.Trapped(new ServiceName("disks", "sda"), 3, "sda\nbad sectors"));
        mon.say(new Input.Trapped(new ServiceName("backup", "night"), 0, "done"));
        assertThat(mon.alerts()).containsExactly("trap default:default trap.alert");
        assertThat(mon.told().getFirst().environment())
                .containsEntry("MON_TRAP_INTENDED", "disks:sda")
                .containsEntry("MON_RETVAL", "3");
        mon.pass(2 * DAY);
        assertThat(mon.alerts()).endsWith("traptimeout backup:night late.alert").hasSize(2);
    }

    @Test
    void testAlert_ofAPeriod_callsItsAlertsWhateverHappens() {
        VirtualMon mon = web("", "");
        mon.say(new Input.TestAlert(HTTP, Occasion.UP, 0, "q"));
        assertThat(mon.happened.getLast().effect())
                .isEqualTo(new Effect.Reply(false, "web:http has no period 'q'; known periods: p"));
        mon.say(new Input.TestAlert(HTTP, Occasion.FAILURE, 4, "p"));
        assertThat(mon.alerts()).containsExactly("test web:http down.alert");
    }
}
