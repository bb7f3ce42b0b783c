package io.aplomb.balancer.protocol.http1;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionDemandTest {

    @Test
    void purges_afterABurst_spareItTwiceAndThenCloseAll() {
        ConnectionDemand demand = new ConnectionDemand();
        int idle = 8;
        for (int i = 0; i < idle; i++) {
            demand.acquired();
        }
        for (int i = 0; i < idle; i++) {
            demand.released();
        }
        List<Integer> left = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            idle -= demand.purge(idle);
            left.add(idle);
        }
        assertThat(left).containsExactly(8, 8, 5, 2, 0);
    }
}
