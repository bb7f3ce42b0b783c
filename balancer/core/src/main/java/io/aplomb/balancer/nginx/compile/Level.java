package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Directives of a block and of its enclosing blocks. A block inherits a directive only if it has
 * none of that name: one {@code proxy_set_header} in a location replaces all of the server's.
 */
record Level(@Nullable Level outer, List<Directive> own) {

    Level {
        own = List.copyOf(own);
    }

    Level inside(Directive block) {
        return new Level(this, block.inside());
    }

    /** Returns all effective directives with this name. */
    List<Directive> all(String name) {
        List<Directive> found = own.stream().filter(each -> each.is(name)).toList();
        return found.isEmpty() && outer != null ? outer.all(name) : found;
    }

    /** Returns the last effective directive with this name. */
    Optional<Directive> one(String name) {
        List<Directive> all = all(name);
        return all.isEmpty() ? Optional.empty() : Optional.of(all.getLast());
    }

    /** Returns the first argument of the last effective directive with this name. */
    Optional<ConfigToken> value(String name) {
        return one(name).map(directive -> directive.at(0));
    }

    boolean isOn(String name, boolean defaultValue) {
        return value(name).map(token -> token.text().equalsIgnoreCase("on")).orElse(defaultValue);
    }

    /** Returns the constant that a directive names in any case. */
    <E extends Enum<E>> E choice(String name, E standard, NginxDiagnostics findings)
            throws InvalidLineException {
        ConfigToken token = value(name).orElse(null);
        if (token == null) {
            return standard;
        }
        List<String> known = new ArrayList<>();
        for (E each : standard.getDeclaringClass().getEnumConstants()) {
            known.add(each.name().toLowerCase(Locale.ROOT));
            if (token.text().equalsIgnoreCase(each.name())) {
                return each;
            }
        }
        throw findings.unknown(token, "value", token.text(), known);
    }

    long timeMs(String name, long defaultMs, NginxDiagnostics findings)
            throws InvalidLineException {
        Optional<ConfigToken> token = value(name);
        return token.isEmpty() ? defaultMs : Quantities.timeMs(token.get(), findings);
    }

    long bytes(String name, long defaultValue, NginxDiagnostics findings)
            throws InvalidLineException {
        Optional<ConfigToken> token = value(name);
        return token.isEmpty() ? defaultValue : Quantities.bytes(token.get(), findings);
    }

    /**
     * Returns the levels with a {@code proxy_} equivalent for each directive of another protocol,
     * in place of the original {@code proxy_} directives.
     *
     * @param prefix the start of that protocol's directives
     * @param url converts the argument of its {@code pass} directive
     */
    Level asProxy(String prefix, UnaryOperator<String> url) {
        List<Directive> all = new ArrayList<>();
        for (Directive each : own) {
            String name = each.name().text();
            if (!name.startsWith("proxy_")) {
                all.add(each);
            }
            if (name.equals(prefix + "pass")) {
                all.add(directive(each.at(0), "proxy_pass", url.apply(each.text(0))));
            } else if (name.startsWith(prefix)) {
                all.add(
                        new Directive(
                                token(each.name(), "proxy_" + name.substring(prefix.length())),
                                each.arguments(),
                                null));
            }
        }
        return new Level(outer == null ? null : outer.asProxy(prefix, url), all);
    }

    /** Returns a directive that was not written, with the position of a token. */
    static Directive directive(ConfigToken at, String name, String... arguments) {
        return new Directive(
                token(at, name), Stream.of(arguments).map(text -> token(at, text)).toList(), null);
    }

    private static ConfigToken token(ConfigToken at, String text) {
        return new ConfigToken(text, false, at.position(), at.width());
    }
}
