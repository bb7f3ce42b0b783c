package io.aplomb.balancer.upstream.dns;

import java.util.Locale;

/**
 * What is counted of a name server, in the order of {@code show resolvers} (management manual 9.3).
 */
public enum Tally {
    SENT,
    SND_ERROR,
    VALID,
    UPDATE,
    CNAME,
    CNAME_ERROR,
    ANY_ERR,
    NX,
    TIMEOUT,
    REFUSED,
    OTHER,
    INVALID,
    TOO_BIG,
    TRUNCATED,
    OUTDATED;

    /** As it is shown. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
