package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.acl.Condition;
import io.aplomb.balancer.expr.log.LogFormat;
import io.aplomb.base.SourcePosition;
import org.jspecify.annotations.Nullable;

/** A {@code use_backend} line; the name may be computed per request. */
public record UseBackend(
        LogFormat backendName, @Nullable Condition condition, SourcePosition position) {}
