package io.aplomb.sites.ticket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.sites.model.Lease;
import io.aplomb.sites.model.Link;
import io.aplomb.sites.model.Machine;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.Site;
import io.aplomb.sites.model.Step;
import io.aplomb.sites.model.Ticket;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RequestsTest {

    private static final Site MESRS =
            new Site("mesrs", List.of(new Machine("a1", "192.0.2.11", "SHA256:a")));
    private static final Site CERIST =
            new Site("cerist", List.of(new Machine("b1", "198.51.100.11", "SHA256:b")));

    private final Pairing main = Pairing.create(new Link("pair", true, MESRS, CERIST), 0);
    private final Pairing recovery = Pairing.create(new Link("pair", false, CERIST, MESRS), 0);

    @Test
    void forcedTicket_whenTheSitesMeet_stopsTheOlderEpoch() throws RefusedException {
        Pairing forced = Requests.force(recovery, 1, 0);

        assertThat(Decisions.learned(main, forced.ticket(), 0).step()).isEqualTo(Step.STANDBY);
        assertThat(Decisions.learned(forced, main.ticket(), 0)).isEqualTo(forced);
    }

    @Test
    void forcedTicket_outranksARevisionThatItHasNotSeen() throws RefusedException {
        Ticket revised =
                main.ticket().revised(Optional.of(new Lease(30, 50))).revised(Optional.empty());

        assertThat(Requests.force(recovery, 1, 0).ticket().supersedes(revised)).isTrue();
    }

    @Test
    void handoverAndTakeover_thatCross_endWithOneTicket() throws RefusedException {
        Ticket handedOver = main.nextTicket("cerist", true, Optional.empty());
        Pairing forced = Requests.force(recovery, 1, 0);

        assertThat(Decisions.learned(main.with(handedOver), forced.ticket(), 0).ticket())
                .isEqualTo(forced.ticket());
        assertThat(Decisions.learned(forced, handedOver, 0)).isEqualTo(forced);
    }

    @Test
    void ticketsForcedAtBothSites_haveDifferentEpochs() throws RefusedException {
        Pairing suspended = Decisions.expired(main, 0);

        assertThat(Requests.force(suspended, 1, 0).ticket().epoch()).isEqualTo(3);
        assertThat(Requests.force(recovery, 1, 0).ticket().epoch()).isEqualTo(2);
    }

    @Test
    void force_afterTheTicketHasMoved_isRefused() {
        assertThatThrownBy(() -> Requests.force(recovery, 7, 0))
                .hasMessageContaining("moved meanwhile");
        assertThatThrownBy(() -> Requests.force(main, 1, 0)).isInstanceOf(RefusedException.class);
    }

    @Test
    void ticketGrantedByHand_survivesAnySilence() {
        Situation silence =
                new Situation(
                        LeaseState.VALID,
                        Optional.empty(),
                        Long.MAX_VALUE,
                        Optional.empty(),
                        Long.MAX_VALUE,
                        false,
                        Optional.empty(),
                        true);

        assertThat(new LeaseClock().state(main.ticket(), Long.MAX_VALUE))
                .isEqualTo(LeaseState.VALID);
        assertThat(Decisions.next(main, silence, 0)).isEqualTo(main);
        assertThat(Decisions.next(recovery, silence, 0)).isEqualTo(recovery);
        assertThatThrownBy(() -> Requests.claim(recovery)).hasMessageContaining("no lease");
    }
}
