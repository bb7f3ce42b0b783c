package io.aplomb.vip.vrrp.wire;

import io.aplomb.base.net.IpAddress;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rules by which a virtual router validates incoming adverts.
 *
 * @param interval the configured interval
 * @param addresses the configured addresses, in any order
 * @param checksums the styles accepted in version 3 over IPv4
 * @param strict keepalived's {@code vrrp_strict}: also apply the RFC checks that can prolong a
 *     conflict
 * @param addressOwner whether this router has priority 255
 * @param ownAddress this router's source address, or null if it has none
 */
public record AdvertPolicy(
        VrrpVersion version,
        int vrid,
        AdvertInterval interval,
        Authentication authentication,
        List<IpAddress> addresses,
        AddressCheck addressCheck,
        Set<ChecksumStyle> checksums,
        Delivery delivery,
        boolean strict,
        boolean addressOwner,
        @Nullable IpAddress ownAddress) {

    public AdvertPolicy {
        addresses = List.copyOf(addresses);
        checksums = Set.copyOf(checksums);
    }
}
