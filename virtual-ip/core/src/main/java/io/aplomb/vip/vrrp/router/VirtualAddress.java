package io.aplomb.vip.vrrp.router;

import io.aplomb.base.Check;
import io.aplomb.base.net.IpAddress;

/**
 * Virtual IP address that the Master holds.
 *
 * @param prefixBits the prefix length; 32 or 128 if not configured
 * @param device the interface name, or empty for the virtual router's interface
 */
public record VirtualAddress(IpAddress address, int prefixBits, String device) {
    public VirtualAddress {
        Check.argument(
                prefixBits >= 0 && prefixBits <= address.widthBits(), "prefix length out of range");
    }

    /** Returns a host address on the virtual router's interface. */
    public static VirtualAddress of(IpAddress address) {
        return new VirtualAddress(address, address.widthBits(), "");
    }

    @Override
    public String toString() {
        return address + "/" + prefixBits + (device.isEmpty() ? "" : " dev " + device);
    }
}
