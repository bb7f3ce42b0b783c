package io.aplomb.monitoring.availability;

import io.aplomb.monitoring.watch.AvailabilityState;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Merges the histories of a layer's services. A layer is down while any of its services is down,
 * and up while all measured services are up.
 */
final class Layers {

    private Layers() {}

    static List<AvailabilitySegment> merged(
            List<List<AvailabilitySegment>> services, long fromMs, long toMs) {
        TreeSet<Long> boundaries = new TreeSet<>(List.of(fromMs, toMs));
        services.stream()
                .flatMap(List::stream)
                .flatMap(segment -> List.of(segment.fromMs(), segment.toMs()).stream())
                .filter(boundary -> boundary > fromMs && boundary < toMs)
                .forEach(boundaries::add);
        int[] next = new int[services.size()];
        List<AvailabilitySegment> merged = new ArrayList<>();
        AvailabilityState before = AvailabilityState.UNKNOWN;
        long start = boundaries.removeFirst();
        for (long end : boundaries) {
            List<AvailabilitySegment> parts = new ArrayList<>();
            for (int i = 0; i < next.length; i++) {
                List<AvailabilitySegment> segments = services.get(i);
                while (next[i] < segments.size() && segments.get(next[i]).toMs() <= start) {
                    next[i]++;
                }
                if (next[i] < segments.size() && segments.get(next[i]).fromMs() < end) {
                    parts.add(segments.get(next[i]).within(start, end));
                }
            }
            AvailabilitySegment segment = combine(parts, start, end, before);
            before = segment.worst() == AvailabilityState.UNKNOWN ? before : segment.worst();
            merged.add(segment);
            start = end;
        }
        return merged;
    }

    private static AvailabilitySegment combine(
            List<AvailabilitySegment> parts, long fromMs, long toMs, AvailabilityState before) {
        long ms = toMs - fromMs;
        boolean summed = parts.stream().anyMatch(part -> part.downMs() > 0 && part.downMs() < ms);
        if (summed) {
            // A daily summary does not show which outages overlapped, so add them up.
            long down = Math.min(ms, parts.stream().mapToLong(AvailabilitySegment::downMs).sum());
            long up =
                    Math.min(
                            ms - down,
                            parts.stream().mapToLong(AvailabilitySegment::upMs).max().orElse(0));
            int outages = parts.stream().mapToInt(AvailabilitySegment::outages).sum();
            return new AvailabilitySegment(fromMs, toMs, up, down, 0, outages);
        }
        AvailabilityState presence =
                parts.stream()
                        .map(AvailabilitySegment::worst)
                        .min((one, other) -> Integer.compare(rank(one), rank(other)))
                        .orElse(AvailabilityState.UNKNOWN);
        return AvailabilitySegment.of(
                fromMs,
                toMs,
                presence,
                presence == AvailabilityState.DOWN && before != AvailabilityState.DOWN);
    }

    private static int rank(AvailabilityState presence) {
        return switch (presence) {
            case DOWN -> 0;
            case UP -> 1;
            case PLANNED -> 2;
            case UNKNOWN -> 3;
        };
    }
}
