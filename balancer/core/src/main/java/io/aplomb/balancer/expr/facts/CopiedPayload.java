package io.aplomb.balancer.expr.facts;

import java.util.Arrays;

/** Copy of the part of a message received so far. The caller must not modify the array afterwards. */
public final class CopiedPayload implements Payload {
    private final byte[] octets;
    private final boolean complete;
    private final long announcedLength;

    public CopiedPayload(byte[] octets, boolean complete, long announcedLength) {
        this.octets = octets;
        this.complete = complete;
        this.announcedLength = announcedLength;
    }

    @Override
    public int length() {
        return octets.length;
    }

    @Override
    public int octet(int index) {
        return octets[index] & 0xFF;
    }

    @Override
    public byte[] slice(int offset, int length) {
        return Arrays.copyOfRange(octets, offset, offset + length);
    }

    @Override
    public boolean complete() {
        return complete;
    }

    @Override
    public long announcedLength() {
        return announcedLength;
    }
}
