package io.aplomb.balancer.upstream.balance;

/** Location of a key within a byte array, or {@link #ABSENT}. */
public record KeyRange(int offset, int length) {

    /** No key was found. */
    public static final KeyRange ABSENT = new KeyRange(0, -1);

    /** Returns whether there is a key, even an empty one. */
    public boolean isPresent() {
        return length >= 0;
    }
}
