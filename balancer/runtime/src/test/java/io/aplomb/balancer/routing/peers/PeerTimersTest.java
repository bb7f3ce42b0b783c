package io.aplomb.balancer.routing.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.balancer.routing.peers.PeerTimers.Step;
import org.junit.jupiter.api.Test;

class PeerTimersTest {

    private final PeerTimers timers = new PeerTimers(0);

    @Test
    void silentPeer_afterTheTimeout_isDisconnectedAndReconnected() {
        assertThat(timers.due(0)).isEqualTo(Step.CONNECT);
        timers.connecting(0);
        assertThat(timers.due(100)).isEqualTo(Step.NOTHING);
        timers.connected(200);
        assertThat(timers.due(3_200)).isEqualTo(Step.HEARTBEAT);
        timers.sent(3_200);
        assertThat(timers.due(3_300)).isEqualTo(Step.NOTHING);
        timers.received(4_000);
        timers.sent(13_000);
        assertThat(timers.due(13_999)).isEqualTo(Step.NOTHING);
        assertThat(timers.due(14_000)).isEqualTo(Step.DISCONNECT);
        timers.disconnected(14_000, 500);
        assertThat(timers.due(15_499)).isEqualTo(Step.NOTHING);
        assertThat(timers.due(15_500)).isEqualTo(Step.CONNECT);
    }

    @Test
    void peer_withoutHandshakeResponse_isDisconnected() {
        timers.connecting(0);
        assertThat(timers.due(4_999)).isEqualTo(Step.NOTHING);
        assertThat(timers.due(5_000)).isEqualTo(Step.DISCONNECT);
    }
}
