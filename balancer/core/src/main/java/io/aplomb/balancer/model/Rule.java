package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.acl.Condition;
import io.aplomb.base.SourcePosition;
import org.jspecify.annotations.Nullable;

/** An action and its condition. A null condition always holds. */
public record Rule<A>(A action, @Nullable Condition condition, SourcePosition position) {}
