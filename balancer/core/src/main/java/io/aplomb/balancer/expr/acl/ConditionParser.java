package io.aplomb.balancer.expr.acl;

import io.aplomb.balancer.expr.ExpressionToken;
import io.aplomb.balancer.expr.acl.Condition.Disjunction;
import io.aplomb.balancer.expr.acl.Condition.Term;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.Suggestions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compiler for conditions, which consist of ACL names, {@code !}, {@code or}, {@code ||} and
 * anonymous ACLs in braces.
 */
public final class ConditionParser {

    private final AclParser criteria;
    private final AclTable acls;

    /** Creates a parser that resolves ACL names in {@code acls} at the time of each parse. */
    public ConditionParser(AclParser criteria, AclTable acls) {
        this.criteria = criteria;
        this.acls = acls;
    }

    /** Returns whether the token starts a condition. */
    public static boolean isStart(String token) {
        return token.equals("if") || token.equals("unless");
    }

    /**
     * Compiles a condition.
     *
     * @param tokens {@code if} or {@code unless}, then the terms
     * @return the condition, or null after reporting an error
     */
    public @Nullable Condition parse(List<ExpressionToken> tokens, Diagnostics out) {
        ExpressionToken start = tokens.getFirst();
        if (!isStart(start.text())) {
            out.error(start.position(), start.text().length(), "'if' or 'unless' is expected");
            return null;
        }
        return parseTerms(
                tokens.subList(1, tokens.size()), start.is("unless"), start.position(), out);
    }

    /**
     * Compiles the terms of a condition.
     *
     * @param tokens the tokens after {@code if} or {@code unless}
     * @return the condition, or null after reporting an error
     */
    public @Nullable Condition parseTerms(
            List<ExpressionToken> tokens,
            boolean unless,
            SourcePosition position,
            Diagnostics out) {
        return new Compilation(tokens, out).condition(unless, position);
    }

    private final class Compilation {
        private final List<ExpressionToken> tokens;
        private final Diagnostics out;
        private final List<List<Term>> groups = new ArrayList<>();
        private List<Term> group = new ArrayList<>();
        private boolean negated;
        private int at;

        Compilation(List<ExpressionToken> tokens, Diagnostics out) {
            this.tokens = tokens;
            this.out = out;
        }

        @Nullable Condition condition(boolean unless, SourcePosition position) {
            if (tokens.isEmpty()) {
                out.error(position, 0, "missing condition");
                return null;
            }
            boolean valid = true;
            // As in HAProxy, an empty token ends the condition.
            while (at < tokens.size() && !tokens.get(at).is("")) {
                valid &= parseToken(tokens.get(at++));
            }
            if (negated) {
                ExpressionToken last = tokens.getLast();
                out.error(last.position(), 1, "an ACL is expected after '!'");
                valid = false;
            }
            if (group.isEmpty() && valid) {
                ExpressionToken last = tokens.getLast();
                if (groups.isEmpty()) {
                    out.error(last.position(), last.text().length(), "an ACL is expected after it");
                    return null;
                }
                out.warning(
                        last.position(), last.text().length(), "no ACL follows it: it is ignored");
            } else {
                groups.add(group);
            }
            String text =
                    tokens.stream().map(ExpressionToken::text).collect(Collectors.joining(" "));
            return valid ? new Disjunction(groups, unless, text) : null;
        }

        private boolean parseToken(ExpressionToken token) {
            String text = token.text();
            if (text.equalsIgnoreCase("or") || text.equals("||")) {
                return nextGroup(token);
            }
            int bangs = 0;
            while (bangs < text.length() && text.charAt(bangs) == '!') {
                bangs++;
                negated = !negated;
            }
            String name = text.substring(bangs);
            if (name.isEmpty()) {
                return true;
            }
            if (name.equals("{")) {
                return anonymous(token);
            }
            return named(name, token, bangs);
        }

        private boolean nextGroup(ExpressionToken token) {
            if (group.isEmpty() || negated) {
                out.error(
                        token.position(),
                        token.text().length(),
                        "an ACL is expected before '" + token.text() + "'");
                return false;
            }
            groups.add(group);
            group = new ArrayList<>();
            return true;
        }

        private boolean anonymous(ExpressionToken open) {
            int from = at;
            while (at < tokens.size() && !tokens.get(at).is("}")) {
                at++;
            }
            if (at == tokens.size()) {
                out.error(
                        open.position(), open.text().length(), "missing closing '}' in condition");
                return false;
            }
            List<ExpressionToken> inside = tokens.subList(from, at++);
            Criterion criterion = criteria.parse(inside, open.position(), out);
            if (criterion == null) {
                return false;
            }
            add(new Acl(".anonymous", List.of(criterion)));
            return true;
        }

        private boolean named(String name, ExpressionToken token, int offset) {
            Acl acl = acls.find(name);
            if (acl != null) {
                add(acl);
                return true;
            }
            SourcePosition start = token.position();
            SourcePosition position =
                    start.column() == 0
                            ? start
                            : new SourcePosition(
                                    start.file(), start.line(), start.column() + offset);
            String message = "no such ACL : '" + name + "'";
            Suggestions.nearest(name, acls.names())
                    .ifPresentOrElse(
                            suggestion ->
                                    out.error(
                                            position,
                                            name.length(),
                                            message,
                                            "did you mean '" + suggestion + "'?"),
                            () -> out.error(position, name.length(), message));
            return false;
        }

        private void add(Acl acl) {
            group.add(new Term(acl, negated));
            negated = false;
        }
    }
}
