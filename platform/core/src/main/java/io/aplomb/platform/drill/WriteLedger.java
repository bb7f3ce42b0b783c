package io.aplomb.platform.drill;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The numbered writes to one kind of storage that were acknowledged in a drill. Thread-safe. */
public final class WriteLedger {
    private final Map<Integer, Instant> acknowledged = new HashMap<>();
    private int lastNumber;

    /** Returns a number that no write has had. */
    public synchronized int next() {
        return ++lastNumber;
    }

    /** Records the time at which the client learned that a write had succeeded. */
    public synchronized void acknowledge(int number, Instant at) {
        acknowledged.put(number, at);
    }

    /** Returns the greatest number that a write has had. */
    public synchronized int last() {
        return lastNumber;
    }

    /** Returns the number of acknowledged writes that are not among some stored ones. */
    public synchronized long missing(Set<Integer> stored) {
        return acknowledged.keySet().stream().filter(number -> !stored.contains(number)).count();
    }

    /** Returns whether some stored writes include all acknowledged ones. */
    public synchronized boolean isComplete(Set<Integer> stored) {
        return stored.containsAll(acknowledged.keySet());
    }

    /**
     * Compares the acknowledged writes with the stored ones. It forgets those that are lost, so
     * that each is reported once.
     *
     * @param count the writes that were acknowledged in this trial
     */
    public synchronized Report.Writes settle(
            long count, long pauseMs, Set<Integer> stored, Optional<Announcement> announcement) {
        Optional<Report.Announced> announced = announcement.map(each -> covered(each, stored));
        int before = acknowledged.size();
        acknowledged.keySet().retainAll(stored);
        return new Report.Writes(count, pauseMs, before - acknowledged.size(), announced);
    }

    private Report.Announced covered(Announcement announcement, Set<Integer> stored) {
        List<Integer> covered =
                acknowledged.entrySet().stream()
                        .filter(each -> announcement.covers(each.getValue()))
                        .map(Map.Entry::getKey)
                        .toList();
        return new Report.Announced(
                announcement.after().toString(),
                covered.size(),
                covered.stream().filter(each -> !stored.contains(each)).count());
    }
}
