package io.aplomb.sites.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.api.platform.SiteStatus.SiteCopy;
import org.junit.jupiter.api.Test;

class MovesTest {
    /** A failover can lose writes from 1.5 s before the time that the measured lag gives. */
    @Test
    void announcedLag_ofADatabase_allowsForTheErrorOfItsMeasurement() {
        SiteCopy measured = new SiteCopy("database", "main", 200, "");

        assertThat(Moves.withGreatestLag(measured).lagMs()).isGreaterThan(200 + 1_500);
    }

    @Test
    void announcedLag_thatIsUnknown_staysUnknown() {
        SiteCopy unknown = new SiteCopy("database", "main", -1, "");

        assertThat(Moves.withGreatestLag(unknown)).isEqualTo(unknown);
    }
}
