package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.expr.facts.Payload;
import org.jspecify.annotations.Nullable;

/**
 * Source of the body data buffered so far, copied on demand for samples. Returns null unless rules
 * are running.
 */
public interface BufferedBodies {
    @Nullable Payload ofRequest();

    @Nullable Payload ofResponse();
}
