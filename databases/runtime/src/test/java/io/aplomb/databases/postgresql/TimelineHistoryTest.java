package io.aplomb.databases.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests the comparison of a standby's timelines with the primary's. */
class TimelineHistoryTest {
    private static final String SECOND = "1\t0/3000000\tno recovery target specified\n# epoch 2\n";
    private static final TimelineHistory PRIMARY =
            new TimelineHistory(
                    3, SECOND + "\n2\t0/5000000\tno recovery target specified\n# epoch 4\n");

    private static TimelineHistory.Relation relation(int timeline, String text, String end) {
        return PRIMARY.relationOf(
                new TimelineHistory(timeline, text), Lsn.parse(end), Lsn.parse("0/9000000"));
    }

    @Test
    void standby_upToTheEndOfItsTimeline_isAPrefix() {
        assertThat(relation(1, "", "0/3000000")).isEqualTo(new TimelineHistory.Prefix());
        assertThat(relation(2, SECOND, "0/4000000")).isEqualTo(new TimelineHistory.Prefix());
        assertThat(relation(3, PRIMARY.text(), "0/9000000"))
                .isEqualTo(new TimelineHistory.Prefix());
    }

    @Test
    void standby_beyondTheEndOfItsTimeline_hasForked() {
        assertThat(relation(1, "", "0/3000008"))
                .isEqualTo(new TimelineHistory.Forked(Lsn.parse("0/3000000")));
    }

    @Test
    void standby_withTheSameTimelineNumberFromAnotherPromotion_isUnrelated() {
        String unlabelled = SECOND.replace("# epoch 2\n", "");
        assertThat(relation(2, unlabelled, "0/3000100")).isEqualTo(new TimelineHistory.Unrelated());
        assertThat(relation(2, unlabelled + "# epoch 3\n", "0/3000100"))
                .isEqualTo(new TimelineHistory.Unrelated());
    }
}
