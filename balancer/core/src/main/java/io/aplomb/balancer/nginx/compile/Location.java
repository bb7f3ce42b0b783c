package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.nginx.syntax.Directive;
import io.aplomb.base.config.Refusal;
import io.aplomb.base.config.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A {@code location} block.
 *
 * @param number it has among all of the configuration, 1 and up
 * @param nested the locations inside of it
 */
record Location(
        int number, Kind kind, String pattern, Word at, Level level, List<Location> nested) {

    /** Longer ones first. */
    private static final List<String> MODIFIERS = List.of("^~", "~*", "~", "=");

    /** The directive by which the level of a named location is known. */
    private static final String NAME = "@";

    /** How the path is compared. */
    enum Kind {
        EXACT,
        PREFIX,
        /** {@code ^~}: a prefix that keeps regular expressions from being tried. */
        PREFERRED,
        EXPRESSION,
        EXPRESSION_ANY_CASE,
        /** Found by no path: {@code error_page} and {@code try_files} lead to it. */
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

    /** The modifier may stand before the pattern without a blank. */
    static Location read(
            Directive block, int number, Level given, List<Location> nested, Findings findings)
            throws Refusal {
        Level level = Grpc.isIn(block) ? Grpc.asProxy(given) : given;
        Word first = block.at(0);
        if (block.arguments().size() == 2) {
            Word pattern = block.at(1);
            return new Location(
                    number, kind(first, findings), pattern.text(), pattern, level, nested);
        }
        String text = first.text();
        if (text.startsWith("@")) {
            List<Directive> own = new ArrayList<>(level.own());
            own.add(new Directive(new Word(NAME, false, first.position(), 1), List.of(), null));
            return new Location(
                    number, Kind.NAMED, text, first, new Level(level.outer(), own), List.of());
        }
        for (String modifier : MODIFIERS) {
            if (text.startsWith(modifier)) {
                String pattern = text.substring(modifier.length());
                return new Location(number, kind(modifier), pattern, first, level, nested);
            }
        }
        return new Location(number, Kind.PREFIX, text, first, level, nested);
    }

    /** Whether directives are those of a named location. */
    static boolean isNamed(Level level) {
        return level.one(NAME).isPresent();
    }

    /** Itself and all locations inside of it. */
    Stream<Location> withNested() {
        return Stream.concat(Stream.of(this), nested.stream().flatMap(Location::withNested));
    }

    /** The same as an {@code if} inside of it has it. */
    Location within(Directive branch) {
        List<Directive> own = new ArrayList<>(branch.inside());
        level.own().stream()
                .filter(each -> each.is("proxy_pass") || each.is("grpc_pass"))
                .filter(_ -> branch.inside().stream().noneMatch(it -> it.is("proxy_pass")))
                .forEach(own::add);
        return new Location(number, kind, pattern, at, new Level(level, own), List.of());
    }

    private static Kind kind(Word modifier, Findings findings) throws Refusal {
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

    /** How a path that is in this location is recognised: a match of HAProxy's. */
    List<String> match() {
        return switch (kind) {
            case EXACT, NAMED -> List.of("-m", "str", "--", pattern);
            case PREFIX, PREFERRED -> List.of("-m", "beg", "--", pattern);
            case EXPRESSION -> List.of("-m", "reg", "--", pattern);
            case EXPRESSION_ANY_CASE -> List.of("-m", "reg", "-i", "--", pattern);
        };
    }

    /** Its {@code proxy_pass}. */
    Optional<Directive> pass() {
        return level.own().stream().filter(each -> each.is("proxy_pass")).findFirst();
    }
}
