package io.aplomb.balancer.admin;

import io.aplomb.balancer.model.LoopTuning.Profiling;
import io.aplomb.balancer.transport.RunQueue.Profile;
import io.aplomb.balancer.transport.RunQueue.Total;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Implementation of {@code show profiling}, with HAProxy's columns. */
final class ProfilingCommands {
    private static final String STATUS = "%-36s: %-13s # %s\n";
    private static final String ROW = "  %-22s%13s%10s%10s%10s%10s\n";
    private static final List<String> UNITS = List.of("ns", "us", "ms", "s");
    private static final int UNIT_STEP = 1_000;

    private ProfilingCommands() {}

    static String show(List<Profile> loops, List<String> arguments) {
        String part = "all";
        int maxRows = Integer.MAX_VALUE;
        for (String argument : arguments) {
            if (argument.matches("all|status|tasks|memory")) {
                part = argument;
            } else if (argument.matches("[0-9]{1,9}")) {
                maxRows = Integer.parseInt(argument);
            } else if (!argument.equals("byaddr")) {
                return "Expects either 'all', 'status', 'tasks', 'memory', 'byaddr' or a max number of output lines.\n";
            }
        }
        return (part.matches("all|status") ? status(loops) : "")
                + (part.matches("all|tasks") ? tasks(loops, maxRows) : "");
    }

    private static String status(List<Profile> loops) {
        String state =
                (loops.stream().anyMatch(loop -> loop.mode() == Profiling.AUTO) ? "auto-" : "")
                        + (loops.stream().anyMatch(Profile::measuring) ? "on" : "off");
        return STATUS.formatted("Per-task CPU profiling", state, "profiling.tasks {on|auto|off}")
                + STATUS.formatted("Memory usage profiling", "off", "jcmd PID JFR.start");
    }

    private static String tasks(List<Profile> loops, int maxRows) {
        Collection<Total> sums =
                loops.stream()
                        .flatMap(loop -> loop.totals().stream())
                        .collect(
                                Collectors.toMap(
                                        Total::kind, total -> total, ProfilingCommands::sum))
                        .values();
        return "Tasks activity:\n"
                + ROW.formatted("function", "calls", "cpu_tot", "cpu_avg", "lat_tot", "lat_avg")
                + sums.stream()
                        .sorted(Comparator.comparingLong(Total::calls).reversed())
                        .limit(maxRows)
                        .map(ProfilingCommands::row)
                        .collect(Collectors.joining());
    }

    private static Total sum(Total one, Total other) {
        return new Total(
                one.kind(),
                one.calls() + other.calls(),
                one.cpuNs() + other.cpuNs(),
                one.latencyNs() + other.latencyNs());
    }

    private static String row(Total total) {
        return ROW.formatted(
                total.kind().name().toLowerCase(Locale.ROOT),
                total.calls(),
                time(total.cpuNs()),
                time(total.cpuNs() / total.calls()),
                time(total.latencyNs()),
                time(total.latencyNs() / total.calls()));
    }

    private static String time(long ns) {
        double value = (double) ns;
        int unit = 0;
        while (value >= UNIT_STEP && unit < UNITS.size() - 1) {
            value /= UNIT_STEP;
            unit++;
        }
        return String.format(Locale.ROOT, "%.1f%s", value, UNITS.get(unit));
    }
}
