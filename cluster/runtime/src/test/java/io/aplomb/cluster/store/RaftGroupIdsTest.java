package io.aplomb.cluster.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RaftGroupIdsTest {
    @Test
    void generation_isReadBackAndOnlyFromTheSameCluster() {
        for (long generation : new long[] {1, 2, 0xffff_ffffL}) {
            UUID group = RaftGroupIds.id("one", generation);
            assertThat(RaftGroupIds.generation("one", group))
                    .isEqualTo(OptionalLong.of(generation));
            assertThat(RaftGroupIds.generation("other", group)).isEmpty();
        }
        assertThat(RaftGroupIds.id("one", 1)).isNotEqualTo(RaftGroupIds.id("one", 2));
    }
}
