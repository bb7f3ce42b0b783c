package io.aplomb.monitoring.incident;

import static io.aplomb.base.time.TimeUnits.NS_PER_MS;

import io.aplomb.api.event.Event;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * Merges events from several machines onto one time axis.
 *
 * <p>Events from the same kernel boot keep the order and spacing given by its monotonic clock. The
 * offset from that clock to wall time is the median over those events, which removes the jitter of
 * single readings. When the offset jumps (the time was set, or the machine was suspended), a new
 * segment with its own offset starts. Events from different machines are compared by wall time, so
 * their order is only as accurate as the machines' clock synchronization.
 */
final class AlignedClocks {

    /**
     * Larger offset changes count as a jump: a slewed clock does not drift this far between
     * consecutive events.
     */
    private static final long JUMP_NS = 500_000_000;

    /** A total order that does not depend on the order of arrival. */
    private static final Comparator<Event> BY_CLOCK =
            Comparator.comparingLong((Event event) -> event.at().monotonicNs())
                    .thenComparingLong(event -> event.at().wallMs())
                    .thenComparing(Event::kind)
                    .thenComparing(Event::toString);

    private AlignedClocks() {}

    /** Returns the distinct events with their aligned times, oldest first. */
    static List<AlignedEvent> order(Collection<Event> events) {
        Map<String, List<Event>> byBoot = new HashMap<>();
        // Remove duplicates, which would bias the median.
        for (Event event : new HashSet<>(events)) {
            byBoot.computeIfAbsent(event.at().boot(), _ -> new ArrayList<>()).add(event);
        }
        List<AlignedEvent> aligned = new ArrayList<>();
        byBoot.values().forEach(bootEvents -> align(bootEvents, aligned));
        aligned.sort(
                Comparator.comparingLong(AlignedEvent::ns)
                        .thenComparing(each -> each.event().at().boot())
                        .thenComparing(AlignedEvent::event, BY_CLOCK));
        return aligned;
    }

    private static void align(List<Event> bootEvents, List<AlignedEvent> aligned) {
        bootEvents.sort(BY_CLOCK);
        long latestNs = Long.MIN_VALUE;
        int from = 0;
        while (from < bootEvents.size()) {
            int to = from + 1;
            while (to < bootEvents.size() && !jumps(bootEvents.get(to - 1), bootEvents.get(to))) {
                to++;
            }
            long offsetNs = median(bootEvents.subList(from, to));
            for (Event event : bootEvents.subList(from, to)) {
                latestNs = Math.max(latestNs, event.at().monotonicNs() + offsetNs);
                aligned.add(new AlignedEvent(latestNs, event));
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
