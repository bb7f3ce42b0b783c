package io.aplomb.vip.keepalived.compile;

import io.aplomb.base.Check;
import io.aplomb.vip.keepalived.keyword.Scope;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keyword handlers for one type of block.
 *
 * @param <D> the draft type that the handlers populate
 */
final class Registry<D> {

    private final Scope scope;
    private final Map<String, Handler<D>> handlers = new HashMap<>();

    Registry(Scope scope) {
        this.scope = scope;
    }

    Scope scope() {
        return scope;
    }

    Registry<D> on(String keyword, Handler<D> handler) {
        Check.state(handlers.put(keyword, handler) == null, keyword);
        return this;
    }

    Handler<D> named(String keyword) {
        return Check.present(handlers.get(keyword), "the handler for " + keyword);
    }

    /** Returns the sorted keywords that have a handler. */
    Set<String> keywords() {
        return new TreeSet<>(handlers.keySet());
    }
}
