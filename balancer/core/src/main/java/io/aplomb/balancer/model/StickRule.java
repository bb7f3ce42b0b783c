package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.acl.Condition;
import org.jspecify.annotations.Nullable;

/**
 * A {@code stick} line. {@code stick on} becomes a match rule and a store-request rule with the
 * same key.
 */
public record StickRule(
        Kind kind, SampleExpression key, String table, @Nullable Condition condition) {

    /** Operation of the rule. */
    public enum Kind {
        MATCH,
        STORE_REQUEST,
        STORE_RESPONSE
    }
}
