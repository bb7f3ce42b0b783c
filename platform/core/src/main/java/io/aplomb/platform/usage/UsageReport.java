package io.aplomb.platform.usage;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The history of a platform in a period. Its JSON is that of the command and the console.
 * Immutable.
 *
 * @param marks in the order of their times
 */
public record UsageReport(
        Steps steps,
        List<Series> series,
        List<Traffic> traffic,
        List<Availability> availability,
        List<Mark> marks) {
    /**
     * The values of one metric.
     *
     * @param machine empty for the requests, which are those of all balancers
     * @param values one for each point; null if nothing was measured
     */
    public record Series(
            Part part,
            String machine,
            Metric metric,
            Metric.Unit unit,
            List<@Nullable Double> values) {}

    /** The requests of an application in the whole period. */
    public record Traffic(
            String application, long count, long errors, List<Page> slowest, List<Page> failing) {}

    /** Returns the names of the machines, applications and databases. */
    public SortedSet<String> names() {
        SortedSet<String> names = new TreeSet<>();
        for (Series each : series) {
            names.add(each.machine());
            names.add(each.part().kind() == Part.Kind.DISK ? "" : each.part().owner());
        }
        availability.forEach(each -> names.add(each.application()));
        names.remove("");
        return names;
    }

    /** Returns what concerns one of the {@link #names}, with all marks. */
    public UsageReport only(String name) {
        return new UsageReport(
                steps,
                series.stream()
                        .filter(it -> it.machine().equals(name) || it.part().owner().equals(name))
                        .toList(),
                traffic.stream().filter(it -> it.application().equals(name)).toList(),
                availability.stream().filter(it -> it.application().equals(name)).toList(),
                marks);
    }
}
