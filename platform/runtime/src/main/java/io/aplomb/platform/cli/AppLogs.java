package io.aplomb.platform.cli;

import io.aplomb.api.platform.MachineStatus;
import io.aplomb.base.Suggestions;
import io.aplomb.base.command.Arguments;
import io.aplomb.platform.apply.Cluster;
import io.aplomb.platform.node.LogLine;
import io.aplomb.platform.node.LogQuery;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One run of {@code aplomb app logs}. Not thread-safe. */
final class AppLogs {
    private static final List<String> SOURCES =
            List.of("server", "static", "build", "release", "worker", "job", LogQuery.ACCESS);
    private static final int DEFAULT_LINES = 100;
    private static final long FOLLOW_PAUSE_MS = 1_000;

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

    void print(String application, Arguments command) throws IOException, InterruptedException {
        String source = command.value(AppSpec.SOURCE, "");
        if (!source.isEmpty() && !SOURCES.contains(source.split("-", 2)[0])) {
            throw new IOException(
                    "there is no source '%s'; %s"
                            .formatted(source, Suggestions.advice(source, SOURCES)));
        }
        long sinceUs = sinceUs(command);
        print(new LogQuery(application, source, sinceUs, lines(command)));
        if (seenUs.isEmpty()) {
            err.printf("The log of %s has no matching lines.%n", application);
        }
        while (command.has(AppSpec.FOLLOW) && !out.checkError()) {
            Thread.sleep(FOLLOW_PAUSE_MS);
            print(new LogQuery(application, source, sinceUs, LogQuery.MAX_LINES));
        }
    }

    private void print(LogQuery query) throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (MachineStatus machine : cluster.snapshot().machines()) {
            for (LogLine line : read(machine, query)) {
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
                        .logs(
                                new LogQuery(
                                        query.application(),
                                        query.source(),
                                        seenUs.getOrDefault(name, query.afterUs()),
                                        query.lines()));
            }
        } catch (IOException failed) {
            problem = String.valueOf(failed.getMessage());
        }
        if (silent.add(name)) {
            err.printf("Warning: the lines of %s are missing: %s%n", name, problem);
        }
        return List.of();
    }

    private static long sinceUs(Arguments command) throws IOException {
        if (!command.has(AppSpec.SINCE)) {
            return 0;
        }
        String age = command.value(AppSpec.SINCE, "");
        if (!age.matches("[0-9]{1,4}[smhd]")) {
            throw new IOException(
                    "'%s' is not valid for --since; write an age such as 10m".formatted(age));
        }
        return ChronoUnit.MICROS.between(
                Instant.EPOCH,
                Instant.now().minus(Duration.parse((age.endsWith("d") ? "P" : "PT") + age)));
    }

    private static int lines(Arguments command) throws IOException {
        int usual = command.has(AppSpec.SINCE) ? LogQuery.MAX_LINES : DEFAULT_LINES;
        String count = command.value(AppSpec.LINES, Integer.toString(usual));
        if (!count.matches("[1-9][0-9]{0,4}") || Integer.parseInt(count) > LogQuery.MAX_LINES) {
            throw new IOException(
                    "'%s' is not valid for --lines; write a number from 1 to %d"
                            .formatted(count, LogQuery.MAX_LINES));
        }
        return Integer.parseInt(count);
    }
}
