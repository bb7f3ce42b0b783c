package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.SampleExpression;
import io.aplomb.balancer.expr.acl.Condition;
import org.jspecify.annotations.Nullable;

/** A {@code stick} line; {@code on} is given as a match and a store-request of the same key. */
public record StickRule(
        Kind kind, SampleExpression key, String table, @Nullable Condition condition) {

    /** When the rule acts and what it does. */
    public enum Kind {
        MATCH,
        STORE_REQUEST,
        STORE_RESPONSE
    }
}
