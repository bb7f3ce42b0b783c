package io.aplomb.platform.alarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.ClusterOverview;
import io.aplomb.api.platform.DatabaseStatus.DatabasePhase;
import io.aplomb.api.platform.PlatformSnapshot;
import io.aplomb.api.platform.ProxyStatus.CertificateStatus;
import io.aplomb.api.platform.ServiceOverview.FaultKind;
import io.aplomb.api.platform.ServiceOverview.MeasuredFault;
import io.aplomb.api.platform.ServiceOverview.ServedWorker;
import io.aplomb.api.verdict.PlatformProblem;
import io.aplomb.api.verdict.PlatformVerdict;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AlarmPolicyTest {
    private final SimulatedPlatform platform = new SimulatedPlatform();
    private AlarmPolicy policy = new AlarmPolicy();
    private Alarms stored = Alarms.NONE;
    private Optional<MeasuredFault> database = Optional.empty();

    /** Lets some seconds pass, with some traffic before each round, and returns the messages. */
    private List<String> run(int seconds, Runnable traffic) {
        List<String> messages = new ArrayList<>();
        for (long round = 0; round < seconds * 1000L / AlarmPolicy.ROUND_MS; round++) {
            traffic.run();
            platform.nowMs += AlarmPolicy.ROUND_MS;
            Alarms next = policy.next(stored, platform.snapshot(), database).alarms();
            next.changedSince(stored).forEach(alarm -> messages.add(alarm.label()));
            stored = Alarms.decode(next.encode());
        }
        return messages;
    }

    private List<String> run(int seconds, int good, int errors) {
        return run(
                seconds,
                () -> {
                    platform.good += good;
                    platform.errors += errors;
                });
    }

    @BeforeEach
    void takeTheFirstCounters() {
        assertThat(run(5, 0, 0)).isEmpty();
    }

    @Test
    void worker_thatStaysDown_isAnAlarm_andHasALineInTheStatus() {
        platform.workers.add(new ServedWorker("web.worker-mail.b", "b", false, false, ""));
        platform.workers.add(new ServedWorker("web.job-clean", "", true, true, ""));
        platform.failedResources.add("web.worker-mail.b@b");
        assertThat(run(20, 1, 0)).as("one failure").isEmpty();
        assertThat(PlatformVerdict.of(platform.snapshot()).parts())
                .extracting(part -> part.kind() + ": " + part.detail())
                .contains(
                        "workers: 0 of 1 running",
                        "jobs: 1 of 1 scheduled; the last run has failed: web.job-clean");

        assertThat(run(60, 1, 0)).containsExactly("worker-down");
        assertThat(stored.alarms().getLast().text())
                .contains("web.worker-mail.b", "aplomb app logs web");

        platform.failedResources.clear();
        assertThat(run(70, 1, 0)).containsExactly("worker-up");
    }

    @Test
    void noHealthyInstance_evenInAMaintenance_isOneAlarmWithItsCommand() {
        platform.maintained = "b";
        platform.setServers("DOWN");
        assertThat(run(20, 0, 0)).containsExactly("application-down");
        assertThat(stored.alarms().getFirst().text()).endsWith("run: aplomb app logs web");
        assertThat(run(600, 0, 10)).isEmpty();
        platform.setServers("UP");
        assertThat(run(600, 10, 0)).containsExactly("application-up");
    }

    @Test
    void failingRequests_areOneAlarm_acrossLeadersPausesAndAVaryingRate() {
        assertThat(run(20, 4, 6)).containsExactly("application-down");
        policy = new AlarmPolicy();
        assertThat(run(60, 0, 0)).isEmpty();
        assertThat(run(60, 6, 4)).isEmpty();
        assertThat(run(10, 10, 0)).isEmpty();
        policy = new AlarmPolicy();
        assertThat(run(600, 10, 0)).containsExactly("application-up");
    }

    @Test
    void requestsThatHang_raiseTheAlarmBeforeTheirTimeout() {
        assertThat(run(20, () -> platform.waiting += 3)).containsExactly("application-down");
        assertThat(run(600, () -> platform.abandoned += 3)).isEmpty();
    }

    @Test
    void requestsOfAFixedPoolThatHang_raiseTheAlarm() {
        platform.waiting = 20;
        assertThat(run(20, 0, 0)).containsExactly("application-down");
    }

    @Test
    void refusedRequests_andFailuresThatTheBalancerExplains_raiseNothing() {
        Runnable traffic =
                () -> {
                    platform.good += 10;
                    platform.refused += 30;
                    platform.explained += 30;
                };
        assertThat(run(3_600, traffic)).isEmpty();
    }

    @Test
    void backendWithoutAClassification_isJudgedByItsErrorsAndOpenRequests() {
        platform.classifies = false;
        assertThat(run(60, () -> platform.refused += 30)).isEmpty();
        assertThat(run(60, () -> platform.webSockets += 20)).isEmpty();
        assertThat(run(20, 4, 6)).containsExactly("application-down");
        assertThat(run(20, 10, 0)).containsExactly("application-up");
        assertThat(run(20, () -> platform.waiting += 3)).containsExactly("application-down");
    }

    @Test
    void crawlerOfABrokenPage_onAnIdleSite_raisesNothing() {
        for (int i = 0; i < 10; i++) {
            platform.errors++;
            assertThat(run(60, 0, 0)).isEmpty();
        }
    }

    @Test
    void webSockets_overload_andSomeErrors_raiseNothing() {
        assertThat(run(60, () -> platform.webSockets += 20)).isEmpty();
        platform.waiting = 500;
        assertThat(run(600, 100, 30)).isEmpty();
        assertThat(run(5, 0, 100)).isEmpty();
        assertThat(run(600, 0, 0)).isEmpty();
    }

    @Test
    void regainedMajority_raisesTheAlarmInTheFirstRoundOnly() {
        platform.phase = DatabasePhase.ELECTING;
        policy.joined(AlarmPolicy.Join.LEADER);
        assertThat(run(5, 0, 0)).isEmpty();

        policy = new AlarmPolicy();
        policy.joined(AlarmPolicy.Join.LEADER);
        assertThat(run(5, 0, 0)).containsExactly("database-down");
    }

    @Test
    void outage_withANewLeaderInEachRound_isAlerted() {
        platform.setServers("DOWN");
        assertThat(run(15, () -> policy = new AlarmPolicy())).isEmpty();
        assertThat(run(5, () -> policy = new AlarmPolicy())).containsExactly("application-down");
    }

    @Test
    void outage_whoseCauseChanges_isAlerted() {
        platform.hungBalancers.add("a");
        assertThat(run(10, 0, 0)).isEmpty();
        platform.hungBalancers.clear();
        database = Optional.of(new MeasuredFault(FaultKind.WRITES, "database", "read-only"));
        assertThat(run(10, 0, 0)).containsExactly("database-down");
    }

    @Test
    void requestsThatFailIntermittently_areOneAlarm() {
        assertThat(run(10, 30, 20)).isEmpty();
        assertThat(run(5, 50, 0)).isEmpty();
        assertThat(run(15, 30, 20)).containsExactly("application-down");
        assertThat(run(600, 30, 20)).isEmpty();
    }

    @Test
    void fewRequestsThatHang_raiseTheAlarm_butTwoSlowOnesDoNot() {
        platform.waiting = 2;
        assertThat(run(600, 0, 0)).isEmpty();
        platform.waiting += 3;
        assertThat(run(5, 40, 0)).isEmpty();
        assertThat(run(20, 0, 0)).containsExactly("application-down");
    }

    @Test
    void joinedNode_shortensTheWaitOfANewLeader() {
        policy.joined(AlarmPolicy.Join.OTHER_NODE);
        platform.hungBalancers.add("a");
        assertThat(run(5, 0, 0)).isEmpty();
        assertThat(run(5, 0, 0)).containsExactly("entry-down");
    }

    @Test
    void joinedNode_inAMaintenanceOrUnderAnOldLeader_shortensNothing() {
        for (String maintained : List.of("b", "")) {
            platform.maintained = maintained;
            policy.joined(AlarmPolicy.Join.OTHER_NODE);
            platform.phase = DatabasePhase.ELECTING;
            assertThat(run(15, 0, 0)).isEmpty();
            platform.phase = DatabasePhase.SERVING;
            assertThat(run(15, 0, 0)).isEmpty();
            assertThat(stored).isEqualTo(Alarms.NONE);
        }
    }

    @Test
    void applicationWithoutADatabase_hasItsOwnAlarm() {
        platform.databaseName = "";
        platform.phase = DatabasePhase.ELECTING;
        assertThat(run(20, 10, 0)).containsExactly("database-down");
        assertThat(run(20, 0, 10)).containsExactly("application-down");
    }

    @Test
    void addressOfASilentMachine_isAlertedOnlyIfThatIsExcluded() {
        platform.silent.add("a");
        assertThat(run(30, 0, 0)).isEmpty();
        platform.excluded.put("a", "it loses packets");
        assertThat(run(20, 0, 0)).containsExactly("entry-down");
    }

    @Test
    void expiredCertificate_isAnAlarmOfTheEntry() {
        platform.certificates.put("a", List.of(new CertificateStatus("site.pem", 0, 60_000)));
        assertThat(run(50, 0, 0)).isEmpty();
        assertThat(run(20, 0, 0)).containsExactly("entry-down");
        platform.certificates.clear();
        assertThat(run(20, 0, 0)).containsExactly("entry-up");
    }

    @Test
    void entryFault_isAnOutageOnlyOnTheMachineWithTheAddress() {
        platform.entryFaults.put("b", "its port is blocked");
        assertThat(run(20, 10, 0)).containsExactly("entry-impaired");
        assertThat(stored.alarms().getFirst().text())
                .startsWith("b cannot serve as the entry: its port is blocked");
        assertThat(serves()).isTrue();

        platform.entryFaults.put("a", "its port is blocked");
        assertThat(run(20, 0, 0)).containsExactly("entry-down");
        platform.entryFaults.clear();
        assertThat(run(70, 10, 0)).containsExactly("entry-up", "entry-restored");
    }

    @Test
    void failovers_raiseNothing() {
        for (int i = 0; i < 5; i++) {
            platform.lost.add("b");
            platform.phase = DatabasePhase.ELECTING;
            assertThat(run(15, 0, 10)).isEmpty();
            platform.phase = DatabasePhase.SERVING;
            assertThat(run(30, 10, 0)).isEmpty();
        }
    }

    @Test
    void firstDeployment_andMaintenancePage_raiseNothing() {
        platform.released = false;
        platform.setServers("DOWN");
        platform.phase = DatabasePhase.PROMOTING;
        assertThat(run(600, 0, 10)).isEmpty();
        platform.released = true;
        platform.setServers("UP");
        platform.phase = DatabasePhase.SERVING;
        platform.maintenancePage = true;
        assertThat(run(600, 0, 10)).isEmpty();
    }

    @Test
    void databaseThatFailsTheApplication_isOneAlarm() {
        database = Optional.of(new MeasuredFault(FaultKind.WRITES, "database", "read-only"));
        assertThat(run(20, 0, 10)).containsExactly("database-down");
        policy = new AlarmPolicy();
        assertThat(run(600, 0, 10)).isEmpty();
        database = Optional.empty();
        assertThat(run(20, 0, 10))
                .as("the application has not recovered with it")
                .containsExactly("database-up", "application-down");
    }

    @Test
    void instanceThatIsEjectedRepeatedly_isOneAlarm() {
        List<String> messages = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            platform.ejections.put("b", "5 consecutive failures");
            messages.addAll(run(15, 10, 0));
            platform.ejections.clear();
            messages.addAll(run(5, 10, 0));
        }
        assertThat(messages).containsExactly("instance-removed");
        assertThat(run(60, 10, 0)).containsExactly("instance-returned");
    }

    @Test
    void storedForm_isStable() {
        var alarms =
                new Alarms(
                        List.of(new Alarm(Alarm.Kind.APPLICATION_DOWN, "a", "b", 1, 2)),
                        List.of(new MeasuredFault(FaultKind.WRITES, "c", "d")),
                        3);
        assertThat(HexFormat.of().formatHex(alarms.encode().toByteArray()))
                .isEqualTo("0a0c08041201611a016220012802120808031201631a01641803");
    }

    @Test
    void heartbeat_needsAnActiveSiteWithoutAnOutage_butNoRedundancy() {
        platform.lost.add("b");
        assertThat(serves()).isTrue();
        platform.setServers("DOWN");
        assertThat(serves()).isFalse();
        assertThat(run(20, 0, 0)).containsExactly("application-down");
        platform.setServers("UP");
        assertThat(serves()).isFalse();
        assertThat(run(20, 0, 0)).containsExactly("application-up");
        assertThat(serves()).isTrue();
        platform.phase = DatabasePhase.STANDBY;
        assertThat(serves()).isFalse();
    }

    private boolean serves() {
        return policy.next(stored, platform.snapshot(), database).serves();
    }

    /** Returns the problems that any machine's status shows. */
    private List<String> status() {
        PlatformSnapshot now = platform.snapshot();
        ClusterOverview cluster = Objects.requireNonNull(now.cluster());
        ClusterOverview measured =
                cluster.withService(
                        Objects.requireNonNull(cluster.service()).withFaults(stored.faults()));
        return PlatformVerdict.of(
                        new PlatformSnapshot(
                                now.atMs(), now.name(), now.self(), measured, now.machines()))
                .problems()
                .stream()
                .map(PlatformProblem::text)
                .toList();
    }

    /** Lets an instance fail, be restarted, and fail its health check, again and again. */
    private List<String> crashLoop(Runnable eachRound) {
        List<String> messages = new ArrayList<>();
        platform.serverStates.put("b", "DOWN");
        for (int crash = 0; crash < 8; crash++) {
            platform.failedResources.add("web-b-80@b");
            messages.addAll(run(15, eachRound));
            platform.failedResources.clear();
            messages.addAll(run(crash == 4 ? 90 : 5, eachRound));
        }
        platform.serverStates.clear();
        return messages;
    }

    @Test
    void crashLoop_isOneAlarmAndOneRecovery() {
        assertThat(crashLoop(() -> {})).containsExactly("instance-failed");
        assertThat(stored.alarms().getLast().text()).endsWith("run: aplomb app logs web");
        assertThat(stored.inFirstFormat()).isEqualTo(Alarms.NONE);
        assertThat(run(600, 10, 0)).containsExactly("instance-stable");
    }

    @Test
    void crashLoop_duringARelease_isAnAlarmOnlyIfClientsAreHarmed_orItOutlastsTheRelease() {
        assertThat(crashLoop(() -> policy.commandRuns("apply", "web-a-80"::equals))).isEmpty();
        assertThat(run(600, 10, 0)).isEmpty();

        platform.setServers("DOWN");
        assertThat(run(20, () -> policy.commandRuns("apply", "web-a-80"::equals)))
                .containsExactly("application-down");
        platform.setServers("UP");
        platform.failedResources.add("web-b-80@b");
        assertThat(run(60, 10, 0)).containsExactly("application-up", "instance-failed");
    }

    /** Lets a process fail for as long as the cluster remembers that, and then recover. */
    private List<String> crash(String resource, Runnable eachRound) {
        platform.failedResources.add(resource + "@b");
        platform.restarted.add(resource);
        List<String> messages = new ArrayList<>(run(15, eachRound));
        platform.failedResources.clear();
        messages.addAll(run(45, () -> {}));
        return messages;
    }

    @Test
    void worker_thatCrashesEveryMinute_isOneAlarmAndOneRecovery() {
        platform.workers.add(new ServedWorker("web.worker-mail.b", "b", false, false, ""));
        assertThat(crash("web.worker-mail.b", () -> {})).containsExactly("instance-failed");
        assertThat(stored.alarms().getLast().text())
                .contains("web.worker-mail.b")
                .endsWith("run: aplomb app logs web");
        for (int i = 0; i < 5; i++) {
            assertThat(crash("web.worker-mail.b", () -> {})).isEmpty();
        }
        assertThat(run(600, 1, 0)).containsExactly("instance-stable");
    }

    @Test
    void crash_whileACommandChangesSomethingElse_isAnAlarm() {
        platform.serverStates.put("b", "DOWN");
        assertThat(crash("web-b-80", () -> policy.commandRuns("apply", "blog-a-81"::equals)))
                .containsExactly("instance-failed");
    }

    @Test
    void crash_soonAfterARelease_isAnAlarm() {
        assertThat(run(20, () -> policy.commandRuns("apply", "web-b-80"::equals))).isEmpty();
        assertThat(run(5, 1, 0)).isEmpty();
        platform.serverStates.put("b", "DOWN");
        assertThat(crash("web-b-80", () -> {})).containsExactly("instance-failed");
    }

    @Test
    void crash_atTheVeryEndOfARelease_isNoAlarm() {
        assertThat(run(20, () -> policy.commandRuns("apply", "web-b-80"::equals))).isEmpty();
        platform.serverStates.put("b", "DOWN");
        assertThat(crash("web-b-80", () -> {})).isEmpty();
    }

    @Test
    void invalidCertificate_hidesNoOtherAlarm() {
        platform.certificates.put("a", List.of(new CertificateStatus("site.pem", 0, 1)));
        assertThat(run(20, 0, 0)).containsExactly("entry-down");
        platform.workers.add(new ServedWorker("web.job-clean", "", true, false, "status 3"));
        assertThat(run(70, () -> platform.cartFailures++))
                .containsExactly("job-failing", "page-failing");
    }

    @Test
    void outageOfTheDatabase_hidesOnlyTheAlarmsOfApplicationsThatUseIt() {
        platform.phase = DatabasePhase.ELECTING;
        platform.workers.add(new ServedWorker("web.job-clean", "", true, false, "status 3"));
        assertThat(run(60, 10, 0)).containsExactly("database-down");
        platform.databaseName = "";
        assertThat(run(5, 10, 0)).containsExactly("job-failing");
    }

    @Test
    void failingPage_ofTheFormerHolderOfTheAddress_endsOnceTheNewOneHasNoFailures() {
        assertThat(run(70, () -> platform.cartFailures++)).containsExactly("page-failing");
        Runnable stillFailing =
                () -> {
                    platform.goodOnB += 10;
                    platform.errorsOnB++;
                };
        assertThat(run(600, stillFailing)).isEmpty();
        assertThat(run(130, () -> platform.goodOnB += 10)).containsExactly("page-works");
        assertThat(run(600, 10, 0)).as("the address has returned").isEmpty();
    }

    @Test
    void jobThatKeepsFailing_isAProblemWithOneAlarm_untilItSucceeds() {
        platform.workers.add(new ServedWorker("web.job-clean", "", true, false, "status 3"));
        assertThat(run(600, 1, 0)).containsExactly("job-failing");
        assertThat(status()).containsExactly("web.job-clean of web is failing: status 3");

        platform.workers.set(0, new ServedWorker("web.job-clean", "", true, false, ""));
        assertThat(status()).isEmpty();
        assertThat(run(600, 1, 0)).containsExactly("job-works");
    }

    @Test
    void pageThatAlwaysFails_isAProblemWithOneAlarm_acrossLeaders_untilItWorks() {
        assertThat(run(55, () -> platform.cartFailures++)).isEmpty();
        assertThat(run(15, () -> platform.cartFailures++)).containsExactly("page-failing");
        policy = new AlarmPolicy();
        assertThat(run(600, 10, 0)).isEmpty();
        assertThat(status())
                .containsExactly(
                        "The page GET /cart of web has worked before, and now always fails");

        platform.cartFailures = 0;
        assertThat(run(600, 10, 0)).containsExactly("page-works");
        assertThat(status()).isEmpty();
    }

    @Test
    void pageThatHasFailedInAnOutage_orOnlySometimes_isNoProblem() {
        platform.setServers("DOWN");
        assertThat(run(600, () -> platform.cartFailures++)).containsExactly("application-down");
        platform.setServers("UP");
        assertThat(run(600, 10, 0)).containsExactly("application-up");
        assertThat(run(600, () -> platform.cartFailures = (platform.cartFailures + 1) % 8))
                .isEmpty();
    }

    private List<String> runSlowly(int seconds, int good, int slow) {
        return run(
                seconds,
                () -> {
                    platform.good += good;
                    platform.slowed += slow;
                });
    }

    @Test
    void slowPages_areAProblemWithOneAlarm_unlessTheyAreFewOrBrief() {
        assertThat(runSlowly(15, 10, 10)).isEmpty();
        assertThat(runSlowly(600, 100, 2)).isEmpty();

        assertThat(runSlowly(20, 100, 5)).containsExactly("pages-slow");
        policy = new AlarmPolicy();
        assertThat(runSlowly(600, 100, 5)).isEmpty();
        assertThat(status()).containsExactly("Pages of web that were prompt now take over 2.5 s");

        assertThat(runSlowly(600, 100, 0)).containsExactly("pages-prompt");
        assertThat(status()).isEmpty();
    }
}
