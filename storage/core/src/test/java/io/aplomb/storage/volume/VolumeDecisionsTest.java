package io.aplomb.storage.volume;

import static io.aplomb.storage.volume.BrickState.EMPTY;
import static io.aplomb.storage.volume.BrickState.MISSING;
import static io.aplomb.storage.volume.BrickState.ONLINE;
import static io.aplomb.storage.volume.BrickState.STOPPED;
import static io.aplomb.storage.volume.BrickState.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.VolumeProblem;
import io.aplomb.api.platform.VolumeStatus;
import io.aplomb.api.platform.VolumeStatus.VolumeState;
import io.aplomb.storage.volume.BrickReport.Comparison;
import io.aplomb.storage.volume.BrickReport.Condition;
import io.aplomb.storage.volume.BrickReport.Heals;
import io.aplomb.storage.volume.BrickReport.Space;
import io.aplomb.storage.volume.BrickReport.StaleCopies;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeDecisionsTest {
    private static final Brick A = new Brick("1", "a", "/b", false);
    private static final Brick B = new Brick("2", "b", "/b", false);
    private static final Brick ARBITER = new Brick("3", "w", "/b", true);
    private static final Set<Protection> PROTECTED = Set.of(Protection.values());
    private static final Volume HEALTHY =
            volume(Map.of("network.ping-timeout", "5"), A, B, ARBITER);

    private static Volume volume(Map<String, String> options, Brick... bricks) {
        Map<String, String> all = new HashMap<>(Safety.TLS_OPTIONS);
        all.put(Safety.WRITE_BEHIND, "off");
        all.put(Safety.STRICT_LOCKS, "on");
        all.putAll(Safety.COHERENCE_OPTIONS);
        all.putAll(options);
        Definition definition = new Definition("id", true, bricks.length, List.of(bricks), all);
        return new Volume("v", VolumeEngine.GLUSTER, 3, definition, Map.of("1", "a"), Map.of())
                .withReports(
                        Stream.of(bricks)
                                .map(each ->
                                        BrickReport.of(each, ONLINE)
                                                .with(new Condition(ONLINE, PROTECTED)))
                                .toList());
    }

    private static Volume with(
            Volume volume, Brick brick, BrickState state, long pending, String... split) {
        return volume.withReports(
                List.of(
                        BrickReport.of(brick, state)
                                .with(
                                        new Condition(state, PROTECTED),
                                        new Space(100, 50, 0),
                                        new Heals(pending, List.of(split), List.of(), 0))));
    }

    @Test
    void directReading_needsABrickWithWholeFiles() {
        assertThat(DirectReading.wholeCopy(HEALTHY, "a")).contains(A);
        assertThat(DirectReading.wholeCopy(HEALTHY, "w")).isEmpty();
        assertThat(
                        DirectReading.wholeCopy(
                                volume(Map.of("features.shard", "on"), A, B, ARBITER), "a"))
                .isEmpty();
        assertThat(DirectReading.wholeCopy(volume(Map.of(), A, B), "a")).isEmpty();
        assertThat(
                        DirectReading.wholeCopy(
                                HEALTHY.withDefinition(
                                        4, new Definition("id", true, 1, List.of(A, B), Map.of())),
                                "a"))
                .isEmpty();
    }

    @Test
    void directReading_ofABrickThatMayLackAChange_isRefused() {
        Volume healing = with(with(HEALTHY, A, ONLINE, 5), ARBITER, ONLINE, 5);
        Volume comparing =
                healing.withReport(A, BrickReport.Comparison.DUE)
                        .withReport(B, BrickReport.Comparison.DUE);
        Volume withoutA = with(healing, A, BrickState.UNKNOWN, 0);

        assertThat(DirectReading.isCandidate(HEALTHY, B)).isTrue();
        assertThat(DirectReading.isCandidate(healing, A)).isTrue();
        assertThat(DirectReading.withRecords(healing, A)).containsExactly(ARBITER);
        assertThat(DirectReading.isCandidate(healing, B)).isFalse();
        assertThat(DirectReading.isCandidate(comparing, B)).isFalse();
        assertThat(DirectReading.isCandidate(withoutA, B)).isFalse();
        assertThat(DirectReading.isCandidate(with(withoutA, ARBITER, BrickState.UNKNOWN, 0), B))
                .isFalse();
        assertThat(DirectReading.isCandidate(with(healing, B, BrickState.UNKNOWN, 0), A)).isTrue();
    }

    @Test
    void filling_needsRecordsOfNames_andOtherBricksThatServeAlone() {
        Map<String, String> records = Map.of(Filling.NAME_RECORDS, "on");
        Volume three = volume(records, A, B, ARBITER);
        Volume two =
                volume(Map.of(Filling.NAME_RECORDS, "on", "cluster.quorum-type", "auto"), A, B);

        assertThat(Filling.objection(three, B)).isEmpty();
        assertThat(Filling.objection(two, B)).isEmpty();
        assertThat(Filling.objection(HEALTHY, B))
                .contains("the option cluster.granular-entry-heal is off");
        assertThat(Filling.objection(two, A))
                .contains("the other bricks have no quorum of their own");
        assertThat(Filling.objection(volume(records, A, B), B)).isPresent();
        assertThat(Filling.objection(with(three, ARBITER, BrickState.UNKNOWN, 0), B))
                .contains("the brick on w is not online");
    }

    @Test
    void filling_isGivenUpOnlyIfTheBrickWouldLetClientsWork() {
        Volume filling = with(HEALTHY, B, BrickState.MISSING, 0);

        assertThat(Filling.isNeededForQuorum(filling, B)).isFalse();
        assertThat(Filling.isNeededForQuorum(with(filling, ARBITER, BrickState.UNKNOWN, 0), B))
                .isTrue();
        assertThat(Filling.isNeededForQuorum(with(filling, A, BrickState.UNKNOWN, 0), B)).isFalse();
    }

    @Test
    void brickThatIsBeingFilled_isNoCopy_andRaisesNoAlert() {
        Volume filling =
                with(HEALTHY, B, BrickState.MISSING, 0)
                        .withReport(B, new BrickReport.Fill(true, 12_000_000));
        VolumeStatus status =
                Diagnosis.of(VolumeCodec.decode(VolumeCodec.encode(filling)), "", List.of());

        assertThat(status.state()).isEqualTo(VolumeStatus.VolumeState.DEGRADED);
        assertThat(status.bricks().get(1).state()).isEqualTo(VolumeStatus.CopyState.SYNCING);
        assertThat(status.problems().getFirst().text())
                .isEqualTo("brick b:/b is being filled from another copy (12 MB so far)");
        assertThat(Safety.objectionsToStop(filling, Set.of("a"), Set.of())).isNotEmpty();
        assertThat(BrickEvent.between(HEALTHY, filling)).isEmpty();
        assertThat(BrickEvent.between(filling, HEALTHY))
                .containsExactly(new BrickEvent(BrickEvent.Kind.BRICK_UP, "b", "/b"));
    }

    @Test
    void tuning_addsOnlyWhatTheAdministratorHasNotSet() {
        Volume own = volume(Map.of("cluster.shd-max-threads", "2"), A, B, ARBITER);

        assertThat(Tuning.missingOptions(own.definition()))
                .containsKey("performance.enable-least-priority")
                .doesNotContainKey("cluster.shd-max-threads");
        assertThat(Tuning.missingOptions(volume(Map.of(), A).definition()))
                .doesNotContainKey("cluster.shd-max-threads");
    }

    @Test
    void timeLeftOfTheHeals_isInTheStatus_onlyWhileTheyCanRun() {
        BrickWatch watch = new BrickWatch(0);
        assertThat(watch.takeSecondsLeft(9_000, 0)).isZero();
        long seconds = watch.takeSecondsLeft(8_000, 30_000);
        Volume pending = with(HEALTHY, A, ONLINE, 8_000);
        Volume healing =
                pending.withReports(
                        List.of(
                                pending.report(A)
                                        .with(new Heals(8_000, List.of(), List.of(), seconds))));

        assertThat(status(VolumeCodec.decode(VolumeCodec.encode(healing))).timeLeftText())
                .isEqualTo(", about 4 min left");
        assertThat(status(with(healing, B, BrickState.STOPPED, 0)).timeLeftText()).isEmpty();
        assertThat(watch.takeSecondsLeft(0, 270_000)).isZero();
        assertThat(watch.takeSecondsLeft(10, 900_000)).as("a later heal").isZero();
    }

    private static VolumeStatus status(Volume volume) {
        return Diagnosis.of(volume, "", List.of());
    }

    private static List<String> stop(Volume volume, String... nodes) {
        return Safety.objectionsToStop(volume, Set.of(nodes), Set.of());
    }

    private static Volume readOnly(Volume volume, Brick brick) {
        return volume.withReports(List.of(volume.report(brick).with(DiskFault.READ_ONLY)));
    }

    private static boolean canServeWithout(Volume volume, Brick brick) {
        return Safety.canServeWithout(volume, brick::equals, _ -> true);
    }

    @Test
    void canServeWithout_requiresAQuorumAndAnotherGoodCopy() {
        assertThat(List.of(A, B, ARBITER)).allMatch(brick -> canServeWithout(HEALTHY, brick));
        assertThat(canServeWithout(with(HEALTHY, B, ONLINE, 2), A)).isTrue();
        assertThat(canServeWithout(readOnly(HEALTHY, A), A)).isTrue();

        assertThat(canServeWithout(with(HEALTHY, A, ONLINE, 2), A)).isFalse();
        assertThat(Safety.hasQuorumWithout(with(HEALTHY, A, ONLINE, 2), A::equals, _ -> true))
                .isTrue();
        assertThat(canServeWithout(with(HEALTHY, ARBITER, MISSING, 0), A)).isFalse();
        assertThat(canServeWithout(readOnly(HEALTHY, B), A)).isFalse();
        assertThat(canServeWithout(volume(Map.of("cluster.quorum-type", "auto"), A, B), A))
                .isFalse();
        assertThat(Safety.canServeWithout(HEALTHY, A::equals, "b"::equals)).isFalse();
    }

    @Test
    void diskFault_isNamed_andTheOnlyGoodCopyStaysProtected() {
        VolumeStatus status = status(readOnly(HEALTHY, A));
        assertThat(status.state()).isEqualTo(VolumeState.DEGRADED);
        assertThat(status.problems())
                .extracting(VolumeProblem::text)
                .containsExactly("the disk of brick a:/b is read-only or reports errors");
        assertThat(stop(readOnly(HEALTHY, A), "a")).isEmpty();
        assertThat(stop(readOnly(HEALTHY, A), "b")).isNotEmpty();
        assertThat(stop(readOnly(with(HEALTHY, A, ONLINE, 2), A), "a")).isNotEmpty();
    }

    @Test
    void dueComparison_protectsTheCopyLikeAPendingHeal() {
        Volume due = HEALTHY.withReport(A, Comparison.DUE);

        assertThat(due.report(A).heals().pending()).isZero();
        assertThat(status(due).state()).isEqualTo(VolumeState.HEALING);
        assertThat(status(due).bricks().getFirst().pendingHeals()).isEqualTo(1);
        assertThat(stop(due, "a")).isNotEmpty();
        assertThat(canServeWithout(due, A)).isFalse();
        assertThat(Safety.mustAwaitHeal(due, "a")).isTrue();
        // The flag must be committed at once, also after another daemon has dropped it.
        assertThat(
                        new BrickWatch(0)
                                .takeReport(HEALTHY.report(A).with(Heals.of(1)), due.report(A), 0))
                .isTrue();
    }

    @Test
    void everyStateAndUnsafeOption_isDescribedInBothLanguages() {
        Map<String, String> unsafe =
                Map.of(
                        Safety.FAVORITE_CHILD,
                        "size",
                        "cluster.self-heal-daemon",
                        "off",
                        Safety.PING_TIMEOUT,
                        "0");
        Volume bare =
                HEALTHY.withDefinition(9, new Definition("id", true, 2, List.of(A, B), unsafe));
        List<VolumeProblem> all = new ArrayList<>();
        for (BrickState state : BrickState.values()) {
            for (DiskFault fault : DiskFault.values()) {
                all.addAll(
                        status(
                                        bare.withReport(
                                                A,
                                                new Condition(state, Set.of()),
                                                fault,
                                                new Space(100, 1, 0)))
                                .problems());
            }
        }

        assertThat(all)
                .extracting(VolumeProblem::frenchText)
                .contains("la brique a:/b est pleine à 99 %");
        assertThat(all).allMatch(each -> !each.frenchText().equals(each.text()));
    }

    @Test
    void state_followsTheBricks() {
        assertThat(status(HEALTHY).state()).isEqualTo(VolumeState.HEALTHY);
        assertThat(status(HEALTHY).problems()).isEmpty();
        assertThat(status(with(HEALTHY, A, ONLINE, 2)).state()).isEqualTo(VolumeState.HEALING);
        assertThat(status(with(HEALTHY, A, MISSING, 0)).state()).isEqualTo(VolumeState.DEGRADED);
        assertThat(status(with(HEALTHY, A, ONLINE, 1, "/f")).state())
                .isEqualTo(VolumeState.SPLIT_BRAIN);
        assertThat(status(HEALTHY.reportedBy("a"::equals)).state())
                .isEqualTo(VolumeState.UNAVAILABLE);
    }

    @Test
    void waitForHeals_endsAtOnceInSplitBrain_andAtAStallOnlyIfThatLasts() {
        Volume healing = with(HEALTHY, A, ONLINE, 2);
        Volume stalled =
                healing.withReports(
                        List.of(healing.report(A).with(new Heals(2, List.of(), List.of("/f"), 0))));

        assertThat(Diagnosis.obstacleToHeals(status(healing), 999_000)).isEmpty();
        assertThat(Diagnosis.obstacleToHeals(status(stalled), 29_000)).isEmpty();
        assertThat(Diagnosis.obstacleToHeals(status(stalled), 30_000).map(VolumeProblem::text))
                .contains("healing makes no progress: /f");
        assertThat(Diagnosis.obstacleToHeals(status(with(HEALTHY, A, ONLINE, 1, "/f")), 0))
                .isPresent();
    }

    @Test
    void diagnosis_twoCopiesOnGlustersDefaults_namesEachDanger() {
        Volume thesis =
                volume(
                        Map.of(
                                Safety.WRITE_BEHIND,
                                "on",
                                "performance.quick-read",
                                "on",
                                "performance.md-cache-timeout",
                                "1"),
                        A,
                        B);
        assertThat(status(thesis).problems())
                .extracting(VolumeProblem::text)
                .containsExactly(
                        "two copies have no third vote, and diverge if the servers lose contact",
                        "cluster.quorum-type: both sides of a partition accept writes",
                        "network.ping-timeout: clients wait 42 s for a dead server",
                        "the clients' caches hide the changes that another machine has just made",
                        "performance.write-behind: fsync can succeed although a write has failed");
        assertThat(status(volume(Safety.missingOptions(thesis.definition()), A, B)).problems())
                .extracting(problem -> problem.kind().toString())
                .containsExactly("no-arbiter");
    }

    @Test
    void diagnosis_anyWayAroundTheMount_isReported() {
        Volume plainBricks =
                volume(Map.of("network.ping-timeout", "5", "server.ssl", "off"), A, B, ARBITER);
        assertThat(status(plainBricks).problems())
                .extracting(problem -> problem.kind().toString())
                .containsExactly("no-tls");
        Volume earlierRelease = HEALTHY.withReports(List.of(BrickReport.of(B, ONLINE)));
        assertThat(status(earlierRelease).problems())
                .extracting(problem -> problem.kind().toString())
                .containsExactly("no-tls", "brick-exposed");
        assertThat(status(HEALTHY.reportedBy(node -> !node.equals("b"))).problems())
                .extracting(problem -> problem.kind().toString())
                .containsExactly("brick-unknown");
    }

    @Test
    void removal_needsAllOtherBricks_butNotItsOwn() {
        assertThat(Safety.objectionToRemoval(with(HEALTHY, B, BrickState.UNKNOWN, 0), "b"))
                .isEmpty();
        assertThat(Safety.objectionToRemoval(with(HEALTHY, A, MISSING, 0), "b")).isPresent();
        assertThat(Safety.objectionToRemoval(with(HEALTHY, ARBITER, BrickState.UNKNOWN, 0), "b"))
                .isPresent();
    }

    @Test
    void reset_needsAnAbsentBrickAndAnotherCopy() {
        Volume replaced = with(HEALTHY, A, MISSING, 0);
        assertThat(Safety.objectionToReset(replaced, A)).isEmpty();
        assertThat(Safety.objectionToReset(with(HEALTHY, A, STOPPED, 0), A)).isPresent();
        assertThat(Safety.objectionToReset(with(replaced, B, STOPPED, 0), A))
                .contains("no other copy of its files is online");
    }

    @Test
    void stop_healthyVolume_allowsAnyOneNode() {
        List.of("a", "b", "w").forEach(node -> assertThat(stop(HEALTHY, node)).isEmpty());
        assertThat(stop(HEALTHY, "a", "b")).hasSize(2);
        assertThat(Safety.objectionsToStop(HEALTHY, Set.of("a"), Set.of("b"))).isNotEmpty();
    }

    @Test
    void stop_whileOneCopyCatchesUp_allowsOnlyThatOne() {
        Volume healing = with(with(HEALTHY, A, ONLINE, 7), ARBITER, ONLINE, 7);
        assertThat(stop(healing, "a"))
                .containsExactly(
                        "a has the only good copy of volume v: b is still catching up (pending heals: 7)");
        assertThat(stop(healing, "b")).isEmpty();
    }

    @Test
    void stop_lastVoteOfTheQuorum_isRefused() {
        assertThat(stop(with(HEALTHY, B, STOPPED, 0), "w"))
                .containsExactly("volume v would lose its quorum without w");
        assertThat(stop(with(HEALTHY, B, STOPPED, 0), "b")).isEmpty();
        Volume two = volume(Map.of("cluster.quorum-type", "auto"), A, B);
        assertThat(stop(two, "a")).isNotEmpty();
        assertThat(stop(two, "b")).isEmpty();
    }

    @Test
    void stop_lastCopyOrOneWithChangesOfItsOwn_isRefused_evenWithoutAQuorum() {
        Volume two = volume(Map.of(), A, B);
        assertThat(stop(with(two, B, STOPPED, 0), "a"))
                .containsExactly("a has the only good copy of volume v: no other is in service");
        assertThat(stop(with(with(two, A, ONLINE, 1), B, ONLINE, 1), "a"))
                .singleElement()
                .asString()
                .contains("that another brick lacks");
    }

    @ParameterizedTest
    @CsvSource({"none, 0, 1, true", "fixed, 2, 2, true", "fixed, 3, 3, false", "auto, 0, 2, false"})
    void quorum_ofFourBricks_followsTheOptions(
            String type, String count, int needed, boolean twoWriters) {
        Map<String, String> options =
                Map.of("cluster.quorum-type", type, "cluster.quorum-count", count);
        Definition four =
                volume(options, A, B, new Brick("4", "c", "/b", false), ARBITER).definition();
        List<Brick> set = four.bricks();

        assertThat(four.hasQuorum(set, set.subList(0, needed)::contains)).isTrue();
        assertThat(four.hasQuorum(set, set.subList(0, needed - 1)::contains)).isFalse();
        assertThat(four.allowsTwoWriters()).isEqualTo(twoWriters);
    }

    @Test
    void stop_inASecondReplicaSet_dependsOnlyOnThatSet() {
        Brick c = new Brick("4", "c", "/b", false);
        Brick d = new Brick("5", "d", "/b", false);
        Definition sets = new Definition("id", true, 2, List.of(A, B, c, d), Map.of());
        Volume volume = with(volume(Map.of(), A, B, c, d).withDefinition(4, sets), d, STOPPED, 0);

        assertThat(stop(volume, "a")).isEmpty();
        assertThat(stop(volume, "c")).isNotEmpty();
    }

    @Test
    void missingOptions_includeTheSelfHealDaemon_andATimeoutInMinutes() {
        Map<String, String> options =
                Map.of("cluster.self-heal-daemon", "off", "network.ping-timeout", "1min");

        assertThat(Safety.pingTimeoutS(volume(options, A, B).definition())).isEqualTo(60);
        assertThat(Safety.missingOptions(volume(options, A, B, ARBITER).definition()))
                .containsOnlyKeys(options.keySet());
    }

    @Test
    void forcedStart_couldServeABareMountPoint_isPrevented() {
        Set<String> offline = Set.of(A.name(), B.name());
        assertThat(Safety.obstacleToForcedStart(with(HEALTHY, B, EMPTY, 0), offline)).contains(B);
        assertThat(Safety.obstacleToForcedStart(with(HEALTHY, B, UNKNOWN, 0), offline)).contains(B);
        assertThat(Safety.obstacleToForcedStart(with(HEALTHY, B, MISSING, 0), offline)).isEmpty();
        assertThat(Safety.obstacleToForcedStart(with(HEALTHY, B, UNKNOWN, 0), Set.of(A.name())))
                .isEmpty();
    }

    @Test
    void splitFile_isReported_onlyIfTwoExaminationsInARowFindIt() {
        BrickWatch watch = new BrickWatch(0);
        assertThat(watch.takeSplit(List.of("/a", "/known"), List.of("/known")))
                .containsExactly("/known");
        assertThat(watch.takeSplit(List.of("/a", "/b"), List.of())).containsExactly("/a");

        assertThat(watch.takeExamination(0, true, 1)).isFalse();
        assertThat(watch.takeSplit(List.of("/b"), List.of())).isEmpty();
    }

    @Test
    void events_splitThatTwoBricksReport_areSentOnce() {
        Volume first = with(HEALTHY, A, ONLINE, 1, "/f");
        Volume both = with(first, B, ONLINE, 1, "/f");
        assertThat(BrickEvent.between(HEALTHY, first))
                .containsExactly(new BrickEvent(BrickEvent.Kind.SPLIT_BRAIN, "a", "/f"));
        assertThat(BrickEvent.between(first, both)).isEmpty();
        assertThat(BrickEvent.between(both, first)).isEmpty();
        assertThat(BrickEvent.between(first, HEALTHY))
                .extracting(BrickEvent::kind)
                .containsExactly(BrickEvent.Kind.HEALED);
    }

    @Test
    void definition_fromAServerThatWasAway_isIgnored() {
        Definition two = volume(Map.of(), A, B).definition();
        assertThat(HEALTHY.withDefinition(2, two)).isEqualTo(HEALTHY);
        assertThat(HEALTHY.withDefinition(4, two).reports()).containsOnlyKeys(A.name(), B.name());
    }

    @Test
    void codec_roundTrip_keepsEverything() {
        Volume volume = with(HEALTHY, A, STOPPED, 3, "/f");
        assertThat(VolumeCodec.decode(VolumeCodec.encode(volume))).isEqualTo(volume);
    }

    @Test
    void watch_brickThatKeepsFailing_isRestartedLessOften() {
        BrickWatch watch = new BrickWatch(0);
        List<Long> restartsS = new ArrayList<>();
        for (long s = 0; s < 160; s++) {
            if (watch.takeRestart(watch.observe(STOPPED, false, s * 1000), s * 1000)) {
                restartsS.add(s);
            }
        }
        assertThat(restartsS).containsExactly(3L, 9L, 21L, 45L, 93L, 153L);
        assertThat(watch.takeRestart(watch.observe(MISSING, false, 999_000), 999_000)).isFalse();
    }

    @Test
    void watch_brickWithoutConnections_becomesUnconnected() {
        BrickWatch watch = new BrickWatch(0);
        assertThat(watch.observe(ONLINE, false, 19_000)).isEqualTo(ONLINE);
        assertThat(watch.observe(ONLINE, false, 20_000)).isEqualTo(BrickState.UNCONNECTED);
        assertThat(watch.observe(ONLINE, true, 21_000)).isEqualTo(ONLINE);
    }

    @Test
    void watch_healsThatDoNotShrink_areStalled() {
        BrickWatch watch = new BrickWatch(0);
        assertThat(watch.takeExamination(9, false, 100_000)).as("a brick is down").isFalse();
        assertThat(watch.takeExamination(8, true, 110_000)).as("they shrink").isFalse();
        assertThat(watch.takeExamination(8, true, 150_000)).isTrue();
        watch.advanced(150_000);
        assertThat(watch.isStalled(179_000)).as("a large file was being copied").isFalse();
        assertThat(watch.isStalled(180_000)).isTrue();
        assertThat(watch.takeExamination(7, true, 181_000)).isFalse();
        assertThat(watch.isStalled(181_000)).as("they shrink again").isFalse();
    }

    @Test
    void watch_healsThatRiseFast_areExaminedOnlyAfterAQuarterOfAnHour() {
        assertThat(secondsUntilExamination(5)).isEqualTo(5);
        assertThat(secondsUntilExamination(50)).isBetween(900L, 905L);
    }

    private static long secondsUntilExamination(int risePerSecond) {
        BrickWatch watch = new BrickWatch(0);
        long second = 1;
        while (second < 3_600
                && !watch.takeExamination(second * risePerSecond, true, second * 1000)) {
            second++;
        }
        return second;
    }

    @Test
    void watch_copyOfADirectoryThatCatchesUp_advances_butNotOneThatWavers() {
        BrickWatch watch = new BrickWatch(0);
        assertThat(watch.takeDifferences(Map.of("b/d", 470L))).isFalse();
        assertThat(watch.takeDifferences(Map.of("b/d", 303L, "b/d/new", 900L))).isTrue();
        assertThat(watch.takeDifferences(Map.of("b/d", 304L, "b/d/new", 900L))).isFalse();
        assertThat(watch.takeDifferences(Map.of("b/d", 303L, "b/d/new", 900L))).isFalse();
        assertThat(watch.takeDifferences(Map.of("b/d/new", 899L))).isTrue();
    }

    @Test
    void status_onlyCurrentCopyIsOffline_isUnavailable() {
        Volume degraded = with(with(HEALTHY, A, BrickState.STOPPED, 0), ARBITER, ONLINE, 3);
        Volume stale =
                degraded.withReports(
                        List.of(degraded.report(ARBITER).with(new StaleCopies(Set.of(B.name())))));

        assertThat(Diagnosis.of(degraded, "", List.of()).state()).hasToString("degraded");
        assertThat(Diagnosis.of(stale, "", List.of()).state()).hasToString("unavailable");
        assertThat(Diagnosis.of(stale, "", List.of()).problems())
                .filteredOn(problem -> problem.severe())
                .extracting(problem -> problem.text())
                .containsExactly(
                        "only the offline brick on a has the latest changes, so the changed files cannot be used");
        assertThat(Diagnosis.of(with(stale, A, ONLINE, 3), "", List.of()).state())
                .hasToString("healing");
        assertThat(Safety.objectionsToForget(stale, Set.of("a")))
                .singleElement()
                .asString()
                .startsWith("a has the only good copy");
        assertThat(Safety.objectionsToForget(degraded, Set.of("a"))).isEmpty();
        assertThat(Safety.objectionsToForget(stale, Set.of("w"))).isEmpty();
    }

    @Test
    void shutdown_waitsOnlyForItsOwnChanges_andOnlyWhileTheyCanBeHealed() {
        Volume healing = with(HEALTHY, A, ONLINE, 7);
        BrickReport stalled = healing.report(A).with(new Heals(2, List.of(), List.of("/f"), 0));

        assertThat(Safety.mustAwaitHeal(healing, "a")).isTrue();
        assertThat(Safety.mustAwaitHeal(healing, "b")).isFalse();
        assertThat(Safety.mustAwaitHeal(HEALTHY, "a")).isFalse();
        assertThat(Safety.mustAwaitHeal(with(HEALTHY, ARBITER, ONLINE, 7), "w")).isFalse();
        assertThat(Safety.mustAwaitHeal(with(healing, B, BrickState.STOPPED, 0), "a")).isFalse();
        assertThat(Safety.mustAwaitHeal(with(HEALTHY, A, ONLINE, 7, "/split"), "a")).isFalse();
        assertThat(Safety.mustAwaitHeal(healing.withReports(List.of(stalled)), "a")).isFalse();
    }

    @Test
    void automaticOptions_leaveTheAdministratorsValues_andAnAdoptedVolume() {
        Map<String, String> options = new HashMap<>(HEALTHY.definition().options());
        options.remove(Safety.STRICT_LOCKS);
        options.put(Safety.WRITE_BEHIND, "on");
        List<Brick> bricks = HEALTHY.definition().bricks();

        assertThat(Safety.automaticOptions(new Definition("id", true, 3, bricks, options)))
                .isEqualTo(Map.of(Safety.STRICT_LOCKS, "on"));
        assertThat(Safety.automaticOptions(new Definition("id", true, 3, bricks, Map.of())))
                .isEmpty();
    }

    @Test
    void deletedFile_thatStaysOpen_isReportedOnce() {
        BrickWatch watch = new BrickWatch(0);
        assertThat(watch.takeDeletedFiles(Set.of("brief"), 0)).isFalse();
        assertThat(watch.takeDeletedFiles(Set.of("large"), 5_000)).isFalse();
        assertThat(watch.takeDeletedFiles(Set.of("large"), 10_000)).isTrue();
        assertThat(watch.takeDeletedFiles(Set.of("large"), 60_000)).isFalse();
    }

    private static Volume filled(Volume volume, Brick brick, int percent) {
        return with(volume, brick, ONLINE, 0).withReport(brick, new Space(100, 100 - percent, 0));
    }

    @Test
    void events_brickThatFillsAndIsEmptied_areSentOnceEach() {
        Volume full = filled(HEALTHY, A, 95);
        assertThat(BrickEvent.between(HEALTHY, filled(HEALTHY, A, 94))).isEmpty();
        assertThat(BrickEvent.between(HEALTHY, full))
                .containsExactly(
                        new BrickEvent(BrickEvent.Kind.BRICK_FULL, "a", "/b is 95 % full"));
        assertThat(BrickEvent.between(full, filled(full, A, 100))).isEmpty();
        assertThat(BrickEvent.between(full, filled(full, B, 95))).isEmpty();
        assertThat(BrickEvent.between(filled(full, B, 95), full)).isEmpty();
        assertThat(BrickEvent.between(full, full.reportedBy(_ -> false))).isEmpty();
        assertThat(BrickEvent.between(full, filled(full, A, 40)))
                .extracting(BrickEvent::kind)
                .containsExactly(BrickEvent.Kind.BRICK_HAS_SPACE);

        BrickWatch watch = new BrickWatch(0);
        assertThat(watch.takeReport(full.report(A), filled(full, A, 93).report(A), 60_000))
                .isFalse();
        assertThat(watch.takeReport(full.report(A), filled(full, A, 92).report(A), 60_000))
                .isTrue();
    }

    @Test
    void brickWithoutInodes_isFullDespiteItsFreeSpace() {
        BrickReport report = HEALTHY.report(A).with(new Space(100, 90, 96));

        assertThat(BrickEvent.between(HEALTHY, HEALTHY.withReports(List.of(report))))
                .containsExactly(
                        new BrickEvent(
                                BrickEvent.Kind.BRICK_FULL, "a", "/b has used 96 % of its inodes"));
    }

    @Test
    void stall_advice_namesTheFullBrickOrTheLog_andNotTheCommandThatWaits() {
        Volume healing = with(HEALTHY, A, ONLINE, 2);
        Volume stalled =
                healing.withReports(
                        List.of(healing.report(A).with(new Heals(2, List.of(), List.of("/f"), 0))));

        assertThat(status(stalled).problems().getFirst().advice())
                .contains("glustershd.log on a")
                .doesNotContain("aplomb volume heal");
        assertThat(status(filled(stalled, B, 100)).problems().getFirst().advice())
                .startsWith("free some space for the brick on b;");
    }

    @Test
    void server_thatTakesThePlaceOfAnother_doesNotInheritItsReport() {
        assertThat(HEALTHY.withServers(Map.of("1", "new")).report(A).state()).isEqualTo(UNKNOWN);
        assertThat(HEALTHY.withServers(Map.of("1", "a", "2", "b")).reports())
                .isEqualTo(HEALTHY.reports());
    }

    @ParameterizedTest
    @CsvSource({"10.3, false", "11.0, true", "11.0rc0, true", "11.1, false", "11.10, false"})
    void rebalance_isUnsafeOnlyInOneVersion(String version, boolean unsafe) {
        assertThat(
                        Safety.hasUnsafeRebalance(
                                "glusterfs %s\nRepository revision".formatted(version)))
                .isEqualTo(unsafe);
    }

    @Test
    void glusterdOfAReinstalledMachine_doesNotKnowTheVolume_untilItHasTheFormerIdentity() {
        assertThat(HEALTHY.isKnownTo(Optional.empty(), 0)).isFalse();
        assertThat(HEALTHY.isKnownTo(Optional.of("9"), 0)).isFalse();
        assertThat(HEALTHY.isKnownTo(Optional.of("1"), 0)).isTrue();
        assertThat(HEALTHY.isKnownTo(Optional.empty(), 3)).isTrue();
    }
}
