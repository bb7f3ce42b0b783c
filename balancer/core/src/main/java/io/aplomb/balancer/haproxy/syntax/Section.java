package io.aplomb.balancer.haproxy.syntax;

import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.ConfigToken;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One section: its opening line and the lines up to the next section.
 *
 * @param keyword the token that opens it
 * @param nameToken its name, or null if it has none; always present if the kind requires one
 * @param fromToken the name of the defaults section after {@code from}, or null
 * @param extraTokens any further tokens on the opening line, such as the address in the obsolete
 *     {@code listen NAME IP:PORT}
 */
public record Section(
        SectionKind kind,
        ConfigToken keyword,
        @Nullable ConfigToken nameToken,
        @Nullable ConfigToken fromToken,
        List<ConfigToken> extraTokens,
        List<Statement> statements) {

    public Section {
        extraTokens = List.copyOf(extraTokens);
        statements = List.copyOf(statements);
    }

    /** Returns the name, or an empty string. */
    public String name() {
        return nameToken == null ? "" : nameToken.text();
    }

    public Optional<ConfigToken> from() {
        return Optional.ofNullable(fromToken);
    }

    public SourcePosition position() {
        return keyword.position();
    }

    /** Returns the label used in diagnostics, such as {@code frontend web} or {@code global}. */
    public String label() {
        return nameToken == null ? kind.keyword() : kind.keyword() + " " + nameToken.text();
    }
}
