package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.acl.Condition;
import io.aplomb.balancer.expr.log.LogFormat;
import org.jspecify.annotations.Nullable;

/** A {@code use-server} line: this server, if it is up, when the condition holds. */
public record UseServer(LogFormat serverName, @Nullable Condition condition) {}
