package io.aplomb.base.net;

import org.jspecify.annotations.Nullable;

/**
 * Interface address: an IP address with a prefix length, with the host bits preserved.
 *
 * @param prefixBits 0 to 32 for IPv4, 0 to 128 for IPv6
 */
public record HostAddress(IpAddress ip, int prefixBits) {

    /** Rejects a prefix length that is out of range for the address family. */
    public HostAddress {
        if (prefixBits < 0 || prefixBits > ip.widthBits()) {
            throw new IllegalArgumentException("prefix length out of range: " + prefixBits);
        }
    }

    /**
     * Parses {@code address} or {@code address/bits}. The prefix length defaults to the full
     * address width. Returns null if the text is invalid.
     */
    public static @Nullable HostAddress parse(String text) {
        int slash = text.indexOf('/');
        IpAddress ip = IpAddress.parse(slash < 0 ? text : text.substring(0, slash));
        if (ip == null) {
            return null;
        }
        if (slash < 0) {
            return new HostAddress(ip, ip.widthBits());
        }
        String bits = text.substring(slash + 1);
        if (bits.isEmpty() || bits.length() > 3 || !bits.chars().allMatch(Character::isDigit)) {
            return null;
        }
        int prefixBits = Integer.parseInt(bits);
        return prefixBits > ip.widthBits() ? null : new HostAddress(ip, prefixBits);
    }

    /** Returns the format of {@code ip address}, which always includes the prefix length. */
    @Override
    public String toString() {
        return ip + "/" + prefixBits;
    }
}
