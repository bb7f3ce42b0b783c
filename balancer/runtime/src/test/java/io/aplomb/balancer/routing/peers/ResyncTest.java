package io.aplomb.balancer.routing.peers;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ResyncTest {

    private final Resync resync = new Resync(0);

    @Test
    void peers_areAskedOneAtATime_untilOneIsUpToDate() {
        assertThat(resync.trySelectSource("a")).isTrue();
        assertThat(resync.trySelectSource("b")).as("a is the resync source").isFalse();
        resync.transferFinished("a", false, 1_000);
        assertThat(resync.trySelectSource("a")).as("it has no further entries").isFalse();
        assertThat(resync.trySelectSource("b")).isTrue();
        resync.transferFinished("b", true, 2_000);
        assertThat(resync.isComplete()).isTrue();
        assertThat(resync.trySelectSource("c")).isFalse();
    }

    @Test
    void disconnectedSource_isReplaced() {
        assertThat(resync.trySelectSource("a")).isTrue();
        resync.disconnected("a", 1_000);
        assertThat(resync.trySelectSource("b")).isTrue();
    }

    @Test
    void noSource_completesAfterTheTimeout() {
        resync.tick(Resync.TIMEOUT_MS - 1);
        assertThat(resync.isComplete()).isFalse();
        resync.tick(Resync.TIMEOUT_MS);
        assertThat(resync.isComplete()).isTrue();
    }
}
