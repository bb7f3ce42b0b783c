package io.aplomb.vip.vrrp.wire;

/** Anomaly in an accepted advert, to be logged with a rate limit. */
public enum AdvertWarning {
    /**
     * Version 3: the interval differs from the configured one, which RFC 9568 section 7.1 describes
     * as unstable.
     */
    INTERVAL_DIFFERS,
    /** The addresses differ from the configured ones (RFC 9568 section 7.1). */
    ADDRESSES_DIFFER,
    /**
     * Both the sender and this router are the address owner (RFC 9568 section 7.1, erratum 8298).
     */
    TWO_OWNERS
}
