package io.aplomb.balancer.expr.pattern;

import io.aplomb.base.SourcePosition;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Registry of all pattern sets of a configuration. One thread fills it during parsing; afterwards
 * any thread may read it.
 */
public final class PatternSets {

    private final SampleResources files;
    private final Map<String, PublicKey> publicKeys = new ConcurrentHashMap<>();
    private final PatternCache cache = new PatternCache();
    private final Map<String, PatternSet> named = new LinkedHashMap<>();
    private final List<PatternSet> used = new ArrayList<>();
    private final Map<Integer, PatternSet> explicitIds = new TreeMap<>();

    /** Creates a registry that reads pattern files from {@code files}. */
    public PatternSets(SampleResources files) {
        this.files = files;
    }

    /**
     * Returns a file's set, for a rule that modifies it. The file is not loaded unless an ACL or
     * map uses it.
     */
    public PatternSet named(String file) {
        return named.computeIfAbsent(file, name -> new PatternSet(name, cache));
    }

    /** Sets the number of entries in the cache of linear searches in pattern files. */
    public void cacheSize(int entries) {
        cache.resize(entries);
    }

    /**
     * Returns the public keys loaded by {@code jwt_verify}, by file name, so that variables can
     * also refer to them. The map is thread-safe.
     */
    public Map<String, PublicKey> publicKeys() {
        return publicKeys;
    }

    public SampleResources resources() {
        return files;
    }

    /** Returns a file's set for a map converter, or null if the file cannot be read. */
    public @Nullable PatternSet ofMap(String file, SourcePosition usedAt)
            throws BadPatternException {
        return read(file, true, usedAt, "map");
    }

    /**
     * Returns a file's set for an ACL, or null if the file cannot be read.
     *
     * @param twoColumns whether values follow the patterns (flag {@code -M})
     */
    public @Nullable PatternSet ofAcl(String file, boolean twoColumns, SourcePosition usedAt)
            throws BadPatternException {
        return read(file, twoColumns, usedAt, "acl");
    }

    private @Nullable PatternSet read(
            String file, boolean twoColumns, SourcePosition usedAt, String kind)
            throws BadPatternException {
        PatternSet set = named(file);
        Boolean before = set.readAsMap();
        if (before == null) {
            List<String> lines = files.lines(file);
            if (lines == null) {
                return null;
            }
            set.fill(PatternLines.read(lines, twoColumns), twoColumns);
            used.add(set);
        } else if (before != twoColumns) {
            throw new BadPatternException(
                    "the file '%s' is already used as a %s column file"
                            .formatted(file, before ? "two" : "one"));
        }
        set.usedBy(kind, usedAt, kind.equals("map"));
        return set;
    }

    /**
     * Creates the set for an ACL's inline patterns.
     *
     * @param number the ID given with {@code -u}, or -1
     */
    public PatternSet inline(String criterion, int number, SourcePosition usedAt) {
        PatternSet set = new PatternSet(null, null);
        set.usedBy("acl '" + criterion.split("[(,]", 2)[0] + "'", usedAt, false);
        used.add(set);
        if (number >= 0) {
            explicitIds.put(number, set);
        }
        return set;
    }

    /** Returns the sets that map converters use. */
    public List<PatternSet> maps() {
        return named.values().stream().filter(PatternSet::isMap).toList();
    }

    /**
     * Returns the sets in use by ID: the one given with {@code -u}, otherwise the next free one
     * from 0.
     */
    public Map<Integer, PatternSet> numbered() {
        Map<Integer, PatternSet> all = new TreeMap<>(explicitIds);
        int next = 0;
        for (PatternSet set : used) {
            if (!explicitIds.containsValue(set)) {
                while (all.containsKey(next)) {
                    next++;
                }
                all.put(next, set);
            }
        }
        return all;
    }
}
