package io.aplomb.balancer.haproxy.syntax;

import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.Word;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One section: its opening line and the lines up to the next section. @param keyword the token that opens it @param nameWord its name, or null if it has none; always present if the kind requires one @param fromWord the name of the defaults section after {@code from}, or null @param extraWords any further tokens on the opening line, such as the address in the obsolete {@code listen NAME IP:PORT} */
public record Section(
        SectionKind kind,
        Word keyword,
        @Nullable Word nameWord,
        @Nullable Word fromWord,
        List<Word> extraWords,
        List<Statement> statements) {

    public Section {
        extraWords = List.copyOf(extraWords);
        statements = List.copyOf(statements);
    }

    /** Returns the name, or an empty string. */
    public String name() {
        return nameWord == null ? "" : nameWord.text();
    }

    public Optional<Word> from() {
        return Optional.ofNullable(fromWord);
    }

    public SourcePosition position() {
        return keyword.position();
    }

    /** Returns the label used in diagnostics, such as {@code frontend web} or {@code global}. */
    public String label() {
        return nameWord == null ? kind.keyword() : kind.keyword() + " " + nameWord.text();
    }
}
