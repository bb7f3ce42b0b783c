package io.aplomb.balancer.expr.acl;

import io.aplomb.balancer.expr.Word;
import io.aplomb.balancer.expr.acl.Condition.Disjunction;
import io.aplomb.balancer.expr.acl.Condition.Term;
import io.aplomb.base.Diagnostics;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.Suggestions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compiler for conditions, which consist of ACL names, {@code !}, {@code or}, {@code ||} and anonymous ACLs in braces. */
public final class ConditionParser {

    private final AclParser criteria;
    private final AclTable acls;

    /** Creates a parser that resolves ACL names in {@code acls} at the time of each parse. */
    public ConditionParser(AclParser criteria, AclTable acls) {
        this.criteria = criteria;
        this.acls = acls;
    }

    /** Returns whether the token starts a condition. */
    public static boolean isStart(String word) {
        return word.equals("if") || word.equals("unless");
    }

    /** Compiles a condition. @param words {@code if} or {@code unless}, then the terms @return the condition, or null after reporting an error */
    public @Nullable Condition parse(List<Word> words, Diagnostics out) {
        Word start = words.getFirst();
        if (!isStart(start.text())) {
            out.error(start.position(), start.text().length(), "'if' or 'unless' is expected");
            return null;
        }
        return parseTerms(
                words.subList(1, words.size()), start.is("unless"), start.position(), out);
    }

    /** Compiles the terms of a condition. @param words the tokens after {@code if} or {@code unless} @return the condition, or null after reporting an error */
    public @Nullable Condition parseTerms(
            List<Word> words, boolean unless, SourcePosition position, Diagnostics out) {
        return new Compilation(words, out).condition(unless, position);
    }

    private final class Compilation {
        private final List<Word> words;
        private final Diagnostics out;
        private final List<List<Term>> groups = new ArrayList<>();
        private List<Term> group = new ArrayList<>();
        private boolean negated;
        private int at;

        Compilation(List<Word> words, Diagnostics out) {
            this.words = words;
            this.out = out;
        }

        @Nullable Condition condition(boolean unless, SourcePosition position) {
            if (words.isEmpty()) {
                out.error(position, 0, "missing condition");
                return null;
            }
            boolean good = true;
            // As in HAProxy, an empty token ends the condition.
            while (at < words.size() && !words.get(at).is("")) {
                good &= word(words.get(at++));
            }
            if (negated) {
                Word last = words.getLast();
                out.error(last.position(), 1, "an ACL is expected after '!'");
                good = false;
            }
            if (group.isEmpty() && good) {
                Word last = words.getLast();
                if (groups.isEmpty()) {
                    out.error(last.position(), last.text().length(), "an ACL is expected after it");
                    return null;
                }
                out.warning(
                        last.position(), last.text().length(), "no ACL follows it: it is ignored");
            } else {
                groups.add(group);
            }
            String text = words.stream().map(Word::text).collect(Collectors.joining(" "));
            return good ? new Disjunction(groups, unless, text) : null;
        }

        private boolean word(Word word) {
            String text = word.text();
            if (text.equalsIgnoreCase("or") || text.equals("||")) {
                return nextGroup(word);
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
                return anonymous(word);
            }
            return named(name, word, bangs);
        }

        private boolean nextGroup(Word word) {
            if (group.isEmpty() || negated) {
                out.error(
                        word.position(),
                        word.text().length(),
                        "an ACL is expected before '" + word.text() + "'");
                return false;
            }
            groups.add(group);
            group = new ArrayList<>();
            return true;
        }

        private boolean anonymous(Word open) {
            int from = at;
            while (at < words.size() && !words.get(at).is("}")) {
                at++;
            }
            if (at == words.size()) {
                out.error(
                        open.position(), open.text().length(), "missing closing '}' in condition");
                return false;
            }
            List<Word> inside = words.subList(from, at++);
            Criterion criterion = criteria.parse(inside, open.position(), out);
            if (criterion == null) {
                return false;
            }
            add(new Acl(".anonymous", List.of(criterion)));
            return true;
        }

        private boolean named(String name, Word word, int offset) {
            Acl acl = acls.find(name);
            if (acl != null) {
                add(acl);
                return true;
            }
            SourcePosition start = word.position();
            SourcePosition position =
                    start.column() == 0
                            ? start
                            : new SourcePosition(
                                    start.file(), start.line(), start.column() + offset);
            String message = "no such ACL : '" + name + "'";
            Suggestions.nearest(name, acls.names())
                    .ifPresentOrElse(
                            near ->
                                    out.error(
                                            position,
                                            name.length(),
                                            message,
                                            "did you mean '" + near + "'?"),
                            () -> out.error(position, name.length(), message));
            return false;
        }

        private void add(Acl acl) {
            group.add(new Term(acl, negated));
            negated = false;
        }
    }
}
