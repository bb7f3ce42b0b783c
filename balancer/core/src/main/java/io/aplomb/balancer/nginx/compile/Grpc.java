package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.Word;
import java.util.ArrayList;
import java.util.List;

/** {@code grpc_pass}: a {@code proxy_pass} to servers of HTTP/2, with directives of its own. */
final class Grpc {

    private static final String PREFIX = "grpc_";

    private Grpc() {}

    static boolean isIn(Directive location) {
        return location.inside().stream().anyMatch(each -> each.is("grpc_pass"));
    }

    /** Whether this is what {@link #asProxy} made. */
    static boolean isSpoken(Level level) {
        return level.own().stream().anyMatch(each -> each.is("grpc_pass"));
    }

    /**
     * The blocks with each {@code grpc_} directive as its {@code proxy_} twin too, and no other of
     * those.
     */
    static Level asProxy(Level level) {
        List<Directive> own = new ArrayList<>();
        for (Directive each : level.own()) {
            String name = each.name().text();
            if (!name.startsWith("proxy_")) {
                own.add(each);
            }
            if (name.startsWith(PREFIX)) {
                Word twin = changed(each.name(), "proxy_" + name.substring(PREFIX.length()));
                own.add(
                        new Directive(
                                twin,
                                each.is("grpc_pass")
                                        ? List.of(address(each.at(0)))
                                        : each.arguments(),
                                null));
            }
        }
        Level outer = level.outer();
        return new Level(outer == null ? null : asProxy(outer), own);
    }

    private static Word address(Word word) {
        String scheme = word.text().startsWith("grpcs://") ? "https://" : "http://";
        return changed(word, scheme + word.text().replaceFirst("^grpcs?://", ""));
    }

    private static Word changed(Word word, String text) {
        return new Word(text, false, word.position(), word.width());
    }
}
