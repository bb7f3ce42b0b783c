package io.aplomb.vip.vrrp.wire;

import io.aplomb.base.Check;
import io.aplomb.base.net.IpAddress;
import java.nio.ByteBuffer;

/**
 * Encoder for adverts (RFC 9568 section 5.2, RFC 3768 section 5.3).
 *
 * <pre>
 *  0               1               2               3
 * |version|type=1 | VRID          | priority      | address count |
 * |v2: auth type  | v2: interval s| checksum                      |
 * |v3: 0  |    interval cs        |                               |
 * | addresses ...                                                 |
 * | v2: 8 bytes of authentication data                            |
 * </pre>
 */
public final class AdvertWriter {

    private static final int CHECKSUM_OFFSET = 6;

    private AdvertWriter() {}

    /**
     * Returns the IP payload, including the checksum.
     *
     * @param source the source address, which the version 3 checksum may cover
     * @param destination the destination address, which the version 3 checksum may cover
     * @param style the checksum style for version 3 over IPv4
     * @throws IllegalArgumentException if source, destination and addresses differ in family
     */
    public static byte[] write(
            Advert advert, IpAddress source, IpAddress destination, ChecksumStyle style) {
        Check.argument(
                source.v6() == destination.v6(), "source and destination must be of one family");
        for (IpAddress address : advert.addresses()) {
            Check.argument(address.v6() == source.v6(), "addresses must be of the source's family");
        }
        boolean v2 = advert.version() == VrrpVersion.V2;
        Check.argument(!v2 || !source.v6(), "version 2 supports only IPv4");
        int length =
                Vrrp.HEADER_BYTES
                        + advert.addresses().size() * Vrrp.addressBytes(source.v6())
                        + (v2 ? Authentication.DATA_BYTES : 0);
        ByteBuffer out = ByteBuffer.allocate(length);
        out.put((byte) (advert.version().number() << 4 | Vrrp.TYPE_ADVERTISEMENT));
        out.put((byte) advert.vrid());
        out.put((byte) advert.priority());
        out.put((byte) advert.addresses().size());
        if (v2) {
            out.put((byte) advert.authentication().type());
            out.put((byte) advert.interval().seconds());
        } else {
            out.putShort((short) advert.interval().centiseconds());
        }
        out.putShort((short) 0);
        advert.addresses().forEach(address -> out.put(address.toBytes()));
        if (v2) {
            out.putLong(advert.authentication().data());
        }
        int sum = pseudoHeaderSum(advert.version(), source, destination, style, length);
        int checksum = InternetChecksum.field(InternetChecksum.add(sum, out.array()));
        return out.putShort(CHECKSUM_OFFSET, (short) checksum).array();
    }

    /** Returns the sum of the pseudo-header, or 0 if the checksum covers only the message. */
    static int pseudoHeaderSum(
            VrrpVersion version,
            IpAddress source,
            IpAddress destination,
            ChecksumStyle style,
            int messageBytes) {
        if (version == VrrpVersion.V2) {
            return 0;
        }
        if (source.v6()) {
            return InternetChecksum.pseudoHeader(source, destination, messageBytes);
        }
        return switch (style) {
            case MESSAGE -> 0;
            case PSEUDO_HEADER -> InternetChecksum.pseudoHeader(source, destination, messageBytes);
            case PSEUDO_HEADER_OF_GROUP ->
                    InternetChecksum.pseudoHeader(source, Vrrp.GROUP_V4, messageBytes);
        };
    }
}
