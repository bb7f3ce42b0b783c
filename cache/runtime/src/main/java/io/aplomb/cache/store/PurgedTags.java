package io.aplomb.cache.store;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The tags that were purged while fetches were in progress. A fetch notes {@link #newest} when it
 * begins, and later tests the tags of its response, so a purge need not visit the fetches. Not
 * thread-safe.
 */
final class PurgedTags {
    /**
     * Bounds the memory. Beyond it the oldest purges are forgotten, and all tags count as purged
     * for the fetches that began before those.
     */
    static final long MAX_BYTES = 1 << 20;

    /** Heap used by an entry besides the text of its tag. */
    private static final int ENTRY_OVERHEAD_BYTES = 96;

    /** The number of each tag's last purge, in the order of the numbers. */
    private final SequencedMap<String, Long> numbers = new LinkedHashMap<>();

    private long sizeBytes;
    private long newest;
    private long forgotten;

    long newest() {
        return newest;
    }

    void add(Collection<String> tags) {
        newest++;
        for (String tag : tags) {
            sizeBytes += numbers.putLast(tag, newest) == null ? sizeOf(tag) : 0;
            while (sizeBytes > MAX_BYTES) {
                forgetOldest();
            }
        }
    }

    /** Returns whether any of the tags may have been purged after the purge with a number. */
    boolean includesAny(Collection<String> tags, long after) {
        return after < newest
                && tags.stream().anyMatch(tag -> numbers.getOrDefault(tag, forgotten) > after);
    }

    private void forgetOldest() {
        Map.Entry<String, Long> oldest = numbers.pollFirstEntry();
        sizeBytes -= sizeOf(oldest.getKey());
        forgotten = oldest.getValue();
    }

    private static long sizeOf(String tag) {
        return ENTRY_OVERHEAD_BYTES + (long) tag.length();
    }
}
