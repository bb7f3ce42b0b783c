package io.aplomb.sites.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.base.RefusedException;
import io.aplomb.sites.model.Link;
import io.aplomb.sites.model.Machine;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.Site;
import io.aplomb.sites.model.SiteEvent;
import io.aplomb.sites.model.Step;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what a site that has unlinked the other learns from its answers. */
class FormerSiteTest {
    private static final Site MAIN =
            new Site("main", List.of(new Machine("a1", "192.0.2.11", "a")));
    private static final Site ANNEX =
            new Site("annex", List.of(new Machine("b1", "192.0.2.21", "b")));

    private final Pairing main = Pairing.create(new Link("pair", true, MAIN, ANNEX), 0);
    private final Pairing survivor;

    FormerSiteTest() throws RefusedException {
        survivor =
                Requests.force(Pairing.create(new Link("pair", false, ANNEX, MAIN), 0), 1, 10_000);
    }

    @Test
    void siteThatWasOnlyCutOff_stops_andBothRecordThePeriod() {
        Pairing stopped =
                Divergences.merged(
                        Decisions.learned(main, survivor.ticket(), true, 50_000),
                        Situation.Peer.of(survivor),
                        50_000);

        Pairing informed = Divergences.answered(survivor, Situation.Peer.of(stopped), 55_000);

        assertThat(stopped.step()).isEqualTo(Step.STANDBY);
        assertThat(informed.writes().unacknowledged())
                .hasSize(1)
                .isEqualTo(stopped.writes().unacknowledged());
        assertThat(informed.history().getLast().kind()).isEqualTo(SiteEvent.Kind.BOTH_WROTE);
    }

    @Test
    void siteThatWasMadeActiveByHand_isReportedOnce() throws RefusedException {
        Situation.Peer forced =
                Situation.Peer.of(Requests.force(Decisions.restarted(main, 20_000), 1, 30_000));

        Pairing informed = Divergences.answered(survivor, forced, 40_000);

        assertThat(informed.history().getLast().text())
                .contains("main has been made active in epoch 3");
        assertThat(Divergences.answered(informed, forced, 45_000)).isEqualTo(informed);
    }

    @Test
    void lastDrill_outlastsALongHistory() {
        Pairing site = survivor.withDrill(1, false, "failed");
        for (int i = 0; i < 200; i++) {
            site = site.withEvent(2, SiteEvent.Kind.CONFIGURED, "set");
        }

        assertThat(site.history()).hasSize(50);
        assertThat(site.lastDrill().map(SiteEvent::text)).contains("failed");
    }
}
