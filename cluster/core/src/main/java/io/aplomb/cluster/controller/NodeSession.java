package io.aplomb.cluster.controller;

/**
 * One period of a node's presence in the cluster, from joining to leaving. It continues across
 * restarts of the node's daemon.
 *
 * @param number counts the node's joins, from 1; leases and operation requests are bound to one
 *     session
 * @param incarnation identifies the daemon process that started or last resumed it
 * @param up whether the session is active
 * @param revoked whether voters refuse it lease grants because it is believed lost
 * @param revocations how many times it was revoked
 * @param lastResult the sequence number of its last recorded result
 * @param terms what the node's watchdog may assume
 * @param termsVersion increases whenever the terms may have changed
 */
public record NodeSession(
        long number,
        String incarnation,
        boolean up,
        boolean revoked,
        int revocations,
        long lastResult,
        LeaseTerms terms,
        long termsVersion) {
    /**
     * The sequence numbers that a resumption skips. It exceeds the size of a batch of results, so
     * that a delayed batch from the previous daemon counts as already recorded.
     */
    private static final long SKIPPED_RESULTS = 1_000;

    static NodeSession started(long number, String incarnation, LeaseTerms terms) {
        return new NodeSession(number, incarnation, true, false, 0, 0, terms, 0);
    }

    NodeSession resumedBy(String daemon) {
        long result = lastResult + SKIPPED_RESULTS;
        return new NodeSession(
                number, daemon, up, revoked, revocations, result, terms, termsVersion + 1);
    }

    NodeSession ended() {
        return new NodeSession(
                number, incarnation, false, true, revocations, lastResult, terms, termsVersion);
    }

    NodeSession withLastResult(long result) {
        return new NodeSession(
                number, incarnation, up, revoked, revocations, result, terms, termsVersion);
    }

    NodeSession withRevoked(boolean isRevoked) {
        int count = isRevoked ? revocations + 1 : revocations;
        return new NodeSession(
                number, incarnation, up, isRevoked, count, lastResult, terms, termsVersion);
    }

    NodeSession withTerms(LeaseTerms changed) {
        return new NodeSession(
                number,
                incarnation,
                up,
                revoked,
                revocations,
                lastResult,
                changed,
                termsVersion + 1);
    }
}
