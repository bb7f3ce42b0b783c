package io.aplomb.balancer.tls.acme;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RenewalPlanTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void certificate_isRenewedWhenAThirdOfItsLifeIsLeft() {
        assertThat(RenewalPlan.of(START, START.plus(Duration.ofDays(90))).due())
                .isEqualTo(START.plus(Duration.ofDays(60)));
        assertThat(RenewalPlan.of(START, START.plus(Duration.ofDays(6))).due())
                .isEqualTo(START.plus(Duration.ofDays(4)));
    }

    @Test
    void suggestionOfTheAuthority_onlyAdvancesTheRenewal_andKeepsTheBackoff() {
        RenewalPlan plan = RenewalPlan.of(START, START.plus(Duration.ofDays(90)));
        Instant early = START.plus(Duration.ofDays(10));

        assertThat(plan.suggesting(early).due()).isEqualTo(early);
        assertThat(plan.suggesting(early).suggesting(START.plus(Duration.ofDays(95))).due())
                .isEqualTo(plan.due());
        assertThat(plan.suggesting(early).failed(early, null).suggesting(START).due())
                .isEqualTo(early.plus(Duration.ofMinutes(5)));
    }

    @Test
    void window_spreadsTheRenewals_andBoundsTheTimeOfTheNextRequest() {
        Instant end = START.plus(Duration.ofDays(2));
        RenewalWindow window = new RenewalWindow(START, end, null);

        assertThat(LongStream.range(0, 20).mapToObj(BigInteger::valueOf).map(window::timeFor))
                .doesNotHaveDuplicates()
                .allMatch(time -> !time.isBefore(START) && time.isBefore(end));
        assertThat(window.timeFor(BigInteger.TEN)).isEqualTo(window.timeFor(BigInteger.TEN));
        assertThat(window.nextRequest(START)).isEqualTo(START.plus(Duration.ofHours(6)));
        assertThat(new RenewalWindow(START, end, START).nextRequest(START))
                .isEqualTo(START.plusSeconds(60));
        assertThat(new RenewalWindow(START, end, end).nextRequest(START))
                .isEqualTo(START.plus(Duration.ofDays(1)));
    }

    @Test
    void backoff_repeatedFailures_doublesFromFiveMinutesToADay() {
        RenewalPlan plan =
                RenewalPlan.of(START.minus(Duration.ofDays(61)), START.plus(Duration.ofDays(29)));
        assertThat(plan.due()).isBefore(START);
        Duration[] pauses = new Duration[12];
        for (int failure = 0; failure < pauses.length; failure++) {
            plan = plan.failed(START, null);
            pauses[failure] = Duration.between(START, plan.due());
        }
        assertThat(pauses)
                .startsWith(Duration.ofMinutes(5), Duration.ofMinutes(10), Duration.ofMinutes(20))
                .endsWith(Duration.ofDays(1), Duration.ofDays(1))
                .isSorted();
    }

    @Test
    void backoff_whileANameIsMissing_staysAt15MinutesForTwoDays() {
        RenewalPlan plan = RenewalPlan.first();
        Instant now = START;
        while (now.isBefore(START.plus(Duration.ofDays(2)))) {
            plan = plan.failed(now, null);
            assertThat(plan.due()).isBetween(now.plusSeconds(300), now.plusSeconds(900));
            now = plan.due();
        }
        assertThat(plan.withoutPause().due()).isBefore(START);
    }

    @Test
    void nameThatFails_isLeftOutAtOnceIfItIsNew_andOtherwiseOnlyShortlyBeforeTheEnd() {
        NameCoverage own =
                new NameCoverage(List.of("a", "b"), START, START.plus(Duration.ofDays(90)));
        Instant due = START.plus(Duration.ofDays(60));
        Instant late = START.plus(Duration.ofDays(82));

        assertThat(NameCoverage.NONE.needsOrderFor(List.of("a"), true, START)).isTrue();
        assertThat(NameCoverage.NONE.needsOrderFor(List.of(), true, START)).isFalse();
        assertThat(own.needsOrderFor(List.of("a", "b"), false, START)).isFalse();
        assertThat(own.needsOrderFor(List.of("a", "b", "c"), false, START)).isTrue();
        assertThat(own.needsOrderFor(List.of("a", "b"), true, due)).isTrue();
        assertThat(own.needsOrderFor(List.of("a"), true, due)).isFalse();
        assertThat(own.needsOrderFor(List.of("a"), true, late)).isTrue();

        NameCoverage smaller = new NameCoverage(List.of("a"), due, due.plus(Duration.ofDays(90)));
        assertThat(own.isSupersededBy(smaller, due)).isFalse();
        assertThat(own.isSupersededBy(smaller, late)).isTrue();
        assertThat(NameCoverage.NONE.isSupersededBy(smaller, due)).isTrue();
    }

    @Test
    void retryAfter_sentByAuthority_isHonoured() {
        Instant later = START.plus(Duration.ofDays(3));
        assertThat(RenewalPlan.first().failed(START, later).due()).isEqualTo(later);
        assertThat(RenewalPlan.first().failed(START, START).due()).isAfter(START);
    }

    @Test
    void certificate_dueWhenItIsIssued_isNotOrderedAgainAtOnce() {
        Instant now = Instant.ofEpochSecond(1_000);
        assertThat(RenewalPlan.of(Instant.EPOCH, now).issuedAt(now).due())
                .isEqualTo(now.plusSeconds(3_600));
    }
}
