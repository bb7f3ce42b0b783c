package io.aplomb.monitoring.availability;

import io.aplomb.monitoring.watch.Presence;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Merges the histories of a layer's services. A layer is down while any of its services is down, and up while all measured services are up. */
final class Layers {

    private Layers() {}

    static List<Stretch> merged(List<List<Stretch>> services, long fromMs, long toMs) {
        TreeSet<Long> borders = new TreeSet<>(List.of(fromMs, toMs));
        services.stream()
                .flatMap(List::stream)
                .flatMap(piece -> List.of(piece.fromMs(), piece.toMs()).stream())
                .filter(border -> border > fromMs && border < toMs)
                .forEach(borders::add);
        int[] next = new int[services.size()];
        List<Stretch> merged = new ArrayList<>();
        Presence before = Presence.UNKNOWN;
        long begin = borders.removeFirst();
        for (long end : borders) {
            List<Stretch> parts = new ArrayList<>();
            for (int i = 0; i < next.length; i++) {
                List<Stretch> pieces = services.get(i);
                while (next[i] < pieces.size() && pieces.get(next[i]).toMs() <= begin) {
                    next[i]++;
                }
                if (next[i] < pieces.size() && pieces.get(next[i]).fromMs() < end) {
                    parts.add(pieces.get(next[i]).within(begin, end));
                }
            }
            Stretch piece = together(parts, begin, end, before);
            before = piece.worst() == Presence.UNKNOWN ? before : piece.worst();
            merged.add(piece);
            begin = end;
        }
        return merged;
    }

    private static Stretch together(List<Stretch> parts, long fromMs, long toMs, Presence before) {
        long ms = toMs - fromMs;
        boolean summed = parts.stream().anyMatch(part -> part.downMs() > 0 && part.downMs() < ms);
        if (summed) {
            // A daily summary does not show which outages overlapped, so add them up.
            long down = Math.min(ms, parts.stream().mapToLong(Stretch::downMs).sum());
            long up = Math.min(ms - down, parts.stream().mapToLong(Stretch::upMs).max().orElse(0));
            int outages = parts.stream().mapToInt(Stretch::outages).sum();
            return new Stretch(fromMs, toMs, up, down, 0, outages);
        }
        Presence presence =
                parts.stream()
                        .map(Stretch::worst)
                        .min((one, other) -> Integer.compare(rank(one), rank(other)))
                        .orElse(Presence.UNKNOWN);
        return Stretch.of(
                fromMs, toMs, presence, presence == Presence.DOWN && before != Presence.DOWN);
    }

    private static int rank(Presence presence) {
        return switch (presence) {
            case DOWN -> 0;
            case UP -> 1;
            case PLANNED -> 2;
            case UNKNOWN -> 3;
        };
    }
}
