package io.aplomb.platform.cli;

import io.aplomb.api.platform.MachineStatus;
import io.aplomb.base.Suggestions;
import io.aplomb.base.command.Arguments;
import io.aplomb.platform.apply.Cluster;
import io.aplomb.platform.compile.Instance;
import io.aplomb.platform.node.LogLine;
import io.aplomb.platform.node.LogQuery;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** One run of {@code aplomb app logs}. Not thread-safe. */
final class AppLogs {
    private static final List<String> SOURCES =
            List.of("server", "static", "build", "release", "worker", "job", LogQuery.ACCESS);
    private static final int DEFAULT_LINES = 100;
    private static final long FOLLOW_PAUSE_MS = 1_000;

    /** The difference between the machines' clocks that loses no line of {@code --follow}. */
    private static final long MAX_SKEW_MS = 60_000;

    private final Cluster cluster;
    private final PrintStream out;
    private final PrintStream err;

    /** The time of the last line of each machine, whose clocks may differ. */
    private final Map<String, Long> seenUs = new HashMap<>();

    private final Set<String> silent = new HashSet<>();

    private record Entry(String machine, LogLine line) {}

    AppLogs(Cluster cluster, PrintStream out, PrintStream err) {
        this.cluster = cluster;
        this.out = out;
        this.err = err;
    }

    void print(String application, List<Instance> instances, Arguments command)
            throws IOException, InterruptedException {
        long nowMs = System.currentTimeMillis();
        long sinceMs = PeriodOptions.timeMs(command, PeriodOptions.SINCE, nowMs).orElse(0);
        long untilMs =
                PeriodOptions.timeMs(command, PeriodOptions.UNTIL, nowMs).orElse(Long.MAX_VALUE);
        PeriodOptions.requireOrder(sinceMs, untilMs);
        String source = source(command);
        LogQuery.Filter filter =
                new LogQuery.Filter(
                        TimeUnit.MILLISECONDS.toMicros(untilMs),
                        command.value(AppSpec.TEXT, ""),
                        status(command),
                        slowerMs(command),
                        command.has(AppSpec.CHECKS) || source.equals(LogQuery.ACCESS)
                                ? ""
                                : LogQuery.Filter.checkPath(instances));
        long sinceUs = TimeUnit.MILLISECONDS.toMicros(sinceMs);
        print(new LogQuery(application, source, sinceUs, lines(command), filter));
        if (seenUs.isEmpty()) {
            err.printf("The log of %s has no matching lines.%n", application);
        }
        // Without this limit, each round would search all days for a line that none has.
        long followedUs = Math.max(sinceUs, TimeUnit.MILLISECONDS.toMicros(nowMs - MAX_SKEW_MS));
        while (command.has(AppSpec.FOLLOW) && !out.checkError()) {
            Thread.sleep(FOLLOW_PAUSE_MS);
            print(new LogQuery(application, source, followedUs, LogQuery.MAX_LINES, filter));
        }
    }

    private static String source(Arguments command) throws IOException {
        boolean isOfRequests = command.has(AppSpec.STATUS) || command.has(AppSpec.SLOWER);
        String source = command.value(AppSpec.SOURCE, isOfRequests ? LogQuery.ACCESS : "");
        if (!source.isEmpty() && !SOURCES.contains(source.split("-", 2)[0])) {
            throw new IOException(
                    "there is no source '%s'; %s"
                            .formatted(source, Suggestions.advice(source, SOURCES)));
        } else if (isOfRequests && !source.equals(LogQuery.ACCESS)) {
            throw new IOException(
                    "only the source access has statuses and durations; remove --source");
        }
        return source;
    }

    private static String status(Arguments command) throws IOException {
        String status = command.value(AppSpec.STATUS, "");
        if (command.has(AppSpec.STATUS) && !status.matches("[1-5](?:[0-9]{2}|xx|XX)")) {
            throw new IOException(
                    "'%s' is not valid for --status; write 404, or 5xx".formatted(status));
        }
        return status.replaceAll("[xX]", "");
    }

    private static long slowerMs(Arguments command) throws IOException {
        String text = command.value(AppSpec.SLOWER, "0s");
        if (!text.matches("[0-9]{1,7}(?:\\.[0-9]{1,3})?m?s")) {
            throw new IOException(
                    "'%s' is not valid for --slower; write 500ms, or 2s".formatted(text));
        }
        return Math.round(
                Double.parseDouble(text.replaceAll("[ms]", ""))
                        * (text.endsWith("ms") ? 1 : 1_000));
    }

    private void print(LogQuery query) throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (MachineStatus machine : cluster.snapshot().machines()) {
            for (LogLine line : query.filtered(read(machine, query))) {
                entries.add(new Entry(machine.name(), line));
                seenUs.put(machine.name(), line.timeUs());
            }
        }
        entries.sort(Comparator.comparingLong(each -> each.line().timeUs()));
        for (Entry each :
                entries.subList(Math.max(0, entries.size() - query.lines()), entries.size())) {
            out.println(each.line().labeled(each.machine()));
        }
    }

    private List<LogLine> read(MachineStatus machine, LogQuery query) {
        String name = machine.name();
        String problem = "it does not answer";
        try {
            if (machine.reachable()) {
                return cluster.machine(name)
                        .applications()
                        .logs(query.after(seenUs.getOrDefault(name, 0L)));
            }
        } catch (IOException failed) {
            problem = String.valueOf(failed.getMessage());
        }
        if (silent.add(name)) {
            err.printf("Warning: the lines of %s are missing: %s%n", name, problem);
        }
        return List.of();
    }

    private static int lines(Arguments command) throws IOException {
        int usual = command.has(PeriodOptions.SINCE) ? LogQuery.MAX_LINES : DEFAULT_LINES;
        String count = command.value(AppSpec.LINES, Integer.toString(usual));
        if (!count.matches("[1-9][0-9]{0,4}") || Integer.parseInt(count) > LogQuery.MAX_LINES) {
            throw new IOException(
                    "'%s' is not valid for --lines; write a number from 1 to %d"
                            .formatted(count, LogQuery.MAX_LINES));
        }
        return Integer.parseInt(count);
    }
}
