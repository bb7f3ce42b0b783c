package io.aplomb.linux;

import io.aplomb.base.Check;
import io.aplomb.base.net.IpAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Codec for the kernel's {@code struct sockaddr_*}. Family and interface index are in host byte
 * order; ports and addresses are in network order.
 */
public final class SocketAddresses {

    /** Unix domain sockets, unix(7). */
    public static final int AF_UNIX = 1;

    /** IPv4, ip(7). */
    public static final int AF_INET = 2;

    /** IPv6, ipv6(7). */
    public static final int AF_INET6 = 10;

    /** Netlink, netlink(7). */
    public static final int AF_NETLINK = 16;

    /** Link-layer frames, packet(7). */
    public static final int AF_PACKET = 17;

    /** Size of {@code struct sockaddr_storage}, which fits any address. */
    static final int STORAGE_BYTES = 128;

    /** Size of {@code sun_path}, including the terminating NUL. */
    private static final int UNIX_PATH_BYTES = 108;

    private static final int INET_BYTES = 16;
    private static final int INET6_BYTES = 28;
    private static final int NETLINK_BYTES = 12;
    private static final int PACKET_BYTES = 20;

    private SocketAddresses() {}

    /**
     * Encodes a path as {@code sockaddr_un}.
     *
     * @throws IllegalArgumentException if it exceeds the kernel's limit of 107 bytes
     */
    public static byte[] unix(Path path) {
        byte[] text = path.toString().getBytes(StandardCharsets.UTF_8);
        Check.argument(text.length < UNIX_PATH_BYTES, "a path too long for a socket: " + path);
        byte[] result = new byte[Short.BYTES + text.length + 1];
        wrap(result).putShort((short) AF_UNIX).put(text);
        return result;
    }

    /**
     * Encodes an address as {@code sockaddr_in} or {@code sockaddr_in6} with port 0.
     *
     * @param scope the interface index for a link-local IPv6 address, otherwise 0
     */
    public static byte[] inet(IpAddress address, int scope) {
        byte[] result = new byte[address.v6() ? INET6_BYTES : INET_BYTES];
        ByteBuffer out = wrap(result);
        out.putShort((short) (address.v6() ? AF_INET6 : AF_INET)).putShort((short) 0);
        if (address.v6()) {
            out.putInt(0).put(address.toBytes()).putInt(scope);
        } else {
            out.put(address.toBytes());
        }
        return result;
    }

    /** Encodes an address that needs no scope, with a port. */
    public static byte[] inetWithPort(IpAddress address, int port) {
        return ByteBuffer.wrap(inet(address, 0)).putShort(Short.BYTES, (short) port).array();
    }

    /** Encodes the kernel's {@code sockaddr_nl} with the given rtnetlink(7) multicast groups. */
    public static byte[] netlink(int groups) {
        byte[] result = new byte[NETLINK_BYTES];
        wrap(result).putShort((short) AF_NETLINK).putShort((short) 0).putInt(0).putInt(groups);
        return result;
    }

    /**
     * Encodes a {@code sockaddr_ll} for an EtherType on an interface.
     *
     * @param mac the destination, or empty when binding
     */
    public static byte[] packet(int interfaceIndex, int etherType, byte[] mac) {
        byte[] result = new byte[PACKET_BYTES];
        ByteBuffer out = wrap(result).putShort((short) AF_PACKET);
        out.put((byte) (etherType >>> 8)).put((byte) etherType).putInt(interfaceIndex);
        out.putShort((short) 0).put((byte) 0).put((byte) mac.length).put(mac);
        return result;
    }

    /** Decodes the address from a {@code sockaddr_in} or {@code sockaddr_in6}. */
    static IpAddress ipOf(byte[] socketAddress) {
        ByteBuffer in = wrap(socketAddress);
        boolean v6 = in.getShort(0) == AF_INET6;
        byte[] bytes = new byte[v6 ? 16 : 4];
        in.get(v6 ? 8 : 4, bytes);
        return IpAddress.ofBytes(bytes);
    }

    private static ByteBuffer wrap(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
    }
}
