package io.aplomb.balancer.protocol.http2;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FloodGuardTest {
    private final FloodGuard guard = new FloodGuard(0);

    @Test
    void frames_beyondTheBurst_areAFlood_whateverWasEarnedBefore() {
        guard.progress();
        for (int i = 0; i < FloodGuard.FRAME_BURST; i++) {
            guard.frame(60_000);
        }
        assertThat(guard.isFlooded(60_000)).isFalse();
        guard.frame(60_000);
        assertThat(guard.isFlooded(60_000)).isTrue();
        assertThat(guard.isFlooded(60_010)).isFalse();
    }

    @Test
    void resetsAndPings_amongUsefulTraffic_areNotAFlood() {
        for (int i = 0; i < 10 * FloodGuard.FRAME_BURST; i++) {
            guard.progress();
            guard.frame(0);
            guard.frame(0);
            guard.reset(0);
            guard.served();
        }
        assertThat(guard.isFlooded(0)).isFalse();
    }
}
