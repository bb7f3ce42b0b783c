package io.aplomb.linux.netlink;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Builder for one netlink message (netlink(7), {@code struct nlmsghdr}): a fixed part followed by
 * attributes, each padded to four bytes. Numbers are in host byte order. Internal to this module.
 * Not thread-safe.
 */
public final class NetlinkMessage {

    /** Flag in an attribute type that marks a nested attribute. */
    public static final int NESTED = 0x8000;

    static final int HEADER_BYTES = 16;
    static final int ATTRIBUTE_HEADER_BYTES = 4;
    private static final int ALIGNMENT = 4;
    private static final int INITIAL_BYTES = 512;
    static final int TYPE_OFFSET = 4;
    private static final int SEQUENCE_OFFSET = 8;

    private ByteBuffer out = ByteBuffer.allocate(INITIAL_BYTES).order(ByteOrder.nativeOrder());

    /**
     * Starts a message.
     *
     * @param type a message type such as RTM_NEWADDR
     * @param flags NLM_F_* flags; NLM_F_REQUEST is always added
     * @param fixed the struct that precedes the attributes
     */
    public NetlinkMessage(int type, int flags, byte[] fixed) {
        reserve(HEADER_BYTES + fixed.length);
        out.putInt(0).putShort((short) type).putShort((short) (flags | Rtnetlink.NLM_F_REQUEST));
        out.putInt(0).putInt(0).put(fixed);
        pad();
    }

    /** Appends an attribute with a raw value. */
    public NetlinkMessage attribute(int type, byte[] value) {
        reserve(ATTRIBUTE_HEADER_BYTES + value.length);
        out.putShort((short) (ATTRIBUTE_HEADER_BYTES + value.length)).putShort((short) type);
        out.put(value);
        pad();
        return this;
    }

    /** Encodes a 32-bit number in host byte order. */
    public NetlinkMessage attribute(int type, int value) {
        return attribute(type, bytes(value));
    }

    /** Appends a NUL-terminated string attribute. */
    public NetlinkMessage attribute(int type, String value) {
        byte[] text = value.getBytes(StandardCharsets.UTF_8);
        return attribute(type, Arrays.copyOf(text, text.length + 1));
    }

    /** Starts a nested attribute and returns the offset to pass to {@link #endNested}. */
    public int beginNested(int type) {
        reserve(ATTRIBUTE_HEADER_BYTES);
        int at = out.position();
        out.putShort((short) 0).putShort((short) type);
        return at;
    }

    /** Ends a nested attribute. */
    public NetlinkMessage endNested(int startOffset) {
        out.putShort(startOffset, (short) (out.position() - startOffset));
        return this;
    }

    /** Returns the encoded message with this sequence number. */
    public byte[] encode(int sequence) {
        out.putInt(0, out.position()).putInt(SEQUENCE_OFFSET, sequence);
        return Arrays.copyOf(out.array(), out.position());
    }

    /** Encodes a 32-bit number in host byte order. */
    public static byte[] bytes(int value) {
        return ByteBuffer.allocate(Integer.BYTES)
                .order(ByteOrder.nativeOrder())
                .putInt(value)
                .array();
    }

    /** Grows the buffer to fit this many more bytes plus padding. */
    private void reserve(int bytes) {
        if (out.remaining() < bytes + ALIGNMENT) {
            int larger = Math.max(2 * out.capacity(), out.position() + bytes + ALIGNMENT);
            out = ByteBuffer.allocate(larger).order(ByteOrder.nativeOrder()).put(out.flip());
        }
    }

    private void pad() {
        while (out.position() % ALIGNMENT != 0) {
            out.put((byte) 0);
        }
    }
}
