package io.aplomb.balancer.expr.pattern;

import io.aplomb.balancer.expr.value.Value;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Index of binary patterns written in hexadecimal (manual section 7.1.5). */
final class BinaryIndex<T> implements PatternIndex<T> {

    private final Map<Value, T> byBytes = new ConcurrentHashMap<>();

    @Override
    public void add(String pattern, T payload) throws BadPatternException {
        try {
            byBytes.putIfAbsent(Value.of(HexFormat.of().parseHex(pattern)), payload);
        } catch (IllegalArgumentException notHex) {
            throw new BadPatternException("an even number of hex digit is expected");
        }
    }

    @Override
    public @Nullable T find(Value value) {
        return byBytes.get(value);
    }

    @Override
    public boolean remove(String pattern) {
        return false;
    }
}
