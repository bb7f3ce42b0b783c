package io.aplomb.sites.ticket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.base.RefusedException;
import io.aplomb.sites.model.Divergence;
import io.aplomb.sites.model.Lease;
import io.aplomb.sites.model.Link;
import io.aplomb.sites.model.Machine;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.Progress;
import io.aplomb.sites.model.Site;
import io.aplomb.sites.model.SiteEvent;
import io.aplomb.sites.model.SiteEvent.Kind;
import io.aplomb.sites.model.Step;
import io.aplomb.sites.model.Ticket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

        assertThat(Decisions.learned(main, forced.ticket(), true, 0).step())
                .isEqualTo(Step.STANDBY);
        assertThat(Decisions.learned(forced, main.ticket(), true, 0)).isEqualTo(forced);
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

        assertThat(Decisions.learned(main.with(handedOver), forced.ticket(), true, 0).ticket())
                .isEqualTo(forced.ticket());
        assertThat(Decisions.learned(forced, handedOver, true, 0)).isEqualTo(forced);
    }

    @Test
    void ticketWithoutALease_supersedesItsEqualWithOne() {
        Ticket leased = main.nextTicket("cerist", false, Optional.of(new Lease(30, 50)));

        assertThat(main.nextTicket("cerist", false, Optional.empty()).supersedes(leased)).isTrue();
    }

    @Test
    void firstTicket_belongsToTheMainSite() {
        assertThat(List.of(main, recovery)).allMatch(it -> it.ticket().holder().equals("mesrs"));
    }

    @Test
    void handOver_stopsTheApplicationFirst_inANewAttempt() throws RefusedException {
        Pairing first = Requests.handOver(main, true, 0);
        Pairing second = Requests.handOver(first.with(Progress.of(Step.ACTIVE)), true, 0);

        assertThat(first.step()).isEqualTo(Step.STOPPING);
        assertThat(second.progress().attempt()).isGreaterThan(first.progress().attempt());
    }

    @ParameterizedTest
    @CsvSource({
        "1999, 9000, false",
        "2000, 1999, false",
        "2000, 2000, true",
        "50000, 4999, false",
        "50000, 5000, true",
        "900000, 10000, true"
    })
    void timeOfTheLastWrite_isCommittedAfterATenthOfTheSilence(
            long silentMs, long elapsedMs, boolean due) {
        Pairing stamped = Divergences.stamped(main, 7_000);

        assertThat(
                        Divergences.stampedIfDue(stamped, silentMs, 7_000 + elapsedMs)
                                .writes()
                                .untilMs())
                .isEqualTo(due ? 7_000 + elapsedMs : 7_000);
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

    @Test
    void handOver_repeated_joinsTheMoveOrDoesNothing() throws RefusedException {
        Pairing stopping = Requests.handOver(main, true, 0);
        Pairing urgent = Requests.handOver(stopping, false, 0);

        assertThat(Requests.handOver(stopping, true, 1)).isEqualTo(stopping);
        assertThat(urgent.progress().lossless()).isFalse();
        assertThat(Requests.handOver(urgent, false, 1)).isEqualTo(urgent);
        assertThat(Requests.handOver(recovery, true, 1)).isEqualTo(recovery);
    }

    @Test
    void siteThatHasBeenDown_resumesOnlyWithAnAnswerOrByHand() throws RefusedException {
        Pairing suspended = Decisions.restarted(main, 0);

        assertThat(Decisions.next(suspended, seeing(Optional.empty()), 0)).isEqualTo(suspended);
        assertThat(meet(suspended, recovery, 0).step()).isEqualTo(Step.ACTIVATING);
        assertThat(Requests.force(suspended, 1, 0).step()).isEqualTo(Step.ACTIVATING);
    }

    @Test
    void bothSitesWrote_isReportedAtBoth_untilEitherAcknowledges() throws RefusedException {
        Pairing active = Requests.force(recovery, 1, 10_000);
        Pairing former = Decisions.learned(main, active.ticket(), true, 25_000);
        former = meet(former, active, 26_000);
        former = Divergences.withPlaces(former, Map.of("database app on a1", "in /x"), 27_000);
        active = meet(active, former, 28_000);

        for (Pairing each : List.of(active, former)) {
            assertThat(each.writes().unacknowledged()).hasSize(1);
            assertThat(each.history().reversed().subList(0, 2))
                    .allMatch(event -> event.kind().isAlert())
                    .allMatch(
                            event -> event.text().contains("00:00:10Z until 1970-01-01T00:00:25Z"));
            assertThat(each.history().getLast().text()).contains("mesrs", "app on a1: in /x");
        }
        assertThat(meet(active, former, 29_000)).isEqualTo(active);

        active = meet(Divergences.acknowledged(active, 30_000), former, 31_000);
        assertThat(active.writes().unacknowledged()).isEmpty();
        assertThat(meet(former, active, 31_000).writes().unacknowledged()).isEmpty();
    }

    @Test
    void siteThatWasOffDuringTheTakeover_needsNoAcknowledgement() throws RefusedException {
        Pairing active = Requests.force(recovery, 1, 10_000);
        Pairing former = meet(Decisions.learned(main, active.ticket(), false, 25_000), active, 0);
        former = Divergences.withPlaces(former, Map.of("directory docs", "in /x"), 27_000);
        active = meet(active, former, 28_000);

        assertThat(active.writes().unacknowledged()).isEmpty();
        assertThat(active.history().getLast().text())
                .isEqualTo("mesrs has set aside data of directory docs: in /x");
    }

    @Test
    void dataThatIsSetAside_belongsToTheSitesOwnDatedRecord_untilItTakesOverAgain()
            throws RefusedException {
        Pairing active = Requests.force(recovery, 1, 10_000);
        Pairing undated = Decisions.learned(main, active.ticket(), true, 25_000);
        Pairing former = meet(undated, active, 26_000);
        assertThat(meet(undated, recovery, 26_000)).as("after an old report").isEqualTo(undated);
        assertThat(Divergences.current(undated)).isEmpty();
        assertThat(Divergences.current(former)).isPresent();

        Pairing again = Requests.force(former, 2, 30_000);
        Pairing other = Decisions.learned(meet(active, former, 0), again.ticket(), true, 31_000);
        other = meet(other, again, 32_000);
        assertThat(Divergences.current(other).map(Divergence::site)).contains("cerist");
        assertThat(Divergences.current(Requests.force(former, 2, 25_000))).isEmpty();
        assertThat(Divergences.current(meet(again, other, 0).with(Progress.of(Step.STANDBY))))
                .isEmpty();
    }

    @Test
    void laterFacts_aboutADivergence_areEachAnnouncedOnce() throws RefusedException {
        Pairing active = Requests.force(recovery, 1, 10_000);
        Pairing former = meet(Decisions.learned(main, active.ticket(), true, 25_000), active, 0);
        int known = former.history().size();

        former = Divergences.withPlaces(former, Map.of("directory docs", "in /x"), 0);
        former = Divergences.acknowledged(former, 0);
        former = Divergences.withPlaces(former, Map.of("directory mail", "in /y"), 0);

        assertThat(former.history().stream().skip(known).map(SiteEvent::kind))
                .containsExactly(Kind.SET_ASIDE, Kind.ACKNOWLEDGED, Kind.SET_ASIDE);
        assertThat(Divergences.current(former).orElseThrow().places()).hasSize(2);
    }

    private static Pairing meet(Pairing site, Pairing other, long nowMs) {
        return Decisions.next(site, seeing(Optional.of(Situation.Peer.of(other))), nowMs);
    }

    private static Situation seeing(Optional<Situation.Peer> peer) {
        return new Situation(
                LeaseState.VALID, peer, 0, Optional.empty(), 0, false, Optional.empty(), true);
    }
}
