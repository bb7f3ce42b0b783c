package io.aplomb.balancer.expr.pattern;

import io.aplomb.balancer.expr.value.SampleType;
import io.aplomb.base.Check;
import io.aplomb.base.SourcePosition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Set of patterns that rules and the runtime API can modify. It holds either the patterns of a
 * file, shared by all ACLs and maps that name the file, or the inline patterns of one ACL
 * (management guide 9.3, "show acl" and "show map").
 *
 * <p>Thread-safe. The next lookup sees each change. To replace all patterns atomically, call {@link
 * #prepare}, add to the new version, then {@link #commit}.
 */
public final class PatternSet {

    /** A host name with an optional mask. */
    private static final Pattern HOST = Pattern.compile("([A-Za-z][\\w.-]*)(/.*|)");

    private final @Nullable String file;
    private final @Nullable PatternCache cache;
    private final Map<String, String> networks = new HashMap<>();
    private final List<String> uses = new CopyOnWriteArrayList<>();
    private final List<PatternView> views = new CopyOnWriteArrayList<>();
    private final TreeMap<Integer, PatternEntries> versions = new TreeMap<>();
    private @Nullable Boolean map;
    private boolean listedAsMap;
    private boolean listedAsAcl;
    private boolean edited;
    private int current;
    private int newest;

    PatternSet(@Nullable String file, @Nullable PatternCache cache) {
        this.cache = cache;
        this.file = file;
        versions.put(0, new PatternEntries());
    }

    /** Returns the file name as configured, or null for inline patterns. */
    public @Nullable String file() {
        return file;
    }

    /** Describes the set's uses, for example {@code used by acl at file 'F' line 3}. */
    public String description() {
        return file == null
                ? String.join(", ", uses)
                : "pattern loaded from file '%s' used %s".formatted(file, String.join(", ", uses));
    }

    /** Returns whether a map converter uses this set. */
    public synchronized boolean isMap() {
        return listedAsMap;
    }

    /** Returns whether an ACL uses this set. */
    public synchronized boolean isAcl() {
        return listedAsAcl;
    }

    /** Returns the views through which the set is searched. */
    public List<PatternView> views() {
        return List.copyOf(views);
    }

    /** Records a use in the configuration, for {@link #description}. */
    synchronized void usedBy(String user, SourcePosition where, boolean asMap) {
        String format = file == null ? "%s file '%s' line %d" : "by %s at file '%s' line %d";
        uses.add(format.formatted(user, where.file(), where.line()));
        listedAsMap |= asMap;
        listedAsAcl |= !asMap;
    }

    /** Returns the lookup cache, or null for inline patterns, which are few. */
    @Nullable PatternCache cache() {
        return cache;
    }

    /** Resolves a pattern that is a host name, once (manual section 7.1.6). */
    public synchronized void resolve(String pattern, SampleResources hosts) {
        Matcher name = HOST.matcher(pattern);
        String address =
                name.matches() && !networks.containsKey(pattern)
                        ? hosts.address(name.group(1))
                        : null;
        if (address != null) {
            networks.put(pattern, address + name.group(2));
        }
    }

    /** Returns the pattern with a resolved host name replaced by its address. */
    synchronized String networkOf(String pattern) {
        return networks.getOrDefault(pattern, pattern);
    }

    /**
     * Returns true if the file was read as two columns, false if as one, and null if it has not
     * been read.
     */
    synchronized @Nullable Boolean readAsMap() {
        return map;
    }

    synchronized void fill(List<PatternEntry> entries, boolean asMap) {
        map = asMap;
        entries.forEach(currentEntries()::add);
    }

    /**
     * Returns the view for a matching method. Callers with equal arguments share one view.
     *
     * @param output the output type of a map, or null for an ACL
     * @throws BadPatternException if an entry is invalid for the method; it carries the entry's
     *     line
     */
    public synchronized PatternView view(
            MatchMethod method, boolean ignoreCase, @Nullable SampleType output)
            throws BadPatternException {
        for (PatternView view : views) {
            if (view.is(method, ignoreCase, output)) {
                return view;
            }
        }
        PatternView view = new PatternView(this, method, ignoreCase, output);
        view.rebuild(currentEntries().distinct());
        views.add(view);
        return view;
    }

    /** Returns whether the current version contains the pattern. */
    public synchronized boolean contains(String pattern) {
        return !currentEntries().of(pattern).isEmpty();
    }

    /**
     * Adds a pattern. If it is a duplicate, lookups still find the earlier entry.
     *
     * @param value null in a plain pattern list
     * @throws BadPatternException if a view rejects the pattern; the set is then unchanged
     */
    public synchronized void add(String pattern, @Nullable String value)
            throws BadPatternException {
        add(current, pattern, value);
    }

    /** Like {@link #add(String, String)}, but adds to a version created by {@link #prepare}. */
    public synchronized void add(int version, String pattern, @Nullable String value)
            throws BadPatternException {
        PatternEntries entries = versions.computeIfAbsent(version, _ -> new PatternEntries());
        PatternEntry entry = new PatternEntry(pattern, value, 0);
        boolean first = entries.of(pattern).isEmpty();
        for (PatternView view : views) {
            new PatternView(this, view.method(), view.ignoresCase(), view.output()).add(entry);
        }
        entries.add(entry);
        edited = true;
        if (version == current && first) {
            for (PatternView view : views) {
                view.add(entry);
            }
        }
    }

    /**
     * Sets the value of all entries with this pattern, including those in prepared versions.
     *
     * @return whether any entry exists
     * @throws BadPatternException if the value has the wrong type; the set is then unchanged
     */
    public synchronized boolean set(String pattern, String value) throws BadPatternException {
        return set(
                versions.values().stream().flatMap(each -> each.of(pattern).stream()).toList(),
                value);
    }

    /**
     * Like {@link #set(String, String)}, for the entry with the given {@link PatternEntry#number}.
     */
    public synchronized boolean set(long number, String value) throws BadPatternException {
        return set(currentEntries().numbered(number), value);
    }

    private boolean set(List<PatternEntry> entries, String value) throws BadPatternException {
        for (PatternEntry entry : entries) {
            for (PatternView view : views) {
                view.checkValue(entry, value);
            }
        }
        entries.forEach(entry -> entry.set(value));
        edited |= !entries.isEmpty();
        return !entries.isEmpty();
    }

    /**
     * Removes all entries with this pattern, including those in prepared versions. Returns false if
     * there are none.
     */
    public synchronized boolean remove(String pattern) {
        boolean prepared = false;
        for (PatternEntries entries : versions.tailMap(current, false).values()) {
            prepared |= entries.removeAll(pattern);
        }
        if (!currentEntries().removeAll(pattern)) {
            return prepared;
        }
        edited = true;
        for (PatternView view : views) {
            if (!view.remove(pattern)) {
                rebuild(view);
            }
        }
        return true;
    }

    /**
     * Removes the entry with the given {@link PatternEntry#number}. Returns false if there is none.
     */
    public synchronized boolean remove(long number) {
        List<PatternEntry> found = currentEntries().numbered(number);
        found.forEach(currentEntries()::remove);
        if (!found.isEmpty()) {
            views.forEach(this::rebuild);
        }
        return !found.isEmpty();
    }

    /** Returns the version that lookups use. */
    public synchronized int currentVersion() {
        return current;
    }

    /** Returns the most recently created version. */
    public synchronized int newestVersion() {
        return newest;
    }

    /** Creates an empty version alongside the current one and returns its number. */
    public synchronized int prepare() {
        newest++;
        versions.put(newest, new PatternEntries());
        return newest;
    }

    /**
     * Makes a prepared version current and discards older ones. Returns false if there is no such
     * version.
     */
    public synchronized boolean commit(int version) {
        if (version <= current || version > newest) {
            return false;
        }
        current = version;
        versions.headMap(version).clear();
        versions.computeIfAbsent(version, _ -> new PatternEntries());
        views.forEach(this::rebuild);
        return true;
    }

    /** Removes all entries of a version. */
    public synchronized void clear(int version) {
        if (version == current) {
            versions.put(version, new PatternEntries());
            views.forEach(this::rebuild);
        } else {
            versions.remove(version);
        }
    }

    /**
     * Returns a version's entries in insertion order, or an empty list if the version does not
     * exist.
     */
    public synchronized List<PatternEntry> entries(int version) {
        PatternEntries entries = versions.get(version);
        return entries == null ? List.of() : entries.all();
    }

    /**
     * Returns whether a set of the previous configuration was never edited and has the same content
     * as this one.
     */
    public boolean isSameAs(PatternSet previous) {
        return !previous.isEdited() && content().equals(previous.content());
    }

    /**
     * Marks the current content as loaded from the configuration rather than edited at run time.
     */
    public synchronized void markLoaded() {
        edited = false;
    }

    private synchronized boolean isEdited() {
        return edited;
    }

    private synchronized List<String> content() {
        return currentEntries().all().stream()
                .map(entry -> networkOf(entry.pattern()) + "\n" + entry.text())
                .toList();
    }

    /** Returns the total number of entries in all versions. */
    public synchronized int size() {
        return versions.values().stream().mapToInt(PatternEntries::size).sum();
    }

    private PatternEntries currentEntries() {
        return Check.present(versions.get(current), "the current version");
    }

    private void rebuild(PatternView view) {
        edited = true;
        try {
            view.rebuild(currentEntries().distinct());
        } catch (BadPatternException impossible) {
            throw new IllegalStateException("an entry was not checked", impossible);
        }
    }
}
