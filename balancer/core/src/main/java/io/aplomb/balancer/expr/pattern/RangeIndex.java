package io.aplomb.balancer.expr.pattern;

import io.aplomb.balancer.expr.value.Value;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Index of integers and of ranges written {@code low:high} or {@code low-high}, where either bound
 * may be omitted (manual section 7.1.2).
 */
public final class RangeIndex<T> implements PatternIndex<T> {

    public enum Measure {
        NUMBER,
        LENGTH,
        /** A version such as {@code 3.1}, encoded as major * 65536 + minor. */
        VERSION
    }

    /** A range that contains no number. */
    private static final String EMPTY = "1:0";

    private record Range<T>(long low, long high, T payload) {}

    private final Measure measure;
    private final Map<Long, T> exact = new ConcurrentHashMap<>();
    private final GrowingList<Range<T>> ranges = new GrowingList<>();

    RangeIndex(Measure measure) {
        this.measure = measure;
    }

    @Override
    public void add(String pattern, T payload) throws BadPatternException {
        int colon = pattern.contains(":") ? pattern.indexOf(':') : pattern.indexOf('-', 1);
        if (colon < 0) {
            exact.putIfAbsent(number(pattern, pattern, measure), payload);
            return;
        }
        String low = pattern.substring(0, colon);
        String high = pattern.substring(colon + 1);
        if (low.isEmpty() && high.isEmpty()) {
            throw new BadPatternException("'" + pattern + "' is not a valid number range");
        }
        addRange(
                low.isEmpty() ? Long.MIN_VALUE : number(low, pattern, measure),
                high.isEmpty() ? Long.MAX_VALUE : number(high, pattern, measure),
                payload);
    }

    /** Converts an operator and its operand to a range, for example {@code ge 5} to {@code 5:}. */
    public static String range(IntegerOperator operator, String pattern, Measure measure)
            throws BadPatternException {
        long number = number(pattern, pattern, measure);
        return switch (operator) {
            case EQ -> pattern;
            case GE -> pattern + ":";
            case LE -> ":" + pattern;
            case GT -> number == Long.MAX_VALUE ? EMPTY : text(number + 1, measure) + ":";
            case LT -> number == Long.MIN_VALUE ? EMPTY : ":" + text(number - 1, measure);
        };
    }

    private static String text(long number, Measure measure) {
        return measure == Measure.VERSION
                ? (number >> 16) + "." + (number & 0xFFFF)
                : Long.toString(number);
    }

    @Override
    public @Nullable T find(Value value) {
        long number =
                switch (value) {
                    case Value.IntValue(long n) -> n;
                    case Value.BoolValue(boolean flag) -> flag ? 1 : 0;
                    case Value.TextValue(String text) -> text.length();
                    case Value.BinaryValue(byte[] bytes) -> bytes.length;
                    case Value.IpValue _, Value.MethodValue _ -> -1;
                };
        T found = exact.get(number);
        if (found != null) {
            return found;
        }
        GrowingList.Snapshot<Range<T>> snapshot = ranges.snapshot();
        for (int i = 0; i < snapshot.size(); i++) {
            Range<T> range = snapshot.get(i);
            if (number >= range.low && number <= range.high) {
                return range.payload;
            }
        }
        return null;
    }

    @Override
    public boolean remove(String pattern) {
        return false;
    }

    private void addRange(long low, long high, T payload) {
        ranges.add(new Range<>(low, high, payload));
    }

    private static long number(String text, String pattern, Measure measure)
            throws BadPatternException {
        try {
            int dot = measure == Measure.VERSION ? text.indexOf('.') : -1;
            if (dot >= 0) {
                long major = Long.parseLong(text.substring(0, dot));
                return (major << 16) + Long.parseLong(text.substring(dot + 1));
            }
            return measure == Measure.VERSION ? Long.parseLong(text) << 16 : Long.parseLong(text);
        } catch (NumberFormatException notANumber) {
            throw new BadPatternException(
                    text.equals(pattern)
                            ? "'" + pattern + "' is neither a number nor a supported operator"
                            : "'" + pattern + "' is not a valid number range");
        }
    }
}
