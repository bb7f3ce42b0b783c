package io.aplomb.vip.model;

/** Scope of an address or route, with the kernel's numeric value. */
public enum AddressScope {
    GLOBAL(0),
    SITE(200),
    LINK(253),
    HOST(254),
    NOWHERE(255);

    private final int number;

    AddressScope(int number) {
        this.number = number;
    }

    /** Returns the value for {@code rtm_scope} and {@code ifa_scope} in rtnetlink. */
    public int number() {
        return number;
    }
}
