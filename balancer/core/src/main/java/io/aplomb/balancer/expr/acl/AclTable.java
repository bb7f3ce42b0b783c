package io.aplomb.balancer.expr.acl;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * ACLs declared in one section, in declaration order, with the predefined ACLs as a fallback. Not
 * thread-safe.
 */
public final class AclTable {

    private final Map<String, Acl> declared = new LinkedHashMap<>();

    /** The ACLs that each one evaluates through the fetch {@code acl()}. */
    private final Map<String, Set<String>> dependencies = new HashMap<>();

    /** Declares an ACL, or adds an alternative criterion to an existing one. */
    public void declare(String name, Criterion criterion) {
        declared.computeIfAbsent(name, _ -> new Acl(name, List.of())).add(criterion);
    }

    /**
     * Declares an ACL whose criterion was invalid, so that its uses do not cause further errors.
     */
    public void declareBroken(String name) {
        declared.computeIfAbsent(name, _ -> new Acl(name, List.of()));
    }

    /**
     * Returns the declared or predefined ACL with this name, or null. As in HAProxy, later
     * declarations of the name extend the returned ACL.
     */
    public @Nullable Acl find(String name) {
        return declared.computeIfAbsent(name, AclTable::predefined);
    }

    /**
     * Records that an ACL evaluates others. Returns false instead if it would then evaluate itself.
     */
    public boolean addDependencies(String name, Set<String> others) {
        Set<String> reached = new HashSet<>(others);
        Deque<String> pending = new ArrayDeque<>(others);
        while (!pending.isEmpty()) {
            dependencies.getOrDefault(pending.pop(), Set.of()).stream()
                    .filter(reached::add)
                    .forEach(pending::add);
        }
        if (reached.contains(name)) {
            return false;
        }
        dependencies.computeIfAbsent(name, _ -> new HashSet<>()).addAll(others);
        return true;
    }

    private static @Nullable Acl predefined(String name) {
        Acl acl = PredefinedAcls.find(name);
        return acl == null ? null : new Acl(name, acl.criteria());
    }

    /** Returns the names of all declared and predefined ACLs. */
    public NavigableSet<String> names() {
        NavigableSet<String> names = new TreeSet<>(declared.keySet());
        names.addAll(PredefinedAcls.names());
        return names;
    }
}
