package io.aplomb.balancer.tls.acme;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Immutable schedule for the next order of a certificate.
 *
 * @param from start of the current certificate's validity; null if there is none yet
 * @param until end of its validity
 * @param failures number of consecutive failed attempts
 * @param notBefore earliest time of the next attempt, set by backoff or by the authority
 * @param suggested the time in the authority's renewal window; null if it has named none
 */
record RenewalPlan(
        @Nullable Instant from,
        Instant until,
        int failures,
        @Nullable Instant notBefore,
        @Nullable Instant suggested) {

    /** A certificate is renewed when one third of its lifetime remains: 30 of 90 days, 2 of 6. */
    private static final int REMAINING_LIFETIME_DIVISOR = 3;

    private static final Duration FIRST_PAUSE = Duration.ofMinutes(5);

    /**
     * Some authorities limit failures per hour and per week; one attempt per day stays below these
     * limits.
     */
    private static final Duration LONGEST_PAUSE = Duration.ofDays(1);

    /** The pause while a name is missing. Let's Encrypt allows five failures in an hour. */
    private static final Duration MISSING_PAUSE = Duration.ofMinutes(15);

    /** The attempts after which that pause doubles: at first, those of two days. */
    private static final int MISSING_ATTEMPTS = 200;

    private static final Duration MIN_INTERVAL = Duration.ofHours(1);

    private static final int DOUBLINGS = 10;

    /** Returns the schedule for an existing certificate. */
    static RenewalPlan of(Instant from, Instant until) {
        return new RenewalPlan(from, until, 0, null, null);
    }

    /** Returns the schedule for a certificate that has never been issued. */
    static RenewalPlan first() {
        return new RenewalPlan(null, Instant.EPOCH, 0, null, null);
    }

    Instant due() {
        Instant usual =
                from == null
                        ? Instant.EPOCH
                        : until.minus(
                                Duration.between(from, until)
                                        .dividedBy(REMAINING_LIFETIME_DIVISOR));
        Instant wanted = suggested != null && suggested.isBefore(usual) ? suggested : usual;
        return notBefore != null && notBefore.isAfter(wanted) ? notBefore : wanted;
    }

    /**
     * Returns the schedule with the authority's suggestion. That can only advance the renewal, so
     * that a wrong answer cannot let the certificate expire. A backoff still applies.
     */
    RenewalPlan suggesting(@Nullable Instant time) {
        return new RenewalPlan(from, until, failures, notBefore, time);
    }

    /**
     * Returns the schedule after a failed attempt. The backoff doubles from 5 minutes up to {@link
     * #longestPause}.
     *
     * @param retryAfter the retry time that the authority requested, or null
     */
    RenewalPlan failed(Instant now, @Nullable Instant retryAfter) {
        Duration doubled = FIRST_PAUSE.multipliedBy(1L << Math.min(failures, DOUBLINGS));
        Instant next = now.plus(Collections.min(List.of(doubled, longestPause(), LONGEST_PAUSE)));
        return new RenewalPlan(
                from,
                until,
                failures + 1,
                retryAfter != null && retryAfter.isAfter(next) ? retryAfter : next,
                suggested);
    }

    /**
     * While a name is missing, somebody is probably about to move it in the DNS. Otherwise, two
     * attempts fall into the last tenth of the lifetime, in which a failing name is given up.
     */
    private Duration longestPause() {
        if (from == null) {
            return MISSING_PAUSE.multipliedBy(
                    1L << Math.min(failures / MISSING_ATTEMPTS, DOUBLINGS));
        }
        return Collections.max(List.of(FIRST_PAUSE, Duration.between(from, until).dividedBy(20)));
    }

    /** Returns the schedule without the pause after a failure. */
    RenewalPlan withoutPause() {
        return new RenewalPlan(from, until, failures, null, suggested);
    }

    /**
     * Returns the schedule for a newly issued certificate. If the local clock is far ahead, the
     * certificate is due immediately; a minimum interval then prevents a flood of orders.
     */
    RenewalPlan issuedAt(Instant now) {
        return due().isAfter(now)
                ? this
                : new RenewalPlan(from, until, 0, now.plus(MIN_INTERVAL), suggested);
    }

    /** Returns a schedule that is due immediately, for a manual renewal. */
    RenewalPlan dueNow() {
        return new RenewalPlan(null, until, failures, null, suggested);
    }
}
