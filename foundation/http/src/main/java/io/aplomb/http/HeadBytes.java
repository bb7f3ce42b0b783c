package io.aplomb.http;

import java.util.Arrays;

/**
 * Append-only buffer of one head: the received bytes, followed by those added by edits. Offsets
 * into it stay valid.
 */
final class HeadBytes {
    /**
     * Kept small because every connection and HTTP/2 stream allocates two heads, even if unused.
     */
    private static final int INITIAL_CAPACITY_BYTES = 128;

    /**
     * Edits leave unused bytes behind, so the array may grow to this multiple of the head size
     * limit.
     */
    private static final int DEAD_BYTES_FACTOR = 7;

    byte[] array = new byte[INITIAL_CAPACITY_BYTES];
    int length;
    private final int maxLength;

    HeadBytes(int maxHeadBytes) {
        this.maxLength = Math.multiplyExact(maxHeadBytes, DEAD_BYTES_FACTOR);
    }

    int maxHeadBytes() {
        return maxLength / DEAD_BYTES_FACTOR;
    }

    /** Reserves space for more bytes. Returns false if that would exceed the limit. */
    boolean reserve(int extraBytes) {
        if (extraBytes > maxLength - length) {
            return false;
        }
        int needed = length + extraBytes + HttpChars.SLACK;
        if (needed > array.length) {
            array = Arrays.copyOf(array, Math.max(needed, array.length * 2));
        }
        return true;
    }

    /** Appends bytes into reserved space. The source may be this buffer's own array. */
    void append(byte[] source, int offset, int count) {
        System.arraycopy(source, offset, array, length, count);
        length += count;
    }

    /** Appends ISO 8859-1 text into reserved space, one byte per char. */
    void append(String text) {
        byte[] target = array;
        int at = length;
        for (int i = 0; i < text.length(); i++) {
            target[at++] = (byte) text.charAt(i);
        }
        length = at;
    }

    void append(char c) {
        array[length++] = (byte) c;
    }
}
