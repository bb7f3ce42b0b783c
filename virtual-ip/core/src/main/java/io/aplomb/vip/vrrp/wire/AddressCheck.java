package io.aplomb.vip.vrrp.wire;

/**
 * Handling of an advert whose addresses differ from the configured ones (RFC 9568 section 7.1: MAY
 * verify, SHOULD log).
 */
public enum AddressCheck {
    /**
     * Discard the advert, as RFC 3768 section 7.1 and keepalived do. Two routers with different
     * addresses then both become Master.
     */
    REFUSE,
    /** Accept the advert and log the difference, as in RFC 9568. */
    REMARK,
    /**
     * Do not compare the addresses: keepalived's {@code skip_check_adv_addr} for a Master that was
     * already checked.
     */
    SKIP
}
