package io.aplomb.balancer.routing.stream;

import io.aplomb.balancer.expr.facts.Payload;
import org.jspecify.annotations.Nullable;

/**
 * Copies what has come of a body while rules run, when a sample asks for it; null at other times.
 */
public interface BufferedBodies {
    @Nullable Payload ofRequest();

    @Nullable Payload ofResponse();
}
