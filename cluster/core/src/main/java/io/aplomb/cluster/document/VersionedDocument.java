package io.aplomb.cluster.document;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The history and the state of one configuration file on all machines. Immutable.
 *
 * @param history the committed versions, oldest first; never empty
 * @param rollout the running or the last rollout; null if there has been none
 * @param deviations why a machine's file is not as required, by machine name
 */
public record VersionedDocument(
        List<Revision> history, @Nullable Rollout rollout, Map<String, String> deviations) {
    /** Number of versions kept. */
    static final int MAX_VERSIONS = 100;

    /** Limit on the distinct texts of the older versions, because every daemon holds them. */
    static final int MAX_HISTORY_CHARS = 2 << 20;

    /** Copies the collections. */
    public VersionedDocument {
        history = List.copyOf(history);
        deviations = Collections.unmodifiableMap(new TreeMap<>(deviations));
    }

    /** Returns the current version. */
    public Revision current() {
        return history.getLast();
    }

    /** Returns the rollout that is not finished, if there is one. */
    public Optional<Rollout> running() {
        return Optional.ofNullable(rollout).filter(each -> !each.isFinished());
    }

    /**
     * Returns the text that a machine's file must have now, or empty if it has not been imported.
     */
    public Optional<String> required(String machine) {
        Revision revision =
                running()
                        .filter(each -> each.activated().contains(machine))
                        .map(each -> each.change().revision())
                        .orElse(current());
        return Optional.ofNullable(revision.texts().get(machine));
    }

    VersionedDocument with(Rollout next) {
        VersionedDocument changed = new VersionedDocument(history, next, deviations);
        return next.phase() == Rollout.Phase.COMMITTED
                ? changed.withVersion(next.change().revision())
                : changed;
    }

    VersionedDocument withDeviation(String machine, String reason) {
        Map<String, String> all = new TreeMap<>(deviations);
        all.put(machine, reason);
        all.values().removeIf(String::isEmpty);
        return new VersionedDocument(history, rollout, all);
    }

    VersionedDocument withMachine(String machine, String text) {
        List<Revision> all = new ArrayList<>(history);
        all.set(all.size() - 1, current().withDefaults(Map.of(machine, text)));
        return new VersionedDocument(all, rollout, deviations);
    }

    /** Returns a copy with a new current version, in which the other machines keep their texts. */
    VersionedDocument withVersion(Revision changes) {
        List<Revision> newestFirst = new ArrayList<>();
        newestFirst.add(changes.withDefaults(current().texts()));
        Set<String> texts = new HashSet<>();
        long chars = 0;
        for (Revision older : history.reversed()) {
            for (String text : older.texts().values()) {
                chars += texts.add(text) ? text.length() : 0;
            }
            boolean full = newestFirst.size() == MAX_VERSIONS || chars > MAX_HISTORY_CHARS;
            if (full && newestFirst.size() > 1) {
                break;
            }
            newestFirst.add(older);
        }
        return new VersionedDocument(newestFirst.reversed(), rollout, deviations);
    }
}
