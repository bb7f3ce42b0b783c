package io.aplomb.sites.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import io.aplomb.sites.model.Lease;
import io.aplomb.sites.model.Ticket;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the end of a lease, at the {@link Arbiter} and on the holder's {@link LeaseClock}. */
class LeaseTest {
    private static final Optional<Lease> LEASE = Optional.of(new Lease(30, 50));
    private static final Ticket HELD = new Ticket(3, 0, "main", true, LEASE);
    private static final Ticket EARLIER = new Ticket(1, 0, "main", true, LEASE);
    private static final Ticket CLAIMED = new Ticket(4, 0, "recovery", false, LEASE);

    private static final long START_MS = 5_000;
    private static final long EXPIRY_MS = START_MS + 80_000;
    private static final Arbiter ARBITER = new Arbiter(HELD, START_MS, 7);

    private static Arbiter.Request request(String site, Ticket known) {
        return new Arbiter.Request(site, known, Optional.empty(), 0);
    }

    private static Arbiter.Request claim(Ticket known, Ticket wanted, long renewals) {
        return new Arbiter.Request("recovery", known, Optional.of(wanted), renewals);
    }

    @Test
    void arbiter_renewsOnlyForTheHolderInItsEpoch() {
        Arbiter.Request renewal = request("main", HELD);
        Arbiter renewed = ARBITER.after(renewal, EXPIRY_MS);
        assertThat(renewed).isEqualTo(new Arbiter(HELD, EXPIRY_MS, 8));
        assertThat(renewed.answer(renewal, EXPIRY_MS))
                .isEqualTo(new Arbiter.Answer(HELD, true, false, 8));

        for (Arbiter.Request other : List.of(request("recovery", HELD), request("main", EARLIER))) {
            assertThat(ARBITER.after(other, EXPIRY_MS)).isEqualTo(ARBITER);
            assertThat(ARBITER.answer(other, EXPIRY_MS))
                    .isEqualTo(new Arbiter.Answer(HELD, false, true, 7));
        }
    }

    @Test
    void arbiter_grantsAClaimOnlyAfterTheLeaseAndItsMargin() {
        Arbiter.Request claim = claim(HELD, CLAIMED, 7);

        assertThat(ARBITER.after(claim, EXPIRY_MS - 1)).isEqualTo(ARBITER);
        assertThat(ARBITER.after(claim, EXPIRY_MS)).isEqualTo(new Arbiter(CLAIMED, EXPIRY_MS, 8));
    }

    @Test
    void arbiter_refusesAClaimThatIsOutdatedOrForAnotherSite() {
        assertThat(
                        List.of(
                                claim(HELD, CLAIMED, 6),
                                claim(EARLIER, CLAIMED, 7),
                                claim(HELD, new Ticket(2, 0, "recovery", false, LEASE), 7),
                                claim(HELD, new Ticket(5, 0, "main", false, LEASE), 7)))
                .allMatch(each -> ARBITER.after(each, EXPIRY_MS).equals(ARBITER));
    }

    @Test
    void arbiter_thatHasLearnedTheEndOfTheLease_grantsNothing() {
        Ticket unlimited = HELD.revised(Optional.empty());
        Arbiter informed = ARBITER.after(request("main", unlimited), 6_000);

        assertThat(informed).isEqualTo(new Arbiter(unlimited, 6_000, 8));
        assertThat(informed.after(claim(unlimited, CLAIMED, 8), Long.MAX_VALUE))
                .isEqualTo(informed);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 9999, UNKNOWN",
        "0, 10000, EXPIRED",
        "1, 2999, UNKNOWN",
        "1, 3000, EXPIRED",
        "2, 0, EXPIRED"
    })
    void clock_afterStartsWithoutARenewal_allowsLessTimeForTheFirst(
            int unrenewedStarts, long elapsedMs, LeaseState expected) {
        LeaseClock clock = new LeaseClock(unrenewedStarts);
        clock.state(HELD, START_MS);

        assertThat(clock.state(HELD, START_MS + elapsedMs)).isEqualTo(expected);
    }

    @Test
    void clock_keepsTheLatestRenewalOfTheLatestEpoch() {
        LeaseClock clock = new LeaseClock(2);
        clock.renewed(3, 30_000);
        clock.renewed(3, 40_000);
        clock.renewed(3, 35_000);
        clock.renewed(1, 90_000);

        assertThat(clock.state(HELD, 39_999)).isEqualTo(LeaseState.VALID);
        assertThat(clock.state(HELD, 40_000)).isEqualTo(LeaseState.EXPIRED);
        assertThat(clock.state(CLAIMED, 20_000)).isEqualTo(LeaseState.UNKNOWN);
    }
}
