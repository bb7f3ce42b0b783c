package io.aplomb.balancer.expr.pattern;

import io.aplomb.balancer.expr.value.SampleType;
import io.aplomb.balancer.expr.value.Value;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/**
 * The patterns of a set as one matching method sees them, arranged to be found fast. Any thread may
 * ask while the set changes.
 */
public final class PatternView {

    private final PatternSet set;
    private final @Nullable PatternCache cache;
    private final MatchMethod method;
    private final boolean ignoreCase;
    private final @Nullable SampleType output;
    private volatile PatternIndex<PatternEntry> index;

    /** Replaced after each change, which makes the cache forget. */
    private volatile Object revision = new Object();

    /**
     * @param output what the values must be, null when they do not count
     */
    PatternView(
            PatternSet set, MatchMethod method, boolean ignoreCase, @Nullable SampleType output) {
        this.set = set;
        this.cache =
                switch (method) {
                    case SUB, DIR, DOM, REG -> set.cache();
                    default -> null;
                };
        this.method = method;
        this.ignoreCase = ignoreCase;
        this.output = output;
        this.index = PatternIndex.of(method, ignoreCase);
    }

    /** An entry and how its regular expression was found in the text. */
    public record RegexHit(PatternEntry entry, Matcher matcher) {}

    /** Whose patterns it shows. */
    public PatternSet set() {
        return set;
    }

    /** How samples are compared. */
    public MatchMethod method() {
        return method;
    }

    /** Whether the letters' case does not count. */
    public boolean ignoresCase() {
        return ignoreCase;
    }

    /** The type of the values of a map; null for an ACL. */
    public @Nullable SampleType output() {
        return output;
    }

    /** Whether HAProxy looks such patterns up in a tree, not one after the other. */
    public boolean isTree() {
        boolean text = method == MatchMethod.STR || method == MatchMethod.BEG;
        return method == MatchMethod.IP || (text && !ignoreCase);
    }

    /**
     * The entry whose pattern matches, or null: see {@link PatternIndex#find}.
     *
     * @param value already of the type the method compares
     */
    public @Nullable PatternEntry find(Value value) {
        return cache != null && value instanceof Value.TextValue(String text)
                ? cache.find(revision, text, () -> index.find(value))
                : index.find(value);
    }

    /** As {@link #find}, for regular expressions; null for any other method. */
    public @Nullable RegexHit search(String text) {
        return index instanceof RegexIndex<PatternEntry> regexes
                ? regexes.search(text, RegexHit::new)
                : null;
    }

    boolean is(MatchMethod otherMethod, boolean otherIgnoreCase, @Nullable SampleType otherOutput) {
        return method == otherMethod && ignoreCase == otherIgnoreCase && output == otherOutput;
    }

    void add(PatternEntry entry) throws BadPatternException {
        checkValue(entry, entry.text());
        index.add(resolved(entry.pattern()), entry);
        revision = new Object();
    }

    void checkValue(PatternEntry entry, @Nullable String text) throws BadPatternException {
        PatternEntry checked = new PatternEntry(entry.pattern(), text, entry.line());
        if (output != null && checked.value(output) == null) {
            throw new BadPatternException("'" + text + "' is not of type " + output.label());
        }
    }

    /** Whether it is gone; otherwise all has to be arranged anew. */
    boolean remove(String pattern) {
        boolean gone = index.remove(resolved(pattern));
        revision = new Object();
        return gone;
    }

    /** Shows these entries and no others. */
    void arrange(Iterable<PatternEntry> entries) throws BadPatternException {
        PatternIndex<PatternEntry> fresh = PatternIndex.of(method, ignoreCase);
        for (PatternEntry entry : entries) {
            try {
                checkValue(entry, entry.text());
                fresh.add(resolved(entry.pattern()), entry);
            } catch (BadPatternException wrong) {
                throw new BadPatternException(wrong.reason(), entry.line());
            }
        }
        index = fresh;
        revision = new Object();
    }

    private String resolved(String pattern) {
        return method == MatchMethod.IP ? set.networkOf(pattern) : pattern;
    }
}
