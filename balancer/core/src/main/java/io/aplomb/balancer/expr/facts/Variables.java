package io.aplomb.balancer.expr.facts;

import io.aplomb.balancer.expr.value.Value;
import org.jspecify.annotations.Nullable;

/** Variables accessible to a stream. Confined to the stream's event loop. */
public interface Variables {

    /** Returns the value, or null if the variable is not set or its scope has ended. */
    @Nullable Value get(VariableName name);

    /** Sets the variable. Does nothing if its scope is not active. */
    void set(VariableName name, Value value);

    /** Removes the variable. */
    void unset(VariableName name);
}
