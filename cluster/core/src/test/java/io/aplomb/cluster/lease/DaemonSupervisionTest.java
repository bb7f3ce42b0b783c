package io.aplomb.cluster.lease;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DaemonSupervisionTest {
    private final DaemonSupervision daemon = new DaemonSupervision(0);

    @Test
    void daemonWithoutLeader_timesOut() {
        run(0, 31_000, false);

        assertThat(hasTimedOut(31_000)).isTrue();
    }

    @Test
    void returningDaemon_getsTheFullTimeoutToReachTheLeader() {
        run(20_000, 49_000, false);

        assertThat(hasTimedOut(49_000)).isFalse();
        assertThat(hasTimedOut(51_000)).isTrue();
    }

    @Test
    void daemonThatKeepsCrashing_getsItOnlyOnce() {
        run(20_000, 21_000, false);
        run(40_000, 51_000, false);

        assertThat(hasTimedOut(51_000)).isTrue();
    }

    @Test
    void daemonThatHasReachedTheLeader_getsItAgain() {
        run(20_000, 21_000, false);
        run(21_000, 22_000, true);
        run(40_000, 69_000, false);

        assertThat(hasTimedOut(69_000)).isFalse();
    }

    @Test
    void systemSuspend_doesNotCountAsAnAbsence() {
        long nowNs = MILLISECONDS.toNanos(60_000);
        daemon.advance(LeaseTiming.DEFAULT, nowNs);

        assertThat(daemon.isGone(LeaseTiming.DEFAULT, nowNs)).isFalse();
        assertThat(hasTimedOut(60_000)).isFalse();
    }

    /** Sends keepalives while the other nodes have a leader. */
    private void run(long fromMs, long untilMs, boolean hasLeader) {
        for (long nowMs = fromMs; nowMs <= untilMs; nowMs += 200) {
            daemon.keepalive(hasLeader, /* peerHasLeader= */ true, MILLISECONDS.toNanos(nowMs));
        }
    }

    private boolean hasTimedOut(long nowMs) {
        return daemon.hasTimedOut(LeaseTiming.DEFAULT, MILLISECONDS.toNanos(nowMs));
    }
}
