package io.aplomb.monitoring.mon;

import io.aplomb.base.Diagnostic;
import io.aplomb.base.config.InvalidLineException;
import io.aplomb.monitoring.model.Dependency;
import io.aplomb.monitoring.model.ServiceName;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parser for dependency expressions. Mon evaluates them as Perl; this parser supports the commonly
 * used subset: {@code &&}, {@code ||}, {@code !}, {@code and}, {@code or}, {@code not} and
 * parentheses.
 */
final class DependencyReader {

    private static final Pattern TOKEN =
            Pattern.compile(
                    "\\s*(?:([a-zA-Z0-9_.-]+:[a-zA-Z0-9_.-]+)|(&&|\\|\\||!|\\(|\\))"
                            + "|(and|or|not|[01])(?![a-zA-Z0-9_.:-])|(\\S))");
    private static final String SELF = "SELF";

    /** Nesting limit that protects the stack. */
    private static final int MAX_DEPTH = 50;

    private final LogicalLine line;
    private final String group;
    private final Matcher matcher;
    private final int from;
    private String token = "";
    private int tokenAt;
    private int depth;

    private DependencyReader(LogicalLine line, int from, String group) throws InvalidLineException {
        this.line = line;
        this.group = group;
        this.from = from;
        this.matcher = TOKEN.matcher(line.text()).region(from, line.text().length());
        advance();
    }

    /**
     * Parses the rest of a line.
     *
     * @param group the group that {@code SELF} denotes
     * @throws InvalidLineException if the expression is invalid
     */
    static Dependency read(LogicalLine line, int from, String group) throws InvalidLineException {
        DependencyReader reader = new DependencyReader(line, from, group);
        if (reader.token.isEmpty()) {
            throw reader.refusal("the dependency expression is empty");
        }
        Dependency whole = reader.any();
        if (!reader.token.isEmpty()) {
            throw reader.refusal("'" + reader.token + "' does not belong here");
        }
        return whole;
    }

    private void advance() throws InvalidLineException {
        if (matcher.lookingAt()) {
            int which = 1;
            while (matcher.group(which) == null) {
                which++;
            }
            token = matcher.group(which);
            tokenAt = matcher.start(which);
            matcher.region(matcher.end(), line.text().length());
            if (which == 4) {
                throw refusal("'" + token + "' is not understood");
            }
        } else {
            token = "";
            tokenAt = line.text().length();
        }
    }

    private boolean isAt(String sign, String word) {
        return token.equals(sign) || token.equals(word);
    }

    private Dependency any() throws InvalidLineException {
        List<Dependency> parts = new ArrayList<>();
        parts.add(all());
        while (isAt("||", "or")) {
            advance();
            parts.add(all());
        }
        return parts.size() == 1 ? parts.getFirst() : new Dependency.Any(parts);
    }

    /** Parses a conjunction. Services listed without an operator are all required. */
    private Dependency all() throws InvalidLineException {
        List<Dependency> parts = new ArrayList<>();
        parts.add(one());
        while (isAt("&&", "and") || token.indexOf(':') > 0) {
            if (token.indexOf(':') < 0) {
                advance();
            }
            parts.add(one());
        }
        return parts.size() == 1 ? parts.getFirst() : new Dependency.All(parts);
    }

    private Dependency one() throws InvalidLineException {
        if (++depth > MAX_DEPTH) {
            throw refusal("too many parentheses: the limit is " + MAX_DEPTH + " levels");
        }
        String first = token;
        advance();
        Dependency part;
        if (first.equals("(")) {
            part = any();
            if (!token.equals(")")) {
                throw refusal("a ')' is missing");
            }
            advance();
        } else if (first.equals("!") || first.equals("not")) {
            part = new Dependency.Not(one());
        } else if (first.equals("0") || first.equals("1")) {
            part = new Dependency.Constant(first.equals("1"));
        } else if (first.indexOf(':') > 0) {
            int colon = first.indexOf(':');
            String named = first.substring(0, colon);
            part =
                    new Dependency.Up(
                            new ServiceName(
                                    named.equals(SELF) ? group : named,
                                    first.substring(colon + 1)));
        } else {
            throw refusal("a service is missing here");
        }
        depth--;
        return part;
    }

    private InvalidLineException refusal(String message) {
        return new InvalidLineException(
                Diagnostic.error(line.position(Math.max(tokenAt, from)), message)
                        .withSuggestion(
                                "write services as GROUP:SERVICE or SELF:SERVICE, between them &&"
                                        + " or ||"));
    }
}
