package io.aplomb.balancer.haproxy.syntax;

import io.aplomb.base.Check;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.ConfigToken;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One line inside a section.
 *
 * @param tokens at least one token, without any {@code no} or {@code default} prefix
 * @param action the action of a generated rule, whose tokens are its keyword and its condition
 */
public record Statement(
        Modifier modifier, List<ConfigToken> tokens, @Nullable GeneratedAction action) {

    /** Prefix before the keyword (manual section 4.1 "no option"). */
    public enum Modifier {
        NONE(""),
        NO("no"),
        DEFAULT("default");

        private final String keyword;

        Modifier(String keyword) {
            this.keyword = keyword;
        }

        /** Returns the prefix as written. */
        public String keyword() {
            return keyword;
        }
    }

    public Statement {
        tokens = List.copyOf(tokens);
        Check.argument(!tokens.isEmpty(), "a statement has a keyword");
    }

    public Statement(Modifier modifier, List<ConfigToken> tokens) {
        this(modifier, tokens, null);
    }

    /** Returns the first token. */
    public ConfigToken keyword() {
        return tokens.getFirst();
    }

    public int size() {
        return tokens.size();
    }

    /**
     * Returns the text of a token, where the keyword is at index 0. As in HAProxy, it is empty past
     * the end.
     */
    public String text(int index) {
        return index < tokens.size() ? tokens.get(index).text() : "";
    }

    /** Returns the tokens from an index on. */
    public List<ConfigToken> from(int index) {
        return tokens.subList(Math.min(index, tokens.size()), tokens.size());
    }

    public SourcePosition position() {
        return keyword().position();
    }

    @Override
    public String toString() {
        return String.join(" ", tokens.stream().map(ConfigToken::text).toList());
    }
}
