package io.aplomb.balancer.model;

import io.aplomb.balancer.expr.acl.Condition;

/** An exception to persistence (manual 4.2 "force-persist", "ignore-persist"). */
public record PersistRule(Kind kind, Condition condition) {

    /** Effect on matching requests. */
    public enum Kind {
        /** The server is used even if it is down, and the request is not redispatched. */
        FORCE,
        /** The persistence cookie is ignored, and none is set. */
        IGNORE
    }
}
