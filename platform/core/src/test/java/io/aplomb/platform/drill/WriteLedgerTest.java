package io.aplomb.platform.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.sites.model.Takeover;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the comparison of acknowledged writes with stored ones, and with an announcement. */
class WriteLedgerTest {
    private static final Takeover FAILOVER =
            new Takeover(List.of(new Takeover.Loss("database", "database", 2_500)));

    /** Write N is acknowledged at second N. */
    private static WriteLedger sixWrites() {
        WriteLedger ledger = new WriteLedger();
        for (int i = 0; i < 6; i++) {
            int number = ledger.next();
            ledger.acknowledge(number, Instant.ofEpochSecond(number));
        }
        return ledger;
    }

    private static Optional<Announcement> announcement(String kind) {
        return Announcement.find(kind, FAILOVER, Instant.ofEpochSecond(5));
    }

    @Test
    void lossInTheAnnouncedPeriod_isAnnounced() {
        Report.Writes writes =
                sixWrites().settle(6, 0, Set.of(1, 2, 3, 6), announcement("database"));

        assertThat(writes.lost()).isEqualTo(2);
        assertThat(writes.announced())
                .contains(new Report.Announced("1970-01-01T00:00:02.500Z", 3, 2));
        assertThat(writes.unannounced()).isZero();
    }

    @Test
    void lossBeforeThePeriodOrAfterTheTakeover_isNotAnnounced() {
        assertThat(sixWrites().settle(6, 0, Set.of(1, 3), announcement("database")).unannounced())
                .isEqualTo(2);
    }

    @Test
    void copyOfUnknownAge_announcesNothing() {
        assertThat(
                        sixWrites()
                                .settle(6, 0, Set.of(1, 2, 3, 6), announcement("directory"))
                                .unannounced())
                .isEqualTo(2);
    }

    @Test
    void lostWrite_isReportedOnce() {
        WriteLedger ledger = sixWrites();
        Set<Integer> stored = Set.of(1, 2, 3, 4, 5);

        assertThat(ledger.settle(6, 0, stored, Optional.empty()).lost()).isOne();
        assertThat(ledger.settle(0, 0, stored, Optional.empty()).lost()).isZero();
    }
}
