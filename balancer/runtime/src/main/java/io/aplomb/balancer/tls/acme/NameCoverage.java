package io.aplomb.balancer.tls.acme;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The wanted names for which a certificate is valid. It decides when a certificate that lacks some
 * of them takes the place of another.
 *
 * @param from the start of the certificate's validity
 * @param until its end
 */
record NameCoverage(List<String> names, Instant from, Instant until) {
    /** That of a placeholder. */
    static final NameCoverage NONE = new NameCoverage(List.of(), Instant.EPOCH, Instant.EPOCH);

    /** A name that fails is given up for the last tenth of the lifetime: 9 of 90 days. */
    private static final int LAST_SHARE = 10;

    /**
     * Returns whether a certificate for other names may replace this one. A name that works stays
     * as long as possible, because its failure may be a passing one.
     */
    boolean mayGiveWayTo(List<String> others, Instant now) {
        Instant late = until.minus(Duration.between(from, until).dividedBy(LAST_SHARE));
        return !others.isEmpty() && (others.containsAll(names) || now.isAfter(late));
    }

    /**
     * Returns whether a certificate should be ordered for only the names that have been proved.
     *
     * @param due whether this one should be renewed
     */
    boolean needsOrderFor(List<String> proved, boolean due, Instant now) {
        return mayGiveWayTo(proved, now) && (due || !names.containsAll(proved));
    }

    /** Returns whether another balancer's certificate should replace this one. */
    boolean isSupersededBy(NameCoverage offered, Instant now) {
        boolean addsNames = offered.names.containsAll(names) && !names.containsAll(offered.names);
        return mayGiveWayTo(offered.names, now) && (addsNames || !offered.from.isBefore(from));
    }
}
