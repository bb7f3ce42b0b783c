package io.aplomb.vip.vrrp.wire;

/** The two VRRP versions in use, which are not interoperable. */
public enum VrrpVersion {
    /** RFC 3768: IPv4 only, intervals in whole seconds, and an insecure clear-text password. */
    V2(2),
    /** RFC 9568: IPv4 and IPv6, intervals of centiseconds. */
    V3(3);

    private final int number;

    VrrpVersion(int number) {
        this.number = number;
    }

    /** Returns the value of an advert's 4-bit version field. */
    public int number() {
        return number;
    }
}
