package io.aplomb.linux.ipvs;

import io.aplomb.base.net.IpAddress;
import io.aplomb.linux.SocketAddresses;
import io.aplomb.linux.netlink.NetlinkMessage;
import io.aplomb.linux.netlink.NetlinkReply.Attributes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;

/**
 * Codec for messages of the IPVS generic netlink family, byte for byte as keepalived sends them.
 * Numbers are in host byte order; addresses, ports and IPv4 masks are in network order.
 */
final class IpvsCodec {

    static final int NEW_SERVICE = 1;
    static final int SET_SERVICE = 2;
    static final int DELETE_SERVICE = 3;
    static final int GET_SERVICE = 4;
    static final int NEW_DESTINATION = 5;
    static final int SET_DESTINATION = 6;
    static final int DELETE_DESTINATION = 7;
    static final int GET_DESTINATION = 8;
    static final int FLUSH = 17;

    /** Size of {@code struct genlmsghdr}. */
    static final int HEADER_BYTES = 4;

    private static final int VERSION = 1;
    static final int ACKNOWLEDGE = 0x004;
    static final int DUMP = 0x300;

    private static final int SERVICE = 1;
    private static final int DESTINATION = 2;

    private static final int SERVICE_FAMILY = 1;
    private static final int SERVICE_PROTOCOL = 2;
    private static final int SERVICE_ADDRESS = 3;
    private static final int SERVICE_PORT = 4;
    private static final int SERVICE_MARK = 5;
    private static final int SERVICE_SCHEDULER = 6;
    private static final int SERVICE_FLAGS = 7;
    private static final int SERVICE_TIMEOUT = 8;
    private static final int SERVICE_MASK = 9;

    private static final int DESTINATION_ADDRESS = 1;
    private static final int DESTINATION_PORT = 2;
    private static final int DESTINATION_FORWARDING = 3;
    private static final int DESTINATION_WEIGHT = 4;
    private static final int DESTINATION_UPPER = 5;
    private static final int DESTINATION_LOWER = 6;
    private static final int DESTINATION_FAMILY = 11;
    private static final int DESTINATION_TUNNEL_TYPE = 13;

    /** {@code union nf_inet_addr}. */
    private static final int ADDRESS_BYTES = 16;

    private static final int V4_BYTES = 4;
    private static final int V4_BITS = 32;

    /** IP_VS_SVC_F_HASHED: a flag internal to the kernel. */
    private static final int HASHED = 0x02;

    private final int family;

    /**
     * Creates a codec.
     *
     * @param family the generic netlink family ID of IPVS
     */
    IpvsCodec(int family) {
        this.family = family;
    }

    /** Encodes a command without attributes. */
    NetlinkMessage command(int command, int flags) {
        return new NetlinkMessage(family, flags, new byte[] {(byte) command, (byte) VERSION, 0, 0});
    }

    /** Encodes a command for a service. */
    NetlinkMessage service(int command, int flags, IpvsService service) {
        NetlinkMessage message = command(command, flags);
        int at = message.beginNested(SERVICE | NetlinkMessage.NESTED);
        appendService(message, service);
        return message.endNested(at);
    }

    /** Encodes a command for a destination of a service. */
    NetlinkMessage destination(int command, IpvsService of, IpvsDestination destination) {
        NetlinkMessage message = service(command, ACKNOWLEDGE, of);
        int at = message.beginNested(DESTINATION | NetlinkMessage.NESTED);
        IpAddress address = destination.address();
        message.attribute(DESTINATION_FAMILY, number(addressFamily(address.v6())));
        message.attribute(DESTINATION_ADDRESS, addressBytes(address));
        message.attribute(DESTINATION_PORT, port(destination.port()));
        message.attribute(DESTINATION_FORWARDING, destination.forwarding().number());
        message.attribute(DESTINATION_WEIGHT, destination.weight());
        if (destination.forwarding() == IpvsDestination.Forwarding.TUNNEL) {
            message.attribute(DESTINATION_TUNNEL_TYPE, new byte[1]);
        }
        message.attribute(DESTINATION_UPPER, (int) destination.upperThreshold());
        message.attribute(DESTINATION_LOWER, (int) destination.lowerThreshold());
        return message.endNested(at);
    }

    private static void appendService(NetlinkMessage message, IpvsService service) {
        message.attribute(SERVICE_FAMILY, number(addressFamily(service.key().v6())));
        switch (service.key()) {
            case IpvsService.Key.Mark(long mark, boolean _) ->
                    message.attribute(SERVICE_MARK, (int) mark);
            case IpvsService.Key.Address(int protocol, IpAddress address, int port) ->
                    message.attribute(SERVICE_PROTOCOL, number(protocol))
                            .attribute(SERVICE_ADDRESS, addressBytes(address))
                            .attribute(SERVICE_PORT, port(port));
        }
        message.attribute(SERVICE_SCHEDULER, service.scheduler());
        message.attribute(SERVICE_FLAGS, flags(service.flags()));
        message.attribute(SERVICE_TIMEOUT, service.timeoutS());
        message.attribute(SERVICE_MASK, mask(service));
    }

    /** Encodes {@code struct ip_vs_flags} with a mask that selects all flags. */
    private static byte[] flags(int flags) {
        return wrap(8).putInt(flags).putInt(-1).array();
    }

    /** Encodes the netmask for IPv4, or the prefix length for IPv6. */
    private static byte[] mask(IpvsService service) {
        if (service.key().v6()) {
            return NetlinkMessage.bytes(service.maskBits());
        }
        long mask = 0xFFFF_FFFFL << (V4_BITS - service.maskBits());
        return ByteBuffer.allocate(V4_BYTES).putInt((int) mask).array();
    }

    private static int addressFamily(boolean v6) {
        return v6 ? SocketAddresses.AF_INET6 : SocketAddresses.AF_INET;
    }

    private static byte[] number(int value) {
        return wrap(2).putShort((short) value).array();
    }

    private static byte[] port(int port) {
        return ByteBuffer.allocate(2).putShort((short) port).array();
    }

    private static byte[] addressBytes(IpAddress address) {
        return Arrays.copyOf(address.toBytes(), ADDRESS_BYTES);
    }

    private static ByteBuffer wrap(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.nativeOrder());
    }

    /** Decodes a service from a kernel reply. */
    static Optional<IpvsService> readService(Attributes message) {
        return message.nested(SERVICE).map(IpvsCodec::service);
    }

    private static IpvsService service(Attributes attributes) {
        boolean v6 = shortNumber(attributes, SERVICE_FAMILY) == SocketAddresses.AF_INET6;
        int flags = attributes.number(SERVICE_FLAGS).orElse(0);
        return new IpvsService(
                key(attributes, v6),
                attributes.text(SERVICE_SCHEDULER).orElse(""),
                flags & ~HASHED,
                attributes.number(SERVICE_TIMEOUT).orElse(0),
                maskBits(attributes, v6));
    }

    private static IpvsService.Key key(Attributes attributes, boolean v6) {
        Optional<Integer> mark = attributes.number(SERVICE_MARK).filter(number -> number != 0);
        if (mark.isPresent()) {
            return new IpvsService.Key.Mark(Integer.toUnsignedLong(mark.get()), v6);
        }
        return new IpvsService.Key.Address(
                shortNumber(attributes, SERVICE_PROTOCOL),
                address(attributes, SERVICE_ADDRESS, v6),
                portOf(attributes, SERVICE_PORT));
    }

    private static int maskBits(Attributes attributes, boolean v6) {
        if (v6) {
            return attributes.number(SERVICE_MASK).orElse(0);
        }
        // The bit count does not depend on byte order.
        return attributes.number(SERVICE_MASK).map(Integer::bitCount).orElse(V4_BITS);
    }

    /**
     * Decodes a destination from a kernel reply.
     *
     * @param v6 the service's family, used because old kernels omit the destination's
     */
    static Optional<IpvsDestination> readDestination(Attributes message, boolean v6) {
        return message.nested(DESTINATION).map(attributes -> destination(attributes, v6));
    }

    private static IpvsDestination destination(Attributes attributes, boolean v6) {
        boolean ownV6 =
                attributes.bytes(DESTINATION_FAMILY).isPresent()
                        ? shortNumber(attributes, DESTINATION_FAMILY) == SocketAddresses.AF_INET6
                        : v6;
        return new IpvsDestination(
                address(attributes, DESTINATION_ADDRESS, ownV6),
                portOf(attributes, DESTINATION_PORT),
                IpvsDestination.Forwarding.of(attributes.number(DESTINATION_FORWARDING).orElse(0)),
                attributes.number(DESTINATION_WEIGHT).orElse(0),
                Integer.toUnsignedLong(attributes.number(DESTINATION_UPPER).orElse(0)),
                Integer.toUnsignedLong(attributes.number(DESTINATION_LOWER).orElse(0)));
    }

    private static IpAddress address(Attributes attributes, int attribute, boolean v6) {
        byte[] bytes = attributes.bytes(attribute).orElse(new byte[ADDRESS_BYTES]);
        return IpAddress.ofBytes(Arrays.copyOf(bytes, v6 ? ADDRESS_BYTES : V4_BYTES));
    }

    private static int shortNumber(Attributes attributes, int attribute) {
        return attributes
                .bytes(attribute)
                .filter(bytes -> bytes.length >= 2)
                .map(bytes -> ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder()).getShort())
                .map(Short::toUnsignedInt)
                .orElse(0);
    }

    private static int portOf(Attributes attributes, int attribute) {
        return attributes
                .bytes(attribute)
                .filter(bytes -> bytes.length >= 2)
                .map(bytes -> Short.toUnsignedInt(ByteBuffer.wrap(bytes).getShort()))
                .orElse(0);
    }
}
