package io.aplomb.vip.vrrp.wire;

import io.aplomb.base.Check;
import io.aplomb.base.net.IpAddress;
import java.util.List;

/**
 * Immutable VRRP advertisement. The constructor rejects values that cannot be encoded.
 *
 * @param vrid the virtual router ID, 1 to 255
 * @param priority 0 if the Master resigns, 255 for the address owner, otherwise 1 to 254
 * @param interval the sender's interval; must be representable in the version
 * @param authentication none except in version 2
 * @param addresses at most 255, all of one family; may be empty, as keepalived allows
 */
public record Advert(
        VrrpVersion version,
        int vrid,
        int priority,
        AdvertInterval interval,
        Authentication authentication,
        List<IpAddress> addresses) {

    private static final int MAX_ADDRESSES = 255;

    /** Checks that all values fit their wire fields. */
    public Advert {
        Check.argument(vrid >= 1 && vrid <= 255, "virtual router ID must be 1 to 255");
        Check.argument(priority >= 0 && priority <= 255, "priority must be 0 to 255");
        Check.argument(interval.fits(version), "interval " + interval + " with VRRP" + version);
        Check.argument(
                version == VrrpVersion.V2 || authentication instanceof Authentication.None,
                "version 3 has no authentication");
        Check.argument(addresses.size() <= MAX_ADDRESSES, "at most 255 addresses");
        addresses = List.copyOf(addresses);
        boolean v6 = !addresses.isEmpty() && addresses.getFirst().v6();
        Check.argument(
                addresses.stream().allMatch(address -> address.v6() == v6),
                "addresses must be of one family");
        Check.argument(version == VrrpVersion.V3 || !v6, "version 2 supports only IPv4");
    }

    /** Returns whether the sender is giving up the Master role (priority 0). */
    public boolean resigns() {
        return priority == Vrrp.PRIORITY_RESIGN;
    }
}
