package io.aplomb.cluster.lease;

import static io.aplomb.cluster.lease.Leases.MS;
import static io.aplomb.cluster.lease.Leases.TIMING;
import static io.aplomb.cluster.lease.Leases.active;
import static io.aplomb.cluster.lease.Leases.answer;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PeerContactTest {
    private final PeerContact peer = new PeerContact();

    private boolean receive(Heartbeat heartbeat, long atMs) {
        return peer.receive(heartbeat, heartbeat.echoNs(), atMs * MS);
    }

    private static Heartbeat heartbeat(long process, long sentMs, int intervalMs, boolean urgent) {
        return new Heartbeat(
                process,
                sentMs * MS,
                1_000 * MS,
                intervalMs,
                urgent,
                active(1),
                Heartbeat.Grant.NONE);
    }

    /** Sends a heartbeat, and returns the time until the next one. */
    private long intervalMs(long atMs) {
        peer.send(TIMING, atMs * MS);
        return peer.dueNs(TIMING, 0, atMs * MS) / MS - atMs;
    }

    @Test
    void heartbeat_thatIsNotNewer_isDropped_unlessThePeerHasRestarted() {
        assertThat(receive(heartbeat(1, 500, 100, false), 1_000)).isTrue();
        assertThat(receive(heartbeat(1, 500, 100, false), 1_001)).isFalse();
        assertThat(receive(heartbeat(2, 7, 100, false), 1_002)).isTrue();
    }

    @Test
    void peer_thatHasNeverAnswered_isNotHeard() {
        assertThat(peer.status(TIMING, MS)).isEqualTo(new LeaseStatus.Peer(false, -1, 0));
    }

    @Test
    void heartbeats_areMoreFrequentWhileAnOverduePeerMayRecover() {
        receive(answer(active(1), 1_000), 1_000);

        assertThat(intervalMs(1_600)).isEqualTo(100);
        assertThat(intervalMs(1_700)).isEqualTo(25);
        assertThat(intervalMs(4_100)).isEqualTo(100);
    }

    @Test
    void shorterInterval_ofThePeer_isAdopted() {
        receive(heartbeat(1, 1, 0, false), 1_000);
        assertThat(intervalMs(1_000)).isEqualTo(100);

        receive(heartbeat(1, 2, 20, false), 1_000);
        assertThat(intervalMs(1_000)).isEqualTo(20);
    }

    @Test
    void urgentHeartbeat_isAnsweredAtOnce_byOneThatIsNotUrgent() {
        assertThat(peer.send(TIMING, 2_000 * MS)).isTrue();
        receive(heartbeat(1, 1, 100, true), 2_001);

        assertThat(peer.dueNs(TIMING, 0, 2_001 * MS)).isEqualTo(2_001 * MS);
        assertThat(peer.send(TIMING, 2_001 * MS)).isFalse();
    }

    @Test
    void answer_countsOnlyForTheSessionThatGaveIt() {
        receive(answer(active(1), 1_000), 1_000);
        peer.receive(answer(active(1), 1_100), 0, 1_100 * MS);
        assertThat(peer.answeredNs(1)).isEqualTo(1_000 * MS);

        peer.receive(answer(active(2), 1_200), 0, 1_200 * MS);
        assertThat(peer.answeredNs(2)).isZero();
    }

    @Test
    void longestGap_countsNeitherTheFirstAnswerNorARepeatedOne() {
        peer.receive(heartbeat(1, 1, 100, false), 0, 500 * MS);
        receive(heartbeat(1, 2, 100, false), 1_000);
        receive(heartbeat(1, 3, 100, false), 2_000);

        assertThat(peer.status(TIMING, 2_000 * MS).longestGapMs()).isZero();
    }
}
