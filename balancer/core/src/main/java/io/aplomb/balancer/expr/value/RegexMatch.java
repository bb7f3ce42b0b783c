package io.aplomb.balancer.expr.value;

import io.aplomb.base.regex.RegexEngine.LimitException;
import org.jspecify.annotations.Nullable;

/** A match of a {@link CompiledRegex}. Immutable. */
public final class RegexMatch {
    private final CompiledRegex regex;
    private final String text;
    private final int[] offsets;

    RegexMatch(CompiledRegex regex, String text, int[] offsets) {
        this.regex = regex;
        this.text = text;
        this.offsets = offsets;
    }

    /** Returns the offset of the first character. */
    public int start() {
        // \K in a lookahead can put the start after the end.
        return Math.min(offsets[0], end());
    }

    /** Returns the offset after the last character. */
    public int end() {
        return offsets[1];
    }

    /**
     * Returns the text of a group from 0, the whole match, to 9. Returns an empty string if the
     * group did not match or does not exist.
     */
    public String group(int number) {
        if (2 * number >= offsets.length || offsets[2 * number] < 0) {
            return "";
        }
        return text.substring(number == 0 ? start() : offsets[2 * number], offsets[2 * number + 1]);
    }

    /**
     * Returns the following match, or null if there is none.
     *
     * @throws LimitException if the search is abandoned
     */
    public @Nullable RegexMatch next() throws LimitException {
        RegexMatch next = regex.find(text, end());
        boolean stuck = next != null && next.end() == end() && start() == end();
        if (!stuck) {
            return next;
        }
        return end() == text.length() ? null : regex.find(text, end() + 1);
    }

    CompiledRegex regex() {
        return regex;
    }
}
