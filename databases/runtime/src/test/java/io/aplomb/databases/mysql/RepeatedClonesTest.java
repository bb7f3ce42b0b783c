package io.aplomb.databases.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RepeatedClonesTest {
    private final RepeatedClones clones = new RepeatedClones();

    @Test
    void sameCause_isClonedTwice_untilAnAdministratorAsks() {
        assertThat(clones.permit("no record at 17", 0)).isTrue();
        assertThat(clones.permit("no record at 420", 60_000)).isTrue();
        assertThat(clones.permit("no record at 900", 120_000)).isFalse();
        assertThat(clones.permit("no record at 900", 3_700_000)).isFalse();
        clones.reset();
        assertThat(clones.permit("no record at 900", 3_700_000)).isTrue();
    }

    @Test
    void otherCauseOrRareOne_isAlwaysCloned() {
        for (int i = 0; i < 5; i++) {
            assertThat(clones.permit(i % 2 == 0 ? "no record" : "a duplicate", i)).isTrue();
        }
        for (int day = 1; day < 5; day++) {
            assertThat(clones.permit("no record", day * 86_400_000L)).isTrue();
        }
    }
}
