package io.aplomb.balancer.expr.facts;

import io.aplomb.base.SourcePosition;
import org.jspecify.annotations.Nullable;

/** What rules have decided for a stream. */
public interface RuleFacts {
    /** Override of {@code timeout server} in milliseconds, -1 for none. */
    long serverTimeoutMs();

    /** Override of {@code timeout tunnel} in milliseconds, -1 for none. */
    long tunnelTimeoutMs();

    /** The rule that last ended its set, null when none has. */
    @Nullable SourcePosition lastRule();

    /** The name of the cache that answers the request, null when none does. */
    @Nullable String answeringCache();
}
