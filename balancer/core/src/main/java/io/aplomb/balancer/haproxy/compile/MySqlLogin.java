package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.expr.value.ByteStrings;
import io.aplomb.base.Bytes;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Packets that a MySQL health check sends: a login without a password, followed by a quit
 * (client/server protocol, "HandshakeResponse320", "HandshakeResponse41", "COM_QUIT").
 */
final class MySqlLogin {

    private static final int HEADER_BYTES = 4;
    private static final int PROTOCOL_41 = 0x0200;
    private static final int SECURE_CONNECTION = 0x8000;
    private static final int MAX_PACKET_BYTES = 0x0100_8000;

    /** Maximum packet size for old servers, whose field has 24 bits. */
    private static final int OLD_MAX_PACKET_BYTES = 0x01_0000;

    private static final byte UTF8_CHARACTERS = 0x21;
    private static final int RESERVED_BYTES = 23;
    private static final byte[] QUIT = {1, 0, 0, 0, 1};

    private MySqlLogin() {}

    /** Returns the packets for servers of version 4.1 or later. */
    static Bytes current(String user) {
        byte[] name = ByteStrings.of(user + "\0");
        int length = 2 * Integer.BYTES + 1 + RESERVED_BYTES + name.length + 1;
        ByteBuffer packet = packet(length);
        packet.putInt(PROTOCOL_41 | SECURE_CONNECTION).putInt(MAX_PACKET_BYTES);
        packet.put(UTF8_CHARACTERS).put(new byte[RESERVED_BYTES]);
        return finished(packet, name);
    }

    /** Returns the packets for servers before version 4.1. */
    static Bytes old(String user) {
        byte[] name = ByteStrings.of(user + "\0");
        ByteBuffer packet = packet(Short.BYTES + 3 + name.length + 1);
        packet.putShort((short) SECURE_CONNECTION);
        packet.putShort((short) OLD_MAX_PACKET_BYTES).put((byte) (OLD_MAX_PACKET_BYTES >> 16));
        return finished(packet, name);
    }

    /** Starts the client's first packet with its 24-bit length and the sequence number 1. */
    private static ByteBuffer packet(int length) {
        ByteBuffer packet = ByteBuffer.allocate(HEADER_BYTES + length + QUIT.length);
        return packet.order(ByteOrder.LITTLE_ENDIAN).putInt(length | 1 << 24);
    }

    private static Bytes finished(ByteBuffer packet, byte[] name) {
        byte emptyPassword = 0;
        packet.put(name).put(emptyPassword).put(QUIT).flip();
        byte[] bytes = new byte[packet.remaining()];
        packet.get(bytes);
        return Bytes.of(bytes);
    }
}
