package io.aplomb.balancer.haproxy.syntax;

import io.aplomb.base.Check;
import io.aplomb.base.SourcePosition;
import io.aplomb.base.config.Word;
import java.util.List;

/** One line inside a section. @param words at least one token, without any {@code no} or {@code default} prefix */
public record Statement(Modifier modifier, List<Word> words) {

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
        words = List.copyOf(words);
        Check.argument(!words.isEmpty(), "a statement has a keyword");
    }

    /** Returns the first token. */
    public Word keyword() {
        return words.getFirst();
    }

    public int size() {
        return words.size();
    }

    /** Returns the text of a token, where the keyword is at index 0. As in HAProxy, it is empty past the end. */
    public String text(int index) {
        return index < words.size() ? words.get(index).text() : "";
    }

    /** Returns the tokens from an index on. */
    public List<Word> from(int index) {
        return words.subList(Math.min(index, words.size()), words.size());
    }

    public SourcePosition position() {
        return keyword().position();
    }

    @Override
    public String toString() {
        return String.join(" ", words.stream().map(Word::text).toList());
    }
}
