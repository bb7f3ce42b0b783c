package io.aplomb.doctor.facts;

import io.aplomb.base.net.IpAddress;

/** An address that an interface of this machine has, with the length of its network's prefix. */
public record LocalAddress(String interfaceName, IpAddress address, int prefixBits) {

    /** Whether another one is in its network. */
    public boolean reaches(IpAddress other) {
        return address.v6() == other.v6()
                && address.masked(prefixBits).equals(other.masked(prefixBits));
    }
}
