package io.aplomb.balancer.upstream.dns;

import java.util.List;

/** Result of a DNS query. */
sealed interface DnsResult {

    /** A successful result with at least one record. */
    record Records(List<RecordData> found) implements DnsResult {
        public Records {
            found = List.copyOf(found);
        }
    }

    /** A result without records. */
    record Failure(Problem problem) implements DnsResult {}

    /** Reason for the absence of records, which selects the {@code hold} period. */
    enum Problem {
        /** The name does not exist (NXDOMAIN). */
        ABSENT,
        REFUSED,
        TIMEOUT,
        /** The name has no record of the requested type. */
        EMPTY,
        /** Any other name server error. */
        OTHER
    }
}
