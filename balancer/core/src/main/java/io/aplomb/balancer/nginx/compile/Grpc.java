package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import java.util.ArrayList;
import java.util.List;

/**
 * Translator of {@code grpc_pass}, which is treated as a {@code proxy_pass} to HTTP/2 servers with
 * its own set of directives.
 */
final class Grpc {

    private static final String PREFIX = "grpc_";

    private Grpc() {}

    static boolean isIn(Directive location) {
        return location.inside().stream().anyMatch(each -> each.is("grpc_pass"));
    }

    /** Returns whether the level was produced by {@link #asProxy}. */
    static boolean isUsed(Level level) {
        return level.own().stream().anyMatch(each -> each.is("grpc_pass"));
    }

    /**
     * Returns the levels with a {@code proxy_} equivalent for each {@code grpc_} directive, in
     * place of the original {@code proxy_} directives.
     */
    static Level asProxy(Level level) {
        List<Directive> own = new ArrayList<>();
        for (Directive each : level.own()) {
            String name = each.name().text();
            if (!name.startsWith("proxy_")) {
                own.add(each);
            }
            if (name.startsWith(PREFIX)) {
                ConfigToken equivalent =
                        changed(each.name(), "proxy_" + name.substring(PREFIX.length()));
                own.add(
                        new Directive(
                                equivalent,
                                each.is("grpc_pass")
                                        ? List.of(address(each.at(0)))
                                        : each.arguments(),
                                null));
            }
        }
        Level outer = level.outer();
        return new Level(outer == null ? null : asProxy(outer), own);
    }

    private static ConfigToken address(ConfigToken token) {
        String scheme = token.text().startsWith("grpcs://") ? "https://" : "http://";
        return changed(token, scheme + token.text().replaceFirst("^grpcs?://", ""));
    }

    private static ConfigToken changed(ConfigToken token, String text) {
        return new ConfigToken(text, false, token.position(), token.width());
    }
}
