package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.GlobalSettings;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Variables of one scope, limited by {@code tune.vars.*}. Allows one writer at a time. */
final class VariableStore {
    /** Size charged per variable in addition to its content, as in HAProxy. */
    private static final int OVERHEAD_BYTES = 72;

    /** Unlike {@code Map.of()}, this map lets a caller remove from it and clear it. */
    private static final Map<String, Value> NONE = Collections.emptyMap();

    private Map<String, Value> values;
    private final AtomicLong total;
    private long bytes;

    /**
     * This store's share of the total. All threads contend for the total, so it is updated only if
     * there is a limit.
     */
    private long countedBytes;

    /** Creates a store that allocates its map only when a variable is set. */
    VariableStore(AtomicLong total) {
        this(NONE, total);
    }

    VariableStore(Map<String, Value> values, AtomicLong total) {
        this.values = values;
        this.total = total;
    }

    @Nullable Value get(VariableName name) {
        return values.get(name.name());
    }

    /** Sets a variable, or unsets it if the value would exceed a limit. */
    void set(VariableName name, Value value, GlobalSettings.VariableLimits limits) {
        long needed = bytes - sizeOf(get(name)) + sizeOf(value);
        int limit = limits.scopeBytes().getOrDefault(name.scope(), 0);
        if ((limit > 0 && needed > limit)
                || (limits.totalBytes() > 0 && count(needed) > limits.totalBytes())) {
            unset(name);
            return;
        }
        writable().put(name.name(), value);
        bytes = needed;
    }

    /** Copies the values of another store of the same scope, which are already within its limit. */
    void copyFrom(VariableStore other) {
        clear();
        writable().putAll(other.values);
        bytes = other.bytes;
    }

    void unset(VariableName name) {
        shrinkTo(bytes - sizeOf(values.remove(name.name())));
    }

    void clear() {
        values.clear();
        shrinkTo(0);
    }

    @SuppressWarnings("ReferenceEquality") // any empty map equals NONE
    private Map<String, Value> writable() {
        if (values == NONE) {
            values = new HashMap<>();
        }
        return values;
    }

    private void shrinkTo(long newBytes) {
        bytes = newBytes;
        if (countedBytes > newBytes) {
            count(newBytes);
        }
    }

    private long count(long newBytes) {
        long all = total.addAndGet(newBytes - countedBytes);
        countedBytes = newBytes;
        return all;
    }

    private static long sizeOf(@Nullable Value value) {
        return switch (value) {
            case null -> 0;
            case Value.TextValue(String text) -> OVERHEAD_BYTES + text.length();
            case Value.BinaryValue(byte[] bytes) -> OVERHEAD_BYTES + bytes.length;
            case Value.BoolValue _, Value.IntValue _, Value.IpValue _, Value.MethodValue _ ->
                    OVERHEAD_BYTES;
        };
    }
}
