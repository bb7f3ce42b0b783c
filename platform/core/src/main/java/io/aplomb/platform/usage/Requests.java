package io.aplomb.platform.usage;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The requests of one application in some period, in bounded space. Not thread-safe. */
final class Requests {
    /** The ratio of the limits of a bucket. Its middle stands for all its durations. */
    private static final double GROWTH = 1.1;

    /** The last bucket ends at about two days. */
    private static final int BUCKETS = 200;

    /** With more patterns, only the slowest and the most failing quarter stay. */
    private static final int MAX_PAGES = 400;

    private static final int SWITCHING_PROTOCOLS = 101;
    private static final int SERVER_ERROR = 500;

    long count;
    long errors;

    /** The numbers of requests by the bucket of their duration. */
    final SortedMap<Integer, Long> durations = new TreeMap<>();

    final Map<String, Page> pages = new HashMap<>();

    /** The duration of a WebSocket is that of its connection, and is left out. */
    void add(LoggedRequest request) {
        int failed = request.status() >= SERVER_ERROR ? 1 : 0;
        count++;
        errors += failed;
        if (request.status() != SWITCHING_PROTOCOLS) {
            long ms = request.durationMs();
            int bucket = ms <= 1 ? 0 : (int) Math.ceil(Math.log((double) ms) / Math.log(GROWTH));
            durations.merge(Math.min(bucket, BUCKETS - 1), 1L, Long::sum);
            add(new Page(request.page(), 1, failed, ms, ms));
        }
    }

    void add(Requests other) {
        addTotals(other);
        other.pages.values().forEach(this::add);
    }

    /** Adds all but the pages. */
    void addTotals(Requests other) {
        count += other.count;
        errors += other.errors;
        other.durations.forEach((bucket, number) -> durations.merge(bucket, number, Long::sum));
    }

    void add(Page page) {
        pages.merge(page.name(), page, Page::plus);
        if (pages.size() > MAX_PAGES) {
            pages.values().retainAll(notable(MAX_PAGES / 4));
        }
    }

    /** Returns the slowest and the most failing pages, up to a number of each. */
    Set<Page> notable(int limit) {
        Set<Page> notable = new LinkedHashSet<>(slowest(limit));
        notable.addAll(failing(limit));
        return notable;
    }

    List<Page> slowest(int limit) {
        return first(limit, pages.values().stream(), Page::meanMs);
    }

    List<Page> failing(int limit) {
        return first(limit, pages.values().stream().filter(it -> it.errors() > 0), Page::errors);
    }

    private static List<Page> first(int limit, Stream<Page> all, ToLongFunction<Page> rank) {
        return all.sorted(Comparator.comparingLong(rank).reversed().thenComparing(Page::name))
                .limit(limit)
                .toList();
    }

    /** Returns a duration that a share of the requests has not exceeded, if there are any. */
    OptionalDouble percentileMs(double share) {
        double left = share * durations.values().stream().mapToLong(Long::longValue).sum();
        for (Map.Entry<Integer, Long> each : durations.entrySet()) {
            left -= each.getValue();
            if (left <= 0) {
                return OptionalDouble.of(Math.rint(Math.pow(GROWTH, each.getKey() - 0.5)));
            }
        }
        return OptionalDouble.empty();
    }
}
