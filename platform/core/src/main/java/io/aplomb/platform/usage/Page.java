package io.aplomb.platform.usage;

/**
 * The requests for the paths of one pattern. Immutable.
 *
 * @param name the method and the pattern
 */
public record Page(String name, long count, long errors, long totalMs, long longestMs) {
    Page plus(Page other) {
        return new Page(
                name,
                count + other.count,
                errors + other.errors,
                totalMs + other.totalMs,
                Math.max(longestMs, other.longestMs));
    }

    long meanMs() {
        return totalMs / Math.max(1, count);
    }
}
