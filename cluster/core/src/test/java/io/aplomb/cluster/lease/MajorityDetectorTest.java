package io.aplomb.cluster.lease;

import static io.aplomb.cluster.lease.Leases.MS;
import static io.aplomb.cluster.lease.Leases.active;
import static io.aplomb.cluster.lease.Leases.configuration;
import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.lease.Heartbeat.Sender;
import io.aplomb.cluster.lease.Suspicion.Level;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests what a concludes about c. Both b and c have last answered at 1,000 ms. */
class MajorityDetectorTest {
    private final Map<String, PeerContact> peers = new HashMap<>();
    private final MajorityDetector detector = new MajorityDetector("a", peers);

    MajorityDetectorTest() {
        detector.configure(configuration("abc", 1), MS);
        hear("b", active(1), 1_000);
        hear("c", active(1), 1_000);
    }

    private void hear(String node, Sender sender, long atMs) {
        peers.computeIfAbsent(node, _ -> new PeerContact())
                .receive(Leases.answer(sender, atMs), atMs * MS, atMs * MS);
        detector.update(atMs * MS);
    }

    private static Map<String, Suspicion> ofC(long session, Level level) {
        return Map.of("c", new Suspicion(session, level));
    }

    private static Sender accusing(long session, Level level) {
        return new Sender(1, LeasePhase.ACTIVE, false, ofC(session, level));
    }

    @Test
    void silentNode_isSuspectAfterHalfOfTheTimeout_andSilentAfterAll() {
        hear("b", active(1), 2_000);
        assertThat(detector.dueNs(2_000 * MS)).isEqualTo(2_200 * MS);
        assertThat(detector.suspicions(2_200 * MS - 1)).isEmpty();
        assertThat(detector.suspicions(2_200 * MS)).isEqualTo(ofC(1, Level.SUSPECT));

        hear("b", active(1), 2_200);
        hear("b", active(1), 3_000);
        assertThat(detector.dueNs(2_200 * MS)).isEqualTo(3_400 * MS);
        assertThat(detector.suspicions(3_400 * MS - 1)).isEqualTo(ofC(1, Level.SUSPECT));
        assertThat(detector.suspicions(3_400 * MS)).isEqualTo(ofC(1, Level.SILENT));
        assertThat(detector.dueNs(3_400 * MS)).as("for b").isEqualTo(4_200 * MS);
    }

    @Test
    void node_withoutAMajority_accusesNobody_andThenWaitsAFullTimeout() {
        detector.update(5_000 * MS);
        assertThat(detector.suspicions(5_000 * MS)).isEmpty();
        assertThat(detector.dueNs(5_000 * MS)).isEqualTo(Long.MAX_VALUE);

        hear("b", active(1), 6_000);
        hear("b", active(1), 7_000);

        assertThat(detector.suspicions(7_199 * MS)).isEmpty();
        assertThat(detector.suspicions(7_200 * MS)).isEqualTo(ofC(1, Level.SUSPECT));
    }

    @Test
    void shorterTimeout_countsFromTheChange() {
        hear("b", active(1), 2_000);
        LeaseTiming fast = new LeaseTiming(20, 300, 400, 30_000);
        LeaseConfiguration.Session own = new LeaseConfiguration.Session(1, 0);
        detector.configure(configuration("abc", own, fast, LeaseExpiryPolicy.STOP), 2_000 * MS);
        detector.update(2_000 * MS);

        assertThat(detector.suspicions(2_100 * MS)).isEmpty();
    }

    @Test
    void voter_thatIsNoPeer_isSilentFromWhenItsSessionWasLearned() {
        detector.configure(configuration("abcd", 1), 1_500 * MS);
        hear("b", active(1), 2_000);
        hear("c", active(1), 2_000);

        assertThat(detector.suspicions(2_699 * MS)).isEmpty();
        assertThat(detector.suspicions(2_700 * MS)).containsOnlyKeys("d");
    }

    @Test
    void verdict_ofOneObserver_isNotReached() {
        hear("b", accusing(1, Level.SILENT), 2_000);
        assertThat(detector.verdicts(2_000 * MS)).as("b alone").isEmpty();

        hear("b", active(1), 3_000);
        assertThat(detector.verdicts(3_400 * MS)).as("a alone").isEmpty();
    }

    @Test
    void verdict_isTheHighestLevelThatAMajorityShares() {
        hear("b", accusing(1, Level.SILENT), 2_000);
        assertThat(detector.verdicts(2_200 * MS)).isEqualTo(ofC(1, Level.SUSPECT));

        hear("b", accusing(1, Level.SUSPECT), 3_000);
        assertThat(detector.verdicts(3_400 * MS)).isEqualTo(ofC(1, Level.SUSPECT));

        hear("b", accusing(1, Level.SILENT), 3_400);
        assertThat(detector.verdicts(3_400 * MS)).isEqualTo(ofC(1, Level.SILENT));
    }

    @Test
    void accusation_ofAnotherSession_orFromAVoterThatIsNotHeard_doesNotCount() {
        hear("b", accusing(7, Level.SILENT), 2_000);
        assertThat(detector.verdicts(2_200 * MS)).isEmpty();

        hear("b", accusing(1, Level.SILENT), 2_200);
        assertThat(detector.verdicts(3_401 * MS)).isEmpty();
    }

    @Test
    void endOfALease_thatItsNodeAnnounces_needsNoMajority() {
        hear("c", new Sender(1, LeasePhase.EXPIRED, false, Map.of()), 1_100);
        assertThat(detector.verdicts(1_100 * MS)).isEqualTo(ofC(1, Level.EXPIRED));

        hear("b", accusing(1, Level.SUSPECT), 1_200);
        hear("c", new Sender(1, LeasePhase.STOPPED, false, Map.of()), 1_200);
        assertThat(detector.verdicts(1_200 * MS)).isEqualTo(ofC(1, Level.STOPPED));
    }

    @Test
    void endOfAnEarlierSession_saysNothingAboutTheCurrentOne() {
        hear("c", new Sender(1, LeasePhase.STOPPED, false, Map.of()), 1_100);
        detector.configure(configuration("abc", 2), 1_200 * MS);

        assertThat(detector.verdicts(1_200 * MS)).isEmpty();
    }

    @Test
    void leaderContact_ofAPeer_countsOnlyWhileThePeerIsHeard() {
        assertThat(detector.peerHasLeader(1_000 * MS)).isFalse();
        hear("b", new Sender(1, LeasePhase.ACTIVE, true, Map.of()), 2_000);

        assertThat(detector.peerHasLeader(3_200 * MS)).isTrue();
        assertThat(detector.peerHasLeader(3_201 * MS)).isFalse();
    }

    @Test
    void session_thatIsOlderThanThisProcess_isSilentWhileItsNodeAnswersWithoutIt() {
        MajorityDetector started = new MajorityDetector("a", peers);
        hear("c", active(0), 1_100);
        started.configure(configuration("abc", 1), 1_100 * MS);
        started.update(1_100 * MS);
        hear("b", active(1), 2_000);
        hear("c", active(0), 2_000);

        assertThat(started.suspicions(2_300 * MS)).isEqualTo(ofC(1, Level.SUSPECT));
    }
}
