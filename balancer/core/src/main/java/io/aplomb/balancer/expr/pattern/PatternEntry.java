package io.aplomb.balancer.expr.pattern;

import io.aplomb.balancer.expr.value.SampleType;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.base.net.IpAddress;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A pattern and, in a map, its value. Thread-safe; the value may change at any time. */
public final class PatternEntry {

    private static final AtomicLong NUMBERS = new AtomicLong(0x1000);

    /** Number of digits that always fits in a long. */
    private static final int MAX_DIGITS = 18;

    private final long number = NUMBERS.getAndIncrement();
    private final String pattern;
    private final int line;
    private volatile @Nullable TypedValue typedValue;

    /**
     * The value converted to every map output type in advance, so that a lookup does not allocate.
     */
    private record TypedValue(Value text, @Nullable Value integer, @Nullable Value address) {}

    /**
     * Creates an entry.
     *
     * @param value null in a plain pattern list
     * @param line the line in the file, or 0 for an entry added at run time
     */
    PatternEntry(String pattern, @Nullable String value, int line) {
        this.pattern = pattern;
        this.line = line;
        this.typedValue = value == null ? null : parseValue(value);
    }

    /** Returns the entry's ID in the runtime API, where HAProxy uses its memory address. */
    public long number() {
        return number;
    }

    /** Returns the pattern as written. */
    public String pattern() {
        return pattern;
    }

    int line() {
        return line;
    }

    /** Returns the value as written, or null if there is none. */
    public @Nullable String text() {
        TypedValue current = typedValue;
        return current == null ? null : current.text.asText();
    }

    /** Returns the value as the given type, or null if it is not valid for that type. */
    public @Nullable Value value(SampleType type) {
        TypedValue current = typedValue;
        if (current == null) {
            return null;
        }
        return switch (type) {
            case SINT -> current.integer;
            case ADDR -> current.address;
            default -> current.text;
        };
    }

    void set(String value) {
        typedValue = parseValue(value);
    }

    private static TypedValue parseValue(String text) {
        return new TypedValue(Value.of(text), integer(text), address(text));
    }

    private static @Nullable Value integer(String text) {
        int start = text.startsWith("-") ? 1 : 0;
        int digits = text.length() - start;
        if (digits == 0 || digits > MAX_DIGITS) {
            return null;
        }
        for (int i = start; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return null;
            }
        }
        return Value.of(Long.parseLong(text));
    }

    private static @Nullable Value address(String text) {
        boolean plausible =
                !text.isEmpty()
                        && (text.indexOf(':') >= 0 || Character.digit(text.charAt(0), 10) >= 0);
        IpAddress address = plausible ? IpAddress.parse(text) : null;
        return address == null ? null : Value.of(address);
    }
}
