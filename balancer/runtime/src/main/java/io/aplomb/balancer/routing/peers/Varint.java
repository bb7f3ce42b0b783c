package io.aplomb.balancer.routing.peers;

import io.netty.buffer.ByteBuf;

/**
 * Whole numbers in one to ten octets (peers-v2.0.txt, "Encoded Integer"): up to 239 the octet
 * itself, else four bits in the first octet and seven in each further one.
 */
final class Varint {

    private static final int FIRST_LONG = 0xF0;
    private static final int FIRST_BITS = 4;
    private static final int MORE = 0x80;
    private static final int MORE_BITS = 7;
    private static final int OCTET = 0xFF;

    private Varint() {}

    /** Writes 64 bits without a sign. */
    static void write(ByteBuf out, long value) {
        if (Long.compareUnsigned(value, FIRST_LONG) < 0) {
            out.writeByte((int) value);
            return;
        }
        out.writeByte(((int) value & OCTET) | FIRST_LONG);
        long rest = (value - FIRST_LONG) >>> FIRST_BITS;
        while (rest >= MORE) {
            out.writeByte(((int) rest & OCTET) | MORE);
            rest = (rest - MORE) >>> MORE_BITS;
        }
        out.writeByte((int) rest);
    }

    /**
     * Reads one number.
     *
     * @throws PeerFault when the buffer ends within it, or it has more than 64 bits
     */
    static long read(ByteBuf in) throws PeerFault {
        long value = octet(in);
        if (value < FIRST_LONG) {
            return value;
        }
        int shift = FIRST_BITS;
        long next;
        do {
            if (shift >= Long.SIZE) {
                throw PeerFault.malformed("a number of more than 64 bits");
            }
            next = octet(in);
            value += next << shift;
            shift += MORE_BITS;
        } while (next >= MORE);
        return value;
    }

    /** Reads a number that has to be small. */
    static int readInt(ByteBuf in, int max) throws PeerFault {
        long value = read(in);
        if (value < 0 || value > max) {
            throw PeerFault.malformed("a number above " + max);
        }
        return (int) value;
    }

    private static int octet(ByteBuf in) throws PeerFault {
        if (!in.isReadable()) {
            throw PeerFault.malformed("a message that ends within a number");
        }
        return in.readUnsignedByte();
    }
}
