package io.aplomb.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the failure detector with a keepalive interval of 50 and a silence timeout of 200. Times
 * are in milliseconds.
 */
class PeerFailureDetectorTest {
    private static final long INCARNATION = 7;

    private final PeerFailureDetector watch =
            new PeerFailureDetector(
                    LinkSettings.defaults()
                            .withKeepalive(Duration.ofMillis(50), Duration.ofMillis(200)));
    private long nowMs = 1000;

    @Test
    void connection_isUpWhenBothAreReady() {
        assertThat(on(connected(0)))
                .containsExactly(new PeerEffect.LinkUp(0), new PeerEffect.Ready());
        assertThat(watch.isUp()).isFalse();
        assertThat(on(keepalive(0, false))).isEmpty();
        assertThat(on(keepalive(0, true))).containsExactly(new PeerEffect.Up());
    }

    @Test
    void messageBeforeTheReadyKeepalive_impliesReady() {
        on(connected(0));
        assertThat(on(new PeerInput.DataReceived(0))).containsExactly(new PeerEffect.Up());
    }

    @Test
    void silence_isDownAfterTheTimeout() {
        up(0);
        assertThat(after(199)).isEmpty();
        assertThat(after(1))
                .containsExactly(
                        new PeerEffect.LinkDown(0, LinkLoss.SILENT),
                        new PeerEffect.Drop(0),
                        down(DownCause.SILENCE, 200));
    }

    @Test
    void deadline_isTheEndOfTheSilenceTimeout() {
        up(0);
        assertThat(watch.deadlineNs()).isEqualTo(ns(nowMs + 200));
        after(100);
        assertThat(watch.deadlineNs()).isEqualTo(ns(nowMs + 100));
        after(100);
        assertThat(watch.deadlineNs()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void oneLinkOfTwo_keepsTheNodeUp() {
        up(0);
        on(connected(1));
        nowMs += 150;
        on(keepalive(1, true));
        assertThat(after(50))
                .containsExactly(
                        new PeerEffect.LinkDown(0, LinkLoss.SILENT), new PeerEffect.Drop(0));
        assertThat(watch.isUp()).isTrue();
        nowMs += 100;
        assertThat(after(50)).contains(down(DownCause.SILENCE, 200));
    }

    @Test
    void oneWayNetworkFailure_losesTheLink() {
        up(0);
        long lastAcknowledged = ns(nowMs);
        for (int i = 0; i < 5; i++) {
            nowMs += 50;
            assertThat(on(new PeerInput.KeepaliveReceived(0, true, lastAcknowledged))).isEmpty();
        }
        nowMs += 49;
        assertThat(on(new PeerInput.KeepaliveReceived(0, true, lastAcknowledged))).isEmpty();
        assertThat(after(1))
                .containsExactly(
                        new PeerEffect.LinkDown(0, LinkLoss.UNHEARD),
                        new PeerEffect.Drop(0),
                        down(DownCause.SILENCE, 1));
    }

    @Test
    void peerReportingNoReception_losesTheLink() {
        up(0);
        assertThat(on(new PeerInput.Unheard(0)))
                .containsExactly(
                        new PeerEffect.LinkDown(0, LinkLoss.UNHEARD),
                        new PeerEffect.Drop(0),
                        down(DownCause.SILENCE, 0));
    }

    @Test
    void closedConnection_mayComeBackUntilItsSilenceIsOver() {
        up(0);
        nowMs += 10;
        assertThat(on(new PeerInput.Closed(0)))
                .containsExactly(new PeerEffect.LinkDown(0, LinkLoss.CLOSED));
        nowMs += 80;
        assertThat(on(connected(0))).containsExactly(new PeerEffect.LinkUp(0));
        assertThat(watch.isUp()).isTrue();
        on(new PeerInput.Closed(0));
        after(199);
        assertThat(watch.isUp()).isTrue();
        assertThat(after(1)).containsExactly(down(DownCause.SILENCE, 200));
    }

    @Test
    void closedAndRefused_isDeath_butNotWhileAnotherLinkWorks() {
        up(0);
        on(connected(1));
        on(new PeerInput.Closed(0));
        assertThat(on(new PeerInput.Refused(0))).isEmpty();
        assertThat(on(new PeerInput.Closed(1)))
                .containsExactly(
                        new PeerEffect.LinkDown(1, LinkLoss.CLOSED),
                        down(DownCause.PROCESS_DEATH, 0));
    }

    @Test
    void refusalLongAgo_provesNothingNow() {
        up(0);
        on(connected(1));
        on(new PeerInput.Closed(0));
        on(new PeerInput.Refused(0));
        for (int i = 0; i < 6; i++) {
            nowMs += 50;
            on(keepalive(1, true));
        }
        assertThat(on(new PeerInput.Refused(0))).isEmpty();
        assertThat(on(new PeerInput.Closed(1)))
                .containsExactly(new PeerEffect.LinkDown(1, LinkLoss.CLOSED));
    }

    @Test
    void refusalWithoutClosedConnection_provesNothing() {
        up(0);
        assertThat(on(new PeerInput.Refused(1))).isEmpty();
        assertThat(watch.isUp()).isTrue();
    }

    @Test
    void goodbye_endsAllLinks() {
        up(0);
        on(connected(1));
        assertThat(on(new PeerInput.Goodbye()))
                .containsExactly(
                        down(DownCause.GOODBYE, 0),
                        new PeerEffect.LinkDown(0, LinkLoss.CLOSED),
                        new PeerEffect.Drop(0),
                        new PeerEffect.LinkDown(1, LinkLoss.CLOSED),
                        new PeerEffect.Drop(1));
    }

    @Test
    void anotherProcess_isADeathFirst() {
        up(0);
        on(connected(1));
        assertThat(on(new PeerInput.Connected(0, INCARNATION + 1, 0)))
                .containsExactly(
                        new PeerEffect.LinkDown(0, LinkLoss.CLOSED),
                        down(DownCause.PROCESS_DEATH, 0),
                        new PeerEffect.LinkDown(1, LinkLoss.CLOSED),
                        new PeerEffect.Drop(1),
                        new PeerEffect.LinkUp(0),
                        new PeerEffect.Ready());
    }

    @Test
    void nodeDeclaredDown_resetsItsStream_withoutStartingANewSession() {
        up(0);
        long session = watch.session();
        assertThat(on(new PeerInput.Connected(0, INCARNATION, 1)))
                .contains(down(DownCause.GIVEN_UP, 0), new PeerEffect.LinkUp(0));
        assertThat(watch.session()).isEqualTo(session);
        assertThat(on(keepalive(0, true))).containsExactly(new PeerEffect.Up());
    }

    @Test
    void hellosOvertakenByNewerOnes_areStale() {
        assertThat(watch.isStale(INCARNATION, 0)).isFalse();
        on(new PeerInput.Connected(0, INCARNATION, 3));
        assertThat(watch.isStale(INCARNATION, 2)).isTrue();
        assertThat(watch.isStale(INCARNATION, 3)).isFalse();
        on(new PeerInput.Connected(0, INCARNATION + 1, 0));
        assertThat(watch.isStale(INCARNATION, 4)).isTrue();
        assertThat(watch.isStale(INCARNATION + 1, 0)).isFalse();
    }

    @Test
    void restartedPeer_doesNotStartANewSession() {
        up(0);
        on(new PeerInput.Connected(0, INCARNATION + 1, 0));
        assertThat(watch.session()).isZero();
    }

    @Test
    void declaringAPeerDown_incrementsTheSession() {
        up(0);
        after(200);
        assertThat(watch.session()).isEqualTo(1);
    }

    @Test
    void localStall_doesNotCountAsSilence() {
        up(0);
        nowMs += 1000;
        assertThat(on(new PeerInput.Stalled(ns(970)))).isEmpty();
        assertThat(watch.isUp()).isTrue();
        assertThat(after(169)).isEmpty();
        assertThat(after(1)).contains(down(DownCause.SILENCE, 200));
    }

    private void up(int link) {
        on(connected(link));
        on(keepalive(link, true));
        assertThat(watch.isUp()).isTrue();
    }

    private List<PeerEffect> after(long ms) {
        nowMs += ms;
        return on(new PeerInput.Tick());
    }

    private List<PeerEffect> on(PeerInput input) {
        return watch.on(input, ns(nowMs));
    }

    private static PeerInput connected(int link) {
        return new PeerInput.Connected(link, INCARNATION, 0);
    }

    private PeerInput keepalive(int link, boolean ready) {
        return new PeerInput.KeepaliveReceived(link, ready, ns(nowMs));
    }

    private static PeerEffect down(DownCause cause, long silentMs) {
        return new PeerEffect.Down(cause, ns(silentMs));
    }

    private static long ns(long ms) {
        return Duration.ofMillis(ms).toNanos();
    }
}
