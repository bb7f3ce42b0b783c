package io.aplomb.databases.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.databases.model.Engine;
import io.aplomb.databases.model.ReplicaSet;
import io.aplomb.databases.model.Settings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BacklogTest {
    private final ReplicaSet set =
            ReplicaSet.create(new Settings("db", Engine.MARIADB, Map.of()), "a", List.of());
    private final Backlog backlog = new Backlog();

    @Test
    void logThatWaitsForLongerThanMaxLag_isALongBacklog_untilItIsApplied() {
        assertThat(backlog.isLong(set, 5, 4, 0)).isFalse();
        assertThat(backlog.isLong(set, 9, 4, 10_000)).isFalse();
        assertThat(backlog.isLong(set, 9, 4, 10_001)).isTrue();
        assertThat(backlog.isLong(set, 9, 5, 10_002)).isFalse();
    }

    @Test
    void busyReplicaThatIsAlwaysALittleBehind_hasNone() {
        for (long second = 0; second < 100; second++) {
            assertThat(backlog.isLong(set, 100 * (second + 2), 100 * second, second * 1000))
                    .isFalse();
        }
    }

    @Test
    void logThatARewindHasRemoved_doesNotCount() {
        assertThat(backlog.isLong(set, 50, 4, 0)).isFalse();
        assertThat(backlog.isLong(set, 6, 5, 60_000)).isFalse();
    }
}
