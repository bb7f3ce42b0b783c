package io.aplomb.console.live;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class IncidentTrackerTest {
    @Test
    void incident_isSentWhenItEnds_andWheneverMoreIsKnown() {
        IncidentTracker tracker = new IncidentTracker();
        String measured = "[{begin: 2, goesOn: false, outageMs: 3100}, {begin: 1, goesOn: false}]";

        assertThat(tracker.changed("[{begin: 1, goesOn: false}]")).isEmpty();
        assertThat(tracker.changed("[{begin: 2, goesOn: true}]")).isEmpty();
        assertThat(tracker.changed("[{begin: 2, goesOn: false}, {begin: 1, goesOn: false}]"))
                .hasSize(2);
        assertThat(tracker.changed(measured)).singleElement().matches(each -> each.has("outageMs"));
        assertThat(tracker.changed(measured)).isEmpty();
    }
}
