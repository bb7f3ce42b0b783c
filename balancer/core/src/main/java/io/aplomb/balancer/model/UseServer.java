package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.acl.Condition;
import io.aplomb.balancer.expr.log.LogFormat;
import org.jspecify.annotations.Nullable;

/**
 * A {@code use-server} line, which selects the named server if the condition holds and the server
 * is up.
 */
public record UseServer(LogFormat serverName, @Nullable Condition condition) {}
