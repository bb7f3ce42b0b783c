package io.aplomb.api.cache;

/**
 * A frequently requested object, which one balancer offers to the others.
 *
 * @param variant a hash of the request fields that select it among the objects of its key
 * @param originMs the time at which its age was zero, since the epoch
 * @param sizeBytes the size of its key, head, tags and body
 */
public record HotObject(String cache, String key, int variant, long originMs, long sizeBytes) {
    /** The size limit of an offered object, which passes through the heap of two daemons. */
    public static final int MAX_BYTES = 1 << 20;
}
