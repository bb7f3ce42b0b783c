package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.ConfigToken;
import io.aplomb.base.config.InvalidLineException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A {@code location} block.
 *
 * @param number a one-based number, unique in the configuration
 * @param declared its directives as they are written
 * @param level the same, with those of {@code fastcgi_pass} or {@code grpc_pass} renamed
 * @param nested the locations nested in it
 */
record Location(
        int number,
        Kind kind,
        String pattern,
        ConfigToken at,
        Level declared,
        Level level,
        List<Location> nested) {

    private static final Set<String> PASSES = Set.of("proxy_pass", "grpc_pass", "fastcgi_pass");

    /** Longer modifiers come first. */
    private static final List<String> MODIFIERS = List.of("^~", "~*", "~", "=");

    /** Method of matching the path. */
    enum Kind {
        EXACT,
        PREFIX,
        /** {@code ^~}: a prefix that suppresses regular expression matching. */
        PREFERRED,
        EXPRESSION,
        EXPRESSION_ANY_CASE,
        /** Matches no path; reached through {@code error_page} or {@code try_files}. */
        NAMED;

        boolean isPrefix() {
            return this == PREFIX || this == PREFERRED;
        }

        boolean isExpression() {
            return this == EXPRESSION || this == EXPRESSION_ANY_CASE;
        }
    }

    Location {
        nested = List.copyOf(nested);
    }

    private Location(
            int number,
            Kind kind,
            String pattern,
            ConfigToken at,
            Level declared,
            List<Location> nested) {
        this(
                number,
                kind,
                pattern,
                at,
                declared,
                Grpc.isUsed(declared)
                        ? Grpc.asProxy(declared)
                        : FastCgi.isUsed(declared) ? FastCgi.asProxy(declared) : declared,
                nested);
    }

    /** Returns whether a directive sends requests to servers. */
    static boolean isPass(Directive directive) {
        return PASSES.contains(directive.name().text());
    }

    /** Parses a location. The space between the modifier and the pattern is optional. */
    static Location read(
            Directive block,
            int number,
            Level level,
            List<Location> nested,
            NginxDiagnostics findings)
            throws InvalidLineException {
        ConfigToken first = block.at(0);
        if (block.arguments().size() == 2) {
            ConfigToken pattern = block.at(1);
            return new Location(
                    number, kind(first, findings), pattern.text(), pattern, level, nested);
        }
        String text = first.text();
        if (text.startsWith("@")) {
            return new Location(number, Kind.NAMED, text, first, level, List.of());
        }
        for (String modifier : MODIFIERS) {
            if (text.startsWith(modifier)) {
                String pattern = text.substring(modifier.length());
                return new Location(number, kind(modifier), pattern, first, level, nested);
            }
        }
        return new Location(number, Kind.PREFIX, text, first, level, nested);
    }

    /** Returns the location for the requests that match none of a server's own. */
    static Location ofServer(ConfigToken at, int number, Level server) {
        List<Directive> own =
                server.own().stream()
                        .filter(each -> each.is("try_files") || each.is("stub_status"))
                        .toList();
        return new Location(number, Kind.PREFIX, "/", at, new Level(server, own), List.of());
    }

    boolean matchesEveryPath() {
        return kind.isPrefix() && pattern.equals("/");
    }

    /** Returns this location and all nested ones. */
    Stream<Location> withNested() {
        return Stream.concat(Stream.of(this), nested.stream().flatMap(Location::withNested));
    }

    /**
     * Returns this location with the directives of an {@code if} or {@code limit_except} block
     * applied.
     */
    Location within(Directive branch) {
        List<Directive> own = new ArrayList<>(branch.inside());
        if (own.stream().noneMatch(Location::isPass)) {
            declared.own().stream().filter(Location::isPass).forEach(own::add);
        }
        return new Location(number, kind, pattern, at, new Level(declared, own), List.of());
    }

    private static Kind kind(ConfigToken modifier, NginxDiagnostics findings)
            throws InvalidLineException {
        if (!MODIFIERS.contains(modifier.text())) {
            throw findings.unknown(modifier, "modifier", modifier.text(), MODIFIERS);
        }
        return kind(modifier.text());
    }

    private static Kind kind(String modifier) {
        return switch (modifier) {
            case "=" -> Kind.EXACT;
            case "^~" -> Kind.PREFERRED;
            case "~*" -> Kind.EXPRESSION_ANY_CASE;
            default -> Kind.EXPRESSION;
        };
    }

    /** Returns the HAProxy match flags and pattern for paths in this location. */
    List<String> match() {
        return switch (kind) {
            case EXACT, NAMED -> List.of("-m", "str", "--", pattern);
            case PREFIX, PREFERRED -> List.of("-m", "beg", "--", pattern);
            case EXPRESSION -> List.of("-m", "reg", "--", pattern);
            case EXPRESSION_ANY_CASE -> List.of("-m", "reg", "-i", "--", pattern);
        };
    }

    /** Returns the location's {@code proxy_pass}. */
    Optional<Directive> pass() {
        return level.own().stream().filter(each -> each.is("proxy_pass")).findFirst();
    }
}
