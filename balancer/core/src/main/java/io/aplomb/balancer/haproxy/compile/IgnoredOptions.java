package io.aplomb.balancer.haproxy.compile;

import io.aplomb.balancer.haproxy.keyword.Keyword;
import io.aplomb.balancer.haproxy.keyword.KeywordTable;
import io.aplomb.balancer.haproxy.keyword.Scope;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Handling of {@code bind} and {@code server} options that are in the keyword table but have no
 * effect.
 */
final class IgnoredOptions {

    private IgnoredOptions() {}

    /** Skips the arguments of an option that the keyword check has already reported. */
    static void skip(Line line, ConfigToken token, Scope scope, Set<String> handled)
            throws InvalidLineException {
        @Nullable Keyword keyword = KeywordTable.standard().find(scope, token.text()).orElse(null);
        if (keyword == null) {
            throw line.unknown(token, scope.label() + " parameter", handled);
        }
        if (keyword.arguments() == Keyword.REST) {
            line.rest();
        }
        for (int i = 0; i < keyword.arguments(); i++) {
            line.take("a value");
        }
    }
}
