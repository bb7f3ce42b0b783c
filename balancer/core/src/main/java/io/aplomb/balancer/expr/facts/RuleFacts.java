package io.aplomb.balancer.expr.facts;

import io.aplomb.base.SourcePosition;
import org.jspecify.annotations.Nullable;

/** State that rules have set on a stream. */
public interface RuleFacts {
    /** Returns the override of {@code timeout server} in milliseconds, -1 for none. */
    long serverTimeoutMs();

    /** Returns the override of {@code timeout tunnel} in milliseconds, -1 for none. */
    long tunnelTimeoutMs();

    /** Returns the position of the last rule that ended its rule set, or null if none has. */
    @Nullable SourcePosition lastRule();

    /** Returns the name of the cache that serves the request, or null if none does. */
    @Nullable String answeringCache();
}
