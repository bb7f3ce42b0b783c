package io.aplomb.balancer.expr.pattern;

import io.aplomb.balancer.expr.value.RegexMatch;
import io.aplomb.balancer.expr.value.SampleType;
import io.aplomb.balancer.expr.value.Value;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Index of a pattern set for one matching method. Any thread may search it while the set changes.
 */
public final class PatternView {

    private final PatternSet set;
    private final @Nullable PatternCache cache;
    private final MatchMethod method;
    private final boolean ignoreCase;
    private final @Nullable SampleType output;
    private final List<Runnable> observers = new CopyOnWriteArrayList<>();
    private volatile PatternIndex<PatternEntry> index;

    /** Replaced after each change to invalidate cached results. */
    private volatile Object revision = new Object();

    /**
     * Creates an empty view.
     *
     * @param output the required type of the values, or null if values are ignored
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

    /** An entry and the match of its regular expression. */
    public record RegexHit(PatternEntry entry, RegexMatch matcher) {}

    /** Returns the underlying set. */
    public PatternSet set() {
        return set;
    }

    /** Returns the matching method. */
    public MatchMethod method() {
        return method;
    }

    /** Returns whether matching is case-insensitive. */
    public boolean ignoresCase() {
        return ignoreCase;
    }

    /** Returns the type of a map's values, or null for an ACL. */
    public @Nullable SampleType output() {
        return output;
    }

    /** Returns whether HAProxy would store these patterns in a tree rather than a list. */
    public boolean isTree() {
        boolean text = method == MatchMethod.STR || method == MatchMethod.BEG;
        return method == MatchMethod.IP || (text && !ignoreCase);
    }

    /**
     * Returns the matching entry, or null. See {@link PatternIndex#find}.
     *
     * @param value the sample, already cast to the type that the method compares
     */
    public @Nullable PatternEntry find(Value value) {
        return cache != null && value instanceof Value.TextValue(String text)
                ? cache.find(revision, text, () -> index.find(value))
                : index.find(value);
    }

    /**
     * Like {@link #find}, but also returns the regex match. Returns null for other matching
     * methods.
     */
    public @Nullable RegexHit search(String text) {
        return index instanceof RegexIndex<PatternEntry> regexes
                ? regexes.search(text, RegexHit::new)
                : null;
    }

    boolean is(MatchMethod otherMethod, boolean otherIgnoreCase, @Nullable SampleType otherOutput) {
        return method == otherMethod && ignoreCase == otherIgnoreCase && output == otherOutput;
    }

    /** Registers an action that runs whenever the view may have gained a pattern. */
    void onNewPatterns(Runnable observer) {
        observers.add(observer);
    }

    void add(PatternEntry entry) throws BadPatternException {
        checkValue(entry, entry.text());
        index.add(resolved(entry.pattern()), entry);
        revision = new Object();
        observers.forEach(Runnable::run);
    }

    void checkValue(PatternEntry entry, @Nullable String text) throws BadPatternException {
        PatternEntry checked = new PatternEntry(entry.pattern(), text, entry.line());
        if (output != null && checked.value(output) == null) {
            throw new BadPatternException("'" + text + "' is not of type " + output.label());
        }
    }

    /** Removes a pattern. Returns false if the view must be rebuilt instead. */
    boolean remove(String pattern) {
        boolean removed = index.remove(resolved(pattern));
        revision = new Object();
        return removed;
    }

    /** Replaces the index with one that contains exactly these entries. */
    void rebuild(Iterable<PatternEntry> entries) throws BadPatternException {
        PatternIndex<PatternEntry> fresh = PatternIndex.of(method, ignoreCase);
        for (PatternEntry entry : entries) {
            try {
                checkValue(entry, entry.text());
                fresh.add(resolved(entry.pattern()), entry);
            } catch (BadPatternException e) {
                throw new BadPatternException(e.reason(), entry.line());
            }
        }
        index = fresh;
        revision = new Object();
        observers.forEach(Runnable::run);
    }

    private String resolved(String pattern) {
        return method == MatchMethod.IP ? set.networkOf(pattern) : pattern;
    }
}
