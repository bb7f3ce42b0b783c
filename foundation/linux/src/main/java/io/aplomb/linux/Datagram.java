package io.aplomb.linux;

import io.aplomb.base.net.IpAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.OptionalInt;

/** Received datagram with its payload, sender address and control messages. */
public final class Datagram {

    /** {@code struct cmsghdr} of 64-bit Linux: length, level, type. */
    private static final int CONTROL_HEADER_BYTES = 16;

    private static final int CONTROL_ALIGNMENT = 8;

    private final byte[] bytes;
    private final byte[] sender;
    private final byte[] control;

    Datagram(byte[] bytes, byte[] sender, byte[] control) {
        this.bytes = bytes;
        this.sender = sender;
        this.control = control;
    }

    /**
     * Returns the payload, including the IP header for raw IPv4 sockets. The caller must not modify
     * it.
     */
    public byte[] bytes() {
        return bytes;
    }

    /** Returns the sender's address. Valid only for IPv4 and IPv6 sockets. */
    public IpAddress senderIp() {
        return SocketAddresses.ipOf(sender);
    }

    /**
     * Returns the first int of the control message with this level and type, if present (cmsg(3)).
     */
    public OptionalInt controlInt(int level, int type) {
        byte[] value = control(level, type);
        return value.length < Integer.BYTES
                ? OptionalInt.empty()
                : OptionalInt.of(ByteBuffer.wrap(value).order(ByteOrder.nativeOrder()).getInt());
    }

    /** Returns the data of the control message with this level and type, or an empty array. */
    public byte[] control(int level, int type) {
        ByteBuffer in = ByteBuffer.wrap(control).order(ByteOrder.nativeOrder());
        int at = 0;
        while (at + CONTROL_HEADER_BYTES <= control.length) {
            int length = (int) in.getLong(at);
            if (length < CONTROL_HEADER_BYTES || at + length > control.length) {
                break;
            }
            if (in.getInt(at + 8) == level && in.getInt(at + 12) == type) {
                return Arrays.copyOfRange(control, at + CONTROL_HEADER_BYTES, at + length);
            }
            at += (length + CONTROL_ALIGNMENT - 1) / CONTROL_ALIGNMENT * CONTROL_ALIGNMENT;
        }
        return new byte[0];
    }
}
