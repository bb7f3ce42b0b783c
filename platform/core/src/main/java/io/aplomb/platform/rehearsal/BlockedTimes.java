package io.aplomb.platform.rehearsal;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The longest time for which one kind of access to a table was blocked, from repeated attempts. A
 * period lasts from the start of the first blocked attempt to the end of the last, so it is never
 * longer than the lock was held by more than one attempt. Not thread-safe.
 */
public final class BlockedTimes {
    /**
     * The tables to which an attempt has succeeded. A lock that was there from the start is not
     * new.
     */
    private final Set<String> onceFree = new HashSet<>();

    private final Map<String, Long> sinceMs = new HashMap<>();
    private Optional<Blocked> longest = Optional.empty();

    /** A period in which every attempt to use a table was blocked. */
    public record Blocked(String table, long durationMs) {}

    /** Records an attempt that no lock has blocked. */
    public void free(String table) {
        onceFree.add(table);
        sinceMs.remove(table);
    }

    /** Records an attempt that has ended because of a lock. The times are monotonic. */
    public void blocked(String table, long startMs, long endMs) {
        if (onceFree.contains(table)) {
            long durationMs = endMs - sinceMs.computeIfAbsent(table, _ -> startMs);
            if (longest.isEmpty() || durationMs > longest.get().durationMs()) {
                longest = Optional.of(new Blocked(table, durationMs));
            }
        }
    }

    /** Returns the longest period so far. */
    public Optional<Blocked> longest() {
        return longest;
    }
}
