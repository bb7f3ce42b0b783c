package io.aplomb.linux.netlink;

import io.aplomb.linux.netlink.NetlinkReply.Attributes;
import io.aplomb.linux.netlink.NetlinkReply.Body;
import java.util.HexFormat;

/**
 * Network interface as reported by the kernel.
 *
 * @param index the interface index
 * @param mac the hardware address, such as {@code "02:00:00:00:00:01"}, or empty if it has none
 * @param up whether it is administratively up
 * @param running whether it also has a carrier
 * @param mtu in bytes
 */
public record Link(int index, String name, String mac, boolean up, boolean running, int mtu) {

    private static final int INDEX_OFFSET = 4;
    private static final int FLAGS_OFFSET = 8;
    private static final HexFormat COLONS = HexFormat.ofDelimiter(":");

    /** Returns the hardware address as bytes. */
    public byte[] macBytes() {
        return COLONS.parseHex(mac);
    }

    static Link of(Body body) {
        Attributes attributes = body.attributes(Rtnetlink.LINK_BYTES);
        int flags = body.intAt(FLAGS_OFFSET);
        return new Link(
                body.intAt(INDEX_OFFSET),
                attributes.text(Rtnetlink.IFLA_IFNAME).orElse(""),
                attributes.bytes(Rtnetlink.IFLA_ADDRESS).map(COLONS::formatHex).orElse(""),
                (flags & Rtnetlink.IFF_UP) != 0,
                (flags & Rtnetlink.IFF_RUNNING) != 0,
                attributes.number(Rtnetlink.IFLA_MTU).orElse(0));
    }
}
