package io.aplomb.balancer.upstream.balance;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Functions that filter the candidates eligible for traffic and find the best of them. */
final class UsableCandidates {

    private UsableCandidates() {}

    static <C extends Candidate> List<C> of(List<? extends C> candidates) {
        var usable = new ArrayList<C>(candidates.size());
        for (C candidate : candidates) {
            if (candidate.usable() && candidate.effectiveWeight() > 0) {
                usable.add(candidate);
            }
        }
        return usable;
    }

    /** Tests whether the first entry is strictly better than the second. */
    @FunctionalInterface
    interface Better<E> {
        boolean than(E candidate, E best);
    }

    /**
     * Returns the best entry that is neither saturated nor avoided, or the avoided one if only that
     * has capacity.
     */
    static <C extends Candidate, E extends Entry<C>> @Nullable E best(
            List<E> entries, Selection selection, Better<E> better) {
        E best = null;
        E avoided = null;
        for (int i = 0; i < entries.size(); i++) {
            E entry = entries.get(i);
            if (entry.isFull()) {
                continue;
            }
            if (selection.avoids(entry.candidate)) {
                avoided = entry;
            } else if (best == null || better.than(entry, best)) {
                best = entry;
            }
        }
        return best == null ? avoided : best;
    }

    /** A candidate and its weight at the last update. */
    static class Entry<C extends Candidate> {
        final C candidate;
        final int weight;

        Entry(C candidate) {
            this.candidate = candidate;
            this.weight = candidate.effectiveWeight();
        }

        boolean isFull() {
            return candidate.saturated();
        }
    }
}
