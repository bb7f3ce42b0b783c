package io.aplomb.platform.usage;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** What one machine has measured in a minute, or in an hour. Not thread-safe. */
public final class Usage {
    /** The length of the records that machines make. */
    public static final long MINUTE_MS = 60_000;

    /** The length of the summaries from which long periods are reported. */
    public static final long HOUR_MS = 60 * MINUTE_MS;

    final String machine;
    final long startMs;
    final Map<Part, Map<Metric, Double>> values = new TreeMap<>();
    final Map<String, Requests> requests = new TreeMap<>();
    final List<Mark> marks = new ArrayList<>();
    final Spans spans = new Spans();

    /** The time to which the totals of the rates belong. */
    long coveredMs;

    /** Creates an empty record. The time is in milliseconds since the epoch. */
    public Usage(String machine, long startMs) {
        this.machine = machine;
        this.startMs = startMs;
    }

    /** Returns the beginning of its minute or hour. */
    public long startMs() {
        return startMs;
    }

    /** Adds a time in which the machine has measured. */
    public void cover(long elapsedMs) {
        coveredMs += elapsedMs;
    }

    /** Adds a measurement. For a rate, that is the total since the previous one. */
    public void add(Part part, Metric metric, double value) {
        values.computeIfAbsent(part, _ -> new EnumMap<>(Metric.class))
                .merge(metric, value, metric::combine);
    }

    /** Adds a request. */
    public void add(LoggedRequest request) {
        requestsOf(request.application()).add(request);
    }

    /** Adds an event. */
    public void add(Mark mark) {
        marks.add(mark);
    }

    /** Adds a time in which an application was observed. It may begin before this record. */
    public void add(Span span) {
        spans.add(span);
    }

    private void add(Usage other) {
        coveredMs += other.coveredMs;
        other.values.forEach(
                (part, own) -> own.forEach((metric, value) -> add(part, metric, value)));
        other.requests.forEach((name, own) -> requestsOf(name).add(own));
        marks.addAll(other.marks);
        other.spans.toList().forEach(spans::add);
    }

    Requests requestsOf(String application) {
        return requests.computeIfAbsent(application, _ -> new Requests());
    }

    /** The summaries of some records, by machine and hour. Not thread-safe. */
    public static final class Hours implements Consumer<Usage> {
        private final Map<String, Usage> all = new LinkedHashMap<>();

        @Override
        public void accept(Usage minute) {
            long hourMs = minute.startMs / HOUR_MS * HOUR_MS;
            all.computeIfAbsent(
                            minute.machine + " " + hourMs, _ -> new Usage(minute.machine, hourMs))
                    .add(minute);
        }

        /** Returns the summaries. */
        public List<Usage> all() {
            return List.copyOf(all.values());
        }
    }
}
