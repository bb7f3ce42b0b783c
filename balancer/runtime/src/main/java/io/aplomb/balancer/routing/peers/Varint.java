package io.aplomb.balancer.routing.peers;

import io.netty.buffer.ByteBuf;

/**
 * Codec for variable-length integers of one to ten bytes (peers-v2.0.txt, "Encoded Integer").
 * Values up to 239 take one byte; larger ones store four bits in the first byte and seven in each
 * following byte.
 */
final class Varint {

    private static final int FIRST_LONG = 0xF0;
    private static final int FIRST_BITS = 4;
    private static final int MORE = 0x80;
    private static final int MORE_BITS = 7;
    private static final int BYTE_MASK = 0xFF;

    private Varint() {}

    /** Writes an unsigned 64-bit value. */
    static void write(ByteBuf out, long value) {
        if (Long.compareUnsigned(value, FIRST_LONG) < 0) {
            out.writeByte((int) value);
            return;
        }
        out.writeByte(((int) value & BYTE_MASK) | FIRST_LONG);
        long rest = (value - FIRST_LONG) >>> FIRST_BITS;
        while (rest >= MORE) {
            out.writeByte(((int) rest & BYTE_MASK) | MORE);
            rest = (rest - MORE) >>> MORE_BITS;
        }
        out.writeByte((int) rest);
    }

    /**
     * Reads one value.
     *
     * @throws PeerProtocolException if it is truncated or exceeds 64 bits
     */
    static long read(ByteBuf in) throws PeerProtocolException {
        long value = nextByte(in);
        if (value < FIRST_LONG) {
            return value;
        }
        int shift = FIRST_BITS;
        long next;
        do {
            if (shift >= Long.SIZE) {
                throw PeerProtocolException.malformed("number exceeds 64 bits");
            }
            next = nextByte(in);
            value += next << shift;
            shift += MORE_BITS;
        } while (next >= MORE);
        return value;
    }

    /** Reads a value from 0 to {@code max}. */
    static int readInt(ByteBuf in, int max) throws PeerProtocolException {
        long value = read(in);
        if (value < 0 || value > max) {
            throw PeerProtocolException.malformed("number exceeds " + max);
        }
        return (int) value;
    }

    private static int nextByte(ByteBuf in) throws PeerProtocolException {
        if (!in.isReadable()) {
            throw PeerProtocolException.malformed("message truncated inside a number");
        }
        return in.readUnsignedByte();
    }
}
