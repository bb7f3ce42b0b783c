package io.aplomb.balancer.expr.pattern;

import io.aplomb.balancer.expr.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * Search structure for the patterns of one matching method, each with a payload. Allows one writer
 * at a time and concurrent readers.
 *
 * @param <T> the payload type, such as a map entry
 */
interface PatternIndex<T> {

    /**
     * Adds a pattern.
     *
     * @throws BadPatternException if the pattern is invalid
     */
    void add(String pattern, T payload) throws BadPatternException;

    /**
     * Returns the payload of the matching pattern, or null. The longest network or prefix wins,
     * otherwise the first pattern added.
     *
     * @param value the sample, already cast to the type that the method compares
     */
    @Nullable T find(Value value);

    /**
     * Removes a pattern.
     *
     * @return false if nothing was removed because the pattern may shadow an equivalent one; the
     *     caller must then rebuild the index
     */
    boolean remove(String pattern);

    /** Returns an empty index for the method. */
    static <T> PatternIndex<T> of(MatchMethod method, boolean ignoreCase) {
        return switch (method) {
            case FOUND -> new AnyIndex<>(_ -> true);
            case BOOL -> new AnyIndex<>(value -> value.equals(Value.of(true)));
            case INT -> new RangeIndex<>(RangeIndex.Measure.NUMBER);
            case VERSION -> new RangeIndex<>(RangeIndex.Measure.VERSION);
            case LEN -> new RangeIndex<>(RangeIndex.Measure.LENGTH);
            case IP -> new NetworkIndex<>();
            case BIN -> new BinaryIndex<>();
            case STR, METH -> new TextIndex<>(TextIndex.Side.WHOLE, ignoreCase);
            case BEG -> new TextIndex<>(TextIndex.Side.START, ignoreCase);
            case END -> new TextIndex<>(TextIndex.Side.END, ignoreCase);
            case SUB, DIR, DOM -> new SubstringIndex<>(method, ignoreCase);
            case REG -> new RegexIndex<>(ignoreCase);
        };
    }
}
