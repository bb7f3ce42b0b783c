package io.aplomb.balancer.expr.facts;

import java.util.Arrays;

/**
 * Copy of the part of a message received so far. The caller must not modify the array afterwards.
 */
public final class CopiedPayload implements Payload {
    private final byte[] bytes;
    private final boolean complete;
    private final long announcedLength;

    public CopiedPayload(byte[] bytes, boolean complete, long announcedLength) {
        this.bytes = bytes;
        this.complete = complete;
        this.announcedLength = announcedLength;
    }

    @Override
    public int length() {
        return bytes.length;
    }

    @Override
    public int byteAt(int index) {
        return bytes[index] & 0xFF;
    }

    @Override
    public byte[] slice(int offset, int length) {
        return Arrays.copyOfRange(bytes, offset, offset + length);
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
