package io.aplomb.platform.drill;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The periods in which a role was observed to be held, such as that of the database's writer.
 * Thread-safe.
 *
 * <p>An observation takes time, and is true of some moment within it. A holder is therefore known
 * to have had the role only from the end of its first observation to the start of its last, so a
 * handover is never taken for two holders.
 */
public final class Tenures {
    /**
     * One period of uninterrupted observations, in milliseconds since the epoch. With only one
     * observation, it ends before it begins.
     */
    public record Tenure(String holder, long fromMs, long toMs) {}

    private final List<Tenure> ended = new ArrayList<>();
    private final Map<String, Tenure> current = new HashMap<>();

    /** Records that a holder had the role at some moment between two times. */
    public synchronized void confirm(String holder, long startMs, long endMs) {
        Tenure known = current.get(holder);
        current.put(holder, new Tenure(holder, known == null ? endMs : known.fromMs(), startMs));
    }

    /** Records that a holder has lost the role, or cannot be observed. */
    public synchronized void interrupt(String holder) {
        Tenure known = current.remove(holder);
        if (known != null) {
            ended.add(known);
        }
    }

    /** Records an observation of all holders. */
    public synchronized void confirmOnly(Set<String> holders, long startMs, long endMs) {
        List.copyOf(current.keySet()).stream()
                .filter(each -> !holders.contains(each))
                .forEach(this::interrupt);
        holders.forEach(each -> confirm(each, startMs, endMs));
    }

    /** Returns all periods so far. */
    public synchronized List<Tenure> all() {
        List<Tenure> all = new ArrayList<>(ended);
        all.addAll(current.values());
        return all;
    }
}
