package io.aplomb.balancer.upstream.balance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LeastTimeBalancerTest {
    private final FakeServer a = new FakeServer("a", 1);
    private final FakeServer b = new FakeServer("b", 2);
    private final MovingAverage ofA = new MovingAverage();
    private final MovingAverage ofB = new MovingAverage();

    /** Returns the server selected at the given time while server a has a response time of 10. */
    private String chosenAt(long nowMs) {
        ofA.add(10, nowMs);
        Balancer<FakeServer> balancer = Balancers.leastTime(server -> server.id == 1 ? ofA : ofB);
        balancer.update(List.of(a, b));
        return String.valueOf(balancer.pick(Picks.selection().reset(nowMs)));
    }

    @Test
    void fasterServer_untilItIsBusyForItsWeight_isChosen() {
        ofB.add(35, 0);
        a.connections = 2;
        assertThat(chosenAt(0)).isEqualTo("a");
        a.connections = 3;
        assertThat(chosenAt(0)).isEqualTo("b");
        a.effectiveWeight *= 2;
        assertThat(chosenAt(0)).isEqualTo("a");
    }

    @Test
    void slowServer_unlessItHangs_isTriedAgain() {
        ofB.add(1_000, 0);
        assertThat(chosenAt(10_000)).isEqualTo("a");
        assertThat(chosenAt(15_000)).isEqualTo("b");
        b.connections = 1;
        assertThat(chosenAt(60_000)).isEqualTo("a");
    }

    @Test
    void newServer_beforeItsFirstResponse_isNotFlooded() {
        assertThat(chosenAt(0)).isEqualTo("b");
        b.connections = 1;
        assertThat(chosenAt(0)).isEqualTo("a");
    }
}
