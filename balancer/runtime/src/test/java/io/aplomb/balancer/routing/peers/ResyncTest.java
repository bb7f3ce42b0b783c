package io.aplomb.balancer.routing.peers;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ResyncTest {

    private final Resync resync = new Resync(0);

    @Test
    void onePeerAtATime_isAsked_untilOneKnowsAll() {
        assertThat(resync.asks("a")).isTrue();
        assertThat(resync.asks("b")).as("a is the resync source").isFalse();
        resync.taught("a", false, 1_000);
        assertThat(resync.asks("a")).as("it has no further entries").isFalse();
        assertThat(resync.asks("b")).isTrue();
        resync.taught("b", true, 2_000);
        assertThat(resync.isComplete()).isTrue();
        assertThat(resync.asks("c")).isFalse();
    }

    @Test
    void lostTeacher_isReplaced() {
        assertThat(resync.asks("a")).isTrue();
        resync.lost("a", 1_000);
        assertThat(resync.asks("b")).isTrue();
    }

    @Test
    void nobodyToAsk_isWaitedForAWhile() {
        resync.tick(Resync.PATIENCE_MS - 1);
        assertThat(resync.isComplete()).isFalse();
        resync.tick(Resync.PATIENCE_MS);
        assertThat(resync.isComplete()).isTrue();
    }
}
