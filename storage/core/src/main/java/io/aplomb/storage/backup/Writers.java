package io.aplomb.storage.backup;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The clusters that have written to a repository. Two of them continue the same job if a site that
 * was given up, or a cluster that was rebuilt elsewhere, is still running. A restore must follow
 * one of their histories. Immutable.
 */
public final class Writers {
    /** A cluster counts as running until this long after its last snapshot. */
    private static final long SILENCE_MS = 600_000;

    private final Map<String, LongSummaryStatistics> timesByOwner;

    private Writers(List<Snapshot> owned) {
        timesByOwner =
                owned.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Writers::owner,
                                        Collectors.summarizingLong(Snapshot::timeMs)));
    }

    /**
     * Returns the snapshots of each job that other clusters have written since the current one
     * began. The current one is that which has written last; of several that were running then, it
     * is that which has begun last.
     */
    public static Set<Snapshot> superseded(List<Snapshot> all) {
        List<Snapshot> owned = all.stream().filter(each -> !owner(each).isEmpty()).toList();
        Writers writers = new Writers(owned);
        return owned.stream()
                .collect(Collectors.groupingBy(each -> each.tag(Snapshot.JOB)))
                .values()
                .stream()
                .flatMap(ofJob -> writers.supersededOf(ofJob).stream())
                .collect(Collectors.toSet());
    }

    private List<Snapshot> supersededOf(List<Snapshot> ofJob) {
        String current = current(ofJob.stream().map(Writers::owner).distinct().toList());
        long beganMs = times(current).getMin();
        return ofJob.stream()
                .filter(each -> !owner(each).equals(current) && each.timeMs() > beganMs)
                .toList();
    }

    private String current(Collection<String> owners) {
        long lastMs = owners.stream().mapToLong(owner -> times(owner).getMax()).max().orElseThrow();
        return owners.stream()
                .filter(owner -> times(owner).getMax() >= lastMs - SILENCE_MS)
                .max(Comparator.comparingLong(owner -> times(owner).getMin()))
                .orElseThrow();
    }

    private LongSummaryStatistics times(String owner) {
        return Objects.requireNonNull(timesByOwner.get(owner));
    }

    private static String owner(Snapshot snapshot) {
        return snapshot.tag(Snapshot.OWNER);
    }
}
