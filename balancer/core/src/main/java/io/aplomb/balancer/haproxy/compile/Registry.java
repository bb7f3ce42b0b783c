package io.aplomb.balancer.haproxy.compile;

import io.aplomb.base.Check;
import io.aplomb.base.config.InvalidLineException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Registry of the directive handlers for one kind of section. The longest keyword wins, such as
 * {@code timeout client} over {@code timeout}.
 *
 * @param <D> the draft that the directives fill
 */
final class Registry<D> {

    /** Number of tokens in the longest keyword, {@code capture request header}. */
    private static final int MAX_KEYWORD_TOKENS = 3;

    private final Map<String, Handler<D>> handlers = new HashMap<>();
    private final Set<String> invertible = new HashSet<>();

    Registry<D> on(String keyword, Handler<D> handler) {
        Check.state(handlers.put(keyword, handler) == null, keyword);
        return this;
    }

    /** Registers a directive that may be prefixed with {@code no} or {@code default}. */
    Registry<D> onInvertible(String keyword, Handler<D> handler) {
        invertible.add(keyword);
        return on(keyword, handler);
    }

    /** Returns the handler for this keyword, or null. */
    @Nullable Handler<D> named(String keyword) {
        return handlers.get(keyword);
    }

    /** Returns all keywords that have a handler, sorted. */
    Set<String> keywords() {
        return new TreeSet<>(handlers.keySet());
    }

    /** Finds the line's handler and consumes its keyword. Returns null if there is none. */
    @Nullable Handler<D> handlerOf(Line line) throws InvalidLineException {
        int maxTokens = Math.min(MAX_KEYWORD_TOKENS, line.tokens().size());
        for (int count = maxTokens; count > 0; count--) {
            String keyword = line.leadingKeyword(count);
            Handler<D> handler = handlers.get(keyword);
            if (handler != null) {
                line.startAfter(count);
                if (line.isModified() && !invertible.contains(keyword)) {
                    throw line.error(
                            line.keyword(),
                            "'%s' cannot be prefixed with '%s'"
                                    .formatted(keyword, line.modifierKeyword()));
                }
                return handler;
            }
        }
        return null;
    }
}
