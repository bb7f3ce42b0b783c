package io.aplomb.balancer.upstream.dns;

import java.util.List;

/** What came of a question. */
sealed interface Answer {

    /** At least one record. */
    record Records(List<Found> found) implements Answer {
        public Records {
            found = List.copyOf(found);
        }
    }

    /** None, and why. */
    record Failure(Problem problem) implements Answer {}

    /** Why there is no record, on which its {@code hold} depends. */
    enum Problem {
        /** There is no such name. */
        ABSENT,
        REFUSED,
        TIMEOUT,
        /** The name has no such record. */
        EMPTY,
        /** The name server failed. */
        OTHER
    }
}
