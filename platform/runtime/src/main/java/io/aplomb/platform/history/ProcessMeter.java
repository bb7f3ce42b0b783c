package io.aplomb.platform.history;

import io.aplomb.linux.ProcessUsage;
import io.aplomb.platform.usage.Metric;
import io.aplomb.platform.usage.Part;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The processor time, the memory and the starts of programs. Not thread-safe. */
final class ProcessMeter {
    private final Map<String, ProcessUsage> known = new HashMap<>();
    private boolean isFirst = true;

    /**
     * A program that may run on this machine.
     *
     * @param resource its unique name; several instances have one part
     */
    record Program(String resource, Part part, Optional<ProcessUsage> usage) {}

    /** Returns the memory of each part, and its totals since the previous call. */
    Map<Part, Map<Metric, Double>> measure(List<Program> programs) {
        Map<Part, Map<Metric, Double>> values = new HashMap<>();
        for (Program each : programs) {
            each.usage()
                    .ifPresent(now ->
                            add(
                                    known.put(each.resource(), now),
                                    now,
                                    values.computeIfAbsent(
                                            each.part(), _ -> new EnumMap<>(Metric.class))));
        }
        known.keySet()
                .retainAll(programs.stream().map(Program::resource).collect(Collectors.toSet()));
        isFirst = false;
        return values;
    }

    private void add(@Nullable ProcessUsage before, ProcessUsage now, Map<Metric, Double> values) {
        values.merge(Metric.MEMORY, (double) now.memoryBytes(), Double::sum);
        if (!isFirst) {
            boolean continues = before != null && before.startTicks() == now.startTicks();
            long cpuMs = now.cpuMs() - (before != null && continues ? before.cpuMs() : 0);
            values.merge(Metric.PROCESSOR, Math.max(0, cpuMs) / 10.0, Double::sum);
            values.put(Metric.MEMORY_KILLS, 0.0);
            values.merge(Metric.STARTS, continues ? 0.0 : 1.0, Double::sum);
        }
    }
}
