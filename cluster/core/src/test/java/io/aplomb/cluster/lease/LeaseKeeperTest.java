package io.aplomb.cluster.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the lease protocol between voters, one heartbeat at a time. */
class LeaseKeeperTest {
    private static final long MS = 1_000_000;
    private static final int LEASE_MS = LeaseTiming.DEFAULT.leaseMs();
    private static final Set<String> VOTERS = Set.of("a", "b", "c");

    /** Late enough for the grants of an earlier process to have expired. */
    private static final long T0 = 60_000;

    private final Map<String, LeaseKeeper> keepers = new HashMap<>();

    LeaseKeeperTest() {
        for (String name : VOTERS) {
            start(name, LEASE_MS, 1);
            keeper(name).configure(configuration(1, 0, LEASE_MS), MS);
        }
    }

    private void start(String name, int previousLeaseMs, long atMs) {
        keepers.put(name, new LeaseKeeper(name, atMs, previousLeaseMs, atMs * MS));
        keeper(name).setPeers(VOTERS);
    }

    private LeaseKeeper keeper(String name) {
        return Objects.requireNonNull(keepers.get(name));
    }

    /** Returns a configuration in which all nodes have the same session number. */
    private static LeaseConfiguration configuration(long session, int revocationOfA, int leaseMs) {
        LeaseConfiguration.Session open = new LeaseConfiguration.Session(session, 0);
        LeaseTiming timing = new LeaseTiming(100, 2_400, leaseMs, 30_000);
        return new LeaseConfiguration(
                "id",
                session,
                VOTERS,
                Map.of(
                        "a",
                        new LeaseConfiguration.Session(session, revocationOfA),
                        "b",
                        open,
                        "c",
                        open),
                timing,
                LeaseExpiryPolicy.STOP,
                Set.of());
    }

    private Heartbeat send(String from, String to, long atMs) {
        return keeper(from).poll(atMs * MS).stream()
                .filter(outgoing -> outgoing.peer().equals(to))
                .findFirst()
                .orElseThrow()
                .heartbeat();
    }

    /** Lets a request a grant, which b returns 10 ms later. */
    private void exchange(long atMs) {
        keeper("b").receive("a", send("a", "b", atMs), (atMs + 5) * MS);
        keeper("a").receive("b", send("b", "a", atMs + 10), (atMs + 15) * MS);
    }

    private long untilMs(long atMs) {
        return keeper("a").own(atMs * MS).untilNs() / MS;
    }

    /** Revokes the session of a on b, and returns how long b's last grant remains valid. */
    private long revoke(int leaseMs, long atMs) {
        keeper("b").configure(configuration(1, 1, leaseMs), atMs * MS);
        return Objects.requireNonNull(keeper("b").status(atMs * MS).revocations().get("a"))
                .remainingMs();
    }

    @Test
    void lease_withOneOtherGrant_countsFromRequest() {
        exchange(T0);
        assertThat(untilMs(T0 + 20)).isEqualTo(T0 + LEASE_MS);
    }

    @Test
    void heartbeats_afterAReplyToOnePeer_areDueTogetherOnTheSharedClock() {
        keeper("a").align(30 * MS);
        exchange(T0);
        keeper("c").receive("a", send("a", "c", T0 + 70), (T0 + 75) * MS);
        keeper("a").receive("c", send("c", "a", T0 + 80), (T0 + 85) * MS);
        keeper("a").poll((T0 + 90) * MS);

        assertThat(keeper("a").dueNs((T0 + 90) * MS)).isEqualTo((T0 + 170) * MS);
        assertThat(keeper("a").poll((T0 + 170) * MS)).hasSize(2);
    }

    @Test
    void lease_withoutOtherGrants_isNotHeld() {
        assertThat(keeper("a").own(T0 * MS).held()).isFalse();
    }

    @Test
    void grant_forRevokedSession_isNotIssued_andLastOneStaysValid() {
        exchange(T0);
        assertThat(revoke(LEASE_MS, T0 + 105)).isEqualTo(LEASE_MS - 100);
        exchange(T0 + 200);
        assertThat(untilMs(T0 + 300)).isEqualTo(T0 + LEASE_MS);
    }

    @Test
    void grant_repeatedToSilentNode_isNotExtended() {
        exchange(T0);
        assertThat(send("b", "a", T0 + 1_000).grant()).isNotEqualTo(Heartbeat.Grant.NONE);
        assertThat(revoke(LEASE_MS, T0 + 1_005)).isEqualTo(LEASE_MS - 1_000);
    }

    @Test
    void grant_ofPreviousProcess_isAssumedAtStartup() {
        start("b", LEASE_MS, T0);
        assertThat(revoke(LEASE_MS, T0 + 100)).isEqualTo(LEASE_MS - 100);
    }

    @Test
    void grant_beforeVoterHasJoined_isNotIssued() {
        start("b", LEASE_MS, T0 - 1);
        exchange(T0);
        assertThat(untilMs(T0 + 20)).isZero();
    }

    @Test
    void lease_ofOlderSession_isInvalidForNewOne() {
        exchange(T0);
        keeper("a").configure(configuration(2, 0, LEASE_MS), (T0 + 20) * MS);
        keeper("a").receive("b", send("b", "a", T0 + 200), (T0 + 205) * MS);
        assertThat(untilMs(T0 + 210)).isZero();
    }

    @Test
    void grant_whenLeaseTimeShrinks_keepsOriginalDuration() {
        exchange(T0);
        keeper("b").configure(configuration(1, 0, 300), (T0 + 50) * MS);
        exchange(T0 + 200);
        assertThat(untilMs(T0 + 220)).isEqualTo(T0 + LEASE_MS);
        assertThat(revoke(300, T0 + 305)).isEqualTo(LEASE_MS - 300);
    }

    @Test
    void grant_whenLeaseTimeGrows_reportsLongerDurationImmediately() {
        keeper("b").configure(configuration(1, 0, 12_000), T0 * MS);
        exchange(T0);
        assertThat(untilMs(T0 + 20)).isEqualTo(T0 + 12_000);
        assertThat(revoke(12_000, T0 + 105)).isEqualTo(11_900);
    }

    @Test
    void longerGrant_ofPreviousProcess_isNotHiddenByNewGrant() {
        start("b", 12_000, T0 - 1);
        keeper("b").configure(configuration(1, 0, LEASE_MS), T0 * MS);
        exchange(T0);
        assertThat(revoke(LEASE_MS, T0 + 99)).isEqualTo(11_900);
    }

    @Test
    void lease_onceExpired_isNotRenewedInTheSameSession() {
        exchange(T0);
        exchange(T0 + LEASE_MS);
        LeaseStatus.OwnLease own = keeper("a").own((T0 + LEASE_MS + 20) * MS);
        assertThat(own.held()).isFalse();
        assertThat(own.phase()).isEqualTo(LeasePhase.EXPIRED);
    }

    @Test
    void ownRevocation_thatIsUndone_keepsTheLease() {
        exchange(T0);
        keeper("a").configure(configuration(1, 1, LEASE_MS), (T0 + 100) * MS);
        assertThat(untilMs(T0 + 100)).isEqualTo(T0 + LEASE_MS);
        keeper("a").configure(configuration(1, 0, LEASE_MS), (T0 + 150) * MS);
        exchange(T0 + 200);
        assertThat(untilMs(T0 + 220)).isEqualTo(T0 + 200 + LEASE_MS);
    }

    @Test
    void heartbeat_replayed_doesNotKeepItsSenderAlive() {
        keeper("b").receive("a", send("a", "b", T0), T0 * MS);
        Heartbeat answer = send("b", "a", T0 + 10);
        for (long atMs = T0 + 15; atMs < T0 + 3_000; atMs += 100) {
            keeper("a").receive("b", answer, atMs * MS);
        }
        assertThat(keeper("a").status((T0 + 3_000) * MS).heard()).isEmpty();
    }

    /** Exchanges heartbeats every 200 ms, and returns whether a then reports b as silent. */
    private boolean reportsSilence(long fromMs, long toMs) {
        for (long atMs = fromMs; atMs < toMs; atMs += 200) {
            keeper("a").keepalive(true, atMs * MS);
            exchange(atMs);
        }
        Suspicion suspicion = send("a", "c", toMs).sender().suspicions().get("b");
        return suspicion != null && suspicion.level() == Suspicion.Level.SILENT;
    }

    @Test
    void newSession_thatItsNodeHasNotAppliedYet_isNotSilentUntilTheDaemonTimeout() {
        start("b", LEASE_MS, T0 - 1);
        keeper("a").configure(configuration(2, 0, LEASE_MS), T0 * MS);

        assertThat(reportsSilence(T0, T0 + 29_000)).isFalse();
        assertThat(reportsSilence(T0 + 29_200, T0 + 33_000)).isTrue();
    }

    @Test
    void announcedSession_afterAReboot_isSilentAlthoughItsNodeAnswers() {
        keeper("a").configure(configuration(2, 0, LEASE_MS), T0 * MS);
        keeper("b").configure(configuration(2, 0, LEASE_MS), T0 * MS);
        assertThat(reportsSilence(T0, T0 + 1_000)).isFalse();

        start("b", LEASE_MS, T0 + 1_100);

        assertThat(reportsSilence(T0 + 1_200, T0 + 3_400)).isTrue();
    }

    @Test
    void longestGap_isTheAgeOfThePreviousAnswer() {
        exchange(T0);
        exchange(T0 + 1_500);
        LeaseStatus.Peer peer = keeper("a").status((T0 + 1_600) * MS).peers().get("b");
        assertThat(peer).isEqualTo(new LeaseStatus.Peer(true, 100, 1_515));
    }

    @Test
    void soleVoter_afterSystemSuspend_keepsItsLeaseAndResources() {
        LeaseKeeper alone = new LeaseKeeper("a", 1, LEASE_MS, MS);
        alone.configure(
                new LeaseConfiguration(
                        "id",
                        1,
                        Set.of("a"),
                        Map.of("a", new LeaseConfiguration.Session(1, 0)),
                        LeaseTiming.DEFAULT,
                        LeaseExpiryPolicy.STOP,
                        Set.of()),
                MS);
        LeaseStatus.OwnLease own = alone.own(3_600_000 * MS);
        assertThat(own.held()).isTrue();
        assertThat(own.phase()).isEqualTo(LeasePhase.ACTIVE);
    }
}
