package io.aplomb.balancer.expr;

import io.aplomb.balancer.expr.value.Value;
import org.jspecify.annotations.Nullable;

/** Converter bound to its arguments. Immutable and thread-safe. */
@FunctionalInterface
public interface CompiledConverter {

    /**
     * Returns the converted sample, or null on failure, in which case the whole expression yields
     * no sample.
     *
     * @param value the input, already cast to the converter's input type
     */
    @Nullable Value convert(SampleContext context, Value value);
}
