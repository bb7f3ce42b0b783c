package io.aplomb.vip.vrrp.router;

import io.aplomb.base.Check;
import io.aplomb.vip.vrrp.wire.AddressCheck;
import io.aplomb.vip.vrrp.wire.AdvertInterval;
import io.aplomb.vip.vrrp.wire.Authentication;
import io.aplomb.vip.vrrp.wire.ChecksumStyle;
import io.aplomb.vip.vrrp.wire.Delivery;
import io.aplomb.vip.vrrp.wire.Delivery.Multicast;
import io.aplomb.vip.vrrp.wire.Vrrp;
import io.aplomb.vip.vrrp.wire.VrrpVersion;
import java.util.EnumSet;
import java.util.Set;

/**
 * Format, delivery and validation options for a virtual router's adverts.
 *
 * @param interval must be representable in the version
 * @param authentication must be none in version 3
 * @param sendChecksum the checksum style sent in version 3 over IPv4
 * @param acceptChecksums the checksum styles accepted in version 3 over IPv4; not empty
 * @param strict keepalived's {@code vrrp_strict}
 */
public record WireOptions(
        VrrpVersion version,
        AdvertInterval interval,
        Authentication authentication,
        ChecksumStyle sendChecksum,
        Set<ChecksumStyle> acceptChecksums,
        Delivery delivery,
        AddressCheck addressCheck,
        boolean strict) {

    public WireOptions {
        Check.argument(interval.fits(version), "interval " + interval + " with VRRP" + version);
        Check.argument(
                version == VrrpVersion.V2 || authentication instanceof Authentication.None,
                "version 3 has no authentication");
        Check.argument(!acceptChecksums.isEmpty(), "no checksum would be accepted");
        acceptChecksums = Set.copyOf(acceptChecksums);
    }

    /**
     * Returns keepalived's defaults: one second, no password, multicast, and a checksum with
     * pseudo-header. All checksum styles are accepted, because rejecting one would result in two
     * Masters. Addresses are checked as the version's RFC specifies.
     */
    public static WireOptions of(VrrpVersion version, boolean v6) {
        return new WireOptions(
                version,
                AdvertInterval.ONE_SECOND,
                Authentication.NONE,
                ChecksumStyle.PSEUDO_HEADER,
                EnumSet.allOf(ChecksumStyle.class),
                new Multicast(Vrrp.group(v6)),
                version == VrrpVersion.V2 ? AddressCheck.REFUSE : AddressCheck.REMARK,
                false);
    }

    public WireOptions withInterval(AdvertInterval other) {
        return new WireOptions(
                version,
                other,
                authentication,
                sendChecksum,
                acceptChecksums,
                delivery,
                addressCheck,
                strict);
    }

    public WireOptions withAuthentication(Authentication other) {
        return new WireOptions(
                version,
                interval,
                other,
                sendChecksum,
                acceptChecksums,
                delivery,
                addressCheck,
                strict);
    }
}
