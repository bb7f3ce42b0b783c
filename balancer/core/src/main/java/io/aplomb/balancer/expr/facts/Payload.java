package io.aplomb.balancer.expr.facts;

/** Bytes received and buffered so far. */
public interface Payload {

    /** Returns the number of bytes. */
    int length();

    /** Returns one byte as a value from 0 to 255. */
    int byteAt(int index);

    /** Returns a copy of a range, which must be within the payload. */
    byte[] slice(int offset, int length);

    /**
     * Returns whether no more data can arrive, because the peer has finished or the buffer is full.
     */
    boolean complete();

    /** Returns the total length declared by the peer (Content-Length), or -1 if unknown. */
    long announcedLength();
}
