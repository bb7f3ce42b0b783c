package io.aplomb.balancer.upstream.dns;

import java.util.Locale;

/** The counters of a name server, in the order of {@code show resolvers} (management guide 9.3). */
public enum NameServerCounter {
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

    /** Returns the displayed name. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
