package io.aplomb.linux.netlink;

import io.aplomb.base.net.IpAddress;
import io.aplomb.base.net.IpNetwork;
import io.aplomb.linux.SocketAddresses;
import io.aplomb.linux.netlink.NetlinkReply.Attributes;
import io.aplomb.linux.netlink.NetlinkReply.Body;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/** Stateless codec for rtnetlink(7) route messages: {@code struct rtmsg} and its attributes. */
final class RouteCodec {

    /** Offset in {@code struct rtmsg}. */
    static final int PROTOCOL_OFFSET = 5;

    private static final int PREFIX_OFFSET = 1;
    private static final int TOS_OFFSET = 3;
    private static final int TABLE_OFFSET = 4;
    private static final int KIND_OFFSET = 7;
    private static final int MAX_SHORT_TABLE = 255;

    private RouteCodec() {}

    /** Encodes a request to add or remove a route. */
    static NetlinkMessage message(int type, int flags, Route route) {
        NetlinkMessage message = new NetlinkMessage(type, flags, header(route));
        RouteKey key = route.key();
        message.attribute(Rtnetlink.RTA_DST, key.destination().address().toBytes());
        IpAddress source = route.source();
        if (source != null) {
            message.attribute(Rtnetlink.RTA_PREFSRC, source.toBytes());
        }
        if (route.hops().size() == 1) {
            hop(message, route.hops().getFirst());
        }
        if (key.table() > MAX_SHORT_TABLE) {
            message.attribute(Rtnetlink.RTA_TABLE, (int) key.table());
        }
        if (key.metric() != 0) {
            message.attribute(Rtnetlink.RTA_PRIORITY, (int) key.metric());
        }
        if (route.mtu() != 0) {
            int metrics = message.beginNested(Rtnetlink.RTA_METRICS);
            message.attribute(Rtnetlink.RTAX_MTU, route.mtu()).endNested(metrics);
        }
        if (route.hops().size() > 1) {
            message.attribute(Rtnetlink.RTA_MULTIPATH, hops(route));
        }
        return message;
    }

    private static byte[] header(Route route) {
        RouteKey key = route.key();
        boolean v6 = key.destination().address().v6();
        boolean onLink = route.hops().size() == 1 && route.hops().getFirst().onLink();
        return ByteBuffer.allocate(Rtnetlink.ROUTE_BYTES)
                .order(ByteOrder.nativeOrder())
                .put((byte) (v6 ? SocketAddresses.AF_INET6 : SocketAddresses.AF_INET))
                .put((byte) key.destination().prefixBits())
                .put((byte) 0)
                .put((byte) key.tos())
                .put(
                        (byte)
                                (key.table() > MAX_SHORT_TABLE
                                        ? Rtnetlink.RT_TABLE_COMPAT
                                        : key.table()))
                .put((byte) key.protocol())
                .put((byte) route.scope())
                .put((byte) key.kind())
                .putInt(onLink ? Rtnetlink.RTNH_F_ONLINK : 0)
                .array();
    }

    private static void hop(NetlinkMessage message, Route.Hop hop) {
        IpAddress gateway = hop.gateway();
        if (gateway != null) {
            message.attribute(Rtnetlink.RTA_GATEWAY, gateway.toBytes());
        }
        if (hop.linkIndex() != 0) {
            message.attribute(Rtnetlink.RTA_OIF, hop.linkIndex());
        }
    }

    /** Encodes one {@code struct rtnexthop} per hop, each followed by its gateway attribute. */
    private static byte[] hops(Route route) {
        int maxHopBytes = Rtnetlink.NEXT_HOP_BYTES + NetlinkMessage.ATTRIBUTE_HEADER_BYTES + 16;
        ByteBuffer out =
                ByteBuffer.allocate(maxHopBytes * route.hops().size())
                        .order(ByteOrder.nativeOrder());
        for (Route.Hop hop : route.hops()) {
            int start = out.position();
            out.putShort((short) 0);
            out.put((byte) (hop.onLink() ? Rtnetlink.RTNH_F_ONLINK : 0));
            out.put((byte) (hop.weight() - 1)).putInt(hop.linkIndex());
            IpAddress gateway = hop.gateway();
            if (gateway != null) {
                byte[] bytes = gateway.toBytes();
                out.putShort((short) (NetlinkMessage.ATTRIBUTE_HEADER_BYTES + bytes.length));
                out.putShort((short) Rtnetlink.RTA_GATEWAY).put(bytes);
            }
            out.putShort(start, (short) (out.position() - start));
        }
        byte[] bytes = new byte[out.position()];
        out.flip().get(bytes);
        return bytes;
    }

    /** Decodes the key from a kernel message. Returns empty unless it is an IPv4 or IPv6 route. */
    static Optional<RouteKey> key(Body body) {
        if (body.length() < Rtnetlink.ROUTE_BYTES) {
            return Optional.empty();
        }
        int family = body.byteAt(0);
        boolean v6 = family == SocketAddresses.AF_INET6;
        if (!v6 && family != SocketAddresses.AF_INET) {
            return Optional.empty();
        }
        Attributes attributes = body.attributes(Rtnetlink.ROUTE_BYTES);
        IpAddress address =
                attributes
                        .bytes(Rtnetlink.RTA_DST)
                        .filter(bytes -> bytes.length == (v6 ? 16 : 4))
                        .map(IpAddress::ofBytes)
                        .orElse(v6 ? IpAddress.v6(0, 0) : IpAddress.v4(0));
        int table = attributes.number(Rtnetlink.RTA_TABLE).orElse(body.byteAt(TABLE_OFFSET));
        return Optional.of(
                new RouteKey(
                        body.byteAt(KIND_OFFSET),
                        new IpNetwork(address, body.byteAt(PREFIX_OFFSET)),
                        Integer.toUnsignedLong(table),
                        body.byteAt(TOS_OFFSET),
                        Integer.toUnsignedLong(attributes.number(Rtnetlink.RTA_PRIORITY).orElse(0)),
                        body.byteAt(PROTOCOL_OFFSET)));
    }
}
