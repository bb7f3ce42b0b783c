package io.aplomb.balancer.nginx.compile;

import io.aplomb.balancer.haproxy.syntax.Section;
import io.aplomb.balancer.haproxy.syntax.SectionKind;
import io.aplomb.balancer.haproxy.syntax.Statement;
import io.aplomb.base.config.Word;
import java.util.ArrayList;
import java.util.List;

/**
 * A section of a proxy being written in HAProxy's words, each with the place of the nginx directive
 * it comes from: what the compiler of sections finds wrong is shown there.
 */
final class SectionDraft {

    private final SectionKind kind;
    private final Word name;
    private final List<Statement> statements = new ArrayList<>();

    /**
     * @param at whose place the section has
     */
    SectionDraft(SectionKind kind, Word at, String name) {
        this.kind = kind;
        this.name = word(at, name);
    }

    /** One line, given word by word: nothing in them needs quotes. */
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

    /** A line that is done only where the guard holds. */
    SectionDraft add(Guard guard, Word at, String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(guard.condition());
        return add(at, all);
    }

    /** All lines of another one, after those there are. */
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
