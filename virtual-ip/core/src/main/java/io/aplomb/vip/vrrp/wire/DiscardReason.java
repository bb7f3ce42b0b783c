package io.aplomb.vip.vrrp.wire;

/**
 * Reason for discarding an advert. There is one constant for each check of RFC 9568 section 7.1 and
 * RFC 3768 section 7.1 and for keepalived's additional checks, in the order in which they run.
 */
public enum DiscardReason {
    /**
     * The source is this router's address: the advert was looped back or the address is duplicated.
     */
    OWN_SOURCE("RFC 9568 section 6.4.3", "source is our own address"),
    /** The TTL or hop limit is not 255, so a router may have forwarded it. */
    HOP_LIMIT("RFC 9568 section 7.1", "hop limit is not 255"),
    /** A unicast peer's TTL or hop limit is outside its configured bounds. */
    PEER_HOP_LIMIT("keepalived min_ttl, max_ttl", "hop limit outside the peer's bounds"),
    /** The advert was multicast although unicast is configured, or the reverse. */
    DESTINATION("keepalived unicast_peer", "multicast/unicast mismatch"),
    /** The source is not a configured peer. */
    SOURCE_NOT_PEER("keepalived check_unicast_src", "source is not a unicast peer"),
    /** The version differs from the configured one. */
    VERSION("RFC 9568 section 7.1", "version mismatch"),
    /** Not an advertisement. */
    TYPE("RFC 9568 section 7.1", "unknown packet type"),
    /** The packet is shorter than its address count implies. */
    TRUNCATED("RFC 9568 section 7.1", "incomplete packet"),
    /** The packet is longer than its address count implies. */
    TRAILING("keepalived", "trailing bytes"),
    /** The checksum does not match in any style accepted. */
    CHECKSUM("RFC 9568 section 7.1", "wrong checksum"),
    /** The VRID is that of another virtual router. */
    VRID("RFC 9568 section 7.1", "virtual router id not configured here"),
    /**
     * This router is the address owner. Applies only in strict mode, because ignoring the other
     * Master leaves the conflict unresolved.
     */
    LOCAL_OWNER("RFC 3768 section 7.1", "this router owns the addresses"),
    /** The advert has no addresses, but some are configured. */
    NO_ADDRESSES("RFC 9568 section 5.2.5", "address count is 0"),
    /** The authentication type is undefined. */
    AUTHENTICATION_UNKNOWN("RFC 2338 section 5.3.6", "unknown authentication type"),
    /** The authentication type differs from the configured one. */
    AUTHENTICATION_MISMATCH("RFC 2338 section 7.1", "authentication type mismatch"),
    /** The password differs. */
    AUTHENTICATION_FAILED("RFC 2338 section 7.1", "wrong password"),
    /** Version 2: the sender's interval differs from the configured one. */
    INTERVAL_MISMATCH("RFC 3768 section 7.1", "advert interval mismatch"),
    /** Version 3: the interval is 0, so no timeout can be computed. */
    INTERVAL_ZERO("RFC 9568 section 7.1, erratum 8301", "advert interval is 0"),
    /** Strict mode: the first IPv6 address must be link-local. */
    FIRST_NOT_LINK_LOCAL("RFC 9568 section 5.2.9", "first address is not link-local"),
    /** The number of addresses differs from the configuration. */
    ADDRESS_COUNT("RFC 3768 section 7.1", "address count mismatch"),
    /** The addresses differ from the configuration. */
    ADDRESS_LIST("RFC 3768 section 7.1", "address list mismatch");

    private final String source;
    private final String label;

    DiscardReason(String source, String label) {
        this.source = source;
        this.label = label;
    }

    /** Returns the RFC section or keepalived option that requires the check. */
    public String source() {
        return source;
    }

    /** Returns a short description for logs and statistics. */
    public String label() {
        return label;
    }
}
