package io.aplomb.balancer.tls.acme;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * When to ask for a certificate.
 *
 * @param from since when the present one is valid; null when there is none yet
 * @param until when it ends
 * @param failures tries in a row that failed since
 * @param notBefore no earlier than this: after a failure, or because the authority said so
 */
record RenewalPlan(
        @Nullable Instant from, Instant until, int failures, @Nullable Instant notBefore) {

    /** Of its life, this part is left when it is renewed: 30 of 90 days, 2 of 6. */
    private static final int PART_LEFT = 3;

    private static final Duration FIRST_PAUSE = Duration.ofMinutes(5);

    /** Some authorities count failures an hour and a week; one a day never meets such a limit. */
    private static final Duration LONGEST_PAUSE = Duration.ofDays(1);

    private static final Duration LEAST_INTERVAL = Duration.ofHours(1);

    private static final int DOUBLINGS = 10;

    /** For a certificate that is there. */
    static RenewalPlan of(Instant from, Instant until) {
        return new RenewalPlan(from, until, 0, null);
    }

    /** For one that was never given out. */
    static RenewalPlan first() {
        return new RenewalPlan(null, Instant.EPOCH, 0, null);
    }

    Instant due() {
        Instant wanted =
                from == null
                        ? Instant.EPOCH
                        : until.minus(Duration.between(from, until).dividedBy(PART_LEFT));
        return notBefore != null && notBefore.isAfter(wanted) ? notBefore : wanted;
    }

    /**
     * After a try that failed: the pause doubles from 5 minutes to a day.
     *
     * @param retryAfter when the authority wants to be asked again, null when it did not say
     */
    RenewalPlan failed(Instant now, @Nullable Instant retryAfter) {
        Duration doubled = FIRST_PAUSE.multipliedBy(1L << Math.min(failures, DOUBLINGS));
        Instant next = now.plus(doubled.compareTo(LONGEST_PAUSE) < 0 ? doubled : LONGEST_PAUSE);
        return new RenewalPlan(
                from,
                until,
                failures + 1,
                retryAfter != null && retryAfter.isAfter(next) ? retryAfter : next);
    }

    /**
     * To a clock that is far ahead a new certificate is due at once: that must not become a flood
     * of orders.
     */
    RenewalPlan issuedAt(Instant now) {
        return due().isAfter(now)
                ? this
                : new RenewalPlan(from, until, 0, now.plus(LEAST_INTERVAL));
    }

    /** As wanted by somebody now. */
    RenewalPlan hurried() {
        return new RenewalPlan(null, until, failures, null);
    }
}
