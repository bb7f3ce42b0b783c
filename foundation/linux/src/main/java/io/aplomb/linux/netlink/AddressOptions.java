package io.aplomb.linux.netlink;

import io.aplomb.base.net.IpAddress;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Options for adding an interface address (ip-address(8)).
 *
 * @param scope 0 for global, 253 for link, 254 for host; the kernel derives it for IPv6
 * @param label interface alias such as {@code eth0:1}, or empty; IPv4 only
 * @param broadcast the broadcast address, or null; IPv4 only
 * @param peer the remote end of a point-to-point link, to which the prefix length then applies, or
 *     null
 * @param preferredS seconds for which the address may be selected as a source address: 0 for never,
 *     or {@link #FOREVER}; IPv6 only
 */
public record AddressOptions(
        int scope,
        String label,
        @Nullable IpAddress broadcast,
        @Nullable IpAddress peer,
        Set<Flag> flags,
        long preferredS) {

    /** The kernel's value for an infinite lifetime. */
    public static final long FOREVER = 0xFFFF_FFFFL;

    /** Global scope and no other options. */
    public static final AddressOptions GLOBAL =
            new AddressOptions(0, "", null, null, Set.of(), FOREVER);

    public AddressOptions {
        flags = Set.copyOf(flags);
    }

    /** Returns a copy with another preferred lifetime. */
    public AddressOptions withPreferred(long seconds) {
        return new AddressOptions(scope, label, broadcast, peer, flags, seconds);
    }

    /** Returns a copy with these flags. */
    public AddressOptions withFlags(Set<Flag> others) {
        return new AddressOptions(scope, label, broadcast, peer, others, preferredS);
    }

    /** The user-settable IFA_F_* flags of {@code <linux/if_addr.h>}. */
    public enum Flag {
        /** No duplicate address detection. */
        NODAD(0x02),
        /** The home address of Mobile IPv6. */
        HOME(0x10),
        /**
         * The kernel derives temporary addresses from this one (RFC 8981). Requires a 64-bit
         * prefix.
         */
        MANAGE_TEMPORARY(0x100),
        /** The kernel adds no route for the address's prefix. */
        NO_PREFIX_ROUTE(0x200),
        /** The kernel joins the multicast group with this address. */
        AUTO_JOIN(0x400);

        private final int bit;

        Flag(int bit) {
            this.bit = bit;
        }
    }

    /**
     * Returns the IFA_FLAGS value. Always disables duplicate address detection for IPv6, because
     * another node used the address until now.
     */
    int bits(boolean v6) {
        Set<Flag> all = EnumSet.noneOf(Flag.class);
        all.addAll(flags);
        if (v6) {
            all.add(Flag.NODAD);
        }
        return all.stream().mapToInt(flag -> flag.bit).reduce(0, (a, b) -> a | b);
    }
}
