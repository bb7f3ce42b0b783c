package io.aplomb.platform.usage;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The sums of the records of all machines, from which a report is made. Not thread-safe. */
public final class UsageTotals implements Consumer<Usage> {
    private static final int SHOWN_PAGES = 5;

    /** The newest of more marks are shown. */
    private static final int MAX_MARKS = 500;

    /** The rate of a minute that has just begun would be noise. */
    private static final long MIN_RATE_MS = 5_000;

    private static final MathContext DIGITS = new MathContext(3);

    private final Steps steps;
    private final Map<Key, double[]> totals =
            new TreeMap<>(
                    Comparator.comparing(Key::part)
                            .thenComparing(Key::metric)
                            .thenComparing(Key::machine));
    private final Map<String, long[]> coveredMs = new HashMap<>();
    private final Map<String, Map<Integer, Requests>> requests = new TreeMap<>();
    private final Map<String, Requests> traffic = new TreeMap<>();
    private final List<Mark> marks = new ArrayList<>();
    private final Spans spans = new Spans();

    private record Key(Part part, Metric metric, String machine) {}

    /** Begins without records. */
    public UsageTotals(Steps steps) {
        this.steps = steps;
    }

    /** Adds a record, as far as it lies in the period. */
    @Override
    public void accept(Usage usage) {
        usage.marks.stream().filter(mark -> steps.includes(mark.timeMs())).forEach(marks::add);
        usage.spans.toList().forEach(spans::add);
        if (!steps.includes(usage.startMs)) {
            return;
        }
        int point = steps.point(usage.startMs);
        coveredMs.computeIfAbsent(usage.machine, _ -> new long[steps.points()])[point] +=
                usage.coveredMs;
        usage.values.forEach((part, values) ->
                values.forEach((metric, value) ->
                        add(new Key(part, metric, usage.machine), point, value)));
        usage.requests.forEach((application, own) -> {
            requests.computeIfAbsent(application, _ -> new HashMap<>())
                    .computeIfAbsent(point, _ -> new Requests())
                    .addTotals(own);
            traffic.computeIfAbsent(application, _ -> new Requests()).add(own);
        });
    }

    private void add(Key key, int point, double value) {
        double[] values =
                totals.computeIfAbsent(
                        key,
                        _ ->
                                DoubleStream.generate(() -> Double.NaN)
                                        .limit(steps.points())
                                        .toArray());
        values[point] =
                Double.isNaN(values[point]) ? value : key.metric.combine(values[point], value);
    }

    /** Returns the report. Call it once, after the last record. */
    public UsageReport report() {
        long[] anyMs = new long[steps.points()];
        for (long[] own : coveredMs.values()) {
            Arrays.setAll(anyMs, point -> Math.max(anyMs[point], own[point]));
        }
        requests.forEach((application, points) -> addRequests(application, points, anyMs));
        List<UsageReport.Series> series = new ArrayList<>();
        totals.forEach((key, values) ->
                series.add(series(key, values, coveredMs.getOrDefault(key.machine, anyMs))));
        List<UsageReport.Traffic> applications = new ArrayList<>();
        traffic.forEach((name, all) ->
                applications.add(
                        new UsageReport.Traffic(
                                name,
                                all.count,
                                all.errors,
                                all.slowest(SHOWN_PAGES),
                                all.failing(SHOWN_PAGES))));
        return new UsageReport(
                steps,
                series,
                applications,
                spans.within(steps),
                marks.stream()
                        .distinct()
                        .sorted(Comparator.comparingLong(Mark::timeMs))
                        .skip(Math.max(0, marks.size() - MAX_MARKS))
                        .toList());
    }

    private void addRequests(String application, Map<Integer, Requests> points, long[] anyMs) {
        Part part = new Part(Part.Kind.APPLICATION, application);
        Map<Metric, Double> shares =
                Map.of(
                        Metric.DURATION_P50,
                        0.5,
                        Metric.DURATION_P95,
                        0.95,
                        Metric.DURATION_P99,
                        0.99);
        for (int point : IntStream.range(0, anyMs.length).filter(i -> anyMs[i] > 0).toArray()) {
            Requests own = points.getOrDefault(point, new Requests());
            add(new Key(part, Metric.REQUESTS, ""), point, (double) own.count);
            add(new Key(part, Metric.ERRORS, ""), point, (double) own.errors);
            shares.forEach((metric, share) ->
                    own.percentileMs(share)
                            .ifPresent(ms -> add(new Key(part, metric, ""), point, ms)));
        }
    }

    private static UsageReport.Series series(Key key, double[] totals, long[] coveredMs) {
        List<@Nullable Double> values = new ArrayList<>();
        for (int point = 0; point < totals.length; point++) {
            Metric.Summary summary = key.metric.summary();
            double value =
                    summary == Metric.Summary.RATE
                            ? totals[point] * 1_000 / coveredMs[point]
                            : totals[point];
            if (Double.isNaN(value)
                    || (summary == Metric.Summary.RATE && coveredMs[point] < MIN_RATE_MS)) {
                values.add(null);
            } else {
                values.add(
                        summary == Metric.Summary.COUNT
                                ? value
                                : new BigDecimal(value, DIGITS).doubleValue());
            }
        }
        return new UsageReport.Series(key.part, key.machine, key.metric, key.metric.unit(), values);
    }
}
