package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.expr.facts.VariableName;
import io.aplomb.balancer.expr.value.Value;
import io.aplomb.balancer.model.GlobalSettings;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The {@code proc.} variables, shared by the process and preserved across reloads. Thread-safe. */
public final class ProcessVariables {
    private final AtomicLong totalBytes = new AtomicLong();
    private final VariableStore store = new VariableStore(new ConcurrentHashMap<>(), totalBytes);

    /** Returns the value, or null. */
    public @Nullable Value get(VariableName name) {
        return store.get(name);
    }

    /** Sets a variable if the size limits allow it. */
    public synchronized void set(
            VariableName name, Value value, GlobalSettings.VariableLimits limits) {
        store.set(name, value, limits);
    }

    synchronized void unset(VariableName name) {
        store.unset(name);
    }

    /** Creates a store for another scope that counts toward the same total size. */
    VariableStore newStore() {
        return new VariableStore(totalBytes);
    }
}
