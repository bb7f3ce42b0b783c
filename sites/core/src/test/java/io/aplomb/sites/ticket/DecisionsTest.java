package io.aplomb.sites.ticket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aplomb.base.RefusedException;
import io.aplomb.sites.model.Arbitration;
import io.aplomb.sites.model.Lease;
import io.aplomb.sites.model.Link;
import io.aplomb.sites.model.Machine;
import io.aplomb.sites.model.Pairing;
import io.aplomb.sites.model.Progress;
import io.aplomb.sites.model.Site;
import io.aplomb.sites.model.Step;
import io.aplomb.sites.model.Ticket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests single steps of two sites. The main site holds a ticket whose lease ends after 80 s. */
class DecisionsTest {
    private static final Site MAIN = new Site("main", List.of());
    private static final Site RECOVERY = new Site("recovery", List.of());
    private static final Lease LEASE = new Lease(30, 50);
    private static final Ticket TICKET = new Ticket(1, 1, "main", true, Optional.of(LEASE));
    private static final Map<String, Long> FLOORS = Map.of("db", 9L);

    private Pairing holder = site(new Link("pair", true, MAIN, RECOVERY));
    private Pairing standby = site(new Link("pair", false, RECOVERY, MAIN));

    private LeaseState lease = LeaseState.VALID;
    private Optional<Situation.Peer> peer = Optional.empty();
    private Optional<Arbiter.Answer> answer = Optional.empty();
    private Optional<Map<String, Long>> drained = Optional.empty();
    private long ageMs;
    private boolean done;
    private boolean complete = true;

    private static Pairing site(Link link) {
        return arbitrated(Pairing.create(link, 0).with(TICKET), true);
    }

    private static Pairing arbitrated(Pairing site, boolean automatic) {
        Arbitration arbitration = new Arbitration(new Machine("w", "", ""), LEASE, automatic);
        return site.with(site.configuration().withArbitration(Optional.of(arbitration)));
    }

    private static Pairing unarbitrated(Pairing site) {
        return site.with(site.configuration().withArbitration(Optional.empty()));
    }

    private static Pairing at(Pairing site, Step step, long attempt, boolean lossless) {
        return site.with(new Progress(step, attempt, lossless, Map.of()));
    }

    private static Pairing at(Pairing site, Step step) {
        return site.with(Progress.of(step));
    }

    private void hear(Pairing other) {
        peer = Optional.of(Situation.Peer.of(other));
    }

    private Pairing next(Pairing site) {
        return Decisions.next(
                site, new Situation(lease, peer, ageMs, answer, ageMs, done, drained, complete), 0);
    }

    @Test
    void renewal_comesOnlyFromASiteThatDoesNotClaim_inTheSameEpoch() {
        assertThat(Stream.of(Step.values()).filter(it -> Decisions.renews(at(standby, it), TICKET)))
                .containsExactly(Step.STANDBY, Step.DRAINED);
        assertThat(Decisions.renews(standby, holder.nextTicket("main", false, Optional.empty())))
                .isFalse();
    }

    @Test
    void steps_thatWriteOrHoldTheTicket_areThoseOfTheHolder() {
        List<Step> writing =
                List.of(Step.ACTIVATING, Step.STARTING, Step.ACTIVE, Step.STOPPING, Step.FREEZING);

        assertThat(Stream.of(Step.values()).filter(Step::mayWrite)).isEqualTo(writing);
        assertThat(Stream.of(Step.values()).filter(it -> it.holdsTicket() && !it.mayWrite()))
                .containsExactly(Step.SUSPENDED);
        assertThat(Stream.of(Step.values()).filter(Step::runsApplication))
                .containsExactly(Step.STARTING, Step.ACTIVE);
        assertThat(Decisions.expired(standby, 0)).isEqualTo(standby);
    }

    @Test
    void holderThatHasBeenDown_isConfirmedByARenewalOrAReportOfItsTicket() {
        assertThat(Decisions.isCurrent(standby, false, peer)).isTrue();
        assertThat(Decisions.isCurrent(holder, true, peer)).isTrue();
        hear(standby.with(TICKET.revised(Optional.empty())));
        assertThat(Decisions.isCurrent(holder, false, peer)).isFalse();
        hear(standby);
        assertThat(Decisions.isCurrent(holder, false, peer)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "ACTIVATING, VALID, true, STARTING",
        "ACTIVATING, VALID, false, ACTIVATING",
        "ACTIVATING, UNKNOWN, true, ACTIVATING",
        "STARTING, VALID, true, ACTIVE",
        "STARTING, VALID, false, STARTING",
        "SUSPENDED, VALID, false, ACTIVATING",
        "SUSPENDED, UNKNOWN, true, SUSPENDED"
    })
    void activation_needsTheLease(Step step, LeaseState state, boolean isDone, Step expected) {
        lease = state;
        done = isDone;

        assertThat(next(at(holder, step)).step()).isEqualTo(expected);
    }

    @Test
    void lease_isAddedOnceTheArbitratorRenewsAndTheOtherSiteKnowsIt() {
        Ticket unlimited = TICKET.revised(Optional.empty());
        holder = holder.with(unlimited);
        standby = standby.with(unlimited);
        hear(standby);
        answer = Optional.of(new Arbiter.Answer(unlimited, false, false, 0));
        assertThat(next(holder)).isEqualTo(holder);
        hear(unarbitrated(standby));
        answer = Optional.of(new Arbiter.Answer(unlimited, true, false, 0));
        assertThat(next(holder)).isEqualTo(holder);

        hear(standby);
        assertThat(next(holder).ticket()).isEqualTo(new Ticket(1, 3, "main", true, TICKET.lease()));
    }

    @Test
    void lease_isRemovedByTheStandbySite_orOfferedForRemovalByTheActiveOne()
            throws RefusedException {
        Ticket unlimited = TICKET.revised(Optional.empty());
        hear(holder);
        assertThat(next(standby)).isEqualTo(standby);
        hear(unarbitrated(holder));
        assertThat(next(standby).ticket()).isEqualTo(unlimited);

        assertThat(Requests.endLease(holder).ticket()).isEqualTo(unlimited);
        for (Pairing site : List.of(standby, holder.with(unlimited))) {
            assertThatThrownBy(() -> Requests.endLease(site)).hasMessageContaining("no lease");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "true, true, 0, FREEZING",
        "true, false, 119999, STOPPING",
        "true, false, 120000, ACTIVATING",
        "false, false, 119999, STOPPING",
        "false, false, 120000, FREEZING"
    })
    void switchover_whoseApplicationDoesNotStop_goesOnOnlyIfLossIsAccepted(
            boolean lossless, boolean isDone, long elapsedMs, Step expected) {
        done = isDone;
        ageMs = elapsedMs;

        assertThat(next(at(holder, Step.STOPPING, 5, lossless)).step()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "true, DRAINED, 5, 0, STANDBY",
        "false, DRAINED, 5, 0, FREEZING",
        "true, DRAINED, 4, 0, FREEZING",
        "true, STANDBY, 5, 0, FREEZING",
        "true, STANDBY, 5, 120000, ACTIVATING"
    })
    void switchover_handsOverOnlyAfterTheOtherSiteHasDrainedThisAttempt(
            boolean isDone, Step theirs, long attempt, long elapsedMs, Step expected) {
        done = isDone;
        ageMs = elapsedMs;
        hear(at(standby, theirs, attempt, true));

        Pairing next = next(at(holder, Step.FREEZING, 5, true));

        assertThat(next.step()).isEqualTo(expected);
        assertThat(next.writes().divergences()).isEmpty();
    }

    @Test
    void switchover_thatAcceptsLoss_doesNotWait_andIsRecorded() {
        done = true;

        Pairing next = next(at(holder, Step.FREEZING, 5, false));

        assertThat(next.ticket()).isEqualTo(new Ticket(2, 0, "recovery", false, TICKET.lease()));
        assertThat(next.writes().divergences()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "STANDBY, FREEZING, 5, true, DRAINED",
        "STANDBY, FREEZING, 5, false, STANDBY",
        "STANDBY, STOPPING, 5, true, STANDBY",
        "DRAINED, FREEZING, 5, true, DRAINED",
        "DRAINED, FREEZING, 6, true, STANDBY",
        "DRAINED, ACTIVATING, 5, true, STANDBY"
    })
    void standby_isDrainedOnlyWhileTheHolderIsFrozenInTheSameAttempt(
            Step own, Step theirs, long attempt, boolean lossless, Step expected) {
        drained = Optional.of(FLOORS);
        hear(at(holder, theirs, attempt, lossless));

        assertThat(next(at(standby, own, 5, true)).step()).isEqualTo(expected);
    }

    @Test
    void report_ofAnotherTicket_isDisregarded() {
        drained = Optional.of(FLOORS);
        hear(
                at(holder, Step.FREEZING, 5, true)
                        .with(new Ticket(1, 0, "main", true, TICKET.lease())));

        assertThat(next(standby)).isEqualTo(standby);
    }

    @ParameterizedTest
    @CsvSource({"true, 1, without loss", "false, 0, without the last writes of main"})
    void grant_requiresTheDrainedPositions_andAnnouncesALoss(
            boolean lossless, int floors, String text) {
        standby = standby.with(new Progress(Step.DRAINED, 5, true, FLOORS));
        Ticket granted = holder.nextTicket("recovery", lossless, Optional.empty());

        Pairing next = Decisions.learned(standby, granted, true, 0);

        assertThat(next.progress().floors()).hasSize(floors);
        assertThat(next.history().getLast().text()).endsWith(text);
    }

    @ParameterizedTest
    @CsvSource({
        "true, true, 10000, CLAIMING",
        "true, true, 9999, STANDBY",
        "true, false, 10000, STANDBY",
        "false, true, 10000, STANDBY"
    })
    void automaticClaim_needsSilenceAndACompleteCopy(
            boolean automatic, boolean isComplete, long silentMs, Step expected) {
        complete = isComplete;
        ageMs = silentMs;

        assertThat(next(arbitrated(standby, automatic)).step()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "true, true, 80000, REQUESTING",
        "true, true, 79999, CLAIMING",
        "true, false, 100000, CLAIMING",
        "false, false, 99999, CLAIMING",
        "false, false, 100000, STANDBY"
    })
    void claim_isSentOnceTheLeaseHasEndedHereAndAtTheArbitrator(
            boolean automatic, boolean expired, long elapsedMs, Step expected)
            throws RefusedException {
        answer = Optional.of(new Arbiter.Answer(TICKET, false, expired, 7));
        ageMs = elapsedMs;

        assertThat(next(Requests.claim(arbitrated(standby, automatic))).step()).isEqualTo(expected);
    }

    @Test
    void claim_countsOnlyForItsTicket_andEndsWhenTheHolderAnswers() {
        Pairing claiming = at(standby, Step.CLAIMING);
        Ticket later = holder.nextTicket("main", false, TICKET.lease());
        ageMs = 80_000;
        answer = Optional.of(new Arbiter.Answer(later, false, true, 7));
        assertThat(next(claiming)).isEqualTo(claiming);
        assertThat(Decisions.learned(claiming, later, true, 0).step()).isEqualTo(Step.STANDBY);

        hear(holder);
        assertThat(next(claiming)).isEqualTo(standby);
    }

    @Test
    void sentClaim_isGivenUpOnlyAfterAnotherRenewalAtTheArbitrator() throws RefusedException {
        Pairing requesting = at(standby, Step.REQUESTING, 7, false);
        Ticket wanted = new Ticket(2, 0, "recovery", false, TICKET.lease());
        assertThat(Requests.toArbitrator(requesting))
                .isEqualTo(new Arbiter.Request("recovery", TICKET, Optional.of(wanted), 7));
        assertThat(Requests.claim(requesting)).isEqualTo(requesting);

        hear(holder);
        answer = Optional.of(new Arbiter.Answer(TICKET, false, true, 7));
        assertThat(next(requesting)).isEqualTo(requesting);
        answer = Optional.of(new Arbiter.Answer(wanted, true, false, 8));
        assertThat(next(requesting)).isEqualTo(requesting);
        answer = Optional.of(new Arbiter.Answer(TICKET, false, false, 8));
        assertThat(next(requesting)).isEqualTo(standby);
    }
}
