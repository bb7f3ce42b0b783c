package io.aplomb.cluster.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.net.IpAddress;
import io.aplomb.cluster.lease.LeaseExpiryPolicy;
import io.aplomb.cluster.watchdog.LeaseWatchdogSettings.SelfFence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the lease watchdog's decisions on a virtual clock. Times are in milliseconds. */
class LeaseWatchdogCoreTest {
    private static final long LIMIT_MS = 1_000;
    private static final long MARGIN_MS = 5_000;

    private final LeaseWatchdogCore core = new LeaseWatchdogCore();
    private long nowMs;

    @Test
    void lease_renewedInTime_touchesNothing() {
        send(lease(100));
        send(register(stopping("db")));
        for (int round = 1; round < 50; round++) {
            at(round * 90L);
            assertThat(send(lease(nowMs + 100))).isEmpty();
            assertThat(time()).isEmpty();
        }
        assertThat(core.dueNs()).isEqualTo(ns(nowMs + 100));
    }

    @Test
    void deadline_removesAddresses_thenStopsDependents_thenDependencies() {
        send(lease(100));
        send(register(stopping("disk")));
        send(
                register(
                        new LeasedResource(
                                "vip", Set.of(), List.of(address()), List.of(), List.of())));
        send(
                register(
                        new LeasedResource(
                                "db", Set.of("disk"), List.of(address()), steps(1), List.of())));
        at(100);
        assertThat(time())
                .containsExactly(
                        "lapsed policy=stop late=0", "remove vip", "remove db", "run 0 command");
        assertThat(on(new WatchdogEvent.Removed("vip", true)))
                .containsExactly("stopped id=vip rc=0 ms=0");
        at(150);
        assertThat(on(new WatchdogEvent.StepEnded(0, 0)))
                .containsExactly("stopped id=db rc=0 ms=50", "run 1 command");
        at(160);
        assertThat(on(new WatchdogEvent.StepEnded(1, 0)))
                .containsExactly("stopped id=disk rc=0 ms=60", "all-stopped failed=0 ms=60");
        assertThat(core.ids()).isEmpty();
        assertThat(core.dueNs()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void noGracePeriod_processesAreKilledFirst_andTheStepsCleanUp() {
        send(lease(100));
        send(register(stopping("disk")));
        send(register(process("db", Set.of("disk"))));
        send(register(process("web", Set.of("db"))));
        at(100);
        assertThat(time())
                .containsExactly("lapsed policy=stop late=0", "kill db web", "run 0 command");
        assertThat(on(new WatchdogEvent.StepEnded(0, 0)))
                .containsExactly("stopped id=web rc=0 ms=0", "run 1 command");
        // Only once, because the steps carry the same marker variables.
        at(200);
        assertThat(time()).isEmpty();
    }

    @Test
    void gracePeriodExpires_remainingResourcesAreKilled() {
        send(
                new WatchdogCommand.Configure(
                        new LeaseWatchdogSettings(300, 5_000, List.of(), Optional.empty())));
        send(lease(100));
        send(register(process("db", Set.of())));
        send(register(process("web", Set.of("db"))));
        send(register(process("mail", Set.of("db"))));
        at(100);
        assertThat(time())
                .containsExactly("lapsed policy=stop late=0", "run 0 command", "run 1 command");
        assertThat(on(new WatchdogEvent.StepEnded(0, 0)))
                .containsExactly("stopped id=web rc=0 ms=0");
        assertThat(core.dueNs()).isEqualTo(ns(400));
        at(400);
        assertThat(time()).containsExactly("abort 1", "kill db mail", "run 2 command");
        assertThat(core.dueNs()).isEqualTo(ns(400 + LIMIT_MS));
    }

    @Test
    void resourceBeingDemoted_isNotKilled() {
        send(lease(100, LeaseExpiryPolicy.DEMOTE));
        StopStep.Target mark = new StopStep.Marked("A=", "B=");
        send(
                register(
                        new LeasedResource(
                                "db", Set.of(), List.of(), steps(1), steps(1), List.of(mark))));
        at(100);
        assertThat(time()).containsExactly("lapsed policy=demote late=0", "run 0 command");
    }

    @Test
    void independentResources_stopConcurrently() {
        send(lease(100));
        send(register(stopping("a")));
        send(register(stopping("b")));
        at(100);
        assertThat(time())
                .containsExactly("lapsed policy=stop late=0", "run 0 command", "run 1 command");
    }

    @Test
    void cyclicDependencies_stillStop() {
        send(lease(100));
        send(register(new LeasedResource("a", Set.of("b"), List.of(), steps(1), List.of())));
        send(register(new LeasedResource("b", Set.of("a"), List.of(), steps(1), List.of())));
        at(100);
        assertThat(time()).containsExactly("lapsed policy=stop late=0", "run 0 command");
        assertThat(on(new WatchdogEvent.StepEnded(0, 0)))
                .containsExactly("stopped id=a rc=0 ms=0", "run 1 command");
    }

    @Test
    void step_overItsLimit_isAbortedAndTheNextOneTried() {
        send(lease(100));
        send(register(new LeasedResource("db", Set.of(), List.of(), steps(2), List.of())));
        at(100);
        assertThat(time()).contains("run 0 command");
        assertThat(core.dueNs()).isEqualTo(ns(100 + LIMIT_MS));
        at(100 + LIMIT_MS);
        assertThat(time()).containsExactly("abort 0", "run 1 command");
        at(nowMs + 10);
        assertThat(on(new WatchdogEvent.StepEnded(1, 0)))
                .containsExactly("stopped id=db rc=0 ms=1010", "all-stopped failed=0 ms=1010");
    }

    @Test
    void noStepSucceeds_machineIsReset_andTheHardwareWatchdogIsNotFed() {
        send(new WatchdogCommand.Configure(fencingBy("reboot", "sysrq")));
        send(lease(100));
        send(register(stopping("db")));
        at(100);
        assertThat(time()).contains("run 0 command");
        assertThat(core.shouldFeed(ns(nowMs))).isTrue();
        assertThat(on(new WatchdogEvent.StepEnded(0, 1)))
                .containsExactly(
                        "stopped id=db rc=1 ms=0",
                        "all-stopped failed=1 ms=0",
                        "self-fencing method=reboot",
                        "fence 0");
        assertThat(core.shouldFeed(ns(nowMs))).isFalse();
        assertThat(on(new WatchdogEvent.FencingEnded(0, 1)))
                .containsExactly("self-fencing method=sysrq", "fence 1");
        assertThat(on(new WatchdogEvent.FencingEnded(1, 1))).isEmpty();
        at(nowMs + 30_000);
        assertThat(time()).containsExactly("self-fencing method=reboot", "fence 0");
    }

    @Test
    void marginExpires_selfFencingRunsUntilAllIsStopped() {
        send(new WatchdogCommand.Configure(fencingBy("reboot")));
        send(lease(100));
        send(register(new LeasedResource("db", Set.of(), List.of(), steps(10), List.of())));
        for (at(100); nowMs < 100 + MARGIN_MS; at(nowMs + LIMIT_MS)) {
            assertThat(time()).doesNotContain("fence 0");
            assertThat(core.shouldFeed(ns(nowMs))).isTrue();
        }
        assertThat(time()).contains("self-fencing method=reboot", "fence 0");
        assertThat(core.shouldFeed(ns(nowMs))).isFalse();
        assertThat(on(new WatchdogEvent.StepEnded(5, 0))).contains("all-stopped failed=0 ms=5000");
        at(nowMs + 30_000);
        assertThat(time()).isEmpty();
        assertThat(core.shouldFeed(ns(nowMs))).isTrue();
    }

    @Test
    void noSelfFencingMethod_hardwareWatchdogIsNotFed() {
        send(lease(100));
        send(register(stopping("db")));
        at(100);
        time();
        assertThat(on(new WatchdogEvent.StepEnded(0, 1)))
                .containsExactly("stopped id=db rc=1 ms=0", "all-stopped failed=1 ms=0");
        assertThat(core.shouldFeed(ns(nowMs))).isFalse();
        assertThat(send(lease(nowMs + 100))).isEmpty();
        assertThat(core.shouldFeed(ns(nowMs))).as("it has the right to it again").isTrue();
    }

    @Test
    void failedAddressRemoval_isAFailure() {
        send(new WatchdogCommand.Configure(fencingBy("reboot")));
        send(lease(100));
        send(
                register(
                        new LeasedResource(
                                "vip", Set.of(), List.of(address()), List.of(), List.of())));
        at(100);
        assertThat(time()).contains("remove vip");
        assertThat(on(new WatchdogEvent.Removed("vip", false)))
                .contains("stopped id=vip rc=1 ms=0", "fence 0");
    }

    @Test
    void freeze_deadlineTouchesNothing_deathStopsAll() {
        send(lease(100, LeaseExpiryPolicy.FREEZE));
        send(register(stopping("db")));
        at(100);
        assertThat(time()).containsExactly("lapsed policy=freeze late=0");
        assertThat(send(register(stopping("web")))).isEmpty();
        assertThat(core.shouldFeed(ns(nowMs))).isTrue();
        assertThat(on(new WatchdogEvent.Orphaned())).contains("run 0 command", "run 1 command");
    }

    @Test
    void demote_keepsWhatCanBeDemoted_andStopsTheRest() {
        send(lease(100, LeaseExpiryPolicy.DEMOTE));
        send(register(stopping("web")));
        send(register(promoted("db", Set.of())));
        at(100);
        assertThat(time())
                .containsExactly("lapsed policy=demote late=0", "run 0 command", "run 1 kill");
        assertThat(on(new WatchdogEvent.StepEnded(1, 0))).containsExactly("demoted id=db ms=0");
        assertThat(on(new WatchdogEvent.StepEnded(0, 0)))
                .containsExactly("stopped id=web rc=0 ms=0", "all-stopped failed=0 ms=0");
        assertThat(core.ids()).containsExactly("db");
    }

    @Test
    void demote_whatNeedsSomethingThatStops_isStopped() {
        send(lease(100, LeaseExpiryPolicy.DEMOTE));
        send(register(stopping("disk")));
        send(register(promoted("db", Set.of("disk"))));
        at(100);
        assertThat(time()).containsExactly("lapsed policy=demote late=0", "run 0 command");
    }

    @Test
    void demoteFails_itIsStopped() {
        send(lease(100, LeaseExpiryPolicy.DEMOTE));
        send(register(promoted("db", Set.of())));
        at(100);
        assertThat(time()).contains("run 0 kill");
        assertThat(on(new WatchdogEvent.StepEnded(0, 1))).containsExactly("run 1 command");
        assertThat(on(new WatchdogEvent.StepEnded(1, 0)))
                .containsExactly("stopped id=db rc=0 ms=0", "all-stopped failed=0 ms=0");
    }

    @Test
    void suicide_resetsAtOnce_withTheAddressesGone() {
        send(new WatchdogCommand.Configure(fencingBy("reboot")));
        send(lease(100, LeaseExpiryPolicy.SUICIDE));
        send(
                register(
                        new LeasedResource(
                                "vip", Set.of(), List.of(address()), List.of(), List.of())));
        at(100);
        assertThat(time())
                .containsExactly(
                        "lapsed policy=suicide late=0",
                        "remove vip",
                        "self-fencing method=reboot",
                        "fence 0");
    }

    @Test
    void suicide_withoutAMethod_stopsResources() {
        send(lease(100, LeaseExpiryPolicy.SUICIDE));
        send(register(stopping("db")));
        at(100);
        assertThat(time()).contains("run 0 command");
    }

    @Test
    void daemonDies_allIsStoppedImmediately_andTheWatchdogExits() {
        send(lease(1_000_000));
        send(register(stopping("db")));
        at(10);
        assertThat(on(new WatchdogEvent.Orphaned()))
                .containsExactly("lapsed policy=stop late=0", "run 0 command");
        at(20);
        assertThat(on(new WatchdogEvent.StepEnded(0, 0)))
                .containsExactly(
                        "stopped id=db rc=0 ms=10", "all-stopped failed=0 ms=10", "end safe");
    }

    @Test
    void daemonDies_andAStopFails_exitsWithTheHardwareWatchdogArmed() {
        send(register(stopping("db")));
        assertThat(on(new WatchdogEvent.Orphaned())).contains("lapsed policy=stop late=0");
        assertThat(on(new WatchdogEvent.StepEnded(0, 1)))
                .containsExactly(
                        "stopped id=db rc=1 ms=0", "all-stopped failed=1 ms=0", "end unsafe");
    }

    @Test
    void shutdown_exitsWithoutStoppingAnything() {
        send(lease(100));
        send(register(stopping("db")));
        assertThat(send(new WatchdogCommand.Shutdown())).containsExactly("end safe");
    }

    @Test
    void shutdownWithStopAll_stopsResourcesDespiteAValidLease() {
        send(lease(100));
        send(register(stopping("db")));
        assertThat(send(new WatchdogCommand.StopAll()))
                .hasSize(1)
                .first()
                .asString()
                .contains("run");
        assertThat(send(new WatchdogCommand.Shutdown())).isEmpty();
        assertThat(on(new WatchdogEvent.StepEnded(0, 1)))
                .containsExactly(
                        "stopped id=db rc=1 ms=0", "all-stopped failed=1 ms=0", "end unsafe");
    }

    @Test
    void shutdownDuringARound_waitsForItsEnd() {
        send(lease(100));
        send(register(stopping("db")));
        at(100);
        time();
        assertThat(send(new WatchdogCommand.Shutdown())).isEmpty();
        assertThat(on(new WatchdogEvent.StepEnded(0, 0)))
                .containsExactly(
                        "stopped id=db rc=0 ms=0", "all-stopped failed=0 ms=0", "end safe");
    }

    @Test
    void resourceWithoutALease_isStoppedImmediately() {
        assertThat(send(register(stopping("db")))).containsExactly("run 0 command");
    }

    @Test
    void nodeThatHasNotJoined_losesNothing_butMayHoldNothingEither() {
        at(100);
        assertThat(send(lease(99))).isEmpty();
        assertThat(time()).isEmpty();
        assertThat(core.dueNs()).isEqualTo(Long.MAX_VALUE);
        assertThat(send(register(stopping("db")))).containsExactly("run 0 command");
    }

    @Test
    void resourceRegisteredAfterTheDeadline_isStoppedImmediately() {
        send(lease(100));
        at(100);
        assertThat(time())
                .containsExactly("lapsed policy=stop late=0", "all-stopped failed=0 ms=0");
        at(200);
        assertThat(send(register(stopping("db")))).containsExactly("run 0 command");
    }

    @Test
    void renewalDuringARound_roundCompletes_andLaterResourcesAreKept() {
        send(lease(100));
        send(register(stopping("db")));
        at(100);
        time();
        assertThat(send(lease(1_000))).isEmpty();
        assertThat(send(register(stopping("web")))).isEmpty();
        assertThat(on(new WatchdogEvent.StepEnded(0, 0)))
                .containsExactly("stopped id=db rc=0 ms=0", "all-stopped failed=0 ms=0");
        assertThat(core.ids()).containsExactly("web");
        at(1_000);
        assertThat(time()).containsExactly("lapsed policy=stop late=0", "run 1 command");
    }

    @Test
    void renewalAlreadyInThePipe_countsBeforeTheTick() {
        send(lease(100));
        send(register(stopping("db")));
        at(105);
        assertThat(send(lease(200))).isEmpty();
        assertThat(time()).isEmpty();
    }

    @Test
    void earlierDeadline_counts() {
        send(lease(1_000_000));
        send(register(stopping("db")));
        at(10);
        send(lease(0));
        assertThat(time()).containsExactly("lapsed policy=stop late=10", "run 0 command");
    }

    @Test
    void release_whileItIsStopped_endsTheRound() {
        send(lease(100));
        send(register(stopping("db")));
        at(100);
        time();
        assertThat(send(new WatchdogCommand.Release("db")))
                .containsExactly("abort 0", "all-stopped failed=0 ms=0");
    }

    @Test
    void release_letsItsDependenciesStop() {
        send(lease(100));
        send(register(stopping("disk")));
        send(register(new LeasedResource("db", Set.of("disk"), List.of(), steps(1), List.of())));
        at(100);
        time();
        assertThat(send(new WatchdogCommand.Release("db")))
                .containsExactly("abort 0", "run 1 command");
    }

    @Test
    void registration_withOtherSteps_replacesTheOldOne() {
        send(lease(100));
        send(register(stopping("db")));
        send(
                register(
                        new LeasedResource(
                                "db", Set.of(), List.of(address()), List.of(), List.of())));
        at(100);
        assertThat(time()).containsExactly("lapsed policy=stop late=0", "remove db");
    }

    private List<String> send(WatchdogCommand command) {
        return on(new WatchdogEvent.CommandReceived(command));
    }

    private List<String> time() {
        return on(new WatchdogEvent.Tick());
    }

    private void at(long ms) {
        nowMs = ms;
    }

    private List<String> on(WatchdogEvent event) {
        List<String> seen = new ArrayList<>();
        for (WatchdogEffect effect : core.on(event, ns(nowMs))) {
            seen.add(
                    switch (effect) {
                        case WatchdogEffect.Remove(String id, _) -> "remove " + id;
                        case WatchdogEffect.Kill(List<StopStep.Target> processes) ->
                                "kill "
                                        + processes.stream()
                                                .map(each -> ((StopStep.Marked) each).second())
                                                .collect(Collectors.joining(" "));
                        case WatchdogEffect.Run(long run, StopStep.Command _) ->
                                "run " + run + " command";
                        case WatchdogEffect.Run(long run, StopStep.Kill _) ->
                                "run " + run + " kill";
                        case WatchdogEffect.Abort(long run) -> "abort " + run;
                        case WatchdogEffect.Fence(int number, _) -> "fence " + number;
                        case WatchdogEffect.Report(WatchdogReport report) ->
                                WatchdogReportCodec.write(report);
                        case WatchdogEffect.Exit(boolean safe) -> safe ? "end safe" : "end unsafe";
                    });
        }
        return seen;
    }

    private static LeaseWatchdogSettings fencingBy(String... programs) {
        List<SelfFence> methods = new ArrayList<>();
        for (String program : programs) {
            methods.add(new SelfFence.Program(List.of(program)));
        }
        return new LeaseWatchdogSettings(MARGIN_MS, methods, Optional.empty());
    }

    private static WatchdogCommand lease(long untilMs) {
        return lease(untilMs, LeaseExpiryPolicy.STOP);
    }

    private static WatchdogCommand lease(long untilMs, LeaseExpiryPolicy policy) {
        return new WatchdogCommand.Lease(ns(untilMs), policy);
    }

    private static WatchdogCommand register(LeasedResource hold) {
        return new WatchdogCommand.Register(hold);
    }

    private static LeasedResource stopping(String id) {
        return new LeasedResource(id, Set.of(), List.of(), steps(1), List.of());
    }

    private static LeasedResource process(String id, Set<String> needs) {
        StopStep.Target mark = new StopStep.Marked("state", id);
        return new LeasedResource(id, needs, List.of(), steps(1), List.of(), List.of(mark));
    }

    private static LeasedResource promoted(String id, Set<String> needs) {
        StopStep demote = new StopStep.Kill(new StopStep.PidFile("/run/pid"), 0, LIMIT_MS);
        return new LeasedResource(id, needs, List.of(), steps(1), List.of(demote));
    }

    private static List<StopStep> steps(int count) {
        List<StopStep> steps = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            steps.add(new StopStep.Command(List.of("stop"), Map.of(), LIMIT_MS));
        }
        return steps;
    }

    private static LeasedResource.Removal address() {
        return new LeasedResource.Address(Objects.requireNonNull(IpAddress.parse("192.0.2.1")), "");
    }

    private static long ns(long ms) {
        return TimeUnit.MILLISECONDS.toNanos(ms);
    }
}
