package io.aplomb.balancer.expr.fetch;

import io.aplomb.balancer.expr.CompiledFetch;
import io.aplomb.balancer.expr.SampleContext;
import io.aplomb.balancer.expr.value.Value;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Fetch of content that is still arriving, with a test for whether more input may change the
 * result.
 */
record IncrementalFetch(CompiledFetch read, Predicate<SampleContext> growing)
        implements CompiledFetch {

    @Override
    public @Nullable Value fetch(SampleContext context) {
        return read.fetch(context);
    }

    @Override
    public boolean mayChange(SampleContext context) {
        return growing.test(context);
    }
}
