package io.aplomb.linux.ipvs;

import io.aplomb.linux.SystemCallException;
import io.aplomb.linux.netlink.NetlinkMessage;
import io.aplomb.linux.netlink.NetlinkReply;
import io.aplomb.linux.netlink.NetlinkSocket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Lookup of the numeric ID of a generic netlink family ({@code <linux/genetlink.h>}). */
final class GenericFamily {

    static final int NETLINK_GENERIC = 16;

    /** GENL_ID_CTRL: the controller family, which resolves family names. */
    private static final int CONTROL = 16;

    private static final int GET_FAMILY = 3;
    private static final int FAMILY_ID = 1;
    private static final int FAMILY_NAME = 2;

    private GenericFamily() {}

    static NetlinkMessage request(String name) {
        return new NetlinkMessage(CONTROL, IpvsCodec.ACKNOWLEDGE, new byte[] {GET_FAMILY, 1, 0, 0})
                .attribute(FAMILY_NAME, name);
    }

    /**
     * Returns the family ID. The kernel loads the corresponding module if it can.
     *
     * @throws SystemCallException with ENOENT if the family does not exist
     */
    static int resolve(NetlinkSocket socket, String name) throws SystemCallException {
        for (NetlinkReply reply : socket.request(request(name))) {
            byte[] number =
                    reply.body()
                            .attributes(IpvsCodec.HEADER_BYTES)
                            .bytes(FAMILY_ID)
                            .orElse(new byte[0]);
            if (number.length >= 2) {
                return Short.toUnsignedInt(
                        ByteBuffer.wrap(number).order(ByteOrder.nativeOrder()).getShort());
            }
        }
        throw new SystemCallException("generic netlink family " + name, SystemCallException.ENOENT);
    }
}
