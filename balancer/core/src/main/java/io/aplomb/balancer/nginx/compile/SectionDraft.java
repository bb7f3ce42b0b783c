package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.haproxy.syntax.Section;
import io.aplomb.balancer.haproxy.syntax.SectionKind;
import io.aplomb.balancer.haproxy.syntax.Statement;
import io.aplomb.base.config.Word;
import java.util.ArrayList;
import java.util.List;

/** Builder for a generated HAProxy section. Each token carries the position of the nginx directive from which it derives, so that compiler errors point there. */
final class SectionDraft {

    private final SectionKind kind;
    private final Word name;
    private final List<Statement> statements = new ArrayList<>();

    /** Creates an empty section. @param at the token that gives the section its position */
    SectionDraft(SectionKind kind, Word at, String name) {
        this.kind = kind;
        this.name = word(at, name);
    }

    /** Adds a line from its tokens, which need no quoting. */
    SectionDraft add(Word at, List<String> words) {
        statements.add(
                new Statement(
                        Statement.Modifier.NONE,
                        words.stream().map(text -> word(at, text)).toList()));
        return this;
    }

    SectionDraft add(Word at, String... words) {
        return add(at, List.of(words));
    }

    /** Adds a rule that applies only if the guard holds. */
    SectionDraft add(Guard guard, Word at, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(guard.condition());
        return add(at, all);
    }

    /** Appends all lines of another draft. */
    void append(SectionDraft other) {
        statements.addAll(other.statements);
    }

    Section build() {
        return new Section(kind, name, name, null, List.of(), statements);
    }

    private static Word word(Word at, String text) {
        return new Word(text, false, at.position(), at.width());
    }
}
