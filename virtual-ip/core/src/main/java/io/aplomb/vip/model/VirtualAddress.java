package io.aplomb.vip.model;

import io.aplomb.base.SourcePosition;
import io.aplomb.base.net.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * Virtual IP address that the master holds.
 *
 * @param prefixBits the full address width by default
 * @param interfaceName null for the instance's interface
 * @param broadcast null for none
 * @param peer the remote end of a point-to-point link, or null
 * @param label the {@code ip address} label, or null
 * @param preferredSeconds {@code preferred_lft}: 0 for a deprecated address (the default for IPv6
 *     with a full-width prefix), otherwise {@link #FOREVER}
 * @param tracked whether the instance stops being master if the address is lost (false for {@code
 *     no_track})
 */
public record VirtualAddress(
        IpAddress address,
        int prefixBits,
        @Nullable String interfaceName,
        AddressScope scope,
        @Nullable IpAddress broadcast,
        @Nullable IpAddress peer,
        @Nullable String label,
        long preferredSeconds,
        Flags flags,
        boolean tracked,
        SourcePosition position) {

    /** The kernel's value for an infinite lifetime. */
    public static final long FOREVER = 0xFFFF_FFFFL;

    /** Returns the address, followed by the prefix length unless that is the full width. */
    public String text() {
        return prefixBits == address.widthBits() ? address.toString() : address + "/" + prefixBits;
    }

    /** Flags of {@code ip address add}. All except {@code noPrefixRoute} are IPv6 only. */
    public record Flags(
            boolean home,
            boolean noDuplicateDetection,
            boolean manageTemporary,
            boolean noPrefixRoute,
            boolean autoJoin) {

        public static final Flags NONE = new Flags(false, false, false, false, false);
    }
}
