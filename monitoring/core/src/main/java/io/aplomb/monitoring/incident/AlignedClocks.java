package io.aplomb.monitoring.incident;

import io.aplomb.api.event.Event;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * Puts events of many machines on one axis of time.
 *
 * <p>Events of one kernel are as far apart as its monotonic clock says, and never change places.
 * What that clock reads in wall time is the median of what the events say, so that the milliseconds
 * of single readings do not matter. Where the two clocks drift apart by a jump (somebody set the
 * time, or the machine slept) a new reading begins. Machines are compared by wall time: as well as
 * theirs agree.
 */
final class AlignedClocks {

    /** Clocks that are steered gently do not part that far between two events that are compared. */
    private static final long JUMP_NS = 500_000_000;

    private static final long NS_PER_MS = 1_000_000;

    /** A total order, whatever the order in which events came. */
    private static final Comparator<Event> BY_CLOCK =
            Comparator.comparingLong((Event event) -> event.at().monotonicNs())
                    .thenComparingLong(event -> event.at().wallMs())
                    .thenComparing(Event::kind)
                    .thenComparing(Event::toString);

    private AlignedClocks() {}

    /** All events, the first first. */
    static List<Dated> order(Collection<Event> events) {
        Map<String, List<Event>> byBoot = new HashMap<>();
        // one that came twice must not weigh more than others
        for (Event event : new HashSet<>(events)) {
            byBoot.computeIfAbsent(event.at().boot(), _ -> new ArrayList<>()).add(event);
        }
        List<Dated> dated = new ArrayList<>();
        byBoot.values().forEach(ofOne -> date(ofOne, dated));
        dated.sort(
                Comparator.comparingLong(Dated::ns)
                        .thenComparing(each -> each.event().at().boot())
                        .thenComparing(Dated::event, BY_CLOCK));
        return dated;
    }

    private static void date(List<Event> ofOne, List<Dated> dated) {
        ofOne.sort(BY_CLOCK);
        long latestNs = Long.MIN_VALUE;
        int from = 0;
        while (from < ofOne.size()) {
            int to = from + 1;
            while (to < ofOne.size() && !jumps(ofOne.get(to - 1), ofOne.get(to))) {
                to++;
            }
            long offsetNs = median(ofOne.subList(from, to));
            for (Event event : ofOne.subList(from, to)) {
                latestNs = Math.max(latestNs, event.at().monotonicNs() + offsetNs);
                dated.add(new Dated(latestNs, event));
            }
            from = to;
        }
    }

    private static boolean jumps(Event before, Event after) {
        return Math.abs(offsetNs(after) - offsetNs(before)) > JUMP_NS;
    }

    private static long offsetNs(Event event) {
        return event.at().wallMs() * NS_PER_MS - event.at().monotonicNs();
    }

    private static long median(List<Event> events) {
        long[] offsets = events.stream().mapToLong(AlignedClocks::offsetNs).sorted().toArray();
        return offsets[offsets.length / 2];
    }
}
