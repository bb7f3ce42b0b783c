package io.aplomb.platform.plan;

import io.aplomb.databases.model.Option;
import io.aplomb.platform.compile.Operation;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The record of what {@code aplomb apply} has begun and done. Immutable.
 *
 * @param entries the last operation with each {@linkplain Operation#key key}
 * @param pendingInstances the instances that are being started or replaced, and may be out of
 *     service
 */
public record Journal(Map<String, Entry> entries, Set<String> pendingInstances) {
    /** The journal of a cluster to which no file has been applied. */
    public static final Journal EMPTY = new Journal(Map.of(), Set.of());

    /**
     * An operation and its progress.
     *
     * @param done false while it, or its removal, has begun and is not known to have ended
     */
    public record Entry(Operation operation, boolean done) {}

    /** Sorts and copies the collections. */
    public Journal {
        entries = Collections.unmodifiableMap(new TreeMap<>(entries));
        pendingInstances = Collections.unmodifiableSet(new TreeSet<>(pendingInstances));
    }

    /** Returns the entry with a key. */
    public Optional<Entry> find(String key) {
        return Optional.ofNullable(entries.get(key));
    }

    /** Returns a copy with an entry for an operation. */
    public Journal with(Operation operation, boolean done) {
        Map<String, Entry> all = new HashMap<>(entries);
        all.put(operation.key(), new Entry(operation, done));
        return new Journal(all, pendingInstances);
    }

    /** Returns a copy without the entry with a key. */
    public Journal without(String key) {
        Map<String, Entry> all = new HashMap<>(entries);
        all.remove(key);
        return new Journal(all, pendingInstances);
    }

    /** Returns a copy without the entries for the own directories of some machines. */
    public Journal withoutMachines(List<String> names) {
        Map<String, Entry> all = new HashMap<>(entries);
        all.values()
                .removeIf(
                        each ->
                                each.operation() instanceof Operation.OwnDirectory it
                                        && names.contains(it.machine())
                                        && it.key().endsWith(":" + it.machine()));
        return new Journal(all, pendingInstances);
    }

    /** Returns a copy without the entries that concern the other site. */
    public Journal withoutSite() {
        Map<String, Entry> all = new HashMap<>(entries);
        all.values()
                .removeIf(
                        each ->
                                each.operation() instanceof Operation.Share
                                        || each.operation() instanceof Operation.OrderMirror
                                        || each.operation() instanceof Operation.ConfigureSite);
        return new Journal(all, pendingInstances);
    }

    /** Returns a copy with one more pending instance. */
    public Journal withPending(String instance) {
        Set<String> all = new TreeSet<>(pendingInstances);
        all.add(instance);
        return new Journal(entries, all);
    }

    /** Returns a copy in which an instance is not pending. */
    public Journal withoutPending(String instance) {
        Set<String> all = new TreeSet<>(pendingInstances);
        all.remove(instance);
        return new Journal(entries, all);
    }

    /** Returns the name of the secret with the password of one of the platform's Valkey sets. */
    public Optional<String> valkeySecret(String set) {
        for (Entry entry : entries.values()) {
            if (entry.operation()
                            instanceof Operation.InValkey(String name, Operation.CreateSet creation)
                    && name.equals(set)) {
                return Optional.ofNullable(
                        creation.spec().options().get(Option.PASSWORD_SECRET.label()));
            }
        }
        return Optional.empty();
    }

    /** Returns the name of the secret with the password of the platform's own database. */
    public Optional<String> databaseSecret() {
        return find(Operation.CreateSet.KEY)
                .map(Entry::operation)
                .map(Operation.CreateSet.class::cast)
                .map(set -> set.spec().options().get(Option.PASSWORD_SECRET.label()));
    }
}
