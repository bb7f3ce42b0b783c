package io.aplomb.platform.alarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.DatabaseStatus.DatabasePhase;
import io.aplomb.api.platform.DatabaseStatus.MemberState;
import io.aplomb.api.platform.ProxyStatus;
import io.aplomb.api.platform.ProxyStatus.CertificateOrder;
import io.aplomb.api.platform.ProxyStatus.CertificateStatus;
import io.aplomb.api.verdict.PlatformProblem;
import io.aplomb.api.verdict.PlatformVerdict;
import io.aplomb.api.verdict.ProblemKind;
import io.aplomb.base.text.Messages;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlatformVerdictTest {
    private final SimulatedPlatform platform = new SimulatedPlatform();

    private String verdict() {
        PlatformVerdict verdict = PlatformVerdict.of(platform.snapshot());
        StringBuilder text = new StringBuilder(verdict.state() + " " + verdict.redundancy());
        for (PlatformProblem problem : verdict.problems()) {
            text.append("; ").append(problem.kind());
            problem.related().forEach(related -> text.append(' ').append(related.kind()));
        }
        return text.toString();
    }

    @Test
    void healthyPlatform_servesAndIsRedundant() {
        assertThat(verdict()).isEqualTo("serving redundant");
    }

    @Test
    void platformWhoseFirstApplyWasRolledBack_doesNotServe() {
        platform.hasApplication = false;
        assertThat(verdict()).startsWith("down").contains("no-application");
    }

    @Test
    void lostMachine_isOneProblem_thatHidesNoOutage() {
        platform.lost.add("b");
        String machine = "machine-offline database-alone volume volume-state instance-stopped";
        assertThat(verdict()).isEqualTo("serving not-redundant; " + machine);

        platform.setServers("DOWN");
        assertThat(verdict())
                .isEqualTo("down not-redundant; application-down instance-unhealthy; " + machine);
    }

    @Test
    void excludedMachine_isOneProblem_thatNamesTheFault() {
        platform.lost.add("b");
        platform.excluded.put("b", "many packets are lost");

        assertThat(verdict())
                .isEqualTo(
                        "serving not-redundant; node-excluded database-alone volume volume-state instance-stopped");
        assertThat(PlatformVerdict.of(platform.snapshot()).problems().getFirst().text())
                .endsWith("many packets are lost");
    }

    @Test
    void silentDaemon_isNoOutage_andAWitnessAloneKnowsNothing() {
        platform.silent.add("a");
        assertThat(verdict()).isEqualTo("serving not-redundant; machine-silent");
        platform.silent.add("b");
        assertThat(verdict()).startsWith("unknown");
    }

    @Test
    void instanceBeforeItsFirstCheck_isNotHealthy_andNoOutage() {
        platform.unchecked.add("a");
        assertThat(verdict()).isEqualTo("serving not-redundant; instance-unchecked");
        assertThat(application()).isEqualTo("serving: 1 of 2 instances healthy");

        platform.unchecked.add("b");
        assertThat(application()).isEqualTo("unchecked: 0 of 2 instances healthy");
    }

    @Test
    void platformBehindItsMaintenancePage_saysSo() {
        assertThat(PlatformVerdict.of(platform.snapshot()).showsOnlyMaintenance()).isFalse();
        platform.maintenancePage = true;
        assertThat(PlatformVerdict.of(platform.snapshot()).showsOnlyMaintenance()).isTrue();
    }

    @Test
    void instanceWithoutAnAddress_isNotCalledDrained() {
        platform.serverStates.put("a", "MAINT (resolution)");
        assertThat(verdict()).isEqualTo("serving not-redundant; instance-stopped");
    }

    @Test
    void runningInstancesThatNoBalancerHas_areNotHealthy() {
        platform.hungBalancers.addAll(List.of("a", "b"));
        assertThat(application()).isEqualTo("unchecked: 0 of 2 instances healthy");

        platform.released = false;
        assertThat(application()).isEqualTo("down: 0 of 2 instances healthy");
        assertThat(verdict()).contains("application-down instance-unchecked instance-unchecked");
    }

    private String application() {
        PlatformVerdict.PartSummary part =
                PlatformVerdict.of(platform.snapshot()).parts().getFirst();
        return part.state() + ": " + part.detail();
    }

    @Test
    void bugOfABalancer_isAWarningForAnHour() {
        platform.bugs = new ProxyStatus.Bugs(3, 3_599_000, "java.lang.Error (Relay.java:1)");
        assertThat(verdict()).isEqualTo("serving redundant; balancer-bug");
        assertThat(PlatformVerdict.of(platform.snapshot()).problems().getFirst().withCommand())
                .contains("3 time(s), last: java.lang.Error (Relay.java:1)", "aplomb logs a");

        platform.bugs = new ProxyStatus.Bugs(3, 3_600_000, "java.lang.Error (Relay.java:1)");
        assertThat(verdict()).isEqualTo("serving redundant");
    }

    @Test
    void hungBalancer_isAnOutageOnlyIfItHasTheAddress() {
        platform.hungBalancers.add("b");
        assertThat(verdict()).isEqualTo("serving not-redundant; balancer-silent");
        platform.hungBalancers.clear();
        platform.hungBalancers.add("a");
        assertThat(verdict()).isEqualTo("down not-redundant; balancer-silent");
    }

    @Test
    void balancerThatOnlyRoutesToTheDatabase_isNoEntry() {
        platform.databaseRouters.add("a");
        platform.hungBalancers.add("b");
        assertThat(verdict()).startsWith("down").contains("no-balancer");
    }

    @Test
    void orderOfACertificate_isAProblemUntilItHasSucceededForAllNames() {
        assertThat(withOrder(List.of("x", "y"), ""))
                .isEqualTo("serving redundant; certificate-pending");
        assertThat(withOrder(List.of("x", "y"), "no answer"))
                .isEqualTo("serving redundant; certificate-missing");
        assertThat(withOrder(List.of("y"), "no answer"))
                .isEqualTo("serving redundant; certificate-missing");
        assertThat(withOrder(List.of(), "no answer"))
                .isEqualTo("serving redundant; certificate-not-renewed");
        assertThat(withOrder(List.of(), "")).isEqualTo("serving redundant");
    }

    /** Only the balancer that has made the attempt knows why it has failed. */
    private String withOrder(List<String> missing, String failure) {
        for (String machine : List.of("a", "b")) {
            var order =
                    new CertificateOrder(
                            List.of("x", "y"), missing, machine.equals("b") ? failure : "", 1, 2);
            platform.certificates.put(
                    machine,
                    List.of(new CertificateStatus("site.pem", 0, 90 * 86_400_000L, order)));
        }
        return verdict();
    }

    @Test
    void certificate_isAWarningOnceItsRenewalIsOverdue_andThenAnOutageWhereTheClientsAre() {
        long dayMs = 86_400_000;
        var ninetyDays = List.of(new CertificateStatus("site.pem", 0, 90 * dayMs));
        platform.certificates.put("b", ninetyDays);
        platform.certificates.put(
                "a", List.of(new CertificateStatus("new.pem", 57 * dayMs, 63 * dayMs)));
        platform.nowMs = 61 * dayMs;
        assertThat(verdict()).isEqualTo("serving redundant");

        platform.certificates.remove("a");
        platform.nowMs = 70 * dayMs;
        assertThat(verdict()).isEqualTo("serving redundant; certificate-expires");
        platform.nowMs = 91 * dayMs;
        assertThat(verdict()).isEqualTo("serving not-redundant; certificate-expired");
        platform.certificates.put("a", ninetyDays);
        assertThat(verdict()).startsWith("down not-redundant; certificate-expired");
    }

    @Test
    void shortfalls_nameTheMachineWhosePartIsOutOfService() {
        assertThat(PlatformVerdict.of(platform.snapshot()).shortfalls()).isEmpty();
        platform.maintenancePage = true;
        platform.memberStates.put("b", MemberState.LAGGING);
        platform.ejections.put("a", "its requests fail");

        assertThat(PlatformVerdict.of(platform.snapshot()).shortfalls())
                .map(problem -> problem.kind() + " " + problem.machine())
                .containsExactly(
                        "database-alone b", "database-member-state b", "instance-removed a");
        assertThat(PlatformVerdict.of(platform.snapshot()).shortfalls())
                .as("a copy that lags must keep the status from OK")
                .noneMatch(problem ->
                        problem.kind() == ProblemKind.DATABASE_MEMBER_STATE
                                && problem.impact() == PlatformProblem.Impact.NOTICE);
    }

    @Test
    void fullVolume_isAnOutage() {
        platform.freeBytes = 9;
        assertThat(verdict()).startsWith("down").endsWith("volume-full");
    }

    @Test
    void standbySite_runsNoApplication_andHasNoProblem() {
        platform.phase = DatabasePhase.STANDBY;
        platform.setServers("DOWN");
        assertThat(verdict()).isEqualTo("standby redundant");
    }

    @Test
    void failedResource_withoutAPlatformFile_isOneProblemWithWhatItProvides() {
        platform.hasFile = false;
        platform.failedResources.addAll(List.of("web-a-80@a", "database@b"));
        assertThat(verdict()).isEqualTo("serving not-redundant; resource-down; resource-failed");

        platform.serverStates.put("a", "DOWN");
        platform.failedResources.addAll(List.of("entry@a", "database@a"));
        platform.phase = DatabasePhase.ELECTING;
        assertThat(verdict())
                .isEqualTo(
                        "down not-redundant; address-missing resource-down; database-down resource-down; server-down resource-down");
    }

    @Test
    void lostMachine_withoutAPlatformFile_explainsOnlyItsOwnServers() {
        platform.hasFile = false;
        platform.lost.add("b");
        platform.serverStates.put("a", "UP 1/2");
        assertThat(verdict())
                .isEqualTo(
                        "serving not-redundant; machine-offline database-alone volume volume-state server-down; servers-failing");
    }

    @Test
    void everyKindOfProblem_hasATextInBothLanguages() {
        for (ProblemKind kind : ProblemKind.values()) {
            assertThat(Messages.of(ProblemKind.class, true).get("problem." + kind))
                    .isNotEqualTo(Messages.of(ProblemKind.class, false).get("problem." + kind));
        }
    }
}
