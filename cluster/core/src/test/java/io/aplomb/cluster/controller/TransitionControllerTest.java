package io.aplomb.cluster.controller;

import static io.aplomb.cluster.controller.TransitionFixture.order;
import static io.aplomb.cluster.controller.TransitionFixture.prefers;
import static io.aplomb.cluster.controller.TransitionFixture.primitive;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the decisions that the leader makes while operations or fencing are in progress. */
class TransitionControllerTest {

    private static final long SLOW_MS = 40_000;

    /** The time within which recovery must begin. */
    private static final long PROMPT_MS = 300;

    private static final String VIP = primitive("vip");
    private static final String VIP_ON_N1 = prefers("vip", "n1");
    private static final String DB =
            TransitionFixture.clone("db", "promotable=true", "notify=true");

    private final TransitionFixture cluster = new TransitionFixture();
    private final List<String> log = cluster.log;

    private void given(String resources, String constraints) {
        cluster.configure(resources, constraints);
        cluster.settle();
        log.clear();
    }

    private void slow(String... names) {
        cluster.durationMs = name -> Set.of(names).contains(name) ? SLOW_MS : 0;
    }

    private void change(String resources, String constraints) {
        cluster.configure(resources, constraints);
        cluster.run(1_000);
    }

    private void promotionScore(String node, int score) {
        cluster.commit(new Command.SetAttribute(node, "master-db", Integer.toString(score)));
    }

    private void assertVipFailsOverDuring(String operation) {
        assertThat(log).contains(operation);
        cluster.lose("n1");
        cluster.run(PROMPT_MS);
        assertThat(log).anyMatch(name -> name.startsWith("end start vip"));
        assertThat(log).doesNotContain("end " + operation);
        cluster.settle();
        assertThat(log).containsOnlyOnce(operation, "fence n1");
    }

    @Test
    void failover_doesNotWaitForAnUnrelatedStart() {
        given(VIP, VIP_ON_N1);
        slow("start slow n2");
        change(VIP + primitive("slow"), VIP_ON_N1 + prefers("slow", "n2"));
        assertVipFailsOverDuring("start slow n2");
        assertThat(log).containsSubsequence("end start slow n2", "monitor slow n2");
    }

    @Test
    void failover_doesNotWaitForACloneInstance() {
        given(VIP, VIP_ON_N1);
        slow("start web n2");
        change(VIP + TransitionFixture.clone("web"), VIP_ON_N1);
        assertVipFailsOverDuring("start web n2");
    }

    @Test
    void failover_doesNotWaitForAnUnrelatedStop() {
        given(VIP + primitive("slow"), VIP_ON_N1 + prefers("slow", "n2"));
        slow("stop slow n2");
        change(VIP + primitive("slow"), VIP_ON_N1 + prefers("slow", "n3"));
        assertVipFailsOverDuring("stop slow n2");
        assertThat(log).containsSubsequence("end stop slow n2", "start slow n3");
    }

    @Test
    void failover_doesNotWaitForAnUnrelatedPromotion() {
        given(VIP + DB, VIP_ON_N1);
        slow("promote db n2");
        promotionScore("n2", 10);
        cluster.run(1_000);
        assertVipFailsOverDuring("promote db n2");
        assertThat(log).containsSubsequence("end promote db n2", "post-promote db n3");
    }

    @Test
    void failover_doesNotWaitForAMigration_whichCompletes() {
        String resources = VIP + primitive("vm", "allow-migrate=true");
        given(resources, VIP_ON_N1 + prefers("vm", "n2"));
        slow("migrate_to vm n2");
        change(resources, VIP_ON_N1 + prefers("vm", "n3"));
        assertVipFailsOverDuring("migrate_to vm n2");
        assertThat(log)
                .containsSubsequence("end migrate_to vm n2", "end migrate_from vm n3", "stop vm n2")
                .doesNotContain("start vm n3");
    }

    @Test
    void failover_doesNotWaitForAnotherUserOfTheSameClone() {
        String shared = TransitionFixture.clone("fs") + VIP;
        String orders = VIP_ON_N1 + order("fs-clone", "vip");
        given(shared, orders);
        slow("start vm n2");
        orders += order("fs-clone", "vm");
        change(shared + primitive("vm"), orders + prefers("vm", "n2"));
        change(shared + primitive("vm"), orders + prefers("vm", "n3"));
        assertVipFailsOverDuring("start vm n2");
    }

    @Test
    void newLeader_failsOver_withoutRepeatingThePendingOperation() {
        given(VIP, VIP_ON_N1);
        slow("start slow n2");
        change(VIP + primitive("slow"), VIP_ON_N1 + prefers("slow", "n2"));
        cluster.changeLeader();
        assertVipFailsOverDuring("start slow n2");
    }

    @Test
    void pendingStart_thatIsNoLongerWanted_endsBeforeTheResourceMoves() {
        slow("start a n2");
        change(primitive("a"), prefers("a", "n2"));
        int decisions = cluster.decisions;
        change(primitive("a"), prefers("a", "n3"));
        cluster.run(20_000);
        assertThat(cluster.decisions).as("decisions that start nothing").isEqualTo(decisions);
        cluster.settle();
        assertThat(log).containsSubsequence("end start a n2", "end stop a n2", "start a n3");
    }

    @Test
    void pendingStart_delaysTheStopOfWhatItNeeds() {
        given(primitive("a"), prefers("a", "n1"));
        slow("start b n2");
        String constraints = prefers("a", "n1") + prefers("b", "n2") + order("a", "b");
        change(primitive("a") + primitive("b"), constraints);
        change(primitive("a", "target-role=Stopped") + primitive("b"), constraints);
        cluster.settle();
        assertThat(log).containsSubsequence("end start b n2", "end stop b n2", "stop a n1");
    }

    @Test
    void pendingStart_delaysTheShutdownOfItsNode() {
        slow("start a n2");
        change(primitive("a"), prefers("a", "n2"));
        cluster.commit(new Command.RequestShutdown("n2", 5_000));
        cluster.run(SLOW_MS / 2);
        assertThat(cluster.state.isUp("n2")).isTrue();
        cluster.settle();
        assertThat(log).contains("end stop a n2");
        assertThat(cluster.state.isUp("n2")).isFalse();
    }

    @Test
    void pendingStart_keepsItsCapacity() {
        cluster.setProperty("placement-strategy", "utilization");
        slow("start a n2");
        change(primitive("a"), prefers("a", "n2"));
        change(primitive("a") + primitive("b"), prefers("a", "n3") + prefers("b", "n2"));
        cluster.settle();
        assertThat(log).containsSubsequence("end start a n2", "start b n2");
    }

    @Test
    void pendingFirstMonitor_doesNotDelayAMove() {
        slow("monitor a n2");
        change(primitive("a"), prefers("a", "n2"));
        change(primitive("a"), prefers("a", "n3"));
        assertThat(log).contains("monitor a n2", "end start a n3");
    }

    @Test
    void abortedPromotion_isNotifiedBeforeTheNextChange() {
        given(DB, "");
        slow("promote db n2");
        promotionScore("n2", 10);
        cluster.run(1_000);
        promotionScore("n3", 20);
        cluster.settle();
        assertThat(log.stream().filter(name -> name.endsWith("n2") && name.contains("mote")))
                .containsExactly(
                        "pre-promote db n2", "end pre-promote db n2",
                        "promote db n2", "end promote db n2",
                        "post-promote db n2", "end post-promote db n2",
                        "pre-demote db n2", "end pre-demote db n2",
                        "demote db n2", "end demote db n2",
                        "post-demote db n2", "end post-demote db n2",
                        "pre-promote db n2", "end pre-promote db n2",
                        "post-promote db n2", "end post-promote db n2");
        assertThat(log).containsSubsequence("end demote db n2", "promote db n3");
    }

    @Test
    void overlappingTransitions_doNotAbortEachOther() {
        String other = TransitionFixture.clone("other", "notify=true");
        given(DB + other, "");
        cluster.durationMs = name -> name.startsWith("pre-") ? 2_000 : 0;
        promotionScore("n2", 10);
        cluster.run(1_000);
        cluster.breakInstance("other n1");
        cluster.settle();
        assertThat(log).contains("end promote db n2", "end start other n1");
        assertThat(log).containsOnlyOnce("pre-stop other n2");
    }

    @Test
    void heldStep_isNotAnnounced_andStartsWhenReleased() {
        given(DB, "");
        cluster.held = step -> step.task().equals("promote");
        promotionScore("n2", 10);
        cluster.run(5_000);
        assertThat(log).noneMatch(name -> name.contains("promote"));
        cluster.held = _ -> false;
        cluster.run(PROMPT_MS);
        assertThat(log).containsOnlyOnce("pre-promote db n1", "promote db n2");
    }

    @Test
    void resourceOfInfinitePriority_doesNotStartAfterItsStopFailed() {
        String resource = primitive("a", "priority=INFINITY");
        given(resource, prefers("a", "n1"));
        cluster.fails = "stop a n1"::equals;
        cluster.configure(resource, prefers("a", "n2"));
        cluster.settle();
        assertThat(log)
                .containsSubsequence("end fence n1", "start a n2")
                .containsOnlyOnce("start a n2");
    }

    @Test
    void failedFencing_delaysOnlyItsOwnRepetition() {
        given(VIP + primitive("a"), VIP_ON_N1 + prefers("a", "n2"));
        cluster.fails = "fence n1"::equals;
        cluster.lose("n1");
        cluster.run(PROMPT_MS);
        cluster.configure(VIP + primitive("a", "target-role=Stopped"), VIP_ON_N1);
        cluster.run(PROMPT_MS);
        assertThat(log).containsOnlyOnce("fence n1", "end stop a n2");
        assertThat(log).noneMatch(name -> name.startsWith("start vip"));
        cluster.fails = _ -> false;
        cluster.run(1_000);
        assertThat(log).anyMatch(name -> name.startsWith("end start vip"));
    }

    @Test
    void node_cannotRejoinWhileItsDeviceActs_andIsFencedOnce() {
        given(VIP, VIP_ON_N1);
        slow("fence n1");
        cluster.lose("n1");
        cluster.run(PROMPT_MS);
        assertThat(cluster.join("n1")).isInstanceOf(Reply.Refused.class);
        change(VIP, "");
        cluster.settle();
        assertThat(cluster.join("n1")).isInstanceOf(Reply.Accepted.class);
        cluster.settle();
        assertThat(log).containsOnlyOnce("fence n1");
    }

    @Test
    void node_thatRejoinsBeforeItsFencingIsCommitted_isNotFenced() {
        given(VIP, VIP_ON_N1);
        int decisions = cluster.decisions;
        cluster.lose("n1");
        cluster.run(TransitionFixture.TICK_MS);
        assertThat(cluster.decisions).isEqualTo(decisions + 1);
        assertThat(cluster.join("n1")).isInstanceOf(Reply.Accepted.class);
        cluster.settle();
        assertThat(log).doesNotContain("fence n1");
    }

    @Test
    void fencingWithoutADeviceAction_doesNotLockTheNodeOut() {
        given(VIP, VIP_ON_N1);
        Command begin = new Command.BeginFencing("n1", cluster.state.sessionNumber("n1"));
        cluster.commit(begin);
        cluster.run(PROMPT_MS);
        assertThat(cluster.state.beingFenced()).isEmpty();
        cluster.commit(begin);
        assertThat(cluster.state.beingFenced()).containsExactly("n1");
        cluster.changeLeader();
        assertThat(cluster.state.beingFenced()).isEmpty();
        assertThat(log).isEmpty();
    }
}
