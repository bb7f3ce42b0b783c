package io.aplomb.cluster.lease;

import static io.aplomb.cluster.lease.Leases.MS;
import static io.aplomb.cluster.lease.Leases.TIMING;
import static io.aplomb.cluster.lease.Leases.active;
import static io.aplomb.cluster.lease.Leases.answer;
import static io.aplomb.cluster.lease.Leases.configuration;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.lease.LeaseStatus.OwnLease;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the phases of the lease of a, whose process and session begin at 1,000 ms. */
class LeasePhaseTest {
    private final LeaseKeeper keeper = new LeaseKeeper("a", 1, 0, 1_000 * MS);

    LeasePhaseTest() {
        keeper.setPeers(Set.of("a", "b", "c"));
        keeper.configure(configuration("abc", 1), 1_000 * MS);
    }

    private void grant(long atMs) {
        keeper.receive("b", answer(active(1), atMs), atMs * MS);
    }

    private OwnLease own(long atMs) {
        return keeper.own(atMs * MS);
    }

    private Heartbeat.Sender announced(long atMs) {
        return keeper.poll(atMs * MS).getFirst().heartbeat().sender();
    }

    /** Renews the lease every second, with a daemon that is absent. */
    private void renew(long fromMs, long untilMs) {
        for (long atMs = fromMs; atMs <= untilMs; atMs += 1_000) {
            grant(atMs);
        }
    }

    @Test
    void lease_endsExactlyAtItsExpiry_andThePollIsDueThen() {
        grant(1_010);

        keeper.poll(4_005 * MS);
        assertThat(keeper.dueNs(4_005 * MS)).isEqualTo(4_010 * MS);
        assertThat(keeper.own(4_010 * MS - 1).held()).isTrue();
        assertThat(own(4_010).held()).isFalse();
        assertThat(own(4_010).phase()).isEqualTo(LeasePhase.EXPIRED);
        assertThat(keeper.dueNs(4_010 * MS)).isGreaterThan(4_010 * MS);
    }

    @Test
    void grant_thatEchoesAnEarlierProcessOrTheFuture_isIgnored() {
        keeper.receive("b", answer(active(1), 999), 1_100 * MS);
        keeper.receive("c", answer(active(1), 1_101), 1_100 * MS);
        assertThat(own(1_100).held()).isFalse();

        keeper.receive("b", answer(active(1), 1_000), 1_100 * MS);
        assertThat(own(1_100).held()).isTrue();
    }

    @Test
    void firstGrant_thatHasExpiredOnItsWay_doesNotEndTheSession() {
        keeper.receive("b", answer(active(1), 1_000), 4_000 * MS);

        assertThat(own(4_000)).isEqualTo(new OwnLease(1, LeasePhase.ACTIVE, false, 0, ""));
    }

    @Test
    void expiredLease_isNotRevivedByOtherVoters() {
        grant(1_000);
        keeper.configure(configuration("a", 1), 4_000 * MS);

        assertThat(own(4_000).phase()).isEqualTo(LeasePhase.EXPIRED);
    }

    @Test
    void expiredLease_withThePolicyFreeze_isRenewed() {
        LeaseConfiguration.Session own = new LeaseConfiguration.Session(1, 0);
        keeper.configure(configuration("abc", own, TIMING, LeaseExpiryPolicy.FREEZE), 1_000 * MS);
        grant(1_000);
        assertThat(own(5_000)).isEqualTo(new OwnLease(1, LeasePhase.ACTIVE, false, 4_000 * MS, ""));

        grant(5_000);
        assertThat(own(5_000).held()).isTrue();
    }

    @Test
    void surrender_endsTheLeaseAtOnce_andIsAnnouncedAtOnce() {
        grant(1_000);
        keeper.poll(1_000 * MS);
        keeper.surrender("asked", 1_010 * MS);
        keeper.surrender("again", 1_011 * MS);
        grant(1_012);

        assertThat(own(1_012))
                .isEqualTo(new OwnLease(1, LeasePhase.EXPIRED, false, 1_010 * MS, "asked"));
        assertThat(keeper.poll(1_012 * MS))
                .extracting(each -> each.heartbeat().sender().phase())
                .containsExactly(LeasePhase.EXPIRED, LeasePhase.EXPIRED);
    }

    @Test
    void stop_isAnnouncedOnlyIfItWasDemandedAndIsComplete() {
        keeper.stopFinished(true, 1_000 * MS);
        assertThat(own(1_000).phase()).isEqualTo(LeasePhase.ACTIVE);

        keeper.surrender("asked", 1_010 * MS);
        keeper.stopFinished(false, 1_020 * MS);
        assertThat(own(1_020))
                .isEqualTo(new OwnLease(1, LeasePhase.EXPIRED, false, 1_010 * MS, "asked"));

        keeper.stopFinished(true, 1_030 * MS);
        assertThat(own(1_030).phase()).isEqualTo(LeasePhase.STOPPED);
    }

    @Test
    void absentDaemon_makesTheNodeStopUnderItsLease_andThenTheProcessExit() {
        renew(1_000, 31_000);
        assertThat(own(31_000).phase()).isEqualTo(LeasePhase.ACTIVE);

        renew(32_000, 36_000);
        assertThat(own(36_000).phase()).isEqualTo(LeasePhase.RELEASING);
        assertThat(own(36_000).reason()).contains("was absent");
        assertThat(own(36_000).held()).isTrue();
        assertThat(keeper.isFinished(36_000 * MS)).isFalse();

        keeper.stopFinished(true, 36_000 * MS);
        assertThat(own(36_000).held()).isFalse();
        assertThat(keeper.isFinished(38_400 * MS)).isFalse();
        assertThat(keeper.isFinished(38_401 * MS)).isTrue();
    }

    @Test
    void process_whoseDaemonRuns_doesNotExit() {
        keeper.surrender("asked", 1_000 * MS);
        keeper.keepalive(true, 3_000 * MS);

        assertThat(keeper.isFinished(33_000 * MS)).isFalse();
        assertThat(keeper.isFinished(33_001 * MS)).isTrue();
    }

    @Test
    void daemon_withoutALeader_timesOutOnlyIfAPeerHasOne() {
        for (long atMs = 1_000; atMs <= 71_000; atMs += 500) {
            Heartbeat.Sender b =
                    new Heartbeat.Sender(1, LeasePhase.ACTIVE, atMs > 40_000, Map.of());
            assertThat(own(atMs).phase() == LeasePhase.ACTIVE).isEqualTo(atMs <= 70_000);
            keeper.receive("b", answer(b, atMs), atMs * MS);
            keeper.keepalive(false, atMs * MS);
        }
        assertThat(own(71_000).reason()).contains("could not reach the leader");
    }

    @Test
    void leaderContact_isAnnouncedForASecondAfterAKeepalive() {
        keeper.keepalive(true, 1_000 * MS);

        assertThat(announced(1_999).leaderContact()).isTrue();
        assertThat(announced(2_000).leaderContact()).isFalse();
    }

    @Test
    void newSession_getsTheFullDaemonTimeout() {
        renew(1_000, 30_000);
        keeper.configure(configuration("a", 2), 30_000 * MS);

        assertThat(own(32_000).held()).isTrue();
        assertThat(own(32_000).phase()).isEqualTo(LeasePhase.ACTIVE);
    }

    @Test
    void inheritedLease_lastsAtMostOneLeaseTime_andKeepsItsPhase() {
        keeper.restore(
                new OwnLease(1, LeasePhase.RELEASING, true, Long.MAX_VALUE, "why"), 1_000 * MS);

        assertThat(own(1_000))
                .isEqualTo(new OwnLease(1, LeasePhase.RELEASING, true, 4_000 * MS, "why"));
    }

    @Test
    void inheritedLease_ofAnotherSession_isIgnored() {
        keeper.restore(new OwnLease(7, LeasePhase.ACTIVE, true, 3_000 * MS, ""), 1_000 * MS);

        assertThat(own(1_000).held()).isFalse();
    }

    @Test
    void change_ofTheSessions_isSentAtOnceToTheRemainingPeers() {
        keeper.poll(1_000 * MS);
        keeper.configure(configuration("abc", 1).withId("same"), 1_001 * MS);
        assertThat(keeper.poll(1_001 * MS)).isEmpty();

        keeper.setPeers(Set.of("a", "b"));
        keeper.configure(configuration("ab", 1), 1_002 * MS);
        assertThat(keeper.poll(1_002 * MS))
                .extracting(LeaseKeeper.Outgoing::peer)
                .containsExactly("b");
    }

    @Test
    void status_differsOnlyWhenMoreThanItsTimesChange() {
        grant(1_000);
        LeaseStatus before = keeper.status(1_000 * MS);
        grant(1_100);
        assertThat(keeper.status(1_100 * MS).differsFrom(before)).isFalse();

        keeper.receive("c", answer(active(1), 1_100), 1_100 * MS);
        LeaseStatus withC = keeper.status(1_100 * MS);
        assertThat(withC.heard()).containsOnly("b", "c");
        assertThat(withC.differsFrom(before)).isTrue();

        keeper.setPeers(Set.of("b"));
        LeaseStatus withoutC = keeper.status(1_100 * MS);
        assertThat(withoutC.differsFrom(withC)).isTrue();

        keeper.surrender("asked", 1_100 * MS);
        assertThat(keeper.status(1_100 * MS).differsFrom(withoutC)).isTrue();
    }

    @Test
    void grant_thatIsTheFirstEventAfterTheExpiry_doesNotReviveTheLease() {
        grant(1_000);
        grant(4_500);

        assertThat(own(4_500).phase()).isEqualTo(LeasePhase.EXPIRED);
    }

    @Test
    void poll_thatIsTheFirstEventAfterTheExpiry_announcesIt() {
        grant(1_000);

        assertThat(announced(4_000).phase()).isEqualTo(LeasePhase.EXPIRED);
    }

    @Test
    void surrender_afterTheExpiry_keepsItsReason() {
        grant(1_000);
        keeper.surrender("asked", 4_500 * MS);

        assertThat(own(4_500).reason()).contains("no majority");
    }

    @Test
    void keepalive_afterASystemSuspend_isValidForOnlyASecond() {
        keeper.keepalive(true, 20_000 * MS);

        assertThat(announced(21_000).leaderContact()).isFalse();
    }

    @Test
    void silence_countsFromTheHeartbeatThatRestoresTheMajority() {
        grant(5_000);

        assertThat(announced(6_200).suspicions()).containsKey("c");
    }

    @Test
    void inheritedLease_ofASoleVoter_isRenewedAtOnce() {
        keeper.configure(configuration("a", 1), 1_000 * MS);
        keeper.restore(new OwnLease(1, LeasePhase.ACTIVE, true, 2_000 * MS, ""), 1_000 * MS);

        assertThat(own(3_000).held()).isTrue();
    }
}
