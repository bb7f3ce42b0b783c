package io.aplomb.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.cluster.controller.Input;
import io.aplomb.cluster.store.MemberId;
import io.aplomb.cluster.store.Members;
import io.aplomb.cluster.store.StoreStatus;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the detection of nodes that send heartbeats but do not replicate. */
class ReplicationMonitorTest {
    private static final Input LOST = new Input.PeerDown("n2", Input.Loss.SILENCE);

    private final ReplicationMonitor watch = new ReplicationMonitor();

    private static StoreStatus silent(long ms) {
        return new StoreStatus(
                StoreStatus.Role.LEADER,
                1,
                Optional.empty(),
                9,
                9,
                new Members(List.of(), List.of()),
                List.of(new StoreStatus.Peer(new MemberId("n2", "x"), 0, ms)));
    }

    private List<Input> poll(long atS, long silentMs, boolean isLinked) {
        return watch.poll(silent(silentMs), _ -> isLinked, TimeUnit.SECONDS.toNanos(atS));
    }

    @Test
    void node_thatDoesNotReplicate_isLost_untilItDoes() {
        assertThat(poll(0, 5, true)).isEmpty();
        assertThat(poll(30, 14_000, true)).isEmpty();
        assertThat(poll(32, 16_000, true)).containsExactly(LOST);
        // Reported again, because the links may have reported the node as up in the meantime.
        assertThat(poll(33, 17_000, true)).containsExactly(LOST);
        assertThat(poll(34, 5, true)).containsExactly(new Input.PeerUp("n2"));
        assertThat(poll(35, 5, true)).isEmpty();
    }

    @Test
    void node_thatComesBack_hasTimeToStartItsStore() {
        assertThat(poll(0, 900_000, false)).isEmpty();
        assertThat(poll(1, 901_000, true)).isEmpty();
        assertThat(poll(15, 915_000, true)).isEmpty();
        assertThat(poll(17, 917_000, true)).containsExactly(LOST);

        assertThat(poll(18, 918_000, false)).isEmpty();
        assertThat(poll(19, 919_000, true)).isEmpty();
    }
}
