package io.aplomb.doctor.facts;

import io.aplomb.base.net.IpAddress;

/** An address of a local interface, with its prefix length. */
public record LocalAddress(String interfaceName, IpAddress address, int prefixBits) {

    /** Returns whether the other address is in the same subnet. */
    public boolean reaches(IpAddress other) {
        return address.v6() == other.v6()
                && address.masked(prefixBits).equals(other.masked(prefixBits));
    }
}
