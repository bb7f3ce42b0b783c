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
class StoreWatchTest {
    private static final Input LOST = new Input.PeerDown("n2", Input.Loss.SILENCE);

    private final StoreWatch watch = new StoreWatch();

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

    private List<Input> look(long atS, long silentMs, boolean isThere) {
        return watch.look(silent(silentMs), _ -> isThere, TimeUnit.SECONDS.toNanos(atS));
    }

    @Test
    void node_thatBeatsAndDoesNotFollow_isLost_untilItDoes() {
        assertThat(look(0, 5, true)).isEmpty();
        assertThat(look(30, 14_000, true)).isEmpty();
        assertThat(look(32, 16_000, true)).containsExactly(LOST);
        // Reported again, because the links may have reported the node as up in the meantime.
        assertThat(look(33, 17_000, true)).containsExactly(LOST);
        assertThat(look(34, 5, true)).containsExactly(new Input.PeerUp("n2"));
        assertThat(look(35, 5, true)).isEmpty();
    }

    @Test
    void node_thatComesBack_hasTimeToStartItsStore() {
        assertThat(look(0, 900_000, false)).isEmpty();
        assertThat(look(1, 901_000, true)).isEmpty();
        assertThat(look(15, 915_000, true)).isEmpty();
        assertThat(look(17, 917_000, true)).containsExactly(LOST);

        assertThat(look(18, 918_000, false)).isEmpty();
        assertThat(look(19, 919_000, true)).isEmpty();
    }
}
