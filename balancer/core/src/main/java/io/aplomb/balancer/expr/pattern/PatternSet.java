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
 * Patterns that rules and the runtime socket can change: those of a file, which all ACLs and maps
 * that name it share, or those written in one ACL (management manual 9.3 "show acl", "show map").
 *
 * <p>For any thread. A change is seen by the next look-up; replacing all patterns at once goes by
 * versions: {@link #prepare}, add to that version, {@link #commit}.
 */
public final class PatternSet {

    /** A host's name, and a mask or none. */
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

    /** The file as the configuration names it, or null for patterns written in an ACL. */
    public @Nullable String file() {
        return file;
    }

    /** Who uses it: {@code used by acl at file 'F' line 3}. */
    public String description() {
        return file == null
                ? String.join(", ", uses)
                : "pattern loaded from file '%s' used %s".formatted(file, String.join(", ", uses));
    }

    /** Whether a map converter uses it. */
    public synchronized boolean isMap() {
        return listedAsMap;
    }

    /** Whether an ACL uses it. */
    public synchronized boolean isAcl() {
        return listedAsAcl;
    }

    /** How it is looked up. */
    public List<PatternView> views() {
        return List.copyOf(views);
    }

    /** Notes a use in the configuration, for {@link #description}. */
    synchronized void usedBy(String who, SourcePosition where, boolean asMap) {
        String form = file == null ? "%s file '%s' line %d" : "by %s at file '%s' line %d";
        uses.add(form.formatted(who, where.file(), where.line()));
        listedAsMap |= asMap;
        listedAsAcl |= !asMap;
    }

    /** Null for the few patterns that are written in an ACL. */
    @Nullable PatternCache cache() {
        return cache;
    }

    /** Looks a pattern up, once, if it names a host: manual 7.1.6. */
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

    /** The pattern with the address in place of a name that was resolved. */
    synchronized String networkOf(String pattern) {
        return networks.getOrDefault(pattern, pattern);
    }

    /** Whether the file has been read, as two columns or as one. */
    synchronized @Nullable Boolean readAsMap() {
        return map;
    }

    synchronized void fill(List<PatternEntry> entries, boolean asMap) {
        map = asMap;
        entries.forEach(shown()::add);
    }

    /**
     * The patterns as this method sees them; the same view for all that ask alike.
     *
     * @param output what a map gives, null for an ACL
     * @throws BadPatternException when an entry is no such pattern, with its line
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
        view.arrange(shown().firsts());
        views.add(view);
        return view;
    }

    /** Whether the pattern is there. */
    public synchronized boolean contains(String pattern) {
        return !shown().of(pattern).isEmpty();
    }

    /**
     * Adds a pattern; one that is there already stays the one that is found.
     *
     * @param value null in a list of patterns alone
     * @throws BadPatternException when a method cannot use it; then nothing has changed
     */
    public synchronized void add(String pattern, @Nullable String value)
            throws BadPatternException {
        add(current, pattern, value);
    }

    /** As {@link #add(String, String)}, to a version that {@link #prepare} has made. */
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
     * Gives all entries of the pattern another value, in prepared versions too.
     *
     * @return whether there is any
     * @throws BadPatternException when the value is of the wrong type; then nothing has changed
     */
    public synchronized boolean set(String pattern, String value) throws BadPatternException {
        return set(
                versions.values().stream().flatMap(each -> each.of(pattern).stream()).toList(),
                value);
    }

    /** As {@link #set(String, String)}, for the one entry of {@link PatternEntry#number}. */
    public synchronized boolean set(long number, String value) throws BadPatternException {
        return set(shown().numbered(number), value);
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

    /** Takes all entries of the pattern out, of prepared versions too; false when there is none. */
    public synchronized boolean remove(String pattern) {
        boolean prepared = false;
        for (PatternEntries entries : versions.tailMap(current, false).values()) {
            prepared |= entries.removeAll(pattern);
        }
        if (!shown().removeAll(pattern)) {
            return prepared;
        }
        edited = true;
        for (PatternView view : views) {
            if (!view.remove(pattern)) {
                arrange(view);
            }
        }
        return true;
    }

    /** Takes the one entry of {@link PatternEntry#number} out; false when there is none. */
    public synchronized boolean remove(long number) {
        List<PatternEntry> found = shown().numbered(number);
        found.forEach(shown()::remove);
        if (!found.isEmpty()) {
            views.forEach(this::arrange);
        }
        return !found.isEmpty();
    }

    /** The version that is looked up. */
    public synchronized int currentVersion() {
        return current;
    }

    /** The last version made. */
    public synchronized int newestVersion() {
        return newest;
    }

    /** Begins an empty version beside the current one, and gives its number. */
    public synchronized int prepare() {
        newest++;
        versions.put(newest, new PatternEntries());
        return newest;
    }

    /** Makes a prepared version the current one; older ones go. False when there is none such. */
    public synchronized boolean commit(int version) {
        if (version <= current || version > newest) {
            return false;
        }
        current = version;
        versions.headMap(version).clear();
        versions.computeIfAbsent(version, _ -> new PatternEntries());
        views.forEach(this::arrange);
        return true;
    }

    /** Empties a version. */
    public synchronized void clear(int version) {
        if (version == current) {
            versions.put(version, new PatternEntries());
            views.forEach(this::arrange);
        } else {
            versions.remove(version);
        }
    }

    /** The entries of a version in the order they came; none when there is no such version. */
    public synchronized List<PatternEntry> entries(int version) {
        PatternEntries entries = versions.get(version);
        return entries == null ? List.of() : entries.all();
    }

    /** Whether it holds what a set of a former configuration has held all along. */
    public boolean isSameAs(PatternSet former) {
        return !former.isEdited() && content().equals(former.content());
    }

    /** What was added so far is the configuration's, and no edit. */
    public synchronized void loaded() {
        edited = false;
    }

    private synchronized boolean isEdited() {
        return edited;
    }

    private synchronized List<String> content() {
        return shown().all().stream()
                .map(entry -> networkOf(entry.pattern()) + "\n" + entry.text())
                .toList();
    }

    /** How many entries all versions have. */
    public synchronized int size() {
        return versions.values().stream().mapToInt(PatternEntries::size).sum();
    }

    private PatternEntries shown() {
        return Check.present(versions.get(current), "the current version");
    }

    private void arrange(PatternView view) {
        edited = true;
        try {
            view.arrange(shown().firsts());
        } catch (BadPatternException impossible) {
            throw new IllegalStateException("an entry was not checked", impossible);
        }
    }
}
